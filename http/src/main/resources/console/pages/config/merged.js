// What a program gets for an application and its profiles, and the layer that each value comes from.
import { at, fetchRaw } from '../../lib/api.js';
import { calmly, fill, h, refill, repeat } from '../../lib/dom.js';
import { count } from '../../lib/format.js';
import { parseJson, toJson } from '../../lib/json.js';
import { badge, empty, failure, loading } from '../../lib/parts.js';
import { longTable, valueCell } from './cells.js';
import { settingOf } from './files/paths.js';
import { withoutSecrets } from './sealed.js';
import { BASE, layerOf, SHARED } from './stored.js';
import { rolloutBadge, rolloutNotices, watchRollouts } from './underway.js';

const layerOfPath = (path) => layerOf(...path.split('/', 2));
const settingOfPath = (path) => settingOf(path.slice(layerOfPath(path).length));
const layerName = (prefix) => prefix.slice(0, -1);

export function mergedView({ place, app, profile, prefix, params, signal, go }) {
  const search = h('input', { type: 'search', placeholder: 'Search names and values', 'aria-label': 'Search names and values', oninput: calmly(150, draw) });
  const further = h('input', { spellcheck: 'false', placeholder: 'Further profiles: eu,canary', 'aria-label': 'Further profiles', value: params.get('with') ?? '', onchange: () => go({ with: further.value }) });
  const order = h('p.order.soft');
  const notices = h('div', { role: 'status' });
  const result = h('div.result', loading('the values'));
  fill(place, h('div.filters', search, further), order, notices, result);
  let last = '';
  let values = null;
  let rollouts = new Map();

  const profiles = () => [...new Set([profile, ...(params.get('with') ?? '').split(/[\s,]+/)])].filter(Boolean);
  /** Weakest first. */
  const layers = () => [...new Set([BASE, ...profiles()].flatMap((name) => [layerOf(SHARED, name), layerOf(app, name)]))];

  async function load() {
    const asked = profiles().join(',');
    try {
      const answer = await fetchRaw(at('/v1/config-apps', app), { params: { profiles: asked, as: 'explain' }, signal });
      const next = parseJson(await answer.text()).get('values');
      const text = asked + toJson(next);
      if (text === last || asked !== profiles().join(',')) return;
      last = text;
      values = next.map((item) => ({ hides: [], ...Object.fromEntries(item) }));
      draw();
    } catch (problem) {
      last = '';
      values = null;
      if (!signal.aborted) fill(result, failure(problem, load));
    }
  }

  function draw() {
    if (!values) return;
    const used = new Set(values.flatMap(({ path, hides }) => [path, ...hides]).map(layerOfPath));
    fill(order, used.size > 0 && [`${count(values.length, 'value')} from `,
      layers().filter((layer) => used.has(layer)).map((layer, index) => [index > 0 && ' → ', layerBadge(layer)]), used.size > 1 && ' (later layers win)']);
    const inLayers = (path) => layers().some((layer) => path.startsWith(layer));
    fill(notices, rolloutNotices(rollouts, inLayers));
    // By setting rather than by path, so that an inherited value is marked while a stronger layer is about to hide it.
    const rolledOut = new Map([...rollouts].filter(([path]) => inLayers(path)).map(([path, rollout]) => [settingOfPath(path), rollout]));
    const badgeOf = (path) => rolledOut.has(settingOfPath(path)) && rolloutBadge(rolledOut.get(settingOfPath(path)));
    const text = search.value.trim().toLowerCase();
    const rows = values.filter(({ name, value }) => `${name}\n${withoutSecrets(toJson(value))}`.toLowerCase().includes(text));
    if (!values.length) fill(result, empty('No values yet', 'Enter values on the YAML tab, or upload a file.'));
    else if (!rows.length) fill(result, empty('Nothing found', `No name or value contains “${search.value}”.`));
    else {
      refill(result, longTable('Merged values', [
        { name: 'Name', kind: 'mono', cell: ({ name, path }) => h('a', { href: `config?${new URLSearchParams({ view: 'values', path })}` }, name) },
        { name: 'Value', cell: ({ value, path }) => [valueCell(value), badgeOf(path)] },
        { name: 'From layer', cell: ({ path }) => layerBadge(layerOfPath(path)) },
        { name: 'Hides', kind: 'soft', cell: ({ hides }) => [...new Set(hides.map(layerOfPath))].map((layer) => h('div.nowrap', layerName(layer))) },
      ], rows));
    }
  }

  /** The chosen layer stands out from the inherited ones. */
  const layerBadge = (layer) => badge(layerName(layer), layer === prefix ? 'accent' : '');

  repeat(3000, signal, load);
  watchRollouts(signal, (next) => { rollouts = next; draw(); });
  return (next) => {
    params = next;
    if (document.activeElement !== further) further.value = params.get('with') ?? '';
    load();
  };
}
