// The targets of a roll-out: how far each one is, and for which of them no instance can try the change.
import { h, refill } from '../../lib/dom.js';
import { count, number } from '../../lib/format.js';
import { badge, button, table } from '../../lib/parts.js';
import { rolloutLink, serviceLink } from '../services/links.js';
import { searchField } from '../services/parts.js';
import { pathsText } from './cells.js';

const NAMES_SHOWN = 10;
const TARGETS_IN_SUMMARY = 3;
const ROWS_AT_FIRST = 10;
const ROWS_PER_STEP = 100;
/** The most names that one request may accept. */
const ACCEPTED_MAX = 64;
const COVERS = { canary: 'covered by a canary of another service', review: 'accepted in the review', user: 'accepted', 'first-values': 'first values' };
/** The states and their colours, starting with those that need attention. */
const STATES = new Map([['rejected', 'bad'], ['trying', 'accent'], ['waiting', ''], ['not confirmed', ''], ['tried', 'good'], ['untried', 'warn']]);

const coverText = ({ covered_by: cover, accepted_by: user }) => COVERS[cover] && `${COVERS[cover]}${user ? ` by ${user}` : ''}`;

const untriedIn = (targets) => targets?.items.filter(({ state }) => state === 'untried') ?? [];

/** A node does not know the readers of plain paths in advance, so their target would cause a notice for every such roll-out. */
const isOnlyUnprotectedPaths = ({ items, omitted }) => items.length === 1 && !omitted && !items[0].application && !items[0].protected;

function notice(targets, namesMax, ending) {
  if (!targets?.untried || isOnlyUnprotectedPaths(targets)) return null;
  const untried = untriedIn(targets);
  const hidden = targets.untried - untried.length;
  const parts = [
    ...untried.slice(0, namesMax).map((target) => `${target.name}${coverText(target) ? ` (${coverText(target)})` : ''}`),
    untried.length > namesMax && `${number(untried.length - namesMax)} more`,
    hidden > 0 && `${number(hidden)} that you may not read`].filter(Boolean);
  const last = parts.pop();
  return h('p.notice.warn', h('span', `Untried targets, for which no instance can try the change: ${parts.length ? `${parts.join(', ')} and ` : ''}${last}.`, ending));
}

/** During a pause for departures, the targets whose canaries have not stayed for the stage. The node still lists them as pending. */
const desertedIn = ({ cause, targets }) => (cause === 'departures' ? targets?.items.filter(({ state, canaries }) => state === 'pending' && canaries > 0) ?? [] : []);

export function untriedInRollout(rollout) {
  const deserted = desertedIn(rollout).map(({ name }) => name);
  return [notice(rollout.targets, NAMES_SHOWN),
    deserted.length > 0 && h('p.notice.warn', `Untried targets, in which no instance has stayed long enough to try the change: ${pathsText(deserted)}.`)];
}

/** Names every target, because an approval accepts them all. */
export const untriedInReview = ({ targets, state }) => notice(targets, Infinity, state === 'open' && ' The approval accepts them.');

/** A departure may have been a crash, so each target is accepted separately. */
function departuresField(targets) {
  const ticks = (targets?.items ?? []).filter((target) => target.canaries > 0 && !target.accepted_by)
    .sort((a, b) => (a.state === 'tried') - (b.state === 'tried')).slice(0, ACCEPTED_MAX).map(({ name }) => h('input', { type: 'checkbox', value: name }));
  return {
    node: [h('p.notice.warn', 'Continue only if the logs of the instances that left show no crash. Accept a target only if all of its instances are short-lived.'),
      ticks.map((tick) => h('label.tick', tick, h('span', `Accept that ${tick.value} gets the change untried`)))],
    value: () => ticks.filter(({ checked }) => checked).map(({ value }) => value).join(' ') || null,
  };
}

/** A checkbox that accepts the targets for which a roll-out has paused. @returns { node, value() }, with the parameter `untried` as the value */
export function acceptanceField({ cause, targets }) {
  if (cause === 'departures') return departuresField(targets);
  const unaccepted = (state) => targets?.items.filter((target) => target.state === state && target.protected && !target.covered_by) ?? [];
  // A target whose instances never confirm the value remains pending.
  const names = unaccepted(cause === 'untried' && unaccepted('untried').length ? 'untried' : 'pending').slice(0, ACCEPTED_MAX).map(({ name }) => name);
  const tick = h('input', { type: 'checkbox' });
  return {
    node: [cause === 'restart' && h('p.notice.warn', 'No instance has started with this change. If you restart a canary instead, the roll-out resumes by itself.'),
      ['untried', 'restart'].includes(cause) && names.length > 0 && h('label.tick', tick, h('span', `Accept that these targets get the change untried: ${names.join(', ')}`))],
    value: () => (tick.checked ? names.join(' ') : null),
  };
}

