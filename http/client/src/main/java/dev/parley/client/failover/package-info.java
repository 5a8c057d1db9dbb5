/**
 * Failover, lease renewal, lock waiting and watch resumption, shared by the Java client and the command line. Each of the two supplies
 * its own {@link dev.parley.client.failover.NodeTransport}. This package is internal: applications must not use it.
 *
 * <p><b>A client's request</b>, from the command line or the Java client, goes through {@code Failover}. The same
 * package renews leases, waits for locks and resumes watches for both clients. {@code InstanceMachine} decides what
 * {@code parley run} and a binding of the Java client report in their next poll.
 *
 * <p><b>Clients probe a node whose response is late, instead of relying on a short timeout.</b> A timeout that is short
 * enough for failover would also end large uploads and changes of the voters on healthy nodes.
 *
 * <p><b>A client waits for a lock in rounds of a few seconds.</b> In one long request, only the node knows the waiter's
 * lease, so the place in the queue depends on that node and on a proxy's timeout. Each round costs two writes. The
 * client does not grant the lease beforehand, because that needs a permission on keys.
 */
@org.jspecify.annotations.NullMarked
package dev.parley.client.failover;
