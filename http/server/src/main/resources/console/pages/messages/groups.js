// Groups: who is present now.
import { at, get } from '../../lib/api.js';
import { fill, h, repeat } from '../../lib/dom.js';
import { ago, moment } from '../../lib/format.js';
import { button, empty, failure, loading, panel, table } from '../../lib/parts.js';
import { may } from '../../lib/permissions.js';
import { opener } from './parts.js';

const OWN = ['chat_clients', 'chat_servers'];

export function groupView({ name, signal, go }) {
  if (!name) {
    const readable = OWN.filter((one) => may('read', 'group', one));
    return panel('Groups', h('div.content', opener('Group', go, 'A group exists while it has members.'),
      readable.length > 0 && h('p.soft', 'The chat uses these groups:'), h('div.actions', readable.map((one) => button(one, () => go({ name: one }))))));
  }
  const list = h('div', loading('members'));
  repeat(2000, signal, async () => {
    try {
      const { members } = await get(at('/v1/groups', name), {}, signal);
      fill(list, members.length === 0 ? empty('No members', 'A member joins with a PUT request, and stays as long as it repeats the request.') : table(name, [
        { name: 'Member', cell: ({ member }) => h('strong', member) },
        { name: 'Node', cell: ({ node }) => node },
        { name: 'Joined', cell: ({ joined_at: since }) => h('time', { datetime: since, title: moment(since) }, ago(since)) },
        { name: 'Data', kind: 'mono', cell: ({ data }) => JSON.stringify(data) },
      ], members));
    } catch (problem) {
      if (!signal.aborted) fill(list, failure(problem));
    }
  });
  const place = panel(name, list);
  place.querySelector('header').append(h('div.end', button('Open another group', () => go({ name: null }))));
  return place;
}
