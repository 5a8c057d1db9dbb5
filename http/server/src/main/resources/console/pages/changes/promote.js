// Copies selected values from one environment of a service to another.
import { fill, h } from '../../lib/dom.js';
import { sameJson } from '../../lib/json.js';
import { askThen, button, field, reportingErrors } from '../../lib/parts.js';
import { mayAll, maySome } from '../../lib/permissions.js';
import { longTable, valueCell } from '../config/cells.js';
import { settingOf } from '../config/files/paths.js';
import { holdsSecret, reseal } from '../config/sealed.js';
import { BASE, layerOf, layersOf, readLayers } from '../config/stored.js';
import { confirmChange } from './confirm.js';
import { editLayer, settingsOf, setValue } from './edits.js';

const valuesOf = (leaves) => new Map(leaves.map(({ name, value }) => [name, value]));

/** Why the setting cannot be promoted, if there is a reason. */
function obstacleTo(leaves, target) {
  const [{ layer }] = leaves;
  if (valuesOf(leaves).size < leaves.length) return `${layer} defines this name twice.`;
  if (!holdsSecret(valuesOf(leaves))) return null;
  if (!mayAll('read', 'secret', layer)) return `Copying this secret needs the permission “read secret ${layer}*”.`;
  return mayAll('write', 'config', target) ? null : `Copying this secret needs the permission “write config ${target}*”.`;
}

/** The settings for which the target gets something else than the source: [{ name, source, target, obstacle }], with the leaves of both. */
function candidates(entries, app, from, to) {
  const targets = settingsOf(entries, layersOf(app, to));
  return [...settingsOf(entries, layersOf(app, from))]
    .map(([name, source]) => ({ name, source, target: targets.get(name) ?? [], obstacle: obstacleTo(source, layerOf(app, to)) }))
    .filter(({ source, target }) => !sameJson(valuesOf(source), valuesOf(target)))
    .sort((a, b) => a.name.localeCompare(b.name));
}

function settingCell(setting, leaves, ownLayer) {
  if (!leaves.length) return valueCell(undefined);
  return [leaves.map(({ name, value }) => h('div', name !== setting && h('code.soft', `${name}: `), valueCell(value))),
    leaves[0].layer !== ownLayer && h('small.soft', `inherited from ${leaves[0].layer.slice(0, -1)}`)];
}

/** A list is replaced as a whole, so the target loses the elements that the source lacks. */
async function changesOf(rows, entries, layer) {
  const copies = await Promise.all(rows.flatMap(({ source }) => source).map(async (leaf) => ({ ...leaf, value: await reseal(leaf.value, leaf.layer, layer) })));
  const copied = valuesOf(copies);
  return editLayer(entries, layer, (edited) => {
    rows.flatMap(({ target }) => target).filter(({ name }) => !copied.has(name)).forEach(({ name }) => setValue(edited, name, undefined));
    copies.forEach(({ name, value, path }) => setValue(edited, name, value, path));
  });
}

/** @param options.profiles the service's environments; `from`, `to` and `names` are preselected. @returns as `confirmChange` */
export const promote = reportingErrors(async ({ app, profiles, from, to, names = [] }) => {
  const environments = profiles.filter((profile) => profile !== BASE);
  const writable = environments.filter((profile) => profile === to || maySome('write', 'config', layerOf(app, profile)));
  if (environments.length < 2 || !writable.length) throw new Error(`To promote values, ${app} needs two environments, and you need permission to change one of them.`);
  const select = (all, chosen) => h('select', { onchange: draw }, all.map((value) => h('option', { value, selected: value === chosen }, value)));
  const following = from && environments.slice(environments.indexOf(from) + 1).find((profile) => writable.includes(profile));
  const target = select(writable, to ?? following ?? writable.findLast((profile) => profile !== from));
  const source = select(environments, from ?? environments[environments.indexOf(target.value) - 1] ?? environments[1]);
  const { entries: listed } = await readLayers(environments.flatMap((profile) => layersOf(app, profile)));
  const selected = new Set([...names, ...names.map(settingOf)]);
  const list = h('div.plan');
  const isSelected = ({ name, obstacle }) => selected.has(name) && !obstacle;

  function draw() {
    const rows = candidates(listed, app, source.value, target.value);
    const plain = rows.filter((row) => !holdsSecret(valuesOf(row.source)));
    const checkbox = (row) => h('input', {
      type: 'checkbox', checked: isSelected(row), disabled: Boolean(row.obstacle), onchange() { selected[this.checked ? 'add' : 'delete'](row.name); },
    });
    const selectAll = () => {
      plain.forEach(({ name }) => selected.add(name));
      draw();
      list.querySelector('.actions button').focus();
    };
    if (!rows.length) {
      fill(list, h('p', source.value === target.value ? 'Choose two different environments.' : `There is nothing to promote: ${target.value} already has all values of ${source.value}.`));
      return;
    }
    fill(list, longTable('Values that differ', [
      { name: 'Name', cell: (row) => [h('label.tick.mono', checkbox(row), row.name), row.obstacle && h('small.soft', row.obstacle)] },
      { name: `In ${source.value}`, cell: (row) => settingCell(row.name, row.source, layerOf(app, source.value)) },
      { name: `In ${target.value}`, cell: (row) => settingCell(row.name, row.target, layerOf(app, target.value)) },
    ], rows), plain.length > 1 && h('div.actions', button(plain.length < rows.length ? 'Select all except secrets' : 'Select all', selectAll)));
  }

  draw();
  return askThen({
    title: `Promote values of ${app}`, action: 'Preview', wide: true,
    body: [h('div.pair', field('From', source), field('To', target)), list],
    async next() {
      if (!selected.size) throw new Error('Select the values to promote.');
      const { entries, prefixes, revision } = await readLayers([...layersOf(app, source.value), ...layersOf(app, target.value)]);
      const changes = await changesOf(candidates(entries, app, source.value, target.value).filter(isSelected), entries, layerOf(app, target.value));
      const title = `Promote from ${source.value} to ${target.value}`;
      // Work in the source environment goes on while a promotion waits, and must not invalidate it.
      const guarded = prefixes.filter((prefix) => layersOf(app, target.value).includes(prefix));
      return confirmChange({ title, changes, prefixes: guarded, revision, delivery: { comment: title } });
    },
  });
});
