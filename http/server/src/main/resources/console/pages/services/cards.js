// Cards for a roll-out or a review that needs attention. Each takes the node's response as text, in which numbers have all their digits.
import { h } from '../../lib/dom.js';
import { count, number } from '../../lib/format.js';
import { parseJson } from '../../lib/json.js';
import { badge } from '../../lib/parts.js';
import { reviewButtons, rolloutButtons } from '../changes/decisions.js';
import { schemaTable } from '../config/cells.js';
import { stageList } from '../config/rollouts.js';
import { untriedInReview, untriedInRollout } from '../config/targets.js';
import { reviewLink, rolloutLink } from './links.js';
import { changeLine, STATE_KIND, when } from './parts.js';

const CHANGES_SHOWN = 3;

export function rolloutCard(service, json) {
  const rollout = JSON.parse(json);
  const { id, state, reason, clients } = rollout;
  return card(service, json, { title: `Roll-out ${id}`, href: rolloutLink(id), buttons: rolloutButtons(rollout, () => service.change(true)) },
    reason && h('p.notice', { class: STATE_KIND[state] }, h('span', h('strong', reason), state === 'stopped' && ' · The change was reverted.')),
    ['running', 'paused'].includes(state) && untriedInRollout(rollout),
    stageList(rollout),
    h('p.soft', `Reached ${count(clients.read, 'instance')}: ${number(clients.applied)} applied, ${number(clients.rejected)} rejected, ${number(clients.silent)} silent`));
}

export function reviewCard(service, json) {
  const review = JSON.parse(json);
  const { id, approvals_missing: missing, approver_roles: roles } = review;
  return card(service, json, { title: `Review ${id}`, href: reviewLink(id), buttons: reviewButtons(review, () => service.change(true)) },
    schemaTable(json),
    untriedInReview(review),
    missing > 0 && h('p.soft', `Waiting for ${count(missing, 'approval')}${roles.length ? ` from ${roles.join(', ')}` : ''}`));
}

function card({ app }, json, { title, href, buttons }, ...content) {
  const { state, author, comment, at: requested, started_at: started, changes = [] } = Object.fromEntries(parseJson(json));
  const lineOf = (change) => changeLine({
    path: change.get('path'), before: change.get(started ? 'previous' : 'current'), after: change.get('value'), deletes: change.has('delete'),
  }, app);
  return h('section.panel', { class: STATE_KIND[state], 'aria-label': title },
    h('div.about', h('h2', h('a', { href }, title)), badge(state, STATE_KIND[state]), comment && h('span', comment),
      h('span.soft', author && `${author} · `, when(started ?? requested)), h('div.actions', buttons)),
    h('ul.change-lines', changes.slice(0, CHANGES_SHOWN).map(lineOf), changes.length > CHANGES_SHOWN && h('li', h('a', { href }, `Show all ${count(changes.length, 'change')}`))),
    content);
}
