// The instances of a service. Those that run an old configuration come first.
import { fill, h, refill } from '../../lib/dom.js';
import { count, number } from '../../lib/format.js';
import { badge, button, empty, loading, table } from '../../lib/parts.js';
import { whileCurrent } from '../../lib/staleness.js';
import { when } from '../../lib/times.js';
import { searchField } from './parts.js';

const ROWS_PER_STEP = 100;
const STATES = {
  rejected: ['bad', 'Could not apply the latest change'],
  behind: ['warn', 'Has not applied the latest change'],
  unknown: ['warn', 'Its report is no longer kept, so it may run an old configuration'],
  canary: ['accent', 'Gets the values of a roll-out'],
  current: ['good', ''],
  gone: ['', ''],
};
const rankOf = ({ state }) => Object.keys(STATES).indexOf(state);

export const runsOldConfiguration = ({ state }) => state === 'behind' || state === 'rejected';

export function instancesTab({ place, service, params, go }) {
  const search = searchField('Search names, labels and states', params.get('find'), () => go({ find: search.value }, { replace: true }));
  const summary = h('span.end.soft');
  const result = h('div', loading('the instances'));
  fill(place, h('section.panel', { 'aria-label': 'Instances' }, h('header.service-tools', search, summary), result));
  let limit = ROWS_PER_STEP;

  function draw() {
    if (!service.fleet) return;
    const { items } = service.fleet;
    fill(summary, whileCurrent(`${count(items.filter(({ state }) => state !== 'gone').length, 'instance')} connected, ${number(items.filter(runsOldConfiguration).length)} with an old configuration`));
    const words = search.value.toLowerCase().split(/\s+/);
    const rows = items.filter(({ client, labels, profiles, state, reason = '' }) => words.every((word) => `${client} ${labels} ${profiles} ${state} ${reason}`.toLowerCase().includes(word)))
      .sort((a, b) => rankOf(a) - rankOf(b));
    if (!rows.length) {
      fill(result, items.length ? empty('Nothing found', 'No instance matches the search.')
        : empty('No instances', ['An instance appears here when it reads its configuration under a name, as ', h('code', 'parley run'), ' and the Java client do.']));
      return;
    }
    refill(result, table('Instances', [
      { name: 'Instance', kind: 'mono', cell: ({ client }) => client },
      { name: 'State', cell: ({ state }) => whileCurrent(badge(state, STATES[state][0]), badge(`was ${state}`)) },
      { name: 'Environment', cell: ({ profiles }) => profiles.replaceAll(',', ', ') },
      { name: 'Details', kind: 'wide', cell: ({ state, reason }) => reason || STATES[state][1] },
      { name: 'Labels', cell: ({ labels }) => labels && h('div.few', labels.split(',').map((label) => badge(label))) },
      { name: 'Last seen', kind: 'soft', cell: (item) => [item.state === 'gone' ? when(item.last_seen) : whileCurrent('now', 'at the last refresh'), ` on ${item.node}`] },
    ], rows.slice(0, limit)), rows.length > limit && h('div.pager',
      h('span.soft', `${number(limit)} of ${number(rows.length)}`), button('Show more', () => { limit += ROWS_PER_STEP; draw(); })));
  }

  return { draw };
}
