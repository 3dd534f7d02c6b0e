// Reads a rehearsal.json, or the record of run.sh: its `log`, or its `steps-<plan>`. Both give a run, with the state and seconds of each step.
const LOG_LINE = /^(?<time>\S+Z) (?<id>\S+): (?<what>begun|done|undoing|undone), by (?<who>.*)/;
const STEPS_LINE = /^(?<what>begun|done|undoing|undone) (?<id>\S+) (?<time>\S+Z) by (?<who>.*)/;
const FAILURE = /^\S+Z (?<id>\S+) (?<part>[a-z]+)\.\d+ on .*: FAILED( after \d+ s)?, by /;
const BEGINNING = /^\S+: begun by .*, run (?<number>\d+), plan (?<plan>[0-9a-f]{12}); now /;

// Windows PowerShell saves what ssh prints as UTF-16.
function decode(bytes) {
  return new TextDecoder({ '255,254': 'utf-16le', '254,255': 'utf-16be' }[bytes.slice(0, 2).join()] ?? 'utf-8').decode(bytes);
}

function readRehearsal(report) {
  if (typeof report.passed !== 'boolean') throw new TypeError('not the report of a rehearsal');
  const failed = new Set(report.findings.map(finding => finding.step));
  const state = step => failed.has(step.id) ? 'failed' : step.skipped ? 'skipped' : step.played ? 'done' : undefined;
  // What stands in parentheses, such as `(before)`, is a row of the report and no step of the plan.
  const steps = new Map(report.steps.filter(step => !step.id.startsWith('(')).map(step => [step.id, { state: state(step), seconds: Number(step.seconds) }]));
  return { steps, report, isRehearsal: true };
}

function readRecord(text, fileName) {
  const run = { steps: new Map(), plan: /steps-([0-9a-f]{12})/.exec(fileName)?.[1] };
  for (const line of text.split('\n').map(line => line.trimEnd())) {
    const event = (LOG_LINE.exec(line) ?? STEPS_LINE.exec(line))?.groups;
    const beginning = BEGINNING.exec(line)?.groups;
    const failure = FAILURE.exec(line)?.groups;
    if (event) follow(run, event);
    // A log goes on from run to run, and only the last one counts. It is named in the middle of its first step.
    if (beginning && beginning.number !== run.number) {
      Object.assign(run, beginning, { steps: new Map() });
      if (run.last?.what === 'begun') follow(run, run.last);
    }
    const step = run.steps.get(failure?.id);
    if (step && (step.state !== 'done' || failure.part === 'rollback')) step.state = 'failed';
  }
  return run;
}

function follow(run, event) {
  const [before, time] = [run.steps.get(event.id), Date.parse(event.time) / 1000];
  run.last = event;
  run.isRehearsal = event.who.endsWith(' in a rehearsal');
  if (event.what === 'undone') run.steps.set(event.id, {});
  else if (event.what === 'undoing') run.steps.set(event.id, { state: 'begun' });
  else if (event.what === 'done') run.steps.set(event.id, { state: 'done', seconds: time >= before?.since ? time - before.since : undefined });
  // run.sh begins no step that is done: that was another plan, which may have stopped before it began a run.
  else if (before?.state !== 'done') run.steps.set(event.id, { state: 'begun', since: time });
}
