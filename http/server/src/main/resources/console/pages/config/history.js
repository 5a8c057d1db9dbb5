// What became of a value: who changed it, when and why, and who voted how.
import { at, get } from '../../lib/api.js';
import { fill, h } from '../../lib/dom.js';
import { moment } from '../../lib/format.js';
import { badge, button, empty, failure, loading } from '../../lib/parts.js';
import { may, mayAll } from '../../lib/permissions.js';
import { when } from '../../lib/times.js';
import { rollBack } from '../changes/undo.js';
import { authorization } from './protection.js';
import { diffWithoutSecrets } from './sealed.js';
import { readEntry } from './stored.js';

const PAGE = 30;

export function history(path, signal, restored) {
  const versions = h('ol.versions', { 'aria-label': 'Versions' });
  const difference = h('div.difference', loading('the history'));
  let items = [];
  let next = null;
  const further = button('Show older versions', load, { hidden: true });

  async function load() {
    try {
      const page = await get('/v1/config-history', { path, limit: PAGE, before: next }, signal);
      const first = items.length === 0;
      items = [...items, ...page.items];
      next = page.next;
      further.hidden = !page.more;
      fill(versions, items.map((item) => h('li', entry(item))));
      if (items.length && first) show(items[0]);
      else if (!items.length) fill(difference, empty('No history', 'This path has not been changed since the history was compacted.'));
    } catch (problem) {
      if (!signal.aborted) fill(difference, failure(problem, load));
    }
  }

  const words = (item) => ({ delete: 'Deleted', rollout: `Roll-out ${item.state}` }[item.type] ?? (item.version === 1 ? 'Created' : 'Changed'));
  const entry = (item) => h('button', { type: 'button', 'aria-pressed': 'false', 'data-revision': item.revision, onclick: () => show(item) },
    h('strong', words(item)), item.author && h('span.soft', ` by ${item.author}`), (item.comment ?? item.reason) && h('div', item.comment ?? item.reason),
    authorization(item), h('div.soft', when(item.at), `, revision ${item.revision}`));

  async function show(item) {
    versions.querySelectorAll('button').forEach((one) => one.setAttribute('aria-pressed', String(one.dataset.revision === String(item.revision))));
    try {
      const [before, after, proposal] = await Promise.all([
        item.revision > 1 ? readEntry(path, signal, item.revision - 1).catch(() => ({ text: '' })) : { text: '' },
        readEntry(path, signal, item.revision),
        item.proposal && mayAll('read', 'config') && get(at('/v1/config-proposals', item.proposal), {}, signal).catch(() => null)]);
      fill(difference,
        h('div.about', h('span.soft', `Published on ${moment(item.at)}${item.node ? ` through node ${item.node}` : ''}`), item !== items[0] && may('write', 'config', path) && button('Revert to this version…', () => revert(item))),
        proposal && h('p', 'Validation by the nodes: ', Object.entries(proposal.votes).map(([node, { vote, reason }]) => [badge(`${node} ${vote === 'ack' ? 'accepted' : 'rejected'}`, vote === 'ack' ? 'good' : 'bad'), reason && ` ${reason}`, ' '])),
        diffWithoutSecrets(before.text, after.text, ['Before', `Revision ${item.revision}`]));
    } catch (problem) {
      if (!signal.aborted) fill(difference, failure(problem, () => show(item)));
    }
  }

  async function revert({ revision }) {
    if (await rollBack({ path }, revision)) restored();
  }

  load();
  return h('div.history', h('div', versions, further), difference);
}
