// Copies chosen values from one profile of an application to another.
import { fill, h } from '../../lib/dom.js';
import { count } from '../../lib/format.js';
import { sameJson } from '../../lib/json.js';
import { badge, button, empty, failure, field, loading } from '../../lib/parts.js';
import { longTable, valueCell } from './cells.js';
import { bySetting, nameOf, relativeTo } from './files/paths.js';
import { changesToReplace, review } from './plan.js';
import { holdsSecret } from './sealed.js';
import { BASE, isProfile, layerOf, readPrefixes } from './stored.js';

/**
 * What promoting each setting would change. A list is replaced whole, as between layers. Where the target spells a name differently
 * (db.pool for db/pool), that entry is changed, so that the target does not end up with both.
 * @returns [{ name, ours, theirs, changes, obstacle }] for the settings that differ; `ours` and `theirs` map relative paths to values
 */
function candidates(entries, source, target) {
  const targetSettings = bySetting(relativeTo(target, entries));
  return [...bySetting(relativeTo(source, entries))].map(([name, ours]) => {
    const theirs = targetSettings.get(name) ?? new Map();
    const spellings = new Map([...theirs.keys()].map((path) => [nameOf(path), path]));
    const changes = changesToReplace(theirs, [...ours].map(([path, value]) => [spellings.get(nameOf(path)) ?? path, value]));
    const obstacle = (holdsSecret(ours) && 'sealed') || (new Set([...ours.keys()].map(nameOf)).size < ours.size && 'ambiguous');
    return { name, ours, theirs, obstacle, changes: changes.map((change) => ({ ...change, path: target + change.path })) };
  }).filter(({ changes }) => changes.length > 0);
}

function settingCell(name, values) {
  if (!values.size) return valueCell(undefined);
  return [...values].map(([path, value]) => h('div', (nameOf(path) !== name || values.size > 1) && h('code.soft', `${path}: `), valueCell(value)));
}

export function promotionView({ place, actions, app, profile, prefix, profiles, params, signal, go, published }) {
  const others = profiles.filter((name) => name !== profile);
  const targetOf = () => params.get('to') ?? others.find((name) => name !== BASE) ?? others[0] ?? '';
  const to = h('input', { spellcheck: 'false', list: 'profiles', autocomplete: 'off', value: targetOf(), onchange: () => go({ to: to.value.trim() }) });
  const result = h('div.result');
  fill(place, h('div.filters', field(`Copy values of ${profile} to the profile`, to), h('datalist', { id: 'profiles' }, others.map((value) => h('option', { value })))), result);
  let shownTarget = null;

  async function load() {
    const name = targetOf();
    shownTarget = name;
    fill(actions);
    if (name === profile || !isProfile(name)) {
      fill(result, empty('Name another profile', 'It can be a new one. Nothing is published until you have seen the plan.'));
      return;
    }
    fill(result, loading('the values'));
    try {
      const stored = await readPrefixes([prefix, layerOf(app, name)], signal);
      if (shownTarget === name) draw(name, stored);
    } catch (problem) {
      if (!signal.aborted) fill(result, failure(problem, load));
    }
  }

  function draw(name, { entries, revision }) {
    const target = layerOf(app, name);
    const rows = candidates(entries, prefix, target);
    if (!rows.length) {
      fill(actions);
      fill(result, empty('Nothing to promote', `${name} already has every value that ${profile} sets.`));
      return;
    }
    const available = rows.filter(({ obstacle }) => !obstacle);
    const chosen = new Set();
    const boxes = new Map(rows.map((row) => [row, h('input', {
      type: 'checkbox', disabled: Boolean(row.obstacle), onchange() { chosen[this.checked ? 'add' : 'delete'](row); showActions(); },
    })]));

    function showActions() {
      const all = chosen.size === available.length;
      fill(actions, available.length > 0 && button(all ? 'Select none' : 'Select all', () => select(!all)),
        button(chosen.size ? `Promote ${count(chosen.size, 'value')}…` : 'Promote…', promote, { kind: 'primary', disabled: !chosen.size }));
    }

    function select(checked) {
      available.forEach((row) => { boxes.get(row).checked = checked; chosen[checked ? 'add' : 'delete'](row); });
      showActions();
      actions.firstChild.focus();
    }

    async function promote() {
      const changes = available.filter((row) => chosen.has(row)).flatMap((row) => row.changes);
      const done = await review({ title: `Promote from ${profile} to ${name}`, changes, prefixes: [prefix, target], revision });
      if (done) published();
      const now = await readPrefixes([prefix, target], signal).catch(() => null);
      if (!now || shownTarget !== name) return;
      // After a cancelled plan the selection is kept, unless the values that it was made from are out of date.
      if (done || !sameJson(entries, now.entries)) draw(name, now);
      else revision = now.revision;
    }

    const sealed = rows.find(({ obstacle }) => obstacle === 'sealed');
    fill(result,
      longTable('Values that differ', [
        { name: 'Name', kind: 'mono', cell: (row) => h('label.tick', boxes.get(row), row.name) },
        { name: `In ${profile}`, cell: (row) => settingCell(row.name, row.ours) },
        { name: `In ${name}`, cell: (row) => settingCell(row.name, row.theirs) },
        { name: 'Promotion', kind: 'narrow', cell: ({ obstacle, theirs }) => ({
          sealed: badge('not possible'),
          ambiguous: [badge('not possible'), h('div.soft', 'Set twice here')],
        }[obstacle] ?? (theirs.size ? badge('change', 'accent') : badge('add', 'good'))) },
      ], rows),
      sealed && h('p.notice', h('span', `A sealed value belongs to its layer and cannot be promoted. Seal one for ${name} with `, h('code', `parley config set ${target}${[...sealed.ours.keys()][0]} --secret`))));
    showActions();
  }

  load();
  return (next) => {
    params = next;
    if (targetOf() === shownTarget) return;
    to.value = targetOf();
    load();
  };
}
