// The values that a service gets in each of its environments, side by side, with the edits of its draft.
import { calmly, fill, h, refill } from '../../lib/dom.js';
import { count, number } from '../../lib/format.js';
import { sameJson, toJson } from '../../lib/json.js';
import { button, empty, loading, menu } from '../../lib/parts.js';
import { maySome } from '../../lib/permissions.js';
import { poll } from '../../lib/refresh.js';
import { when } from '../../lib/times.js';
import { breakable } from '../config/breaks.js';
import { environmentCommands } from '../config/commands.js';
import { withoutSecrets } from '../config/sealed.js';
import { BASE, layerOf } from '../config/stored.js';
import { gridCell } from './cell.js';
import { describer, readSchemas } from './descriptions.js';
import { draftValue } from './dialogs.js';
import { grid } from './grid.js';
import { runsOldConfiguration } from './instances.js';
import { configLink } from './links.js';
import { readMerged, valuesIn } from './merged.js';
import { environmentName, restrictionBadges, searchField } from './parts.js';
import { pipelineSentence } from './pipeline.js';

const COLUMNS_AT_FIRST = 6;
const ROWS_PER_STEP = 200;

export function environmentsTab({ place, dock, service, params, signal, go }) {
  const { app, draft } = service;
  const set = (changes) => go(changes, { replace: true });
  const search = searchField('Search names and values', params.get('find'), calmly(150, () => signal.aborted || set({ find: search.value })));
  const onlyDifferences = h('input', { type: 'checkbox', onchange: () => set({ only: onlyDifferences.checked && 'differences' }) });
  const further = h('input.further', {
    spellcheck: 'false', placeholder: 'Combine with: eu,canary', 'aria-label': 'Combine with further environments', onchange: () => set({ with: further.value }),
  });
  const toggles = h('div.choice.end', { role: 'group', 'aria-label': 'Environments to show' });
  const notices = h('div.notices');
  const adding = button('Add a value…', () => add(editable().map(({ profile }) => profile)), { icon: 'plus', hidden: true });
  const table = grid('Values by environment, table', drawDetails);
  const frame = h('div.scroll-x.environments', { hidden: true }, table.node);
  const below = h('div', loading('the values'));
  const details = h('section.selected-value', { 'aria-label': 'Selected value', hidden: true });
  let columns = null;
  let describe = describer([]);
  let detailed = null;
  let requested = '';
  let limit = ROWS_PER_STEP;

  const listOf = (name) => (params.get(name) ?? '').split(/[\s,]+/).filter(Boolean);
  const selection = () => JSON.stringify([shownEnvironments(), listOf('with')]);

  function shownEnvironments() {
    const chosen = service.environments.filter(({ profile }) => listOf('show').includes(profile));
    return chosen.length ? chosen : service.environments.slice(0, COLUMNS_AT_FIRST);
  }

  const reloadValues = poll({
    what: 'values', millis: 5000, signal, place: below, region: frame,
    load() {
      requested = selection();
      const combined = listOf('with');
      // A combined column shows values that are not those of its own environment, so it cannot be edited.
      const read = async (layer) => ({ ...layer, ...await readMerged(app, layer.profile, combined, signal), isCombined: combined.length > 0 });
      return Promise.all(shownEnvironments().map(read));
    },
    draw(loaded) {
      columns = loaded.map((column) => ({
        ...column, values: valuesIn(app, column), mayEdit: !column.isCombined && !column.error && maySome('write', 'config', layerOf(app, column.profile)),
      }));
      drawTable();
    },
  });
  poll({
    what: 'descriptions', millis: 30_000, signal,
    load: () => readSchemas(app, signal),
    draw(loaded) { describe = describer(loaded); drawTable(); },
  });
  draft.addEventListener('change', drawTable, { signal });
  fill(place, notices, h('section.panel', { 'aria-label': 'Environments' },
    h('header.service-tools', search, further, h('label.tick', onlyDifferences, 'Only differences'), toggles, adding), frame, below));
  fill(dock, details);

  const editable = () => columns.filter(({ mayEdit }) => mayEdit);

  async function add(profiles, secret) {
    const seen = editable();
    const added = await draftValue({ app, profiles, secret, itemOf: (profile, name) => seen.find((column) => column.profile === profile).values.get(name) });
    if (added) table.focus(added.name, added.profile);
  }

  function drawTable() {
    if (!columns || signal.aborted) return;
    fill(notices, noticesOf(service, columns));
    const text = (params.get('find') ?? '').trim().toLowerCase();
    const all = rowsOf(columns, draft);
    const isDrafted = ({ cells }) => cells.some(({ edit }) => edit);
    const rows = all.filter((row) => isDrafted(row) || (row.searched.includes(text) && (row.differs || !onlyDifferences.checked)));
    const shown = rows.filter((row, index) => index < limit || isDrafted(row));
    const edited = frame.querySelector('.cell-editor')?.parentElement.dataset;
    // The table waits for an open editor if it would otherwise remove it.
    if (edited && !shown.some(({ name, cells }) => name === edited.row && cells.some(({ profile }) => environmentName(profile) === edited.name))) return;
    table.show({ key: null, cells: [cornerOf(all), ...columns.map((column) => columnHeader(service, column, add))] }, shown.map((row) => ({
      key: row.name, cells: [rowHeader(row, describe(row.name)), ...row.cells.map((cell) => gridCell(service, { ...cell, description: describe(row.name) }, drawTable))],
    })));
    table.node.style.setProperty('--columns', columns.length);
    frame.hidden = !columns.length;
    details.hidden = !shown.length;
    adding.hidden = !editable().length;
    refill(below,
      !rows.length && (all.length ? empty('Nothing found', 'No value matches the search and the filter.') : empty('No values yet', 'Create an environment, or upload a file.')),
      rows.length > shown.length && h('div.pager', h('span.soft', `${number(shown.length)} of ${number(rows.length)}`), button('Show more', () => { limit += ROWS_PER_STEP; drawTable(); })));
    drawDetails();
  }

  function drawDetails() {
    const { cell, element } = table.selected() ?? {};
    const next = cell?.details ? { element, version: cell.version } : { version: editable().length };
    if (detailed && detailed.element === next.element && detailed.version === next.version) return;
    detailed = next;
    refill(details, cell?.details?.(element) ?? h('p.soft.keys-hint', 'Select a value to see all of it. ',
      editable().length > 0 && 'Double-click it or press Enter to edit it. ', 'Arrow keys move, and Space opens the menu.'));
  }

  function draw(next) {
    params = next;
    onlyDifferences.checked = params.get('only') === 'differences';
    if (document.activeElement !== search) search.value = params.get('find') ?? '';
    if (document.activeElement !== further) further.value = params.get('with') ?? '';
    const shown = shownEnvironments().map(({ profile }) => profile);
    const toggle = (profile) => set({ show: (shown.includes(profile) ? shown.filter((other) => other !== profile) : [...shown, profile]).join() });
    refill(toggles, service.environments.map(({ profile }) =>
      h('button', { type: 'button', 'aria-pressed': String(shown.includes(profile)), onclick: () => toggle(profile) }, environmentName(profile))));
    if (requested !== selection()) reloadValues();
    drawTable();
  }

  return { draw, reload: reloadValues };
}

