// What the list of services and the parts of a service's page share.
import { h } from '../../lib/dom.js';
import { icon } from '../../lib/icons.js';
import { badge, button } from '../../lib/parts.js';
import { may } from '../../lib/permissions.js';
import { breakable } from '../config/breaks.js';
import { valueCell } from '../config/cells.js';
import { nameOf } from '../config/files/paths.js';
import { BASE, isKeyOrder, layerAt, SHARED } from '../config/stored.js';
import { reopenRollout } from './dialogs.js';

/** The colours of the states of roll-outs and reviews. */
export const STATE_KIND = {
  running: 'accent', paused: 'warn', finished: 'good', stopped: 'bad', aborted: 'bad',
  open: 'accent', submitted: 'accent', outdated: 'warn', applied: 'good', rejected: 'bad',
};

/** A review stays `applied` whatever becomes of its roll-out. */
const ROLLOUT_OF_REVIEW = { running: 'rolling out', paused: 'roll-out paused', stopped: 'reverted', aborted: 'reverted' };

/** The colour of a roll-out or a review. */
export const kindOf = ({ state, rollout_state: rollout }) => STATE_KIND[rollout ?? state];

export const stateBadge = (item) => badge(ROLLOUT_OF_REVIEW[item.rollout_state] ?? item.state, kindOf(item));

/** The usual order in which a change passes through environments. Other names come last. */
const PROMOTION_ORDER = [/^_base$/, /^(default|local)/i, /^dev/i, /^(test|qa|int)/i, /^(stag|uat|pre)/i, /^(prod|prd|live)/i, /^/];
const rankOf = (profile) => PROMOTION_ORDER.findIndex((pattern) => pattern.test(profile));
export const inPromotionOrder = (a, b) => rankOf(a.profile) - rankOf(b.profile) || a.profile.localeCompare(b.profile);

export const environmentName = (profile) => (profile === BASE ? 'Base' : profile);

/** Names the layer of a path on the page of one service: "prod", "base" or "shared prod". */
export function layerName(path, app) {
  const [owner, profile] = path.split('/');
  const name = profile === BASE ? 'base' : profile;
  return owner === app ? name : `${owner === SHARED ? 'shared' : owner} ${name}`;
}

export const searchField = (label, value, oninput) => h('input', { type: 'search', placeholder: label, 'aria-label': label, value: value ?? '', oninput });

/** @param change { path, before, after, deletes }; `before` is undefined if there was no value, or if it is not known */
export function changeLine({ path, before, after, deletes }, app) {
  const rest = path.split('/').slice(2).join('/');
  return h('li', rest && h('span.badge', layerName(path, app)), isKeyOrder(path) ? h('span', 'order of keys') : h('code', breakable(rest ? nameOf(rest) : path)),
    before !== undefined && h('del', valueCell(before)),
    deletes ? h('span.bad-text', 'deleted') : after !== undefined && h('span.after', h('span.soft', '→'), valueCell(after)));
}

/** Offered for a reverted roll-out. @param app the service that the user is working on, if any */
export function reopenButton({ id, state, paths }, app) {
  return ['stopped', 'aborted'].includes(state) && paths.some((path) => layerAt(path) && may('write', 'config', path))
    && button('Reopen as a draft', () => reopenRollout({ id, app }), { label: `Reopen as a draft: roll-out ${id}` });
}

export function restrictionBadges(layer) {
  return [layer.protected && h('span.badge.accent', icon('proof'), 'protected'), layer.frozen && h('span.badge.warn', icon('frozen'), 'frozen')];
}

export function missingInstancesNotice({ unreachable, truncated }) {
  return [
    unreachable.length > 0 && h('p.notice.warn', `${unreachable.length > 1 ? 'Nodes' : 'Node'} ${unreachable.join(', ')} did not respond, so some instances may be missing.`),
    truncated && h('p.notice.warn', 'There are too many instances to include them all.')];
}
