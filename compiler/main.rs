//! The program: arguments in, exit code out. Everything else is in the library.

use std::process::ExitCode;

fn main() -> ExitCode {
    #[cfg(feature = "templates-on-disk")]
    {
        static TEMPLATES: include_dir::Dir<'static> = include_dir::include_dir!("$CARGO_MANIFEST_DIR/templates");
        replank::render::use_embedded_templates(&TEMPLATES);
    }
    replank::cli::main(std::env::args_os())
}
