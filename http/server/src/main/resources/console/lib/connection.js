// Whether the node that served the console responds, and whether it can serve the store. A regular probe also notices a node that hangs,
// and an outage behind a page that sends no requests.
import { repeat } from './dom.js';

const PROBE_MILLIS = 3000;
const PROBE_TIMEOUT_MILLIS = 5000;
/** The readiness probe needs no permission, and names what the node lacks. */
const READINESS = new URL('../../readyz', import.meta.url);
const UNREACHABLE = { title: 'No connection', detail: 'The node does not respond. The console keeps trying, and the other nodes may still work.', isUnreachable: true };
const NO_QUORUM = { title: 'No quorum', detail: 'This node cannot reach a majority of the voters, so writes to the store fail.', lacksQuorum: true };

const probes = new EventTarget();
let outage = null;
let responses = 0;

/** @returns { title, detail, isUnreachable, lacksQuorum }, or null while the node serves the store */
export const currentOutage = () => outage;

/** A probe can time out in the browser's queue behind slow requests, so other responses also count as signs of life. */
export function noteResponse() { responses += 1; }

/** Until the signal, calls the listener after each probe. Its argument is true if the node has just come back or regained its quorum. */
export function onProbed(listener, signal) { probes.addEventListener('probed', ({ detail }) => listener(detail), { signal }); }

/** Whether a read failed because of an outage that has ended since. A problem without a type does not come from the node. */
export const isWorthRetrying = (problem) => Boolean(problem.isOutage) && (!outage || (!outage.isUnreachable && !problem.type));

async function probe() {
  const responsesBefore = responses;
  try {
    const response = await fetch(READINESS, { cache: 'no-store', signal: AbortSignal.timeout(PROBE_TIMEOUT_MILLIS) });
    if (response.status < 500) return null;
    const { missing, detail } = await response.json();
    if (!missing) return UNREACHABLE;
    // A node whose disk has stalled leaves ZooKeeper, although the cluster may have a quorum.
    if (missing.includes('cluster') && !missing.includes('persistence')) return NO_QUORUM;
    // A node that is drained or copies the chat is not ready either, but serves the store.
    return missing.includes('store') || missing.includes('persistence') ? { title: 'Not ready', detail: `${detail} Writes through this node fail.` } : null;
  } catch (failure) {
    return failure.name === 'TimeoutError' && responses > responsesBefore && !outage?.isUnreachable ? outage : UNREACHABLE;
  }
}

export function watchConnection(signal) {
  repeat(PROBE_MILLIS, signal, async () => {
    const next = await probe();
    const hasRecovered = Boolean(outage && (!next || (outage.isUnreachable && !next.isUnreachable)));
    outage = next;
    probes.dispatchEvent(new CustomEvent('probed', { detail: hasRecovered }));
  });
}