/** A cell differs if the environment to its left has another value. No instance runs in the base alone, so it is compared only if there is nothing else. */
function rowsOf(columns, draft) {
  const readable = columns.filter(({ error }) => !error);
  const compared = readable.length > 2 ? readable.filter(({ profile }) => profile !== BASE) : readable;
  const drafted = draft.edits.filter((edit) => columns.some(({ profile, isCombined }) => profile === edit.profile && !isCombined)).map(({ name }) => name);
  return [...new Set([...columns.flatMap(({ values }) => [...values.keys()]), ...drafted])].sort().map((name) => {
    // Equal secrets have different ciphertexts, so only their presence is compared.
    const textIn = (column) => (column.values.has(name) ? withoutSecrets(toJson(column.values.get(name).value)) : '');
    const editIn = ({ profile, isCombined }) => (isCombined ? undefined : draft.editOf({ profile, name }));
    const like = columns.map((column) => editIn(column)?.value ?? column.values.get(name)?.value).find((value) => value !== undefined && value !== null);
    const cells = columns.map((column) => {
      const { profile, error, mayEdit } = column;
      const left = compared[compared.indexOf(column) - 1];
      const item = column.values.get(name);
      const differs = Boolean(left) && textIn(left) !== textIn(column) && !sameJson(left.values.get(name)?.value, item?.value);
      return { name, profile, item, edit: editIn(column), like: item ? undefined : like, differs, error, mayEdit };
    });
    return { name, cells, differs: cells.some(({ differs }) => differs), searched: [name, ...columns.map(textIn)].join('\n').toLowerCase() };
  });
}

