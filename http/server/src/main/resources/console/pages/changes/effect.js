// Shows the result of a dry run: what each service gets before and after a change.
import { h } from '../../lib/dom.js';
import { count, number } from '../../lib/format.js';
import { toJson } from '../../lib/json.js';
import { OMITTED, changeTable, kindOf, longTable, valueColumns } from '../config/cells.js';
import { layerAt, SHARED } from '../config/stored.js';

const MESSAGES_SHOWN = 10;
const NAMES_SHOWN = 6;
const GROUPS_SHOWN = 4;

/** Draws the first items, and folds the others away. */
function folded(items, most, draw) {
  return [draw(items.slice(0, most)), items.length > most && h('details', h('summary', `${number(items.length - most)} more`), draw(items.slice(most)))];
}

const messageList = (messages) => h('div', folded(messages, MESSAGES_SHOWN, (some) => h('ul', some.map((message) => h('li', message)))));
const nameList = (names) => folded(names, NAMES_SHOWN, (some) => some.join(', '));

export const warningNotice = (messages) => messages.length > 0 && h('div.notice.warn', messageList(messages));

/** @param retry a button, if the failure may be temporary */
export function dryRunFailure(problem, retry) {
  const errors = problem.more?.errors ?? [];
  return h('div.notice.bad', h('div', h('strong', 'The dry run failed. '),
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
    rows.length > 0 && longTable(`Effect on ${names[0]}`, [{ name: 'Name', kind: 'mono', cell: ({ name }) => name }, ...valueColumns(rows, 'not set', 'not set')], rows),
    differences > rows.length && h('p.soft', `Not shown: ${count(differences - rows.length, 'changed value')}.`));
}

export const effectTables = (affected) => folded(groupsOf(affected), GROUPS_SHOWN, (groups) => groups.map(groupView));

function effectOnServices({ affected, unaffected, omitted }, layers, app) {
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
      ...new Set(affected.flatMap(({ application, profile, problems, warnings }) => [
        ...problems.map((problem) => `${application} (${profile}) cannot be delivered as environment variables: ${problem}`), ...warnings]))])];
}

/**
 * @param effect from `dryRun`; without it, only the stored entries are shown
 * @param app the service that the user is working on, if the changes do not tell
 */
export function effectView(changes, effect, app) {
  const layers = changes.map(({ path }) => layerAt(path)).filter(Boolean);
  const services = [...new Set(layers.map((layer) => layer.app))];
  const own = app ?? (services.length === 1 ? services[0] : null);
  const isExplained = effect?.affected.length > 0 && !effect.omitted && layers.length === changes.length;
  const total = (kind) => number(changes.filter((change) => kindOf(change) === kind).length);
  return [
    effect && layers.length > 0 && effectOnServices(effect, layers, own === SHARED ? null : own),
    h('details', { open: !isExplained }, h('summary', `Stored entries: ${total('add')} to add, ${total('change')} to change, ${total('delete')} to delete`), changeTable(changes))];
}
