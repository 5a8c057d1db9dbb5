// The targets of a roll-out for which no instance can try the change.
import { h } from '../../lib/dom.js';
import { number } from '../../lib/format.js';

const NAMES_SHOWN = 10;
/** The most names that one request may accept. */
const ACCEPTED_MAX = 64;
const COVERS = { canary: 'covered by a canary of another service', review: 'accepted in the review', user: 'accepted', 'first-values': 'first values' };

const untriedIn = (targets) => targets?.items.filter(({ state }) => state === 'untried') ?? [];

/** A node does not know the readers of plain paths in advance, so their target would cause a notice for every such roll-out. */
const isOnlyUnprotectedPaths = ({ items, omitted }) => items.length === 1 && !omitted && !items[0].application && !items[0].protected;

function notice(targets, namesMax, ending) {
  if (!targets?.untried || isOnlyUnprotectedPaths(targets)) return null;
  const untried = untriedIn(targets);
  const hidden = targets.untried - untried.length;
  const parts = [
    ...untried.slice(0, namesMax).map(({ name, covered_by: cover, accepted_by: user }) => `${name}${COVERS[cover] ? ` (${COVERS[cover]}${user ? ` by ${user}` : ''})` : ''}`),
    untried.length > namesMax && `${number(untried.length - namesMax)} more`,
    hidden > 0 && `${number(hidden)} that you may not read`].filter(Boolean);
  const last = parts.pop();
  return h('p.notice.warn', h('span', `Untried targets, for which no instance can try the change: ${parts.length ? `${parts.join(', ')} and ` : ''}${last}.`, ending));
}

export const untriedInRollout = ({ targets }) => notice(targets, NAMES_SHOWN);

/** Names every target, because an approval accepts them all. */
export const untriedInReview = ({ targets, state }) => notice(targets, Infinity, state === 'open' && ' The approval accepts them.');

/** A checkbox that accepts the targets for which a roll-out has paused. @returns { node, value() }, with the parameter `untried` as the value */
export function acceptanceField({ cause, targets }) {
  const unaccepted = (state) => targets?.items.filter((target) => target.state === state && target.protected && !target.covered_by) ?? [];
  // A target whose instances never confirm the value remains pending.
  const names = unaccepted(unaccepted('untried').length ? 'untried' : 'pending').slice(0, ACCEPTED_MAX).map(({ name }) => name);
  const tick = h('input', { type: 'checkbox' });
  return {
    node: cause === 'untried' && names.length > 0 && h('label.tick', tick, h('span', `Accept that these targets get the change untried: ${names.join(', ')}`)),
    value: () => (tick.checked ? names.join(' ') : null),
  };
}
