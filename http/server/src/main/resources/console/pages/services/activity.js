// The roll-outs and reviews of a service: a line for each of those that need attention, and a tab that lists all of them.
import { at, fetchRaw, get } from '../../lib/api.js';
import { fill, h, refill } from '../../lib/dom.js';
import { number } from '../../lib/format.js';
import { loadModule } from '../../lib/modules.js';
import { loading, panel, table } from '../../lib/parts.js';
import { poll } from '../../lib/refresh.js';
import { when } from '../../lib/times.js';
import { subjectText } from '../config/cells.js';
import { SHARED } from '../config/stored.js';
import { dismiss, isDismissed } from './dismissed.js';
import { reviewLink, rolloutLink, serviceLink } from './links.js';
import { stateBadge } from './parts.js';

const CARDS_MAX = 3;
const ROLLOUTS = '/v1/config-rollouts';
const REVIEWS = '/v1/config-reviews';

const waitingReviews = ({ layers }) => layers.flatMap(({ reviews }) => reviews);

/** @returns { node, reload() } */
export function pendingChanges(service, signal) {
  const cards = h('div.pending-changes');
  const expanded = new Set();
  const dismissed = new Set();
  let templates;
  let loaded;
  const reload = poll({
    what: 'roll-outs and reviews', millis: 3000, signal, region: cards,
    async load() {
      const paths = [...new Set([
        ...service.layers.flatMap(({ rollouts }) => rollouts).map(({ id }) => at(ROLLOUTS, id)),
        ...waitingReviews(service).map((id) => at(REVIEWS, id))])].filter((path) => !dismissed.has(path));
      if (paths.length) templates = await loadModule('cards', () => import('./cards.js'));
      const read = async (path) => ({ path, json: await (await fetchRaw(path, { signal })).text() });
      const shown = await Promise.all(paths.slice(0, CARDS_MAX).map(read));
      shown.filter(({ json }) => isDismissed(JSON.parse(json))).forEach(({ path }) => dismissed.add(path));
      return { shown, others: paths.length - CARDS_MAX };
    },
    draw(next) { loaded = next; draw(); },
  });

  function cardOf({ path, json }) {
    return (path.startsWith(ROLLOUTS) ? templates.rolloutCard : templates.reviewCard)(service, json, {
      isExpanded: expanded.has(path),
      toggle() {
        if (!expanded.delete(path)) expanded.add(path);
        draw();
      },
      dismiss() {
        dismiss(JSON.parse(json));
        dismissed.add(path);
        draw();
        document.querySelector('.service-tabs [aria-current]').focus();
      },
    });
  }

  function draw() {
    refill(cards, loaded.shown.filter(({ path }) => !dismissed.has(path)).map(cardOf),
      loaded.others > 0 && h('a', { href: serviceLink(service.app, { tab: 'activity' }) }, `Show ${number(loaded.others)} more`));
  }

  return { node: cards, reload };
}

export function activityTab({ place, service, signal }) {
  const result = h('div.parts', loading('roll-outs and reviews'));
  const concernsService = ({ paths, schemas = [] }) => [...paths, ...schemas.map(({ prefix }) => prefix)]
    .some((path) => [service.app, SHARED].includes(path.split('/')[0]));
  const reload = poll({
    what: 'roll-outs and reviews', millis: 5000, signal, place: result,
    async load() {
      const [rollouts, reviews] = await Promise.all([ROLLOUTS, REVIEWS].map((path) => get(path, {}, signal)));
      // The list names only the first paths of a large review.
      return [rollouts.items.filter(concernsService), reviews.items.filter((review) => concernsService(review) || waitingReviews(service).includes(review.id))];
    },
    draw: ([rollouts, reviews]) => refill(result, listOf('Roll-out', rollouts, rolloutLink), listOf('Review', reviews, reviewLink)),
  });
  fill(place, result);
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
