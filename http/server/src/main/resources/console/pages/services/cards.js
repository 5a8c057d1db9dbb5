// A line for a roll-out or a review that needs attention, which expands to its details.
// Each takes the node's response as text, in which numbers have all their digits, and a `view`: { isExpanded, toggle(), dismiss() }.
import { h } from '../../lib/dom.js';
import { count, number } from '../../lib/format.js';
import { parseJson } from '../../lib/json.js';
import { badge, button } from '../../lib/parts.js';
import { when } from '../../lib/times.js';
import { reviewButtons, rolloutButtons } from '../changes/decisions.js';
import { schemaTable, subjectText } from '../config/cells.js';
import { stageList } from '../config/rollouts.js';
import { targetSummary, untriedInReview, untriedInRollout } from '../config/targets.js';
import { reviewLink, rolloutLink } from './links.js';
import { changeLine, reopenButton, STATE_KIND } from './parts.js';

const CHANGES_SHOWN = 3;

export function rolloutCard(service, json, view) {
  const rollout = JSON.parse(json);
  const { id, state, reason, clients } = rollout;
  const buttons = [rolloutButtons(rollout, () => service.change(true)), reopenButton(rollout, service.app),
    state === 'stopped' && button('Dismiss', view.dismiss, { label: `Dismiss roll-out ${id}` })];
  const status = reason || `Stage ${rollout.stage} of ${rollout.stages.length}`;
  return card(service, json, { ...view, title: `Roll-out ${id}`, href: rolloutLink(id), status, buttons },
    reason && h('p.notice', { class: STATE_KIND[state] }, h('span', h('strong', reason), state === 'stopped' && ' · The change was reverted.')),
    ['running', 'paused'].includes(state) && untriedInRollout(rollout),
    stageList(rollout),
    targetSummary(rollout, service.app),
    h('p.soft', `Reached ${count(clients.read, 'instance')}: ${number(clients.applied)} applied, ${number(clients.rejected)} rejected, ${number(clients.silent)} silent`,
      clients.left > 0 && `, ${number(clients.left)} left`));
}

export function reviewCard(service, json, view) {
  const review = JSON.parse(json);
  const { id, approvals_missing: missing, approver_roles: roles } = review;
  const status = missing > 0 && `Waiting for ${count(missing, 'approval')}${roles.length ? ` from ${roles.join(', ')}` : ''}`;
  return card(service, json, { ...view, title: `Review ${id}`, href: reviewLink(id), status, buttons: reviewButtons(review, () => service.change(true)) },
    schemaTable(json),
    untriedInReview(review),
    status && h('p.soft', status));
}

function card({ app }, json, { title, href, status, buttons, isExpanded, toggle }, ...content) {
  const { state, author, comment, at: requested, started_at: started, changes = [] } = Object.fromEntries(parseJson(json));
  const lineOf = (change) => changeLine({
    path: change.get('path'), before: change.get(started ? 'previous' : 'current'), after: change.get('value'), deletes: change.has('delete'),
  }, app);
  return h('section', { class: STATE_KIND[state], 'aria-label': title },
    h('div.about', button('', toggle, { icon: 'right', kind: 'quiet', label: `Details of ${title.toLowerCase()}`, 'aria-expanded': String(isExpanded) }),
      h('h2', h('a', { href }, title)), badge(state, STATE_KIND[state]),
      h('span.gist', isExpanded ? h('span.soft', author && `${author} · `, when(started ?? requested)) : [comment || subjectText(JSON.parse(json)), status && h('span.soft', ` · ${status}`)]),
      h('div.actions', buttons)),
    isExpanded && h('div.expanded',
      comment && h('p', comment),
      h('ul.change-lines', changes.slice(0, CHANGES_SHOWN).map(lineOf), changes.length > CHANGES_SHOWN && h('li', h('a', { href }, `Show all ${count(changes.length, 'change')}`))),
      content));
}
