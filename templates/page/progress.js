// Marks what a run has done, and says what comes next. The file is read in the browser, and sent nowhere.
const MOST_MEBIBYTES = 256;
const idsOf = column => column.names.map(name => `${column.phase}/${name}`);
const sum = numbers => numbers.reduce((total, number) => total + (number || 0), 0);

// Every step in the order of the plan, in which the steps of repeated columns take turns.
const steps = [];
data.columns.forEach((column, index) => idsOf(column).forEach((id, turn) => {
  steps[column.start + turn * column.period] = { id, column: index, expected: column.seconds === null ? null : column.seconds / column.names.length };
}));

function duration(exact) {
  const [seconds, minutes] = [Math.round(exact), Math.ceil(Math.round(exact) / 60)];
  if (seconds < 120) return `${seconds} s`;
  return minutes < 60 ? `${minutes} min` : `${Math.floor(minutes / 60)} h ${minutes % 60} min`;
}

function whyNot(run) {
  const known = new Set(steps.map(step => step.id));
  const unknown = [...run.steps.keys()].find(id => !known.has(id));
  if (run.report && run.report.specDigest !== data.specDigest) return message('other-spec');
  if (run.plan && run.plan !== data.plan) return message('other-plan', run.plan, data.plan);
  if (unknown) return message('other-step', unknown);
  return run.report || run.steps.size ? null : message('unreadable');
}

function markColumn(run, index, next) {
  const own = idsOf(data.columns[index]).map(id => run.steps.get(id) ?? {});
  const done = own.filter(step => step.state === 'done');
  const open = ['failed', 'begun', 'skipped'].find(state => own.some(step => step.state === state));
  const state = open ?? (done.length === own.length ? 'done' : done.length ? 'begun' : next?.column === index ? 'next' : null);
  if (!state) return;
  const count = own.length > 1 ? `${done.length}/${own.length} ` : '';
  const took = done.some(step => step.seconds >= 0) ? `(${duration(sum(done.map(step => step.seconds)))})` : '';
  const badge = element('b', { className: 'badge' }, message(state, count + took));
  badge.dataset.state = columns[index].dataset.state = state;
  one(`#t${index + 1}`).append(badge);
}

function* sentences(run, left) {
  const done = [...run.steps.values()].filter(step => step.state === 'done');
  if (run.isRehearsal) yield message('rehearsal');
  if (run.report) yield message(run.report.passed ? 'passed' : 'not-passed');
  else if (!run.plan) yield message('unconfirmed');
  yield message('count', done.length, steps.length);
  if (done.length) yield message('took', duration(sum(done.map(step => step.seconds))));
  if (left.length && !run.isRehearsal && left.every(step => step.expected !== null)) yield message('left', duration(sum(left.map(step => step.expected))));
  if (run.last) yield message('entry', run.last.time, run.last.who);
  if (left.length) {
    const state = run.steps.get(left[0].id)?.state;
    const link = element('a', { href: `#s${left[0].column + 1}` }, left[0].id);
    yield element('p', {}, element('b', {}, message(state ? `stopped-${state}` : 'go-on'), ' ', link));
  }
  const findings = (run.report?.findings ?? []).map(finding => `${finding.step}: ${finding.what}`).concat(run.report?.brokenOff ?? []);
  for (const text of findings.slice(0, 5)) yield element('p', { className: 'bad clamped' }, text);
  if (findings.length > 5) yield `+${findings.length - 5}`;
}

async function read(file) {
  if (file.size > MOST_MEBIBYTES * 2 ** 20) return { refusal: message('too-large', MOST_MEBIBYTES, data.plan) };
  try {
    const text = decode(new Uint8Array(await file.arrayBuffer()));
    const run = text.trimStart().startsWith('{') ? readRehearsal(JSON.parse(text)) : readRecord(text, file.name);
    return { run, refusal: whyNot(run) };
  } catch {
    return { refusal: message('unreadable') };
  }
}

async function load(file) {
  if (!file) return;
  const { run, refusal } = await read(file);
  for (const badge of all('.badge[data-state]')) badge.remove();
  for (const column of columns) delete column.dataset.state;
  const left = refusal ? [] : steps.filter(step => !['done', 'skipped'].includes(run.steps.get(step.id)?.state));
  const said = refusal ? [refusal] : [...sentences(run, left)];
  one('#progress').classList.toggle('refused', Boolean(refusal));
  one('#progress').replaceChildren(element('code', {}, `${file.name}:`), ...said.flatMap(sentence => [' ', sentence]));
  if (!refusal) columns.forEach((_, index) => markColumn(run, index, left[0]));
  selectStep(left[0]?.column ?? selection.column);
}

one('#load').addEventListener('change', async event => {
  await load(event.target.files[0]);
  // The same file may be chosen again when it has grown.
  event.target.value = '';
});
document.addEventListener('dragover', event => event.preventDefault());
document.addEventListener('drop', event => {
  event.preventDefault();
  load(event.dataTransfer.files[0]);
});
