// The nodes of the cluster, their load during the last hour, and what happens.
import { at, get, write } from '../lib/api.js';
import { fill, h } from '../lib/dom.js';
import { download } from '../lib/files.js';
import { badge, button, confirm, heading, loading, menu, tell, toast } from '../lib/parts.js';
import { mayAll } from '../lib/permissions.js';
import { keepFresh } from '../lib/refresh.js';
import { whileCurrent } from '../lib/staleness.js';
import { eventList } from './overview/events.js';
import { loadCharts } from './overview/load.js';
import { nodeTable } from './overview/nodes.js';
import { voterSummary } from './overview/voters.js';

const HEALTH = { healthy: 'good', degraded: 'warn', critical: 'bad' };

export function open({ root, params, signal, go }) {
  const health = h('span', { role: 'status' });
  const pending = h('div', loading('the cluster'));
  const charts = loadCharts();
  const nodes = nodeTable(signal, () => refresh());
  const events = eventList(params, signal, go);
  const head = heading('Overview',
    mayAll('manage', 'cluster') && button('Back up', () => download('/v1/backup', {}, `parley-${new Date().toISOString().slice(0, 16)}.backup`).catch(tell), { icon: 'download' }),
    mayAll('write', 'cluster') && menu('', [['Replace the leader…', resign]], { label: 'More actions' }));
  head.querySelector('h1').after(health);
  const parts = h('div.parts', { hidden: true }, charts.node, nodes.node, events.node);
  root.append(head, pending, parts);

  const refresh = keepFresh({
    what: 'state of the cluster', signal, millis: 5000, place: pending, region: root,
    async refresh() {
      const [{ members, revision }, { leader }, { status, voters }, { zookeeper }] = await Promise.all([
        get('/v1/members', { all: true, consistency: 'stale' }, signal), get('/v1/leader', { consistency: 'stale' }, signal).catch(() => ({})),
        get('/v1/health', {}, signal), get('/v1/status', {}, signal)]);
      const hasQuorum = zookeeper.state === 'connected';
      fill(health, whileCurrent([hasQuorum ? badge(status, HEALTH[status]) : badge('no quorum', 'bad'), ' ', voterSummary(voters)], badge('unknown')));
      fill(pending);
      parts.hidden = false;
      nodes.show({ members, revision, leader, hasQuorum });
      // A node that does not answer delays only the curves.
      const loads = await Promise.all(members.map(async ({ id }) => {
        const load = await get(at('/v1/members', id, 'load'), {}, signal).catch(() => null);
        nodes.showLoad(id, load);
        return load;
      }));
      charts.show(loads);
    },
  });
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
