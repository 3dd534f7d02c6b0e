//! The rehearsal from the first step to the last: play, look, undo, cut.
//!
//! Read this first: it is the whole walk. Each part of it stands in a file of its own.

use std::collections::BTreeSet;
use std::path::Path;
use std::time::{Duration, Instant};

use crate::format::{FrameDocument, PlanDocument, StepDocument, WaveDocument};

use super::finding::{Finding, Kind, Result, Stop};
use super::gaps::{Activity, Diary, now, rounded};
use super::login;
use super::options::{Event, Extent, Hooks, Options};
use super::report::{Report, StepReport};
use super::runner::{self, Through};
use super::snapshot::Snapshot;
use super::stage::Stage;
use super::undo::{Progress, interrupt, undo};
use super::watch::{Watch, Watched};
use super::witness::{Pace, Witness};
use super::{compare, cut, end, source};

/// Plays the plan of a directory. The report holds every finding.
///
/// # Errors
/// When this machine fails before anything was found: what is wrong with the plan stands in the report.
pub fn rehearse(
    directory: &Path,
    plan: &PlanDocument,
    options: &Options,
    tell: &mut dyn FnMut(&Event<'_>),
) -> std::result::Result<Report, String> {
    tell(&Event::Building { hosts: plan.machines.len() });
    let began = Instant::now();
    let built = || {
        let mut stage = Stage::open(directory, plan)?;
        source::build(&mut stage)?;
        let writer = Witness::writer(&stage)?;
        Ok((stage, writer))
    };
    let (stage, writer) = built().map_err(reason)?;
    play(stage, writer, options, began, tell)
}

pub fn reason(stop: Stop) -> String {
    match stop {
        Stop::Machine(reason) => reason,
        Stop::Plan(finding) => finding.to_string(),
    }
}

/// Plays the plan of a stage on which its source cluster stands, while somebody writes to etcd already.
pub fn play(
    mut stage: Stage<'_>,
    writer: Witness,
    options: &Options,
    began: Instant,
    tell: &mut dyn FnMut(&Event<'_>),
) -> std::result::Result<Report, String> {
    let plan = stage.plan;
    stage.through = options.through;
    match options.through {
        Through::RunSh => {}
        Through::Ansible => tell(&Event::Opened { login: login::open(&mut stage).map_err(reason)? }),
    }
    let watch = Watch::start(&stage, writer).map_err(reason)?;
    let mut walk = Walk {
        stage: &stage,
        options,
        tell,
        watch,
        diary: Diary::default(),
        seen: BTreeSet::new(),
        steps: Vec::new(),
        findings: Vec::new(),
        known: Vec::new(),
    };
    let played = walk.all();
    let Walk { watch, diary, steps, mut findings, known, tell, .. } = walk;
    // The end is asked for at rest, when nobody writes any more. Whatever breaks from here on, what was found is told.
    let watched = watch.finish(&diary);
    let watched = watched.and_then(|watched| Ok(Watched { api_writers: compare::writers(&stage)?, ..watched }));
    let (played, watched) = match watched {
        Ok(watched) => (played, watched),
        Err(stop) => (played.and(Err(stop)), Watched::default()),
    };
    tell(&Event::Ending);
    let ended = played.and_then(|row| end::prove(&stage, row, &known));
    let (stopped, broken) = match ended {
        Ok(()) => (None, None),
        Err(Stop::Plan(finding)) => (Some(*finding), None),
        Err(Stop::Machine(reason)) => (None, Some(reason)),
    };
    let judged: Vec<Finding> = if broken.is_none() { watched.findings(plan) } else { Vec::new() };
    for finding in stopped.into_iter().chain(judged) {
        tell(&Event::Found(&finding));
        findings.push(finding);
    }
    match broken {
        Some(reason) if findings.is_empty() => Err(reason),
        broken => Ok(Report::new(&stage, options, steps, watched, findings, broken, began.elapsed().as_secs_f64())),
    }
}

/// Longer than from one calm look to the next, with the time by which a gap belongs to what follows.
const A_LOOK: Duration = Duration::from_millis(500);

struct Walk<'a, 'b> {
    stage: &'a Stage<'a>,
    options: &'a Options,
    tell: &'b mut dyn FnMut(&Event<'_>),
    watch: Watch,
    diary: Diary,
    /// Actions of which a step was undone and interrupted.
    seen: BTreeSet<String>,
    steps: Vec<StepReport>,
    findings: Vec<Finding>,
    /// In what the row of the step before differed from the hosts.
    known: Vec<String>,
}

impl<'a> Walk<'a, '_> {
    /// Every step; answers the row of the last.
    fn all(&mut self) -> Result<&'a FrameDocument> {
        let plan = self.stage.plan;
        let mut row = &plan.before;
        let mut report = StepReport::new("(before)");
        self.diary.begin("(before)", Activity::Rest);
        self.look(&mut report, row)?;
        self.check()?;
        self.cut_off(&mut report, row, None, 0)?;
        self.steps.push(report);
        let mut number = 0;
        for steps in self.together() {
            let ([first, ..], [earlier @ .., last]) = (steps, steps) else { continue };
            (self.tell)(&Event::Begun { number: number + 1, of: plan.steps.len(), step: &first.id });
            number += steps.len();
            let mut report = StepReport::new(&last.id);
            let played =
                if earlier.is_empty() { self.step(&mut report, last, row, number) } else { self.wave(&mut report, steps, row, number) };
            let (was_played, seconds) = (report.played, report.seconds);
            for report in earlier.iter().map(|step| StepReport { played: was_played, seconds, ..StepReport::new(&step.id) }).chain([report])
            {
                (self.tell)(&Event::Done(&report));
                self.steps.push(report);
            }
            played?;
            row = &last.after;
        }
        self.diary.begin("(end)", Activity::Rest);
        Ok(row)
    }

    /// Each wave of several workers, and each other step. To roll back or interrupt every step, waves without an operation are played one step at a time.
    fn together(&self) -> Vec<&'a [StepDocument]> {
        let (plan, each_alone) = (self.stage.plan, [self.options.rollbacks, self.options.interruptions].contains(&Extent::Complete));
        let waves = plan.waves_of_steps();
        let is_whole = |wave: &WaveDocument| wave.workers.len() > 1 && !(each_alone && wave.operations.is_empty());
        let wave = |step: &StepDocument| waves.get(step.id.as_str()).filter(|(wave, _)| is_whole(wave)).map(|(wave, _)| wave.number);
        plan.steps.chunk_by(|one, other| wave(one).is_some() && wave(one) == wave(other)).collect()
    }

    /// Only the row of the last step can be compared with the hosts. `report` is that of the last step.
    fn wave(&mut self, report: &mut StepReport, steps: &[StepDocument], before: &FrameDocument, number: usize) -> Result<()> {
        let Some(last) = steps.last() else { return Ok(()) };
        self.doing(&format!("playing {} steps in parallel", steps.len()), &last.id, Activity::Play);
        self.watch.look(Pace::Calmly)?;
        let (began, begun) = (Instant::now(), now());
        let played = runner::carry_out_wave(self.stage, steps);
        report.seconds = rounded(began.elapsed().as_secs_f64());
        played?;
        self.afterwards(report, last, before, (number, begun))
    }

    /// The cluster of a rehearsal has no local volumes with data.
    fn skips(&self, step: &StepDocument) -> bool {
        self.options.hooks == Hooks::Skip && step.verb() == "hook.run" || matches!(step.verb(), "volume.move" | "volume.delete-copy")
    }

    /// The checks before the first step, which are there to be run by day, and change nothing.
    fn check(&mut self) -> Result<()> {
        if self.stage.plan.steps.iter().any(|step| self.skips(step)) {
            return Ok(());
        }
        (self.tell)(&Event::Doing { what: "run.sh check" });
        let state = if self.options.rollbacks == Extent::None { None } else { Some(Snapshot::take(self.stage)?) };
        let finding = runner::check(self.stage)?;
        self.found(finding);
        let Some(state) = state else { return Ok(()) };
        let different = state.differences(&Snapshot::take(self.stage)?, &[]);
        self.found(different.first().map(|first| Finding {
            step: "(before)".to_owned(),
            kind: Kind::Command,
            what: format!("`bash run.sh check` has changed something: {first}"),
            details: different.join("\n"),
        }));
        Ok(())
    }

    fn step(&mut self, report: &mut StepReport, step: &StepDocument, before: &FrameDocument, number: usize) -> Result<()> {
        if self.skips(step) {
            report.skipped = true;
            runner::pass_over(self.stage, step)?;
            return self.look(report, &step.after);
        }
        // Steps of one action differ in names alone; hooks are commands of their own.
        let kind = if step.action.starts_with("hook.") { step.action.as_str() } else { step.action.split('(').next().unwrap_or_default() };
        let first = self.seen.insert(kind.to_owned());
        let is_asked_for = |extent| match extent {
            Extent::None => false,
            Extent::Sampled => first,
            Extent::Complete => true,
        };
        if is_asked_for(self.options.rollbacks) && !step.rollback.is_empty() {
            self.doing("rolling back", &step.id, Activity::Undo);
            if self.options.rollbacks == Extent::Complete {
                let finding = undo(self.stage, step, before, Progress::Half)?;
                self.found(finding);
            }
            let finding = undo(self.stage, step, before, Progress::Whole)?;
            self.found(finding);
            report.rolled_back = true;
        }
        if is_asked_for(self.options.interruptions) && !step.run.is_empty() {
            self.doing("interrupting", &step.id, Activity::Undo);
            interrupt(self.stage, step)?;
            report.interrupted = true;
        }
        // What a hand-over lasts is told in milliseconds: no pause between two calm looks may be taken for a part of it.
        let moves_the_address = step.action.starts_with("virtual-ip.");
        if moves_the_address {
            self.watch.look(Pace::Closely)?;
            std::thread::sleep(A_LOOK);
        }
        self.doing("playing", &step.id, Activity::Play);
        if !moves_the_address {
            self.watch.look(Pace::Calmly)?;
        }
        let (began, begun) = (Instant::now(), now());
        let kind = if report.interrupted { Kind::HalfDone } else { Kind::Command };
        let played = runner::carry_out(self.stage, step, kind);
        report.seconds = rounded(began.elapsed().as_secs_f64());
        played?;
        self.afterwards(report, step, before, (number, begun))
    }

    /// Compares the hosts with the row of a step that was played, given its number and when it began.
    fn afterwards(
        &mut self,
        report: &mut StepReport,
        step: &StepDocument,
        before: &FrameDocument,
        (number, begun): (usize, f64),
    ) -> Result<()> {
        report.played = true;
        if let Some(what) = compare::lost_data(self.stage, &step.after.etcd)? {
            // What a cluster does whose data are destroyed proves nothing.
            return Err(Stop::plan(&step.id, Kind::Ledger, what, self.stage.logs()));
        }
        self.look(report, &step.after)?;
        if self.options.cuts != Extent::None {
            self.watch.look(Pace::Calmly)?;
        }
        self.watch.follow(self.stage, begun)?;
        self.cut_off(report, &step.after, Some(before), number)
    }

    fn doing(&mut self, what: &str, step: &str, activity: Activity) {
        self.diary.begin(step, activity);
        (self.tell)(&Event::Doing { what });
    }

    /// Compares the row with the hosts.
    fn look(&mut self, report: &mut StepReport, row: &FrameDocument) -> Result<()> {
        let different = compare::differences(self.stage, row, &self.known)?;
        report.row_agrees = Some(different.is_empty());
        // What was found at an earlier step stands there, since that is the step that is wrong.
        let finding = different.iter().find(|each| !self.known.contains(each)).map(|first| Finding {
            step: report.id.clone(),
            kind: Kind::Ledger,
            what: first.clone(),
            details: different.join("\n"),
        });
        self.found(finding);
        self.known = different;
        Ok(())
    }

    /// Cuts hosts off one after the other, as many as the options ask for.
    fn cut_off(&mut self, report: &mut StepReport, row: &FrameDocument, before: Option<&FrameDocument>, number: usize) -> Result<()> {
        let hosts = match self.options.cuts {
            Extent::None => Vec::new(),
            Extent::Sampled if before.is_some_and(|before| is_alike(before, row)) => Vec::new(),
            Extent::Sampled => cut::sample(self.stage, row, number),
            Extent::Complete => self.stage.world.machines().filter(|host| !self.stage.has_failed(host)).map(str::to_owned).collect(),
        };
        for host in hosts {
            self.diary.begin(&report.id, Activity::Cut);
            (self.tell)(&Event::Doing { what: &format!("cutting off {host}") });
            let (cut, after) = cut::cut(self.stage, row, &host, &self.known)?;
            let what = if cut.agrees() { None } else { Some(cut.difference()) };
            let what = what.or_else(|| after.first().map(|first| format!("{host} was cut off and connected again, and now {first}")));
            self.found(what.map(|what| Finding { step: report.id.clone(), kind: Kind::Ledger, what, details: after.join("\n") }));
            report.cuts.push(cut);
        }
        Ok(())
    }

    fn found(&mut self, finding: Option<Finding>) {
        if let Some(finding) = finding {
            (self.tell)(&Event::Found(&finding));
            self.findings.push(finding);
        }
    }
}

/// Whether two rows promise the same to whoever loses a host.
fn is_alike(one: &FrameDocument, other: &FrameDocument) -> bool {
    let candidates = |row: &FrameDocument| {
        let virtual_ip = row.virtual_ip.iter().flat_map(|virtual_ip| &virtual_ip.candidates);
        virtual_ip.map(|candidate| (candidate.machine.clone(), candidate.priority)).collect::<Vec<_>>()
    };
    one.etcd.voters == other.etcd.voters
        && one.etcd.learners == other.etcd.learners
        && one.api_servers == other.api_servers
        && one.fatal_hosts == other.fatal_hosts
        && candidates(one) == candidates(other)
}
