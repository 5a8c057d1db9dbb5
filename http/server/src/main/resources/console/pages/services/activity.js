// The roll-outs and reviews of a service: cards for those that need attention, and a tab that lists all of them.
import { at, fetchRaw, get } from '../../lib/api.js';
import { fill, h, refill } from '../../lib/dom.js';
import { number } from '../../lib/format.js';
import { loading, panel, table } from '../../lib/parts.js';
import { subjectText } from '../config/cells.js';
import { SHARED } from '../config/stored.js';
import { reviewLink, rolloutLink, serviceLink } from './links.js';
import { poll, stateBadge, when } from './parts.js';

const CARDS_MAX = 3;
const ROLLOUTS = '/v1/config-rollouts';
const REVIEWS = '/v1/config-reviews';

const waitingReviews = ({ layers }) => layers.flatMap(({ reviews }) => reviews);

/** @returns { node, reload() } */
export function pendingChanges(service, signal) {
  const cards = h('div.pending-changes');
  let templates;
  const { notice, reload } = poll({
    what: 'roll-outs and reviews', millis: 3000, signal,
    async load() {
      const paths = [...new Set([
        ...service.layers.flatMap(({ rollouts }) => rollouts).map(({ id }) => at(ROLLOUTS, id)),
        ...waitingReviews(service).map((id) => at(REVIEWS, id))])];
      if (paths.length) templates = await import('./cards.js');
      const read = async (path) => ({ path, json: await (await fetchRaw(path, { signal })).text() });
      return { shown: await Promise.all(paths.slice(0, CARDS_MAX).map(read)), others: paths.length - CARDS_MAX };
    },
    draw({ shown, others }) {
      refill(cards, shown.map(({ path, json }) => (path.startsWith(ROLLOUTS) ? templates.rolloutCard : templates.reviewCard)(service, json)),
        others > 0 && h('a', { href: serviceLink(service.app, { tab: 'activity' }) }, `Show ${number(others)} more`));
    },
  });
  return { node: [notice, cards], reload };
}

export function activityTab({ place, service, signal }) {
  const result = h('div.parts', loading('roll-outs and reviews'));
  const concernsService = ({ paths, schemas = [] }) => [...paths, ...schemas.map(({ prefix }) => prefix)]
    .some((path) => [service.app, SHARED].includes(path.split('/')[0]));
  const { notice, reload } = poll({
    what: 'roll-outs and reviews', millis: 5000, signal,
    async load() {
      const [rollouts, reviews] = await Promise.all([ROLLOUTS, REVIEWS].map((path) => get(path, {}, signal)));
      // The list names only the first paths of a large review.
      return [rollouts.items.filter(concernsService), reviews.items.filter((review) => concernsService(review) || waitingReviews(service).includes(review.id))];
    },
    draw: ([rollouts, reviews]) => refill(result, listOf('Roll-out', rollouts, rolloutLink), listOf('Review', reviews, reviewLink)),
  });
  fill(place, notice, result);
  return { reload };
}

function listOf(noun, items, linkTo) {
  return panel(`${noun}s`, !items.length ? h('p.content.soft', `This service has no recent ${noun.toLowerCase()}s.`) : table(`${noun}s`, [
    { name: noun, kind: 'nowrap', cell: ({ id }) => h('a', { href: linkTo(id) }, `${noun} ${id}`) },
    { name: 'State', cell: stateBadge },
    { name: 'Created', cell: (item) => [when(item.started_at ?? item.at), item.author && ` by ${item.author}`] },
    { name: 'Paths', kind: 'mono wide', cell: subjectText },
    { name: 'Comment', kind: 'wide', cell: ({ comment, reason }) => [comment, reason && h('div.soft', reason)] },
  ], items));
}
