//! Writes a file that the user edits afterwards, such as a spec.

use std::path::Path;

use super::{Exit, Output, compile};
use crate::write;

/// Without a path, the text goes to standard output.
pub fn print_or_save(text: &str, path: Option<&Path>, force: bool, output: &Output) -> Result<(), Exit> {
    let Some(path) = path else {
        output.text(text);
        return Ok(());
    };
    refuse_to_overwrite(text, path, force, output)?;
    let folder = path.parent().filter(|folder| !folder.as_os_str().is_empty()).unwrap_or(Path::new("."));
    let Some(name) = path.file_name().and_then(|name| name.to_str()) else {
        output.error(&format!("`{}` is not the name of a file", path.display()));
        return Err(Exit::Usage);
    };
    write::put_file(folder, name, text).map_err(|error| compile::failure(&error, output))?;
    output.notice(&format!("written: {}", path.display()));
    Ok(())
}

/// Even a file of an earlier call is not replaced without `--force`: it may have been edited since.
pub fn refuse_to_overwrite(text: &str, path: &Path, force: bool, output: &Output) -> Result<(), Exit> {
    if force || path.file_name().is_none() || !write::would_lose_content(path, text) {
        return Ok(());
    }
    output.error(&format!("`{}` exists with other content: choose another name, or add `--force` to replace it", path.display()));
    Err(Exit::Machine)
}
