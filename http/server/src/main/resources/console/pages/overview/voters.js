// How many nodes vote, and the dialogs that change the voters.
import { at, write } from '../../lib/api.js';
import { h } from '../../lib/dom.js';
import { count } from '../../lib/format.js';
import { ask, badge, confirm, field, toast } from '../../lib/parts.js';

/** A new voter first has to catch up, which can take longer than the default timeout. */
const change = (id, action, params = {}) => write('POST', `${at('/v1/members', id)}:${action}`, { params: { ...params, timeout: '60s' } });

/** @param voters the field of `/v1/health`, which a cluster with an external ZooKeeper does not have */
export function voterSummary(voters) {
  if (!voters) return null;
  const { total, live, failures_tolerated: tolerated } = voters;
  const majority = Math.floor(total / 2) + 1;
  if (live < majority) return badge(`${live} of ${count(total, 'voter')} up, ${majority} needed`, 'bad');
  return badge(`${live} of ${count(total, 'voter')} up, tolerates ${count(tolerated, 'failure')}`, live < total ? 'warn' : '');
}

export async function promote(id) {
  const done = await ask({
    title: `Promote ${id}?`,
    body: h('p', `${id} catches up with the leader and then becomes a voter. A cluster should have three or five voters.`),
    action: 'Promote',
    act: () => change(id, 'promote'),
  });
  if (done) toast(`${id} is now a voter`);
}

export async function demote(id) {
  const done = await confirm({
    title: `Demote ${id}?`,
    text: `${id} stops being a voter, but continues to serve requests. The cluster may tolerate fewer failures afterwards.`,
    action: 'Demote',
    act: () => change(id, 'demote'),
  });
  if (done) toast(`${id} is no longer a voter`);
}

/** @param members all members of the cluster; those without a vote are offered as successors */
export async function replace(id, members) {
  const candidates = members.filter((member) => member.voter === false && member.id !== id);
  if (candidates.length === 0) {
    toast('Every node is already a voter. Start another node with --join first.', 'bad');
    return;
  }
  const successor = h('select', candidates.map((member) => h('option', { value: member.id }, member.id)));
  const done = await ask({
    title: `Replace the voter ${id}?`,
    body: [h('p', `Another node replaces ${id} as a voter in one step. This also works while ${id} is down.`), field('New voter', successor)],
    action: 'Replace',
    act: () => change(id, 'replace', { by: successor.value }),
  });
  if (done) toast(`${successor.value} has replaced ${id} as a voter`);
}
