// A row for each node. Rows stay while their cells change, so that an open menu and the focus do.
import { at, get, write } from '../../lib/api.js';
import { fill, h } from '../../lib/dom.js';
import { ago, bytes, count, moment } from '../../lib/format.js';
import { badge, confirm, menu, panel, tell, toast } from '../../lib/parts.js';
import { demote, promote, replace } from './voters.js';

const STATES = { ready: 'good', suspected: 'bad', away: 'bad', leaving: 'warn' };
const COLUMNS = [['Node'], ['State'], ['Version'], ['Revision', 'number'], ['Behind', 'number'], ['Data', 'number'], ['Disk'], ['Joined'], ['']];

/** @param changed runs after something was done with a node. @returns { node, show(members, revision, leader), showLoad(id, load) } */
export function nodeTable(signal, changed) {
  const rows = new Map();
  let shown = [];
  const body = h('tbody');
  const node = panel('Nodes', h('div.scroll-x', { tabindex: '0', role: 'region', 'aria-label': 'Table of nodes' },
    h('table', h('thead', h('tr', COLUMNS.map(([name, kind]) => h('th', { scope: 'col', class: kind }, name || h('span.hidden', 'What can be done'))))), body)));

  function rowOf(id) {
    if (!rows.has(id)) {
      const cells = COLUMNS.map(([name, kind]) => h('td', { class: kind, 'data-name': name || null }));
      fill(cells.at(-1), menu('', [
        ['Scrub', () => scrub(id, cells[1], signal), { icon: 'search' }],
        ['Promote to voter…', () => promote(id).then(changed)],
        ['Demote from voter…', () => demote(id).then(changed)],
        ['Replace this voter…', () => replace(id, shown).then(changed)],
        ['Drain…', () => drain(id).then(changed), { icon: 'moon', kind: 'danger' }],
        ['Remove from the cluster…', () => remove(id).then(changed), { icon: 'trash', kind: 'danger' }],
      ], { label: `What to do with ${id}`, kind: 'quiet' }));
      rows.set(id, { cells, row: h('tr', cells) });
    }
    return rows.get(id);
  }

  return {
    node,
    show(members, revision, leader) {
      shown = members;
      [...rows.keys()].filter((id) => !members.some((member) => member.id === id)).forEach((id) => { rows.get(id).row.remove(); rows.delete(id); });
      for (const member of members) {
        const { cells, row } = rowOf(member.id);
        const applied = member.applied_revision;
        fill(cells[0], h('strong', { title: member.url }, member.id), member.voter && [' ', badge('voter')],
          member.id === leader && [' ', badge('leader', 'accent')]);
        if (!cells[1].dataset.busy) fill(cells[1], badge(member.state, STATES[member.state]));
        fill(cells[2], member.version ?? '–');
        fill(cells[3], applied ?? '–');
        const behind = applied === undefined ? null : Math.max(0, revision - applied);
        fill(cells[4], behind === null ? '–' : behind === 0 ? h('span.soft', 'current') : count(behind, 'revision'));
        fill(cells[7], member.since ? h('time', { datetime: member.since, title: moment(member.since) }, ago(member.since)) : 'not here');
        if (!row.isConnected) body.append(row);
      }
    },
    showLoad(id, load) {
      const { cells } = rowOf(id);
      fill(cells[5], bytes(load.table_bytes));
      fill(cells[6], load.disk ? disk(load.disk) : '–');
    },
  };
}

function disk({ free_bytes: free, total_bytes: total }) {
  const used = 1 - free / total;
  const bar = h('b');
  bar.style.width = `${used * 100}%`;
  return h('div', { class: used > 0.9 ? 'meter low' : 'meter' }, h('span', `${bytes(free)} free of ${bytes(total)}`), h('i', { 'aria-hidden': 'true' }, bar));
}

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
    toast(damaged ? `${id} has found damage: ${run.damaged.map((one) => one.file).join(', ') || `digest ${run.digest}`}` : `${id} is sound: ${count(run.files, 'file')}, ${bytes(run.bytes)}, and the digest matches`, damaged ? 'bad' : 'good');
  } catch (problem) {
    tell(problem);
  }
  delete cell.dataset.busy;
}

async function drain(id) {
  const done = await confirm({
    title: `Drain ${id}?`,
    text: `${id} goes on serving, but says that it is not ready, and gives up leadership and processes. It takes new work again after a restart.`,
    action: 'Drain',
    act: () => write('POST', `${at('/v1/members', id)}:drain`),
  });
  if (done) toast(`${id} is being drained`);
}

async function remove(id) {
  const done = await confirm({
    title: `Remove ${id}?`,
    text: `This is for a node that will not return. It is refused while ${id} is alive. The log is then no longer kept for it.`,
    action: 'Remove',
    act: () => write('DELETE', at('/v1/members', id)),
  });
  if (done) toast(`Removed ${id}`);
}
