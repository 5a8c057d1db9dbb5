// The values that a service gets in each of its environments, side by side.
import { at, fetchRaw } from '../../lib/api.js';
import { calmly, fill, h, refill } from '../../lib/dom.js';
import { count, number } from '../../lib/format.js';
import { parseJson, sameJson, toJson } from '../../lib/json.js';
import { button, empty, loading, menu } from '../../lib/parts.js';
import { maySome } from '../../lib/permissions.js';
import { valueCell } from '../config/cells.js';
import { withoutSecrets } from '../config/sealed.js';
import { BASE, layerOf } from '../config/stored.js';
import { deleteValue, editValue, promote } from './dialogs.js';
import { runsOldConfiguration } from './instances.js';
import { configLink } from './links.js';
import { environmentName, layerName, poll, restrictionBadges, searchField, when } from './parts.js';
import { pipelineSentence } from './pipeline.js';

const COLUMNS_AT_FIRST = 6;
const ROWS_PER_STEP = 200;

export function environmentsTab({ place, service, params, signal, go }) {
  const { app } = service;
  const set = (changes) => go(changes, { replace: true });
  const search = searchField('Search names and values', params.get('find'), calmly(150, () => signal.aborted || set({ find: search.value })));
  const onlyDifferences = h('input', { type: 'checkbox', onchange: () => set({ only: onlyDifferences.checked && 'differences' }) });
  const further = h('input.further', {
    spellcheck: 'false', placeholder: 'Combine with: eu,canary', 'aria-label': 'Combine with further environments', onchange: () => set({ with: further.value }),
  });
  const toggles = h('div.choice.end', { role: 'group', 'aria-label': 'Environments to show' });
  const notices = h('div.notices');
  const result = h('div', loading('the values'));
  let columns = null;
  let requested = '';
  let limit = ROWS_PER_STEP;

  const listOf = (name) => (params.get(name) ?? '').split(/[\s,]+/).filter(Boolean);
  const selection = () => JSON.stringify([shownEnvironments(), listOf('with')]);

  function shownEnvironments() {
    const chosen = service.environments.filter(({ profile }) => listOf('show').includes(profile));
    return chosen.length ? chosen : service.environments.slice(0, COLUMNS_AT_FIRST);
  }

  /** Keeps the response as text, in which numbers have all their digits. An environment that cannot be merged does not hide the others. */
  async function read(layer) {
    const profiles = [layer.profile, ...listOf('with')].join();
    try {
      const text = await (await fetchRaw(at('/v1/config-overview', app), { params: { profiles }, signal })).text();
      const { pipeline, hidden_layers: hidden } = JSON.parse(text);
      return { ...layer, pipeline, hidden, json: toJson(parseJson(text).get('values')) };
    } catch (problem) {
      if (problem.status !== 400 && problem.status !== 422) throw problem;
      return { ...layer, hidden: [], json: '[]', error: problem.message };
    }
  }

  const values = poll({
    what: 'values', millis: 5000, signal,
    load() {
      requested = selection();
      return Promise.all(shownEnvironments().map(read));
    },
    draw(loaded) {
      columns = loaded.map((column) => ({ ...column, values: new Map(parseJson(column.json).map((item) => [item.get('name'), Object.fromEntries(item)])) }));
      drawTable();
    },
  });
  fill(place, values.notice, notices, h('section.panel', { 'aria-label': 'Environments' },
    h('header.service-tools', search, further, h('label.tick', onlyDifferences, 'Only differences'), toggles), result));

  function drawTable() {
    if (!columns) return;
    fill(notices, noticesOf(service, columns));
    const text = (params.get('find') ?? '').trim().toLowerCase();
    const all = rowsOf(columns);
    const rows = all.filter(({ searched, differs }) => searched.includes(text) && (differs || !onlyDifferences.checked));
    refill(result,
      columns.length > 0 && h('div.scroll-x', { tabindex: '0', role: 'region', 'aria-label': 'Values by environment, table' }, h('table.environments',
        h('thead', h('tr', h('th', { scope: 'col' }, h('strong', 'Name'), h('small', `${count(all.length, 'value')}, ${number(all.filter(({ differs }) => differs).length)} with differences`)),
          columns.map((column) => columnHeader(service, column)))),
        h('tbody', rows.slice(0, limit).map(({ name, differs, cells }) => h('tr',
          h('td.mono', { 'data-name': 'Name' }, name, differs && h('span.differs-mark', { role: 'img', 'aria-label': 'differs', title: 'Differs between environments' }, '≠')),
          cells.map((cell) => valueIn(service, name, cell))))))),
      !rows.length && (all.length ? empty('Nothing found', 'No value matches the search and the filter.') : empty('No values yet', 'Create an environment, or upload a file.')),
      rows.length > limit && h('div.pager', h('span.soft', `${number(limit)} of ${number(rows.length)}`), button('Show more', () => { limit += ROWS_PER_STEP; drawTable(); })));
  }

  function draw(next) {
    const isNewAddress = next !== params;
    params = next;
    onlyDifferences.checked = params.get('only') === 'differences';
    if (document.activeElement !== search) search.value = params.get('find') ?? '';
    if (document.activeElement !== further) further.value = params.get('with') ?? '';
    const shown = shownEnvironments().map(({ profile }) => profile);
    const toggle = (profile) => set({ show: (shown.includes(profile) ? shown.filter((other) => other !== profile) : [...shown, profile]).join() });
    refill(toggles, service.environments.map(({ profile }) =>
      h('button', { type: 'button', 'aria-pressed': String(shown.includes(profile)), onclick: () => toggle(profile) }, environmentName(profile))));
    if (requested !== selection()) values.reload();
    // News about the instances changes only the headers, so that expanded values stay open.
    if (isNewAddress) drawTable();
    else result.querySelectorAll('th + th').forEach((header, index) => refill(header, [...columnHeader(service, columns[index]).childNodes]));
  }

  return { draw, reload: values.reload };
}

