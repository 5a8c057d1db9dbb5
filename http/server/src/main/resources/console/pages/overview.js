// The nodes of the cluster, their load during the last hour, and what happens.
import { at, get, write } from '../lib/api.js';
import { fill, h, repeat } from '../lib/dom.js';
import { download } from '../lib/files.js';
import { badge, button, confirm, failure, heading, menu, tell, toast } from '../lib/parts.js';
import { mayAll } from '../lib/permissions.js';
import { eventList } from './overview/events.js';
import { loadCharts } from './overview/load.js';
import { nodeTable } from './overview/nodes.js';
import { voterSummary } from './overview/voters.js';

const HEALTH = { healthy: 'good', degraded: 'warn', critical: 'bad' };

export function open({ root, params, signal, go }) {
  const health = h('span', { role: 'status' });
  const trouble = h('div');
  const charts = loadCharts();
  const nodes = nodeTable(signal, () => refresh());
  const events = eventList(params, signal, go);
  const head = heading('Overview',
    mayAll('manage', 'cluster') && button('Back up', () => download('/v1/backup', {}, `parley-${new Date().toISOString().slice(0, 16)}.backup`).catch(tell), { icon: 'download' }),
    mayAll('write', 'cluster') && menu('', [['Replace the leader…', resign]], { label: 'More actions' }));
  head.querySelector('h1').after(health);
  const parts = h('div.parts', charts.node, nodes.node, events.node);
  root.append(head, trouble, parts);

  async function refresh() {
    try {
      const [{ members, revision }, { leader }, { status, voters }] = await Promise.all([
        get('/v1/members', { all: true, consistency: 'stale' }, signal), get('/v1/leader', { consistency: 'stale' }, signal).catch(() => ({})), get('/v1/health', {}, signal)]);
      fill(health, badge(status, HEALTH[status]), ' ', voterSummary(voters));
      fill(trouble);
      parts.hidden = false;
      nodes.show(members, revision, leader);
      // A node that does not answer delays only the curves.
      const loads = await Promise.all(members.map(async ({ id }) => {
        const load = await get(at('/v1/members', id, 'load'), {}, signal).catch(() => null);
        if (load) nodes.showLoad(id, load);
        return load;
      }));
      charts.show(loads);
    } catch (problem) {
      if (signal.aborted) return;
      fill(trouble, failure(problem));
      parts.hidden = problem.status === 403;
    }
  }
  repeat(5000, signal, refresh);
  return events.update;
}

async function resign() {
  const done = await confirm({
    title: 'Replace the leader?',
    text: 'Another node becomes the leader within seconds. Reads and writes continue and leases are kept, but the placement of processes is briefly delayed.',
    action: 'Replace',
    act: () => write('POST', '/v1/leader:resign'),
  });
  if (done) toast('The leader has resigned');
}
