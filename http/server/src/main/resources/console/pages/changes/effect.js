// Shows a plan: what each service gets before and after a change, and what the change leaves as it is.
import { h } from '../../lib/dom.js';
import { count, number } from '../../lib/format.js';
import { toJson } from '../../lib/json.js';
import { breakable } from '../config/breaks.js';
import { OMITTED, changeTable, longTable, pathsText, valueCell, valueColumns } from '../config/cells.js';
import { layerAt, SHARED } from '../config/stored.js';
import { rolloutAnchor } from './release.js';

const MESSAGES_SHOWN = 10;
const NAMES_SHOWN = 6;
const GROUPS_SHOWN = 4;
const REASONS = {
  secret: 'A secret is copied only if you select it by name.',
  inherited: 'The source only inherits this value, so it is copied only if you select it by name.',
  'only-in-target': 'The source lacks this value, and a promotion deletes nothing.',
};

/** Draws the first items, and folds the others away. */
function folded(items, most, draw) {
  return [draw(items.slice(0, most)), items.length > most && h('details', h('summary', `${number(items.length - most)} more`), draw(items.slice(most)))];
}

const messageList = (messages) => h('div', folded(messages, MESSAGES_SHOWN, (some) => h('ul', some.map((message) => h('li', message)))));
const nameList = (names) => folded(names, NAMES_SHOWN, (some) => some.join(', '));

export const warningNotice = (messages) => messages.length > 0 && h('div.notice.warn', messageList(messages));

/** @param retry a button, if the failure may be temporary */
export function planFailure(problem, retry) {
  const errors = problem.more?.errors ?? [];
  return h('div.notice.bad', h('div', h('strong', 'The preview failed. '),
    errors.length ? messageList(errors.map(({ field, rule }) => [h('code', field), `: ${rule}`])) : problem.message), retry);
}

/** Environments that see the same differences share one table. */
function groupsOf(affected) {
  const textOf = (value) => (value === OMITTED ? 'omitted' : toJson(value));
  const keyOf = ({ differences, values }) => JSON.stringify([differences, values.map(({ name, before, after }) => [name, textOf(before), textOf(after)])]);
  return [...Map.groupBy(affected, keyOf).values()];
}

function groupView(group) {
  const [{ application, profile, values, differences }] = group;
  const names = [...Map.groupBy(group, (each) => each.application)].map(([service, all]) => `${service} (${all.map((each) => each.profile).join(', ')})`);
  const rows = values.map((value) => ({ ...value, path: `${application}/${profile}/${value.name}` }));
  return h('div.effect', h('div.subject', 'Effect on ', nameList(names)),
    rows.length > 0 && longTable(`Effect on ${names[0]}`, [{ name: 'Name', kind: 'mono', cell: ({ name }) => breakable(name) }, ...valueColumns(rows, 'not set', 'not set')], rows),
    differences > rows.length && h('p.soft', `Not shown: ${count(differences - rows.length, 'changed value')}.`));
}

export const effectTables = (affected) => folded(groupsOf(affected), GROUPS_SHOWN, (groups) => groups.map(groupView));

function effectOnServices({ affected, unaffected, omitted, instances_unknown: lacksInstances }, layers, app) {
  // Every service has the profile "default", but few run in it.
  const rank = ({ application, profile }) => (application === app ? 0 : 2) + (profile === 'default' ? 1 : 0);
  const changed = affected.filter(({ differences }) => differences > 0).sort((a, b) => rank(a) - rank(b));
  const others = [...new Set(changed.map(({ application }) => application))].filter((name) => name !== app && name !== SHARED);
  const mayReachOthers = omitted > 0 && layers.some((layer) => layer.app !== app);
  return [
    others.length > 0 && h('div.notice', h('div', h('strong', `This change affects ${count(others.length, app ? 'other service' : 'service')}: `), nameList(others))),
    effectTables(changed),
    h('p.soft',
      !changed.length && !omitted ? 'No service gets a different value. ' : !others.length && !mayReachOthers && 'No other service is affected. ',
      unaffected > 0 && `Nothing changes in ${count(unaffected, 'environment')}, where the values are overridden or already the same.`),
    warningNotice([
      ...(omitted ? [`The effect on ${count(omitted, 'environment')} could not be checked, because you may not read all of the layers involved or the change is too large.`] : []),
      ...(lacksInstances ? ['A node did not list its instances, so the effect may lack combinations of environments that they read.'] : []),
      ...new Set(affected.flatMap(({ application, profile, problems, warnings }) => [
        ...problems.map((problem) => `${application} (${profile}) cannot be delivered as environment variables: ${problem}`), ...warnings]))])];
}

/** Why a value stays different after a promotion, unless the user has merely not selected it. */
export const remainingNote = ({ reason }) => REASONS[reason] && h('small.soft', REASONS[reason]);

export const remainingColumns = (nameCell, from, to) => [
  { name: 'Name', cell: nameCell },
  { name: `In ${from}`, cell: ({ source }) => valueCell(source) },
  { name: `In ${to}`, cell: ({ target }) => valueCell(target) }];

export const omittedNote = (omitted) => omitted > 0 && h('p.soft', `Not shown: ${count(omitted, 'further value')}.`);

function remainingView({ remaining, remaining_omitted: omitted = 0 }) {
  const columns = remainingColumns((row) => [h('div.mono', row.name), remainingNote(row)], 'the source', 'the target');
  return remaining.length > 0 && h('details', { open: true }, h('summary', `Still different afterwards: ${count(remaining.length + omitted, 'value')}`),
    longTable('Values that stay different', columns, remaining), omittedNote(omitted));
}

const rolloutSentence = ({ id, state, paths, action }) => [rolloutAnchor(id), paths.length > 0 && ` of ${pathsText(paths)}`, ` is ${state}. `,
  action === 'abort' ? 'It will be aborted, and its instances return to the previous values.' : 'This change does not abort it, so its values can still reach all instances.'];

function entriesView({ entries, effect }, app) {
  const layers = entries.map(({ path }) => layerAt(path)).filter(Boolean);
  const services = [...new Set(layers.map((layer) => layer.app))];
  const own = app ?? (services.length === 1 ? services[0] : null);
  const isExplained = effect?.affected.length > 0 && !effect.omitted && layers.length === entries.length;
  const total = (kind) => number(entries.filter(({ type }) => type === kind).length);
  return [
    effect && layers.length > 0 && effectOnServices(effect, layers, own === SHARED ? null : own),
    h('details', { open: !isExplained }, h('summary', `Stored entries: ${total('add')} to add, ${total('change')} to change, ${total('delete')} to delete`), changeTable(entries))];
}

/**
 * @param plan from `requestPlan`
 * @param app the service that the user is working on, if the plan does not tell
 */
export function planView(plan, app) {
  return [
    warningNotice(plan.rollouts.map(rolloutSentence)),
    // A message can begin with a path, so it cannot be capitalised.
    warningNotice(plan.warnings.map(({ message }) => `Warning: ${message}.`)),
    plan.entries.length > 0 && entriesView(plan, app),
    remainingView(plan)];
}
