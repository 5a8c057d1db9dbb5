// Hooks, which send events to a URL.
import { at, follow, get, write } from '../../lib/api.js';
import { fill, h } from '../../lib/dom.js';
import { moment } from '../../lib/format.js';
import { ask, badge, button, confirm, empty, failure, field, loading, menu, panel, table, tell, toast } from '../../lib/parts.js';

export function hookView({ signal }) {
  const list = h('div', loading('hooks'));
  const failures = new Map();
  let hooks = [];
  const show = () => fill(list, hooks.length === 0
    ? empty('No hooks yet', 'A hook posts events to another program, for example when a node leaves the cluster.')
    : table('Hooks', [
      { name: 'Hook', cell: ({ id }) => h('strong', id) },
      { name: 'Event', kind: 'mono', cell: ({ event }) => event },
      { name: 'URL', kind: 'mono', cell: ({ url }) => url },
      { name: 'Delivery', cell: (hook) => calls(hook, failures.get(targetOf(hook.url))) },
      { name: '', cell: (hook) => menu('', [['Edit…', () => edit(hook).then(load)], ['Delete…', () => remove(hook.id).then(load), { icon: 'trash', kind: 'danger' }]], { label: `Actions for ${hook.id}`, kind: 'quiet' }) },
    ], hooks));
  async function load() {
    try {
      ({ hooks } = await get('/v1/hooks', {}, signal));
      show();
    } catch (problem) {
      if (!signal.aborted) fill(list, failure(problem, load));
    }
  }
  load();
  // The events tell which targets do not answer.
  follow('/v1/events', { category: 'hooks' }, {
    signal,
    told({ data: event }) {
      if (!event.name) return;
      const { target } = event.data;
      if (event.name === 'breaker_closed') failures.delete(target);
      else failures.set(target, event);
      show();
    },
  }).catch(tell);
  const place = panel('Hooks', list);
  place.querySelector('header').append(h('div.end', button('New hook', () => edit({ event: '*' }).then(load), { icon: 'plus' })));
  return place;
}

/** Host and port, as events name them. */
function targetOf(url) {
  const { hostname, port, protocol } = new URL(url);
  return `${hostname}:${port || (protocol === 'https:' ? 443 : 80)}`;
}

function calls({ silent }, failure) {
  if (silent) return badge(silent, 'warn');
  if (!failure) return badge('working', 'good');
  return h('span', { title: `Deliveries have failed since ${moment(failure.at)}. The events are kept and will be sent again.` }, badge('failing, will retry', 'bad'));
}

async function edit(hook) {
  const id = h('input', { value: hook.id ?? '', required: true, disabled: Boolean(hook.id) });
  const event = h('input', { value: hook.event, required: true });
  const url = h('input', { type: 'url', value: hook.url ?? '', required: true, placeholder: 'https://' });
  const done = await ask({
    title: hook.id ? `Edit ${hook.id}` : 'New hook', action: 'Save',
    body: [field('Name', id), field('Event', event, 'Enter the name of an event, such as node_left, or * for all events.'), field('URL', url, 'Each event is sent to this URL in a POST request.')],
    act: () => write('PUT', at('/v1/hooks', id.value), {
      body: { event: event.value, url: url.value, ...(hook.priority && { priority: hook.priority }) },
      headers: hook.revision ? { 'If-Match': `"${hook.revision}"` } : { 'If-None-Match': '*' },
    }),
  });
  if (done) toast(`Saved ${id.value}`);
}

async function remove(id) {
  const done = await confirm({ title: `Delete ${id}?`, text: 'Events that have not been delivered to this hook yet are discarded.', action: 'Delete', act: () => write('DELETE', at('/v1/hooks', id)) });
  if (done) toast(`Deleted ${id}`);
}
