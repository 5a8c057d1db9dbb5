// Chat rooms.
import { at, follow, get, write } from '../../lib/api.js';
import { h, refill, repeat } from '../../lib/dom.js';
import { number } from '../../lib/format.js';
import { button, field, loading, panel, table, tell } from '../../lib/parts.js';
import { may } from '../../lib/permissions.js';
import { keepFresh, poll } from '../../lib/refresh.js';
import { when } from '../../lib/times.js';
import { opener, talk, writer } from './parts.js';

const USER = 'parley.user';

export function roomView({ name, signal, go }) {
  return name ? room(name, signal, go) : rooms(signal, go);
}

function rooms(signal, go) {
  const list = h('div', loading('rooms'));
  poll({
    what: 'rooms', signal, millis: 5000, place: list,
    load: async () => (await get('/v1/chat/rooms', {}, signal)).rooms,
    draw: (all) => refill(list, all.length > 0 && table('Rooms', [
      { name: 'Room', cell: ({ room }) => button(room, () => go({ name: room }), { kind: 'link' }) },
      { name: 'Messages', kind: 'number', cell: ({ messages }) => number(messages) },
      { name: 'Last message', cell: ({ last_at: last }) => (last ? when(last) : '–') },
    ], all)),
  });
  return panel('Rooms', list, h('div.content', opener('Room', go, 'A room is created by its first message.')));
}

function room(name, signal, go) {
  const path = at('/v1/chat/rooms', name);
  const lines = talk(`Messages in ${name}`, 'No messages yet.');
  const user = h('input', { value: localStorage.getItem(USER) ?? '', placeholder: 'Guest', onchange() { localStorage.setItem(USER, user.value); } });
  const seen = new Set();
  let first = null;
  const add = (message) => {
    if (!message.text || seen.has(message.id)) return;
    seen.add(message.id);
    first ??= message;
    const sender = message.authenticated_user ?? message.user;
    lines.add(message.at, sender === message.user ? sender : `${message.user} (sent by ${sender})`, message.text);
  };
  const told = ({ event, data }) => (event === 'gap' ? lines.addGap() : add(data));
  // The stream begins before the last messages are read, so that none is missed in between.
  follow(`${path}/events`, {}, { signal, told, missed: () => load() }).catch(tell);
  const load = keepFresh({
    what: 'messages', signal, place: lines.node,
    async refresh() {
      const { messages } = await get(`${path}/messages`, { limit: 100 }, signal);
      if (!first) lines.clear();
      messages.forEach(add);
    },
  });
  // No event announces the deletion of a room, so the page checks that its first message still exists.
  repeat(5000, signal, async () => {
    if (!first) return;
    const { id, stamp, node } = first;
    const page = await get(`${path}/messages`, { before: `${stamp + 1}-${node}`, limit: 20 }, signal).catch(() => null);
    if (!page || page.messages.some((message) => message.id === id)) return;
    first = null;
    seen.clear();
    lines.clear();
    await load();
  });
  const place = panel(name, lines.node, may('write', 'chat', name) && h('div.content',
    writer(`Write to ${name}`, (text, headers) => write('POST', `${path}/messages`, { headers, body: { text, ...(user.value && { user: user.value }) } }), field('Your name', user))));
  place.querySelector('header').append(h('div.end', button('All rooms', () => go({ name: null }))));
  return place;
}
