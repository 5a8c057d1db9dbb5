// A row for each node. Rows stay while their cells change, so that an open menu and the focus do.
import { at, get, write } from '../../lib/api.js';
import { fill, h } from '../../lib/dom.js';
import { bytes, count } from '../../lib/format.js';
import { badge, confirm, menu, meter, panel, tell, toast } from '../../lib/parts.js';
import { mayAll } from '../../lib/permissions.js';
import { whileCurrent } from '../../lib/staleness.js';
import { when } from '../../lib/times.js';
import { demote, promote, replace } from './voters.js';

const STATES = { ready: 'good', suspected: 'bad', stalled: 'bad', away: 'bad', leaving: 'warn' };
const COLUMNS = [['Node'], ['State'], ['Version'], ['Revision', 'number'], ['Lag', 'number'], ['Data', 'number'], ['Disk'], ['Joined'], ['']];

/** @param changed runs after something was done with a node. @returns { node, show(cluster), showLoad(id, load) } */
export function nodeTable(signal, changed) {
  const rows = new Map();
  let shown = [];
  const body = h('tbody');
  const node = panel('Nodes', h('div.scroll-x', { tabindex: '0', role: 'region', 'aria-label': 'Table of nodes' },
    h('table', h('thead', h('tr', COLUMNS.map(([name, kind]) => h('th', { scope: 'col', class: kind }, name || h('span.hidden', 'Actions'))))), body)));

  function rowOf(id) {
    if (!rows.has(id)) {
      const cells = COLUMNS.map(([name, kind]) => h('td', { class: kind, 'data-name': name || null }));
      fill(cells.at(-1), mayAll('write', 'cluster') && menu('', [
        ['Scrub', () => scrub(id, cells[1], signal), { icon: 'search' }],
        ['Promote to voter…', () => promote(id).then(changed)],
        ['Demote to non-voter…', () => demote(id).then(changed)],
        ['Replace this voter…', () => replace(id, shown).then(changed)],
        ['Drain…', () => drain(id).then(changed), { icon: 'moon', kind: 'danger' }],
        ['Remove from the cluster…', () => remove(id).then(changed), { icon: 'trash', kind: 'danger' }],
      ], { label: `Actions for ${id}`, kind: 'quiet' }));
      rows.set(id, { cells, row: h('tr', cells) });
    }
    return rows.get(id);
  }

  return {
    node,
    show({ members, revision, leader, hasQuorum }) {
      shown = members;
      [...rows.keys()].filter((id) => !members.some((member) => member.id === id)).forEach((id) => { rows.get(id).row.remove(); rows.delete(id); });
      for (const member of members) {
        const { cells, row } = rowOf(member.id);
        const isSilent = ['suspected', 'away'].includes(member.state);
        const applied = isSilent ? undefined : member.applied_revision;
        // The log names the last leader until another one is elected, which takes a quorum.
        const leads = member.id === leader && hasQuorum && !isSilent;
        fill(cells[0], h('strong', { title: member.url }, member.id), member.voter && [' ', badge('voter')],
          leads && whileCurrent([' ', badge('leader', 'accent')]));
        if (!cells[1].dataset.busy) fill(cells[1], whileCurrent(stateBadge(member, hasQuorum), badge('unknown')));
        fill(cells[2], member.version ?? '–');
        fill(cells[3], applied ?? '–');
        // A node without a quorum does not know the newest revision.
        const behind = applied === undefined || !hasQuorum ? null : Math.max(0, revision - applied);
        fill(cells[4], behind === null ? '–' : behind === 0 ? h('span.soft', 'none') : count(behind, 'revision'));
        fill(cells[7], member.since ? when(member.since) : 'not connected');
        if (!row.isConnected) body.append(row);
      }
    },
    showLoad(id, load) {
      const { cells } = rowOf(id);
      fill(cells[5], load ? bytes(load.table_bytes) : '–');
      fill(cells[6], load?.disk ? disk(load.disk) : '–');
    },
  };
}

/** The API calls every running node that is not ready "joining", even one that joined long ago. */
function stateBadge({ state, since }, hasQuorum) {
  if (state === 'joining' && !hasQuorum) return badge('no quorum', 'bad');
  if (state === 'joining' && since) return badge('not ready', 'warn');
  return badge(state === 'suspected' ? 'not responding' : state, STATES[state]);
}

const disk = ({ free_bytes: free, total_bytes: total }) => meter(`${bytes(free)} free of ${bytes(total)}`, 1 - free / total);

/** Starts it and shows its progress where the state stands. */
async function scrub(id, cell, signal) {
  const path = at('/v1/members', id, 'scrub');
  cell.dataset.busy = 'yes';
  try {
    let run = await write('POST', path);
    while (run.running && !signal.aborted) {
      fill(cell, badge(`scrubbing, ${bytes(run.bytes)}`, 'accent'));
      await new Promise((done) => setTimeout(done, 500));
      run = await get(path, {}, signal);
    }
    const damaged = run.damaged.length || run.digest !== 'matches';
    toast(damaged ? `The scrub of ${id} found damage: ${run.damaged.map((one) => one.file).join(', ') || `digest ${run.digest}`}` : `The scrub of ${id} found no damage in ${count(run.files, 'file')} (${bytes(run.bytes)}), and the digest matches`, damaged ? 'bad' : 'good');
  } catch (problem) {
    tell(problem);
  }
  delete cell.dataset.busy;
}

async function drain(id) {
  const done = await confirm({
    title: `Drain ${id}?`,
    text: `${id} continues to serve requests, but reports that it is not ready, and hands over its leadership and its processes. It accepts new work again after a restart.`,
    action: 'Drain',
    act: () => write('POST', `${at('/v1/members', id)}:drain`),
  });
  if (done) toast(`${id} is being drained`);
}

async function remove(id) {
  const done = await confirm({
    title: `Remove ${id}?`,
    text: `Remove a node only if it will not return. The cluster stops keeping log entries for it. ${id} cannot be removed while it is running.`,
    action: 'Remove',
    act: () => write('DELETE', at('/v1/members', id)),
  });
  if (done) toast(`Removed ${id}`);
}