function noticesOf({ app, environments }, columns) {
  const hidden = [...new Set(columns.flatMap((column) => column.hidden))];
  return [
    environments.every((layer) => layer.empty) && h('p.notice', `The service “${app}” has no values of its own that you may read.`),
    hidden.length > 0 && h('p.notice', `You may not read ${hidden.join(', ')}, so instances may get other values than those shown here.`),
    columns.some(({ isCombined }) => isCombined) && maySome('write', 'config', `${app}/`) && h('p.notice', 'To edit values, clear “Combine with”.'),
    columns.map(({ profile, error }) => error && h('p.notice.bad', `${environmentName(profile)}: ${error}`))];
}

function cornerOf(rows) {
  const summary = `${count(rows.length, 'value')}, ${number(rows.filter(({ differs }) => differs).length)} different`;
  return { key: null, role: 'columnheader', version: summary, classes: [], content: () => [h('strong', 'Name'), h('small', summary)] };
}

function rowHeader({ name, differs }, description) {
  return {
    key: null, role: 'rowheader', attributes: { 'data-name': 'Name' }, version: JSON.stringify([differs, description]), classes: [],
    content: () => [
      h('code', breakable(name)), differs && h('span.differs-mark', { role: 'img', 'aria-label': 'differs', title: 'Differs between environments' }, '≠'),
      description && h('small.description', description)],
    details: () => [h('div.about', h('strong', breakable(name))), description && h('p.whole.soft', { tabindex: '0' }, description)],
  };
}

function columnHeader(service, column, add) {
  const { app, fleet } = service;
  const { profile, pipeline, mayEdit } = column;
  const prefix = layerOf(app, profile);
  const instances = fleet?.items.filter((item) => item.state !== 'gone' && item.profiles.split(',').includes(profile));
  const behind = instances?.filter(runsOldConfiguration).length;
  const items = [
    mayEdit && ['Add a value…', () => add([profile]), { icon: 'plus' }],
    mayEdit && ['Add a secret…', () => add([profile], true), { icon: 'coordination' }],
    maySome('write', 'config', prefix) && ['Edit as YAML', () => location.assign(configLink({ view: 'values', yaml: prefix })), { icon: 'edit' }],
    ...environmentCommands(service, column),
  ].filter(Boolean);
  return {
    key: profile, role: 'columnheader', classes: [column.frozen ? 'frozen' : column.protected && 'protected'],
    version: JSON.stringify([column.frozen, column.protected, items.map(([text]) => text), instances?.length, behind, pipeline, pipeline && new Date().getMinutes()]),
    content: () => [
      h('div', h('strong', environmentName(profile)), restrictionBadges(column), items.length > 0 && menu('', items, { kind: 'quiet', label: `Change ${environmentName(profile)}` })),
      h('small', profile === BASE ? 'Inherited by all' : [instances ? count(instances.length, 'instance') : '…', behind > 0 && [', ', h('b', `${number(behind)} behind`)]]),
      pipeline && h('small', { title: pipelineSentence(prefix, pipeline) }, 'Written by a pipeline ', when(pipeline.at))],
  };
}
