// The audit logs of all nodes as one list. The node that serves the console forwards the searches to the other nodes.
import { at, get } from '../lib/api.js';
import { fill, h } from '../lib/dom.js';
import { count, moment } from '../lib/format.js';
import { button, empty, failure, field, heading, loading, panel, table } from '../lib/parts.js';
import { actionOf, resultOf } from './audit/entry.js';
import { mergedLog } from './audit/merge.js';

const PAGE = 100;

const COLUMNS = [
  { name: 'Time', cell: ({ time }) => h('time', { datetime: time, title: time }, moment(time)) },
  { name: 'User', cell: ({ user, address }) => address !== undefined && [user ? h('strong', user) : h('span.soft', 'Anonymous'), h('div.soft', address)] },
  { name: 'What happened', kind: 'wide', cell: actionOf },
  { name: 'Result', cell: resultOf },
  { name: 'Node', cell: ({ node }) => node },
];

export function open({ root, params, signal, go }) {
  const filters = filterForm((values) => {
    const before = location.href;
    go(values);
    if (location.href === before) search(new URLSearchParams(location.search));
  });
  const gaps = h('div.parts', { role: 'alert' });
  const place = h('div');
  const entries = panel('Requests to all nodes, newest first', filters.node, place);
  root.append(heading('Audit log'), gaps, h('div.parts', entries));
  let leave = new AbortController();

  async function search(query) {
    leave.abort();
    leave = new AbortController();
    const stopped = AbortSignal.any([signal, leave.signal]);
    filters.show(query);
    fill(gaps);
    fill(place, loading('the audit log'));
    try {
      const { members } = await get('/v1/members', { all: true, consistency: 'stale' }, stopped);
      const nodes = members.map(({ id }) => id);
      filters.offer(nodes, query.get('node'));
      const wanted = { user: query.get('user'), text: query.get('text'), refused: query.has('refused'), fold: !query.has('every'), until: query.get('until'), limit: PAGE };
      const log = mergedLog(query.has('node') ? [query.get('node')] : nodes, async (node, before) => {
        const page = await get(at('/v1/members', node, 'audit'), { ...wanted, before }, stopped);
        return { ...page, entries: page.entries.filter((entry) => !(entry.possible_match && query.has('certain'))) };
      });
      await showPage(log, stopped, () => search(query), true);
    } catch (problem) {
      if (!stopped.aborted) fill(place, failure(problem, () => search(query)));
    }
  }

  async function showPage(log, stopped, restart, isFirst) {
    fill(place, loading('the audit log'));
    const rows = await log.take(PAGE);
    if (stopped.aborted) return;
    const refused = log.logs.find(({ problem }) => [400, 401, 403].includes(problem?.status));
    if (refused) {
      fill(place, failure(refused.problem, restart));
      return;
    }
    fill(gaps, log.logs.map(gapsOf));
    fill(place,
      rows.length ? table('Audit log', COLUMNS, rows) : empty(isFirst ? 'No entries found' : 'No older entries',
        'By default, nodes record refused requests and changes to the cluster while access control is on, and always record changes to users, roles and tokens.'),
      (!isFirst || log.more) && h('div.pager', !isFirst && button('Newest entries', restart), log.more && button('Older entries', () => showPage(log, stopped, restart, false))));
    if (!isFirst) place.querySelector('.scroll-x, button').focus();
  }

  search(params);
  return search;
}

/** Says what the list lacks of one node's log. */
function gapsOf({ node, problem, damaged }) {
  return [problem && h('p.notice.bad', `Entries of node ${node} are missing from this list. ${problem.message}`),
    damaged > 0 && h('p.notice.bad', h('span', `The audit log of node ${node} has ${count(damaged, 'damaged line')}, which this list omits. Check the log with `, h('code', 'parley audit verify'), '.'))];
}

/** @returns { node, show(query), offer(nodes, chosen) } */
function filterForm(submit) {
  const user = h('input', { autocomplete: 'off', spellcheck: 'false' });
  const text = h('input', { type: 'search', placeholder: 'Path, service, review 12' });
  const node = h('select', h('option', { value: '' }, 'All nodes'));
  const until = h('input', { type: 'datetime-local', step: 1, max: '9999-12-31T23:59' });
  const refused = h('input', { type: 'checkbox' });
  const every = h('input', { type: 'checkbox' });
  const certain = h('input', { type: 'checkbox' });
  function onsubmit(event) {
    event.preventDefault();
    // The chosen second is included up to its last millisecond.
    const end = until.value && new Date(new Date(until.value).getTime() + 999).toISOString();
    submit({ user: user.value.trim(), text: text.value.trim(), node: node.value, until: end, refused: refused.checked, every: every.checked, certain: certain.checked });
  }
  return {
    node: h('form.search', { role: 'search', 'aria-label': 'Audit log', onsubmit }, field('User', user), field('Containing', text), field('Node', node), field('Up to', until),
      h('label.tick', refused, 'Refused only'), h('label.tick', every, 'List every read'), h('label.tick', certain, 'Hide possible matches'),
      h('button.button.primary', 'Search')),
    show(query) {
      user.value = query.get('user') ?? '';
      text.value = query.get('text') ?? '';
      refused.checked = query.has('refused');
      every.checked = query.has('every');
      certain.checked = query.has('certain');
      const end = new Date(query.get('until') ?? NaN);
      until.value = end.getTime() ? new Date(end - end.getTimezoneOffset() * 60_000).toISOString().slice(0, 19) : '';
    },
    offer: (nodes, chosen) => fill(node, h('option', { value: '' }, 'All nodes'), nodes.map((id) => h('option', { selected: id === chosen }, id))),
  };
}
