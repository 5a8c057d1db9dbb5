// Groups: who is present now.
import { at, get } from '../../lib/api.js';
import { fill, h, refill } from '../../lib/dom.js';
import { number } from '../../lib/format.js';
import { button, empty, loading, panel, table } from '../../lib/parts.js';
import { keepFresh, poll } from '../../lib/refresh.js';
import { when } from '../../lib/times.js';
import { opener } from './parts.js';

/** Begins the names of the groups that hold the users of chat rooms, which only the chat's API can read. */
const ROOM = 'chat room ';

/**
 * @param {string} group
 * @param {AbortSignal} signal
 * @returns {Promise<object[]>}
 */
async function membersOf(group, signal) {
  if (!group.startsWith(ROOM)) return (await get(at('/v1/groups', group), {}, signal)).members;
  const { users } = await get(`${at('/v1/chat/rooms', group.slice(ROOM.length))}/presence`, {}, signal);
  return users.map(({ user, node, since }) => ({ member: user, node, joined_at: since, data: null }));
}

/**
 * @param {AbortSignal} signal
 * @param {(params: {name: string}) => void} go
 * @returns {HTMLElement}
 */
function groupList(signal, go) {
  const list = h('div', loading('groups'));
  poll({
    what: 'groups', signal, millis: 2000, place: list,
    load: () => get('/v1/groups', { limit: 1000 }, signal),
    draw: ({ items, more }) => refill(list, items.length > 0 && table('Groups', [
      { name: 'Group', cell: ({ group }) => button(group, () => go({ name: group })) },
      { name: 'Members', kind: 'number', cell: ({ size }) => number(size) },
    ], items), more && empty('There are more groups', 'These are the first 1,000. Open any other group by its name.')),
  });
  return panel('Groups', h('div.content', opener('Group', go, 'A group exists while it has members.')), list);
}

export function groupView({ name, signal, go }) {
  if (!name) return groupList(signal, go);
  const list = h('div', loading('members'));
  keepFresh({
    what: 'members', signal, millis: 2000, place: list,
    async refresh() {
      const members = await membersOf(name, signal);
      fill(list, members.length === 0 ? empty('No members', name.startsWith(ROOM) ? 'Nobody is connected to this room.' : 'A member joins with a PUT request, and stays as long as it repeats the request.') : table(name, [
        { name: 'Member', cell: ({ member }) => h('strong', member) },
        { name: 'Node', cell: ({ node }) => node },
        { name: 'Joined', cell: ({ joined_at: since }) => when(since) },
        { name: 'Data', kind: 'mono', cell: ({ data }) => JSON.stringify(data) },
      ], members));
    },
  });
  const place = panel(name, list);
  place.querySelector('header').append(h('div.end', button('Open another group', () => go({ name: null }))));
  return place;
}