/** A cell differs if the environment to its left has another value. No instance runs in the base alone, so it is compared only if there is nothing else. */
function rowsOf(columns) {
  const readable = columns.filter(({ error }) => !error);
  const compared = readable.length > 2 ? readable.filter(({ profile }) => profile !== BASE) : readable;
  return [...new Set(columns.flatMap(({ values }) => [...values.keys()]))].sort().map((name) => {
    // Equal secrets have different ciphertexts, so only their presence is compared.
    const textIn = (column) => (column.values.has(name) ? withoutSecrets(toJson(column.values.get(name).value)) : '');
    const cells = columns.map((column) => {
      const left = compared[compared.indexOf(column) - 1];
      const item = column.values.get(name);
      return { column, item, differs: Boolean(left) && textIn(left) !== textIn(column) && !sameJson(left.values.get(name)?.value, item?.value) };
    });
    return { name, cells, differs: cells.some(({ differs }) => differs), searched: [name, ...columns.map(textIn)].join('\n').toLowerCase() };
  });
}

function noticesOf({ app, environments }, columns) {
  const hidden = [...new Set(columns.flatMap((column) => column.hidden))];
  return [
    environments.every((layer) => layer.empty) && h('p.notice', `The service “${app}” has no values of its own that you may read.`),
    hidden.length > 0 && h('p.notice', `You may not read ${hidden.join(', ')}, so instances may get other values than those shown here.`),
    columns.map(({ profile, error }) => error && h('p.notice.bad', `${environmentName(profile)}: ${error}`))];
}

function columnHeader({ app, fleet, change }, column) {
  const { profile, pipeline } = column;
  const prefix = layerOf(app, profile);
  const instances = fleet?.items.filter((item) => item.state !== 'gone' && item.profiles.split(',').includes(profile));
  const behind = instances?.filter(runsOldConfiguration).length;
  return h('th', { scope: 'col', class: column.frozen ? 'frozen' : column.protected && 'protected' },
    h('div', h('strong', environmentName(profile)), restrictionBadges(column), maySome('write', 'config', prefix) && menu('', [
      ['Add a value…', () => change(editValue({ app, profile })), { icon: 'plus' }],
      ['Add a secret…', () => change(editValue({ app, profile, secret: true })), { icon: 'coordination' }],
      ['Edit as YAML', () => location.assign(configLink({ view: 'values', yaml: prefix })), { icon: 'edit' }],
    ], { kind: 'quiet', icon: 'plus', label: `Change ${environmentName(profile)}` })),
    h('small', profile === BASE ? 'Inherited by all environments' : [instances ? count(instances.length, 'instance') : '…', behind > 0 && [', ', h('b', `${number(behind)} behind`)]]),
    pipeline && h('small', { title: pipelineSentence(prefix, pipeline) }, 'Written by a pipeline ', when(pipeline.at)));
}

function valueIn({ app, profiles, change }, name, { column: { profile, error }, item, differs }) {
  const isOwn = item?.path.startsWith(layerOf(app, profile));
  const mayWrite = (other) => maySome('write', 'config', layerOf(app, other));
  const commands = [
    mayWrite(profile) && [isOwn ? 'Edit…' : item ? 'Override…' : 'Set…', () => change(editValue({ app, profile, name })), { icon: 'edit' }],
    isOwn && profile !== BASE && profiles.some((other) => other !== profile && mayWrite(other))
      && ['Promote…', () => change(promote({ app, profiles, from: profile, names: [name] })), { icon: 'right' }],
    item && ['Show versions', () => location.assign(configLink({ path: item.path, tab: 'history' })), { icon: 'clock' }],
    isOwn && mayWrite(profile) && ['Delete…', () => change(deleteValue({ app, profile, name })), { icon: 'trash', kind: 'danger' }],
  ].filter(Boolean);
  const overridden = [...new Set(item?.hides.map((path) => layerName(path, app)))];
  return h('td', { 'data-name': environmentName(profile), class: differs && 'differs' }, h('div', { class: item && !isOwn && 'inherited' },
    h('span', valueCell(item?.value, error ? 'unknown' : 'not set'), ' ',
      item && (isOwn ? overridden.length > 0 && h('small', `overrides ${overridden.join(', ')}`) : h('small', `from ${layerName(item.path, app)}`))),
    commands.length > 0 && menu('', commands, { kind: 'quiet', label: `${name} in ${environmentName(profile)}` })));
}
