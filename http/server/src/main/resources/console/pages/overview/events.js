// What happens in the cluster, newest first, as it happens.
import { follow } from '../../lib/api.js';
import { fill, h } from '../../lib/dom.js';
import { clock, moment } from '../../lib/format.js';
import { badge, choice, empty, failure, loading, panel } from '../../lib/parts.js';

const SHOWN = 300;
const CATEGORIES = [['', 'All'], ['cluster', 'Cluster'], ['leadership', 'Leadership'], ['processes', 'Processes'], ['system', 'System']];

const BAD = /lost|left|failed|_suspected|differs|refused|degraded|breaker_opened|emergency/;

/** @returns { node, update(params) } */
export function eventList(params, signal, go) {
  const list = h('ol.events', { tabindex: '0', 'aria-label': 'Events' });
  const place = h('div');
  const node = panel('Events', place);
  let category = params.get('events') ?? '';
  let leave = new AbortController();
  signal.addEventListener('abort', () => leave.abort());
  node.querySelector('header').append(h('div.end', choice('Event category', CATEGORIES, category, (next) => go({ events: next }))));

  function start() {
    leave.abort();
    leave = new AbortController();
    fill(list);
    fill(place, loading('events'));
    const state = (now) => now === 'live' && !list.isConnected && fill(place, empty('No events yet', 'Events about nodes, leaders and processes appear here as they happen.'));
    follow('/v1/events', { category: category || null }, { signal: leave.signal, state, told: ({ data }) => data.name && add(data) })
      .catch((problem) => fill(place, failure(problem, start)));
  }

  function add(event) {
    if (!list.isConnected) fill(place, list);
    // Those of the node and of the cluster come one after the other.
    const node = Object.assign(entry(event), { at: event.at });
    list.insertBefore(node, [...list.children].find((one) => one.at <= event.at) ?? null);
    while (list.children.length > SHOWN) list.lastChild.remove();
  }

  start();
  return {
    node,
    update(next) {
      if ((next.get('events') ?? '') === category) return;
      category = next.get('events') ?? '';
      start();
    },
  };
}

/** Normalizing restores the punctuation that the node replaced for chats. */
function entry({ at, category, name, text }) {
  return h('li', h('time', { datetime: at, title: moment(at) }, clock(at)), h('span', badge(category, BAD.test(name) ? 'bad' : '')), h('p', { title: name }, text.normalize('NFKC')));
}
