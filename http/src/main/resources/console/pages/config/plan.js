// The plan of a release: what it adds, changes and deletes, checked by a dry run before the user publishes it.
import { fill, h } from '../../lib/dom.js';
import { number } from '../../lib/format.js';
import { sameJson, toJson } from '../../lib/json.js';
import { ask, badge } from '../../lib/parts.js';
import { OMITTED, longTable, valueCell } from './cells.js';
import { dryRun, releaseForm } from './release.js';
import { changesSecret, holdsPlaceholder, holdsSecret, looksSecret, sealsMore } from './sealed.js';

const MESSAGES_SHOWN = 10;
/** As for `parley config apply`. */
const SILENT_DEFAULT = '50%';
const COLOURS = { add: 'good', change: 'accent', delete: 'bad' };

const kindOf = ({ before, after }) => (after === undefined ? 'delete' : before === undefined ? 'add' : 'change');

/**
 * @param stored a Map from path to value
 * @param wanted [path, value] pairs, with undefined for a path to delete
 * @returns [{ path, before, after }] for the paths that differ, in their order
 */
export function changesBetween(stored, wanted) {
  return [...wanted].map(([path, after]) => ({ path, before: stored.get(path), after }))
    .filter(({ before, after }) => !sameJson(before, after))
    .sort((a, b) => (a.path < b.path ? -1 : 1));
}

/** As `changesBetween`, and deletes every stored path that `wanted` lacks. */
export function changesToReplace(stored, wanted) {
  return changesBetween(stored, new Map([...[...stored.keys()].map((path) => [path, undefined]), ...wanted]));
}

/** The name of a value within its layer, regardless of its spelling. */
const spellingFree = (path) => path.split('/').slice(2).join('').toLowerCase().replace(/[^\p{L}\p{N}]/gu, '');

/** Tests whether an old value may be the plain text of a secret that these changes seal, perhaps under another name. */
function sealedBy(changes) {
  const names = new Set(changes.filter(({ before = null, after = null }) => before === OMITTED ? holdsSecret(after) : sealsMore(toJson(before), toJson(after))).map(({ path }) => spellingFree(path)));
  return ({ path, before }) => names.size > 0 && before !== undefined && before !== OMITTED && (names.has(spellingFree(path)) || looksSecret(path, before));
}

export function changeTable(changes) {
  const isHidden = sealedBy(changes);
  return longTable('Changes', [
    { name: 'Change', kind: 'narrow', cell: (change) => badge(kindOf(change), COLOURS[kindOf(change)]) },
    { name: 'Path', kind: 'mono', cell: ({ path }) => path },
    { name: 'Old value', cell: (change) => (isHidden(change) ? h('span.soft', 'hidden') : valueCell(change.before)) },
    { name: 'New value', cell: ({ after }) => valueCell(after, 'deleted') },
  ], changes);
}

/** Only `unchanged` makes these releases conditional, so that is what 412 means. */
function explained(problem) {
  if (problem.status === 412) problem.message = 'Somebody changed these values after this plan was made. Cancel, and review the new plan.';
  return problem;
}

function secretWarning({ path, before = null, after }) {
  if (after === undefined) return null;
  if (holdsPlaceholder(after)) return `${path} would get the text "(sealed)", not a secret. Set it with parley config set --secret.`;
  if (holdsSecret(before) && !holdsSecret(after)) return `${path} is sealed now. Its new value is not, and will be readable in the history.`;
  if (looksSecret(path, after)) return `${path} looks like a password or token in plain text. Set it with parley config set --secret.`;
  return changesSecret(toJson(before), toJson(after)) ? `The secret in ${path} changes.` : null;
}

function messageList(messages) {
  return h('ul', messages.slice(0, MESSAGES_SHOWN).map((message) => h('li', message)),
    messages.length > MESSAGES_SHOWN && h('li', h('details', h('summary', `${number(messages.length - MESSAGES_SHOWN)} more`), h('ul', messages.slice(MESSAGES_SHOWN).map((message) => h('li', message))))));
}

/** The result of a successful dry run, with the profiles that would get other values. */
function passed({ effect }) {
  const affected = effect?.affected ?? [];
  const nameOf = ({ application, profile }) => `${application} (${profile})`;
  const cautions = [...new Set(affected.flatMap((each) => [...each.problems.map((problem) => `${nameOf(each)} cannot be delivered as variables: ${problem}`), ...each.warnings]))];
  const more = affected.length > MESSAGES_SHOWN ? ` and ${number(affected.length - MESSAGES_SHOWN)} more` : '';
  return h('div', h('p.notice.good', 'The dry run passed: no conflict, and all schemas are met.'),
    affected.length > 0 && h('p', `The change affects ${affected.slice(0, MESSAGES_SHOWN).map(nameOf).join(', ')}${more}.`),
    cautions.length > 0 && h('div.notice.warn', messageList(cautions)));
}

function refusal(problem) {
  const errors = problem.more?.errors ?? [];
  return h('div.notice.bad', h('div', h('strong', 'The dry run failed. '),
    errors.length ? messageList(errors.map(({ field, rule }) => [h('code', field), `: ${rule}`])) : explained(problem).message));
}

/**
 * Shows a plan and publishes it as one release or roll-out, unless something below the prefixes changed after the revision.
 * @param options.changes as from `changesBetween`
 * @param options.option { label, changes }: a checkbox, and the changes that apply instead if the user ticks it
 * @param options.warnings sentences
 * @returns the node's answer, or undefined if the user cancelled
 */
export function review({ title, changes, prefixes, revision, option = null, warnings = [] }) {
  const unchanged = { prefixes, since: revision };
  const cautions = [...changes.map(secretWarning).filter(Boolean), ...warnings];
  const form = releaseForm({ silent: SILENT_DEFAULT });
  const plan = h('div.plan');
  const tick = h('input', { type: 'checkbox', onchange: show });
  const chosen = () => (tick.checked ? option.changes : changes);
  const request = () => chosen().map(({ path, after }) => ({ path, text: after === undefined ? null : toJson(after) }));

  function show() {
    const total = (kind) => number(chosen().filter((change) => kindOf(change) === kind).length);
    if (!chosen().length) {
      fill(plan, h('p', `Nothing to add or change, as of revision ${revision}`));
      return;
    }
    const verdict = h('div', { role: 'status' }, h('p.notice', 'Checking with a dry run…'));
    fill(plan, h('p', h('strong', `${total('add')} to add, ${total('change')} to change, ${total('delete')} to delete`), `, as of revision ${revision}`), changeTable(chosen()), verdict);
    dryRun(request(), unchanged).then(passed, refusal).then((result) => fill(verdict, result));
  }

  show();
  return ask({
    title, action: 'Publish', wide: true,
    body: [
      cautions.length > 0 && h('div.notice.warn', messageList(cautions)),
      plan, option && h('label.tick', tick, h('span', option.label)), form.node],
    act() {
      if (!chosen().length) throw new Error('There is nothing to publish.');
      return form.send(request(), { unchanged }).catch((problem) => { throw explained(problem); });
    },
  });
}
