// Which step or machine the panel shows. The script copies elements of the page and sets text; it never writes markup.
const one = (selector, root = document) => root.querySelector(selector);
const all = (selector, root = document) => [...root.querySelectorAll(selector)];
const data = JSON.parse(one('#data').textContent);
const columns = all('.column');
const panel = one('#panel');
const selection = { column: 0, lane: null, name: null, showsMachine: false };

function element(tag, properties, ...children) {
  const made = Object.assign(document.createElement(tag), properties);
  made.append(...children);
  return made;
}

function copy(original) {
  const made = original.cloneNode(true);
  made.removeAttribute('id');
  return made;
}

function message(key, ...values) {
  const made = copy(one(`[data-key="${key}"]`, one('#messages').content));
  for (const text of made.children) text.textContent = text.textContent.replace(/\{(\d)\}/g, (_, index) => values[index]);
  return made;
}

const columnOf = link => Number(link.getAttribute('href').slice(2)) - 1;
const passesFilter = index => selection.lane === null || data.columns[index].lanes.includes(selection.lane);

function showStep(index) {
  const inside = one(`#s${index + 1}`);
  panel.replaceChildren(element('h3', {}, ...all('summary > :not(.cell)', inside.parentNode).map(copy)), copy(inside));
}

function showMachine() {
  const machine = copy(one(`#m${selection.lane}`));
  if (selection.name) {
    one('.names', machine).textContent = selection.name;
    for (const link of all('a', machine)) {
      const column = data.columns[columnOf(link)];
      const own = column.names.filter((name, index) => (column.machines[index] ?? name.split('/', 1)).includes(selection.name));
      link.append(...own.map(name => element('code', {}, `${column.phase}/${name}`)));
    }
  }
  panel.replaceChildren(machine);
}

function showSelection() {
  one('#page').classList.toggle('filtered', selection.lane !== null);
  for (const lane of all('[data-lane]')) lane.classList.toggle('selected', Number(lane.dataset.lane) === selection.lane);
  columns.forEach((column, index) => {
    column.classList.toggle('selected', index === selection.column && !selection.showsMachine);
    column.classList.toggle('other', !passesFilter(index));
    column.tabIndex = index === selection.column ? 0 : -1;
  });
  if (selection.showsMachine) showMachine();
  else showStep(selection.column);
}

function selectStep(index) {
  Object.assign(selection, { column: index, showsMachine: false });
  showSelection();
  const [box, labels, scroller] = [columns[index], one('#labels'), one('#scroller')].map(each => each.getBoundingClientRect());
  if (box.left < labels.right || box.right > scroller.right) one('#scroller').scrollLeft += box.left - (labels.right + scroller.right) / 2;
}

function selectMachine(lane, name = data.lanes[lane]?.length === 1 ? data.lanes[lane][0] : null) {
  Object.assign(selection, { lane, name, showsMachine: lane !== null });
  showSelection();
}

function clearSearch() {
  one('#find').value = '';
  one('#found').replaceChildren();
}

document.addEventListener('keydown', event => {
  if (event.key === 'Escape') {
    clearSearch();
    selectMachine(null);
  }
  const direction = { ArrowLeft: -1, ArrowRight: 1 }[event.key];
  if (!direction || event.target.matches('#find, [type=radio]') || event.ctrlKey || event.metaKey || event.altKey || event.shiftKey) return;
  event.preventDefault();
  const ahead = [...columns.keys()].filter(index => passesFilter(index) && (selection.showsMachine || (index - selection.column) * direction > 0));
  if (!ahead.length) return;
  selectStep(direction > 0 ? ahead[0] : ahead.pop());
  columns[selection.column].focus({ preventScroll: true });
});

document.addEventListener('click', event => {
  // A switch that kept the focus would take the arrow keys.
  if (event.target.closest('label[for]')) setTimeout(() => document.activeElement.blur());
  const link = event.target.closest('a');
  if (!link) return;
  event.preventDefault();
  if (link.dataset.lane) {
    clearSearch();
    selectMachine(Number(link.dataset.lane) === selection.lane ? null : Number(link.dataset.lane));
    return;
  }
  selectStep(columnOf(link));
  columns[selection.column].focus({ preventScroll: true });
  if (!link.matches('.column')) one('h3', panel).scrollIntoView({ block: 'nearest' });
});

one('#find').addEventListener('input', event => {
  const name = event.target.value.trim().toLowerCase();
  const lane = data.lanes.findIndex(names => names.includes(name));
  one('#found').replaceChildren(data.lanes.some(names => names.some(each => each.startsWith(name))) ? '' : message('no-machine'));
  selectMachine(lane < 0 ? null : lane, name);
});

columns.forEach((column, index) => {
  column.addEventListener('pointerenter', () => showStep(index));
  column.addEventListener('pointerleave', showSelection);
});
for (const part of all('.scripted')) part.hidden = false;
selectStep(panel.dataset.opensAt - 1);
