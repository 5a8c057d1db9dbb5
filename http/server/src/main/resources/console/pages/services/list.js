// All services that the user may see. Those that need attention come first.
import { get } from '../../lib/api.js';
import { fill, h, refill } from '../../lib/dom.js';
import { count, number } from '../../lib/format.js';
import { icon } from '../../lib/icons.js';
import { badge, button, empty, heading, loading, table } from '../../lib/parts.js';
import { mayAll, maySome } from '../../lib/permissions.js';
import { poll } from '../../lib/refresh.js';
import { breakable } from '../config/breaks.js';
import { BASE, SHARED } from '../config/stored.js';
import { newLayer, upload } from './dialogs.js';
import { configLink, serviceLink } from './links.js';
import { inPromotionOrder, missingInstancesNotice, searchField, STATE_KIND } from './parts.js';

const ROWS_PER_STEP = 100;
const KEYS_SHOWN = 3;
const ROLLOUT_TEXT = { stopped: 'roll-out stopped', paused: 'roll-out paused', running: 'roll-out under way' };

/** Most urgent first. */
const FILTERS = [
  { name: 'stopped', title: 'Roll-out stopped', kind: 'bad', matches: ({ rollouts }) => rollouts.has('stopped') },
  { name: 'rolling', title: 'Roll-out under way', kind: 'accent', matches: ({ rollouts }) => rollouts.has('running') || rollouts.has('paused') },
  { name: 'review', title: 'Review waiting', kind: 'accent', matches: ({ reviews }) => reviews > 0 },
  { name: 'behind', title: 'Instances behind', kind: 'warn', matches: ({ instances }) => instances?.behind > 0 || instances?.rejected > 0 },
];
const ALL = { name: null, title: 'All services', kind: '', matches: () => true };

export function serviceList({ root, params, signal, go }) {
  let layers = null;
  let keys = [];
  let fleet = null;
  let limit = ROWS_PER_STEP;
  const search = searchField('Search services', params.get('find'), () => go({ find: search.value }, { replace: true }));
  const tiles = h('div.tiles', { role: 'group', 'aria-label': 'Filter by state' });
  const gaps = h('div.notices', { role: 'status' });
  const result = h('section.panel.service-list', { 'aria-label': 'Services' }, loading('the services'));

  const reload = poll({
    what: 'services', millis: 5000, signal, place: result, region: root,
    async load() {
      const { items } = await get('/v1/config-overview', {}, signal);
      return { layers: items, keys: items.length ? [] : await firstKeys(signal) };
    },
    draw(next) { ({ layers, keys } = next); draw(); },
  });
  // The counts wait for every node, so a silent node delays only them.
  poll({
    what: 'instances', millis: 10_000, signal,
    load: async () => ({ ...await get('/v1/config-instances', {}, signal), revision: null }),
    draw(next) { fleet = next; fill(gaps, missingInstancesNotice(fleet)); draw(); },
  });
  fill(root, heading('Services', search, maySome('write', 'config') && [
    button('Upload a file…', uploadFile, { icon: 'upload' }),
    button('New service', create, { icon: 'plus', kind: 'primary' })]), gaps, tiles, result);

  async function create() {
    const done = await newLayer({});
    if (done && !signal.aborted) go({ service: done.app, find: null, state: null });
  }

  async function uploadFile() {
    const profiles = [...new Set(layers?.map(({ profile }) => profile))].filter((profile) => profile !== BASE);
    const done = await upload({ profiles });
    if (!done || signal.aborted) return;
    await reload();
    const changed = layers?.find(({ application, profile }) => done.prefixes.includes(`${application}/${profile}/`));
    if (changed) go({ service: changed.application, find: null, state: null });
  }

  function draw() {
    if (!layers) return;
    const services = servicesOf(layers, fleet);
    const chosen = FILTERS.find(({ name }) => name === params.get('state')) ?? ALL;
    refill(tiles, services.length > 0 && [ALL, ...FILTERS].map((filter) => tile(filter, services, filter === chosen)));
    const text = (params.get('find') ?? '').trim().toLowerCase();
    const rows = services.filter((service) => chosen.matches(service) && service.name.toLowerCase().includes(text));
    if (!rows.length) {
      fill(result, services.length ? empty('Nothing found', 'No service matches the search and the filter.') : introduction(keys));
      return;
    }
    refill(result, table('Services', [
      { name: 'Service', cell: ({ name }) => [h('a.service-name', { href: serviceLink(name) }, name), name === SHARED && h('span.soft', ' (shared values)')] },
      { name: 'State', kind: 'wide', cell: stateBadges },
      { name: 'Environments', cell: ({ environments }) => h('div.few', environments.map(environmentBadge)) },
      { name: 'Instances', cell: ({ name, instances }) => (instances ? instanceBar(instances) : name !== SHARED && h('span.soft', fleet ? 'none connected' : '…')) },
    ], rows.slice(0, limit)), rows.length > limit && h('div.pager',
      h('span.soft', `${number(limit)} of ${number(rows.length)}`), button('Show more', () => { limit += ROWS_PER_STEP; draw(); })));
  }

  function tile({ name, title, kind, matches }, services, isChosen) {
    const { length } = services.filter(matches);
    return h('button', { type: 'button', class: length > 0 && kind, 'aria-pressed': String(isChosen), onclick: () => go({ state: name }, { replace: true }) },
      h('span', title), h('strong', name === 'behind' && !fleet ? '…' : number(length)));
  }

  return (next) => {
    params = next;
    if (document.activeElement !== search) search.value = params.get('find') ?? '';
    draw();
  };
}

