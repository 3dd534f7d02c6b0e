//! How the workstation reaches all machines and the API.

#[derive(Debug, Clone, Default)]
pub struct Access {
    pub identity_file: Option<String>,
    pub proxy_jump: Option<String>,
    pub kubeconfig: Option<String>,
    pub context: Option<String>,
}

impl Access {
    /// The options for ssh, scp and sftp, separated by blanks. No value contains one.
    pub fn ssh_options(&self) -> String {
        let options = [("IdentityFile", &self.identity_file), ("ProxyJump", &self.proxy_jump)];
        options.into_iter().filter_map(|(option, value)| Some(format!("-o {option}={}", value.as_ref()?))).collect::<Vec<_>>().join(" ")
    }
}