/** The targets with their states for people, in the order of STATES. */
function rankedTargets({ targets, cause, state: progress }) {
  if (!targets || (isOnlyUnprotectedPaths(targets) && !targets.items[0].canaries)) return [];
  const deserted = new Set(desertedIn({ cause, targets }));
  const pending = (target) => (!['running', 'paused'].includes(progress) ? 'not confirmed' : deserted.has(target) ? 'untried' : target.canaries > 0 ? 'trying' : 'waiting');
  const byState = Map.groupBy(targets.items, (target) => (target.rejected > 0 ? 'rejected' : target.state === 'pending' ? pending(target) : target.state));
  return [...STATES.keys()].flatMap((state) => (byState.get(state) ?? []).sort((a, b) => b.canaries - a.canaries).map((target) => ({ ...target, state })));
}

const stateBadge = ({ state }) => badge(state, STATES.get(state));

/** One line for the card of a roll-out. A shared value has targets in many services, so rejections and those of `app` come first. */
export function targetSummary(rollout, app) {
  const rank = ({ state, application }) => (state === 'rejected' ? 0 : application === app ? 1 : 2);
  const all = rankedTargets(rollout).sort((a, b) => rank(a) - rank(b));
  const others = Math.max(0, all.length - TARGETS_IN_SUMMARY) + (rollout.targets?.omitted ?? 0);
  return all.length > 0 && h('ul.target-summary', { 'aria-label': 'Targets' },
    all.slice(0, TARGETS_IN_SUMMARY).map((target) => h('li', h('span', target.name), stateBadge(target),
      target.canaries > 0 && h('span.soft', `${count(target.canaries, 'canary', 'canaries')}, ${count(target.instances, 'instance')}`))),
    others > 0 && h('li', h('a', { href: rolloutLink(rollout.id) }, count(others, 'more target'))));
}

/** All targets of a roll-out. The search and the number of rows stay as they are while it advances. @returns { node, show(rollout) } */
export function targetTable() {
  const search = searchField('Search targets and states', '', draw);
  const totals = h('div.actions');
  const rows = h('div');
  const node = h('section.targets', h('header', h('h3', 'Targets'), totals, search), rows);
  let all = [];
  let limit = ROWS_AT_FIRST;

  function draw() {
    const text = search.value.trim().toLowerCase();
    const found = all.filter(({ name, state }) => name.toLowerCase().includes(text) || state.startsWith(text));
    refill(rows, found.length > 0 ? table('Targets', [
      { name: 'Service', cell: ({ application }) => (application ? h('a', { href: serviceLink(application) }, application) : 'Readers of plain paths') },
      { name: 'Environment', cell: ({ profiles }) => profiles },
      { name: 'State', cell: (target) => [stateBadge(target), coverText(target) && h('span.soft', ` ${coverText(target)}`)] },
      { name: 'Instances', kind: 'number', cell: ({ instances }) => number(instances) },
      { name: 'Canaries', kind: 'number', cell: ({ canaries, rejected }) => [canaries !== undefined && number(canaries), rejected > 0 && h('span.bad-text', ` (${number(rejected)} rejected)`)] },
    ], found.slice(0, limit)) : text && h('p.content.soft', 'No target matches the search.'),
    found.length > limit && h('div.pager', h('span.soft', `${number(limit)} of ${number(found.length)}`), button('Show more', () => { limit += ROWS_PER_STEP; draw(); })));
  }

  function show(rollout) {
    all = rankedTargets(rollout);
    const omitted = rollout.targets?.omitted ?? 0;
    node.hidden = all.length + omitted === 0;
    search.hidden = all.length <= ROWS_AT_FIRST && !search.value;
    refill(totals, [...Map.groupBy(all, ({ state }) => state)].map(([state, some]) => badge(`${number(some.length)} ${state}`, STATES.get(state))),
      omitted > 0 && h('span.soft', `${number(omitted)} that you may not read`));
    draw();
  }

  return { node, show };
}
