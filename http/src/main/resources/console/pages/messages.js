// What people and programs tell each other: rooms, channels, groups, and hooks.
import { fill, h } from '../lib/dom.js';
import { choice, heading } from '../lib/parts.js';
import { channelView } from './messages/channels.js';
import { groupView } from './messages/groups.js';
import { hookView } from './messages/hooks.js';
import { roomView } from './messages/rooms.js';

const VIEWS = { rooms: ['Rooms', roomView], channels: ['Channels', channelView], groups: ['Groups', groupView], hooks: ['Hooks', hookView] };

export function open({ root, params, signal, go }) {
  const place = h('div.parts');
  const ways = h('span');
  root.append(heading('Messages', ways), place);
  let leave = new AbortController();
  signal.addEventListener('abort', () => leave.abort());

  function update(next) {
    leave.abort();
    leave = new AbortController();
    const view = next.get('view') in VIEWS ? next.get('view') : 'rooms';
    fill(ways, choice('View', Object.entries(VIEWS).map(([name, [title]]) => [name, title]), view, (name) => go({ view: name, name: null })));
    fill(place, VIEWS[view][1]({ name: next.get('name') ?? '', signal: leave.signal, go }));
  }
  update(params);
  return update;
}
