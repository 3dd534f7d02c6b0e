//! Who logs in to machines, and how: the account that the plan uses there, and for Ansible real ssh: `sshd` on every host, with keys that are
//! made for the rehearsal alone.
//!
//! Every `sshd` listens in the network namespace of its host. Where that cannot be, the stand-in for ssh takes its place.

use std::time::Duration;

use super::finding::Result;
use super::stage::Stage;
use super::world::WORKSTATION;

const A_WHILE: Duration = Duration::from_secs(20);

/// What carries the commands of Ansible to the machines.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Login {
    Ssh,
    StandIn,
}

const PROGRAMS: &str = "PATH=$PATH:/usr/sbin:/sbin; command -v sshd && command -v ssh-keygen && test -x /usr/bin/ssh";

const KEY: &str = "mkdir -p -m 0700 /root/.ssh
ssh-keygen -q -t ed25519 -N '' -C rehearsal -f /root/.ssh/id_ed25519
cat /root/.ssh/id_ed25519.pub";

/// A login has the programs of the host, stand-ins first, as `keeper/enter` gives them.
const SERVE: &str = r#"
mkdir -p -m 0755 /run/sshd /run/login
ssh-keygen -q -t ed25519 -N '' -f /run/login/host_key
printf '%s\n' "$key" > /run/login/authorized_keys
printf '%s\n' "Port $port" 'HostKey /run/login/host_key' 'AuthorizedKeysFile /run/login/authorized_keys' 'PasswordAuthentication no' \
    'StrictModes no' 'PidFile /run/login/sshd.pid' \
    'SetEnv PATH=/stand-ins/machine:/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin' > /run/login/sshd_config
"#;

const START: &str = r#"
PATH=$PATH:/usr/sbin:/sbin
if [ -e /run/login/sshd_config ]; then "$(command -v sshd)" -f /run/login/sshd_config; fi
"#;

/// `useradd` locks an account that has no password, and sshd refuses a locked one. `su` is what the stand-in for sudo calls.
const ADMIT: &str = r#"
if id "$user" >/dev/null 2>&1; then exit 0; fi
PATH=$PATH:/usr/sbin:/sbin
useradd --create-home --shell /bin/bash --password '*' "$user"
printf '%s sufficient pam_permit.so\n' auth account session >/etc/pam.d/su
"#;

/// Whoever the plan logs in as has an account on the machine, and may do everything there with `sudo`.
pub fn admit(stage: &Stage<'_>, machine: &str) -> Result<()> {
    let user = stage.plan.machines.get(machine).map_or("root", |machine| &machine.ssh.user);
    if user == "root" { Ok(()) } else { stage.shell(machine, &format!("user='{user}'\n{ADMIT}")).map(|_| ()) }
}

/// Opens a way for Ansible, and answers which it is.
pub fn open(stage: &mut Stage<'_>) -> Result<Login> {
    let login = way(stage)?;
    stage.login = Some(login);
    Ok(login)
}

fn way(stage: &mut Stage<'_>) -> Result<Login> {
    // A rehearsal has neither the jump host nor the key of the spec.
    let has_options = stage.plan.setting(crate::render::library::SSH_OPTIONS).is_some();
    if has_options || !stage.world.run(WORKSTATION, PROGRAMS, A_WHILE)?.succeeded() {
        // The stand-in knows neither sftp nor the protocol of scp.
        stage.world.exported.insert("ANSIBLE_SSH_TRANSFER_METHOD".to_owned(), "piped".to_owned());
        return Ok(Login::StandIn);
    }
    let key = stage.shell(WORKSTATION, KEY)?;
    let mut known = String::new();
    for (name, machine) in &stage.plan.machines {
        let port = machine.ssh.port;
        let host_key = stage.shell(name, &format!("key='{}' port={port}\n{SERVE}\ncat /run/login/host_key.pub", key.trim()))?;
        if !stage.has_failed(name) {
            start(stage, name)?;
        }
        let address = machine.ssh.address.as_ref().unwrap_or(&machine.address);
        let place = if port == 22 { address.clone() } else { format!("[{address}]:{port}") };
        known.extend([place.as_str(), " ", host_key.as_str()]);
    }
    stage.world.write(WORKSTATION, "/root/.ssh/known_hosts", "0600", &known)?;
    stage.world.exported.insert("ANSIBLE_SSH_EXECUTABLE".to_owned(), "/usr/bin/ssh".to_owned());
    Ok(Login::Ssh)
}

/// Starts `sshd` on a host that has been prepared for it: again, where a person has installed it anew.
pub fn start(stage: &Stage<'_>, machine: &str) -> Result<()> {
    stage.shell(machine, START).map(|_| ())
}
