// Lets the user select the values to copy from one environment of a service to another. The node lists those that differ.
import { fill, h } from '../../lib/dom.js';
import { askThen, button, failure, field, loading, reportingErrors } from '../../lib/parts.js';
import { maySome } from '../../lib/permissions.js';
import { longTable } from '../config/cells.js';
import { settingOf } from '../config/files/paths.js';
import { BASE, layerOf } from '../config/stored.js';
import { confirmChange } from './confirm.js';
import { omittedNote, remainingColumns, remainingNote } from './effect.js';
import { requestPlan } from './plan.js';

const isPartOfAll = ({ reason }) => reason === 'not-selected';
const isPromotable = ({ reason }) => reason !== 'only-in-target';

/** @param options.profiles the service's environments; `from`, `to` and `names` are preselected. @returns as `confirmChange` */
export const promote = reportingErrors(async ({ app, profiles, from, to, names = [] }) => {
  const environments = profiles.filter((profile) => profile !== BASE);
  const writable = environments.filter((profile) => profile === to || maySome('write', 'config', layerOf(app, profile)));
  if (environments.length < 2 || !writable.length) throw new Error(`To promote values, ${app} needs two environments, and you need permission to change one of them.`);
  const select = (all, chosen) => h('select', { onchange: load }, all.map((value) => h('option', { value, selected: value === chosen }, value)));
  const following = from && environments.slice(environments.indexOf(from) + 1).find((profile) => writable.includes(profile));
  const target = select(writable, to ?? following ?? writable.findLast((profile) => profile !== from));
  const source = select(environments, from ?? environments[environments.indexOf(target.value) - 1] ?? environments[1]);
  const intentWith = (selection) => ({ promote: { application: app, from: source.value, to: target.value, ...selection } });
  const selected = new Set([...names, ...names.map(settingOf)]);
  const isSelected = (row) => selected.has(row.name) && isPromotable(row);
  const list = h('div.plan');
  let rows = [];
  let omitted = 0;
  let selectsAll = false;
  let loads = 0;

  async function load() {
    const turn = ++loads;
    // What "Select all" chose for other environments may be an inherited value or a secret here.
    if (turn > 1 && selectsAll) rows.filter(isPartOfAll).forEach(({ name }) => selected.delete(name));
    [rows, selectsAll] = [[], false];
    if (source.value === target.value) {
      fill(list, h('p', 'Choose two different environments.'));
      return;
    }
    fill(list, loading('the values that differ'));
    const { remaining, remaining_omitted: more, problem } = await requestPlan(intentWith()).catch((failed) => ({ problem: failed }));
    if (turn !== loads) return;
    [rows, omitted] = [remaining ?? [], more];
    if (problem) fill(list, failure(problem, load));
    else draw();
  }

  function toggle(row, isChecked) {
    selected[isChecked ? 'add' : 'delete'](row.name);
    if (isPartOfAll(row)) selectsAll = false;
  }

  function selectAll() {
    rows.filter(isPartOfAll).forEach(({ name }) => selected.add(name));
    selectsAll = true;
    draw();
    list.querySelector('.actions button').focus();
  }

  function draw() {
    const checkbox = (row) => h('input', { type: 'checkbox', checked: isSelected(row), disabled: !isPromotable(row), onchange() { toggle(row, this.checked); } });
    const nameCell = (row) => [h('label.tick.mono', checkbox(row), row.name), remainingNote(row)];
    fill(list,
      !rows.some(isPromotable) && h('p', `There is nothing to promote: ${target.value} already has all values of ${source.value}.`),
      rows.length > 0 && longTable('Values that differ', remainingColumns(nameCell, source.value, target.value), rows),
      omittedNote(omitted),
      rows.some(isPartOfAll) && h('div.actions', button('Select all', selectAll)));
  }

  await load();
  return askThen({
    title: `Promote values of ${app}`, action: 'Preview', wide: true,
    body: [h('div.pair', field('From', source), field('To', target)), list],
    next() {
      const named = rows.filter((row) => isSelected(row) && !(selectsAll && isPartOfAll(row))).map(({ name }) => name);
      if (!named.length && !selectsAll) throw new Error('Select the values to promote.');
      return confirmChange({ title: `Promote from ${source.value} to ${target.value}`, intent: intentWith({ names: named, all: selectsAll }) });
    },
  });
});
