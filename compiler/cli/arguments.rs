//! The command line: words to types, and the help pages.
//!
//! Knows clap. Does not know what the commands do.

use std::path::PathBuf;

use clap::{Args, Parser, Subcommand, ValueEnum};
use clap_complete::Shell;

use super::start_arguments::{COLLECT_HELP, IMPORT_HELP, INIT_HELP, ImportArguments, InitArguments};
use crate::diag::render;

const EXIT_CODES: &str = "\
Exit codes:
   0  done
   1  an I/O error (files, permissions), or writing would overwrite files that replank did not write
   2  diff --exit-code: there are differences
   3  the spec is wrong; for diff, either of them; for import, a file cannot be read as one of a cluster
   4  the spec is valid, but there is no safe plan under its policy; for diff, of either
   5  verify, page, rehearse: the plan is stale or was edited; diff: there is no plan to compare; continue: the plan is of another spec
   6  rehearse: the plan failed its rehearsal
  64  wrong command line
  70  a bug in replank

Examples:
  replank compile migration.yaml -o plan
  replank verify plan --spec migration.yaml
  replank explain V201";

/// Plan the migration of a running Kubernetes cluster to other machines, and check every step of the plan before it is written
#[derive(Debug, Parser)]
#[command(name = "replank", version, after_help = EXIT_CODES, term_width = 100)]
pub struct Arguments {
    /// When to use colours in a terminal
    #[arg(long, global = true, value_enum, value_name = "WHEN", default_value_t = Color::Auto)]
    pub color: Color,
    #[command(subcommand)]
    pub command: Command,
}

