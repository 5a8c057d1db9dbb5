// Which clients applied a value, and which refused it for what reason.
import { get } from '../../lib/api.js';
import { fill, h, refill } from '../../lib/dom.js';
import { count } from '../../lib/format.js';
import { badge, empty, loading, table } from '../../lib/parts.js';
import { keepFresh } from '../../lib/refresh.js';
import { when } from '../../lib/times.js';

const SHOWN = 200;
/** The node omits a reason that may quote values which the user may not read. */
const NO_REASON = 'the reason is withheld from you, or none was given';

/** @param revision gives that of the present value. @returns { notice (those who refuse), node (all), refresh() } */
export function clients(path, signal, revision) {
  const notice = h('div', { role: 'status' });
  const node = h('div', loading('the reports'));
  async function refresh() {
    const [refused, all] = await Promise.all([{ status: 'rejected' }, {}].map((which) => get('/v1/config-acks', { path, limit: SHOWN, ...which }, signal)));
    const text = JSON.stringify([refused.items, all.items, revision()]);
    if (text === node.dataset.shown) return;
    node.dataset.shown = text;
    const [first] = refused.items;
    fill(notice, first && h('p.notice.warn', h('span', h('strong', first.client), ` rejected revision ${first.revision}: ${first.reason ?? NO_REASON}`,
      refused.items.length > 1 && `. ${count(refused.items.length - 1, 'other instance')} also rejected a value`,
      first.revision < revision() && '. The value has changed since.')));
    refill(node, all.items.length ? table('Reports', [
      { name: 'Instance', kind: 'mono', cell: (one) => one.client },
      { name: 'Status', cell: (one) => badge(one.status, one.status === 'applied' ? 'good' : 'bad') },
      { name: 'Revision', kind: 'number', cell: (one) => one.revision },
      { name: 'Reason', cell: (one) => one.reason ?? (one.status === 'rejected' && h('span.soft', NO_REASON)) },
      { name: 'Reported', cell: (one) => when(one.at) },
    ], [...refused.items, ...all.items.filter((one) => one.status === 'applied')])
      : empty('No instance has reported', ['Instances report whether they could apply a value by sending ', h('code', 'POST /v1/config-acks')]));
  }
  return { notice, node, refresh: keepFresh({ what: 'reports', signal, millis: 2000, place: node, refresh }) };
}
