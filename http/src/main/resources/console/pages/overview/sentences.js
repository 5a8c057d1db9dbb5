// A sentence for every event. EventSentencesTest fails when an event has none.
import { count, moment } from '../../lib/format.js';

const DEPARTURES = {
  graceful: 'it shut down', expired: 'it stopped responding', removed: 'it was removed',
  resigned: 'it resigned', superseded: 'another node was elected',
};
const HOLDS = { redistribution: 'processes move between nodes', draining: 'it drains', snapshot: 'it copies the tables of another node' };
const RELEASES = { full: ' because too many were waiting', timeout: ' because they had waited too long' };

const because = (reason) => (reason ? ` because ${DEPARTURES[reason] ?? reason}` : '');
const detail = (reason) => (reason ? `: ${reason.replace(/\.$/, '')}` : '');
const on = (node) => (node ? ` on node ${node}` : '');
const list = (paths) => paths.split(' ').join(', ');
const rollout = (data) => `Roll-out ${data.rollout} of ${list(data.paths)}`;
const stage = (data) => `stage ${data.stage.replace('/', ' of ')}`;

/** Each function gets the event's data, and the node that the event happened on or is about. */
const SENTENCES = {
  node_joined: ({ version }, node) => `Node ${node} joined the cluster with version ${version}.`,
  node_left: ({ reason }, node) => `Node ${node} left the cluster${because(reason)}.`,
  node_suspected: (data, node) => `Node ${data.node} stopped responding to node ${node}.`,
  node_unsuspected: (data, node) => `Node ${data.node} responds to node ${node} again.`,
  cluster_formed: ({ size }) => `The cluster formed with ${count(size, 'node')}.`,
  leader_elected: ({ leader }) => `Node ${leader} became the leader.`,
  leader_lost: ({ leader, reason }) => `Node ${leader} is no longer the leader${because(reason)}.`,
  process_registered: ({ name }) => `The process ${name} was registered.`,
  process_started: ({ name }, node) => `The process ${name} started${on(node)}.`,
  process_restarted: ({ name, restarts }, node) => `The process ${name} restarted${on(node)}, and has now restarted ${count(restarts, 'time')}.`,
  process_migrated: ({ name, from }, node) => `The process ${name} moved from node ${from} to node ${node}.`,
  process_failed: ({ name, reason }, node) => `The process ${name} failed${on(node)}${detail(reason)}.`,
  process_finished: ({ name }, node) => `The process ${name} finished${on(node)}.`,
  process_stopped: ({ name }, node) => `The process ${name} stopped${on(node)}.`,
  redistribution_begun: ({ instances }) => `The cluster began to redistribute ${count(instances, 'process instance')}.`,
  redistribution_ended: () => 'The cluster finished redistributing processes.',
  rollout_started: (data) => `${rollout(data)} started.`,
  rollout_stage: (data) => `${rollout(data)} reached ${stage(data)}.`,
  rollout_paused: (data) => `${rollout(data)} was paused at ${stage(data)}${detail(data.reason)}.`,
  rollout_continued: (data) => `${rollout(data)} continued at ${stage(data)}.`,
  rollout_finished: (data) => `${rollout(data)} finished.`,
  rollout_stopped: (data) => `${rollout(data)} was stopped at ${stage(data)}${detail(data.reason)}.`,
  config_changed: (data) => `Revision ${data.revision} changed ${count(Number(data.count), 'configuration value')}, including ${list(data.paths)}.`,
  digest_differs: ({ what }, node) => `Node ${node} found that the nodes hold different data${detail(what)}.`,
  history_conflict: ({ what }, node) => `Node ${node} found a conflict between two histories${detail(what)}.`,
  certificate_renewed: ({ expires }, node) => `Node ${node} loaded a new certificate, which expires on ${moment(expires)}.`,
  certificate_refused: ({ why }, node) => `Node ${node} refused a new certificate${detail(why)}.`,
  initialization_started: (data, node) => `Node ${node} began to start up.`,
  system_ready: (data, node) => `Node ${node} is ready.`,
  degraded: (data, node) => `Node ${node} is degraded because one of its components has failed.`,
  draining: (data, node) => `Node ${node} is draining, and accepts no new work.`,
  subsystem_starting: ({ subsystem }, node) => `The ${subsystem} component of node ${node} is starting.`,
  subsystem_ready: ({ subsystem }, node) => `The ${subsystem} component of node ${node} is ready.`,
  subsystem_failed: ({ subsystem, reason }, node) => `The ${subsystem} component of node ${node} failed${detail(reason)}.`,
  subsystem_stopped: ({ subsystem }, node) => `The ${subsystem} component of node ${node} stopped.`,
  breaker_opened: ({ target }, node) => `Node ${node} paused its hook deliveries to ${target} because they keep failing.`,
  breaker_half_opened: ({ target }, node) => `Node ${node} is retrying a hook delivery to ${target}.`,
  breaker_closed: ({ target }, node) => `Node ${node} resumed its hook deliveries to ${target}.`,
  queue_raised: ({ by }, node) => `Node ${node} is holding back events${HOLDS[by] ? ` while ${HOLDS[by]}` : ''}.`,
  queue_lowered: ({ by, level }, node) => `Node ${node} released ${level ? 'some of ' : ''}the events that it was holding back${RELEASES[by] ?? ''}.`,
};

/** During an upgrade, a newer node can report an event that this console does not know. */
export function sentenceOf({ name, node, data }) {
  return SENTENCES[name]?.(data, node) ?? `The event ${name} occurred${on(node)}.`;
}