/** The order ignores the instances, whose counts arrive later, so that rows do not move under the pointer. */
function servicesOf(layers, fleet) {
  const counts = new Map(fleet?.items.map((item) => [item.application, item]));
  const urgency = (service) => [...FILTERS, ALL].findIndex(({ name, matches }) => name !== 'behind' && matches(service));
  return [...Map.groupBy(layers, ({ application }) => application)].map(([name, own]) => ({
    name,
    environments: own.filter(({ profile }) => profile !== BASE).sort(inPromotionOrder),
    rollouts: new Set(own.flatMap(({ rollouts }) => rollouts).map(({ state }) => state)),
    reviews: new Set(own.flatMap(({ reviews }) => reviews)).size,
    instances: counts.get(name),
  })).sort((a, b) => urgency(a) - urgency(b));
}

function stateBadges({ name, rollouts, reviews, instances }) {
  const toInstances = (kind, text) => h('a.badge', { class: kind, href: serviceLink(name, { tab: 'instances' }) }, text);
  const badges = [
    ...Object.entries(ROLLOUT_TEXT).map(([state, text]) => rollouts.has(state) && badge(text, STATE_KIND[state])),
    reviews > 0 && badge(`${count(reviews, 'review')} waiting`, 'accent'),
    instances?.rejected > 0 && toInstances('bad', `rejected by ${count(instances.rejected, 'instance')}`),
    instances?.behind > 0 && toInstances('warn', `${count(instances.behind, 'instance')} behind`),
  ].filter(Boolean);
  return badges.length ? h('div.few', badges) : h('span.soft', 'No pending changes');
}

function environmentBadge(layer) {
  const restrictions = ['protected', 'frozen'].filter((name) => layer[name]).join(' and ');
  return h('span.badge', { class: layer.frozen ? 'warn' : layer.protected && 'accent', title: restrictions || null },
    layer.protected && icon('proof'), layer.frozen && icon('frozen'), layer.profile, restrictions && h('span.hidden', ` (${restrictions})`));
}

function instanceBar(instances) {
  const states = ['current', 'canary', 'unknown', 'behind', 'rejected'].filter((state) => instances[state] > 0);
  const segments = states.map((state) => {
    const segment = h('b', { class: state });
    segment.style.flexGrow = instances[state];
    return segment;
  });
  return h('div.instance-bar', { title: states.map((state) => `${number(instances[state])} ${state}`).join(', ') },
    h('i', segments), number(states.reduce((sum, state) => sum + instances[state], 0)));
}

/** The console starts on this page, also for somebody who has only stored keys. */
function introduction(keys) {
  const services = ['A service appears here once it has values in an environment that you may read, for example from a file such as ',
    h('code', 'orders-prod.yml'), '. All other paths are under ', h('a.inline', { href: configLink({ view: 'values' }) }, 'Configuration'), '.'];
  if (!keys.length) return empty('No services yet', [services, maySome('read', 'key') && [' The key-value store is under ', h('a.inline', { href: 'keys' }, 'Keys'), '.']]);
  return h('div.empty', h('h2', 'Your data is under Keys'),
    h('p', 'The store has ', h('code', breakable(keys.slice(0, KEYS_SHOWN).join(', '))), keys.length > KEYS_SHOWN && ' and more', '.'),
    h('div.actions', h('a.button.primary', { href: 'keys' }, 'Browse the keys')),
    h('p', services));
}

async function firstKeys(signal) {
  if (!mayAll('read', 'key')) return [];
  const { items } = await get('/v1/kv', { prefix: '', keys_only: true, limit: KEYS_SHOWN + 1 }, signal);
  return items.map(({ key }) => key).filter(Boolean);
}