#[derive(Debug, Subcommand)]
pub enum Command {
    /// Print a read-only script that saves what a spec needs from a running cluster
    #[command(after_help = COLLECT_HELP)]
    Collect,
    /// Draft a spec from the files of a cluster
    #[command(after_help = IMPORT_HELP)]
    Import(ImportArguments),
    /// Write a small spec to edit, and its schema
    #[command(after_help = INIT_HELP)]
    Init(InitArguments),
    /// Compile a spec into a plan, and show what changed since the last one
    #[command(after_help = "\
Examples:
  replank compile migration.yaml -o plan
  replank compile migration.yaml -o plan --lang zh
  generate-spec | replank compile - -o plan
  replank compile clusters/*.yaml -o plans

The directory is replaced as a whole: if the command is interrupted, the previous plan is unchanged. Files that replank did not write are \
kept.")]
    Compile(CompileArguments),
    /// Check whether there is a safe plan for a spec, without writing files
    #[command(after_help = "\
Examples:
  replank check migration.yaml
  replank check migration.yaml --format github
  replank check migration.yaml --format sarif 2> replank.sarif

With `--format json` and `--format sarif`, standard error always contains exactly one document.")]
    Check(CheckArguments),
    /// Write a plan as one HTML page, to look at, print and sign
    #[command(after_help = "\
Examples:
  replank page plan -o plan.html
  replank page migration.yaml -o plan.html --lang zh
  replank page plan -o plan.html --earlier-run ~/replank-backups/staging

The page needs no network. Drop the record of a running migration or a rehearsal.json on it to see what is done.")]
    Page(PageArguments),
    /// Show the differences between two plans: new risks first, then steps, then files
    #[command(after_help = "\
Examples:
  replank diff plan migration.yaml
  replank diff git:main:migration.yaml migration.yaml
  replank diff git:origin/main:plan plan --format markdown > comment.md

A and B are each a spec, a plan directory, or git:REVISION:PATH, which is read from the repository without changing the work tree. PATH \
is relative to the top of the repository; ./PATH is relative to the current directory. With two specs, the edit that caused each change is \
shown.")]
    Diff(DiffArguments),
    /// Check that a plan directory was not edited, and that it matches its spec
    #[command(after_help = "\
Examples:
  replank verify plan
  replank verify plan --spec migration.yaml
  replank verify plan --spec migration.yaml --format github

Run it with --spec in the checks of a pull request: it compiles the spec and compares every byte with the committed plan.")]
    Verify(VerifyArguments),
    /// Print the plan.json of a plan directory in the full form, where every command has its `shell`
    #[command(after_help = "\
Examples:
  replank expand plan | jq -r '.steps[0].run[0].shell'")]
    Expand(super::expand::ExpandArguments),
    /// Print the spec for the rest of a migration whose plan has run in part
    #[command(after_help = "\
Examples:
  replank continue migration.yaml --plan plan --failed node-1 -o rest.yaml
  replank continue migration.yaml --plan plan --failed node-4 --replace node-4=node-5:192.0.2.15 -o rest.yaml
  replank continue migration.yaml --plan plan --after 40-add-control-plane/phy-2 -o rest.yaml

Use it when a machine fails during the migration, or the target must change. The new spec is yours, with `source` as the cluster is now. \
Compile it to another directory. If the cluster cannot be described, the message names the nearest steps after which it can.")]
    Continue(super::continuing::ContinueArguments),
    /// Run a plan on this machine, with real kubectl, etcd, keepalived and nginx, and one network namespace per host
    #[cfg(feature = "rehearse")]
    #[command(after_help = "\
Examples:
  replank rehearse plan
  replank rehearse plan --extent complete --report out
  replank rehearse plan --hold

It needs Linux, root, and the programs that the plan uses; if one is missing, the message says how to install it. Use the kubectl of the \
migration: the first on your PATH, or the file in REPLANK_KUBECTL. Programs that cannot run in a rehearsal (the Kubernetes API server, k3s, \
kubeadm, docker, systemd) are replaced by stand-ins that refuse what the real ones refuse.

Nothing outside of the rehearsal is changed, and everything is removed when it ends, also after Ctrl-C.")]
    Rehearse(RehearseArguments),
    /// Explain a diagnostic: what it means, why it matters, and how to fix it
    #[command(after_help = "\
Examples:
  replank explain V201
  replank explain etcd-loses-quorum
  replank explain V202 --lang zh")]
    Explain(ExplainArguments),
    /// Print a JSON Schema for editors and validators, or the reference of the spec
    #[command(after_help = "\
Examples:
  replank schema > migration.schema.json
  replank schema reference | less
  replank schema plan

For completion and checks in an editor, put this line at the top of your spec:
  # yaml-language-server: $schema=./migration.schema.json")]
    Schema(SchemaArguments),
    /// Print a completion script for your shell
    #[command(after_help = "\
Examples:
  replank completions bash > /etc/bash_completion.d/replank")]
    Completions(CompletionsArguments),
    /// Print the manual page of replank, or of one of its commands
    #[command(after_help = "\
Examples:
  replank man | man -l -
  replank man compile | man -l -")]
    Man(ManArguments),
}

impl Command {
    /// How diagnostics are to be written. Commands without the option have none to write.
    pub fn format(&self) -> render::Format {
        let diagnostics = match self {
            Self::Compile(arguments) => &arguments.diagnostics,
            Self::Check(arguments) => &arguments.diagnostics,
            Self::Verify(arguments) => &arguments.diagnostics,
            Self::Continue(arguments) => &arguments.diagnostics,
            #[cfg(feature = "rehearse")]
            Self::Rehearse(_) => return render::Format::Human,
            Self::Collect | Self::Import(_) | Self::Init(_) => return render::Format::Human,
            Self::Page(_) | Self::Diff(_) | Self::Expand(_) | Self::Explain(_) | Self::Schema(_) | Self::Completions(_) | Self::Man(_) => {
                return render::Format::Human;
            }
        };
        match diagnostics.format {
            Format::Human => render::Format::Human,
            Format::Short => render::Format::Short,
            Format::Json => render::Format::Json,
            Format::Sarif => render::Format::Sarif,
            Format::Github => render::Format::Github,
        }
    }
}

#[derive(Debug, Args)]
pub struct CompileArguments {
    /// The spec to compile; `-` reads standard input. With several specs, each plan gets its own directory in DIR, named after its migration
    #[arg(required = true, value_name = "SPEC")]
    pub specs: Vec<PathBuf>,
    /// The directory for the plan; it is created if it does not exist
    #[arg(short, long, value_name = "DIR")]
    pub output: PathBuf,
    /// The languages of the runbook, separated by commas
    #[arg(long, value_enum, value_delimiter = ',', value_name = "LANGUAGES", default_value = "en,zh")]
    pub lang: Vec<Lang>,
    /// Overwrite files of the plan that were edited, and other files with the same names
    #[arg(long)]
    pub force: bool,
    #[command(flatten)]
    pub diagnostics: Diagnostics,
}

#[derive(Debug, Args)]
pub struct CheckArguments {
    /// The spec to check; `-` reads standard input
    pub spec: PathBuf,
    #[command(flatten)]
    pub diagnostics: Diagnostics,
}

#[derive(Debug, Args)]
pub struct PageArguments {
    /// A plan directory, or a spec; `-` reads a spec from standard input
    #[arg(value_name = "DIR|SPEC")]
    pub plan: PathBuf,
    /// The file for the page; `-` prints it
    #[arg(short, long, value_name = "FILE")]
    pub output: PathBuf,
    /// The language in which the page opens; it has both
    #[arg(long, value_enum, value_name = "LANGUAGE", default_value = "en")]
    pub lang: Lang,
    /// Take the duration of steps from the record of an earlier run: its folder, or its log. May be repeated
    #[arg(long, value_name = "RECORD")]
    pub earlier_run: Vec<PathBuf>,
}

#[derive(Debug, Args)]
pub struct DiffArguments {
    /// The older plan: a spec, a plan directory, or git:REVISION:PATH
    #[arg(value_name = "A")]
    pub before: String,
    /// The newer plan: a spec, a plan directory, or git:REVISION:PATH
    #[arg(value_name = "B")]
    pub after: String,
    /// The output format: text for a terminal, markdown for a comment on a pull request, json for programs
    #[arg(long, value_enum, value_name = "FORMAT", default_value_t = DiffFormat::Text)]
    pub format: DiffFormat,
    /// The maximum size of the comment with `--format markdown`; the most important changes are always included
    #[arg(long, value_name = "BYTES", default_value_t = crate::diff::show::markdown::BUDGET, value_parser = super::diff::budget)]
    pub budget: usize,
    /// Exit with 2 if there are differences
    #[arg(long)]
    pub exit_code: bool,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
pub enum DiffFormat {
    Text,
    Markdown,
    Json,
}

#[derive(Debug, Args)]
pub struct VerifyArguments {
    /// The plan directory
    #[arg(value_name = "DIR")]
    pub directory: PathBuf,
    /// Compile this spec, and compare every byte of the directory with the result
    #[arg(long, value_name = "SPEC")]
    pub spec: Option<PathBuf>,
    #[command(flatten)]
    pub diagnostics: Diagnostics,
}

#[cfg(feature = "rehearse")]
#[derive(Debug, Args)]
pub struct RehearseArguments {
    /// The plan directory
    #[arg(value_name = "DIR")]
    pub directory: PathBuf,
    /// How much is tested in addition to running each step once
    #[arg(long, value_enum, value_name = "EXTENT", default_value_t = Extent::Sampled)]
    pub extent: Extent,
    /// Skip hooks: they may call programs that are not available in a rehearsal
    #[arg(long)]
    pub skip_hooks: bool,
    /// What runs the steps
    #[arg(long, value_enum, value_name = "TOOL", default_value_t = Through::RunSh)]
    pub through: Through,
    /// Run no step: build the source cluster, and open a shell on its workstation, to practice the plan by hand. Without a terminal, the shell
    /// runs what it reads from standard input
    #[arg(long, conflicts_with_all = ["extent", "skip_hooks", "report", "through"])]
    pub hold: bool,
    /// The directory for `rehearsal.md` and `rehearsal.json`
    #[arg(long, value_name = "DIR", default_value = ".")]
    pub report: PathBuf,
}

#[cfg(feature = "rehearse")]
#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
pub enum Through {
    /// The plan's own script
    #[value(name = "run.sh")]
    RunSh,
    /// The plan's own playbook, with ansible-playbook, over real ssh where this machine has sshd
    Ansible,
}

#[cfg(feature = "rehearse")]
#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
pub enum Extent {
    /// Run each step as in the runbook, and compare the state of the hosts with the plan after each
    Quick,
    /// Also roll back and interrupt the first step of each kind, and disconnect a host where the fault tolerance changes
    Sampled,
    /// Also roll back and interrupt every step, and disconnect every host after every step; takes hours
    Complete,
}

#[derive(Debug, Args)]
pub struct ExplainArguments {
    /// The code or the name of a diagnostic, or the name of a risk, in upper or lower case. Without it, all are listed
    pub code: Option<String>,
    /// The language of the page; a page without a Chinese version is shown in English
    #[arg(long, value_enum, value_name = "LANGUAGE", default_value_t = Lang::En)]
    pub lang: Lang,
}

#[derive(Debug, Args)]
pub struct SchemaArguments {
    /// The format that the schema describes: the spec, plan.json, the JSON of diagnostics or of `diff`, or rehearsal.json; `reference` prints
    /// every key of a spec for people, as Markdown
    #[arg(value_enum, default_value_t = Subject::Migration)]
    pub subject: Subject,
}

#[derive(Debug, Args)]
pub struct CompletionsArguments {
    /// The shell
    #[arg(value_enum)]
    pub shell: Shell,
}

#[derive(Debug, Args)]
pub struct ManArguments {
    /// The command, such as `compile`
    #[arg(value_name = "COMMAND")]
    pub command: Option<String>,
}

#[derive(Debug, Clone, Copy, Args)]
pub struct Diagnostics {
    /// The output format of diagnostics: human with excerpts of the spec, short with one line each, json, SARIF 2.1.0, or GitHub annotations
    #[arg(long, value_enum, value_name = "FORMAT", default_value_t = Format::Human)]
    pub format: Format,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
pub enum Format {
    Human,
    Short,
    Json,
    Sarif,
    Github,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
pub enum Color {
    Auto,
    Always,
    Never,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
pub enum Lang {
    En,
    Zh,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
pub enum Subject {
    Migration,
    Reference,
    Plan,
    CompactPlan,
    Diagnostic,
    Diff,
    Status,
    Check,
    #[cfg(feature = "rehearse")]
    Rehearsal,
}
