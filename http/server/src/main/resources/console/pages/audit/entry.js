// How the page shows one entry of the audit log. The sentence itself comes from the node.
import { h } from '../../lib/dom.js';
import { count, number } from '../../lib/format.js';
import { badge } from '../../lib/parts.js';
import { maySome } from '../../lib/permissions.js';
import { reviewLink, rolloutLink, serviceLink } from '../services/links.js';

/** The text and the kind of badge for each outcome. */
const OUTCOMES = new Map([
  ['done', ['Done', 'good']],
  ['repeated', ['Repeated', '']],
  ['unchanged', ['No change', '']],
  ['refused', ['Refused', 'bad']],
  ['failed', ['Failed', 'warn']],
  ['partial', ['Partly done', 'warn']],
  ['unknown', ['Unknown', 'warn']],
]);

export function resultOf({ status, outcome }) {
  return status && badge(...(OUTCOMES.get(outcome) ?? [`Status ${status}`]));
}

export function actionOf(entry) {
  if (entry.dropped) return `The node could not record ${count(entry.dropped, 'request')}.`;
  if (entry.event) return h('div', linkedEvent(entry.sentence));
  const { method, route, status, objects, more, outcome, repeats, comment, possible_match: isPossible } = entry;
  return [
    h('div', linked(entry), repeats && [' ', badge(`${number(repeats)} times`)]),
    isPossible && h('div', badge('Possible match', 'warn'), h('span.soft', ' The entry does not list all names of this request.')),
    comment && h('div', `Comment: ${comment}`),
    outcome === 'refused' && status !== 409 && objects.length > 0 && h('div.soft', `Permissions checked: ${objects.join(', ')}${more ? ' and others' : ''}`),
    h('div.soft.mono', { title: `Request ID ${entry.request_id}` }, `${method} ${route} ${status}`),
  ];
}

function linkedEvent(sentence) {
  const [, name, id, rest] = /^(Roll-out (\d+))(.*)$/.exec(sentence) ?? [];
  return id && maySome('read', 'config') ? [h('a.inline', { href: rolloutLink(id) }, name), rest] : sentence;
}

/** The sentence, with links on the review, the roll-out and the service that it names. */
function linked({ sentence = '', route, objects, outcome }) {
  if (!['done', 'repeated'].includes(outcome) || !maySome('read', 'config')) return sentence;
  const service = objects.map((object) => /^\w+ (?:config|secret) (\w[\w.-]*)\//.exec(object)?.[1])
    .findLast((name) => name && maySome('read', 'config', `${name}/`));
  const hasIds = /^\/v1\/config-(reviews|rollouts|rollbacks)/.test(route);
  let isServiceLinked = false;
  return sentence.split(/((?:review|roll-out) \d+\b|[\w.-]+)/).map((part) => {
    const [, kind, id] = /^(review|roll-out) (\d+)$/.exec(part) ?? [];
    if (hasIds && id) return h('a.inline', { href: kind === 'review' ? reviewLink(id) : rolloutLink(id) }, part);
    if (part !== service || isServiceLinked) return part;
    isServiceLinked = true;
    return h('a.inline', { href: serviceLink(service) }, part);
  });
}
