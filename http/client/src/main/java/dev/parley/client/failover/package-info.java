/**
 * Failover, lease renewal, lock waiting and watch resumption, shared by the Java client and the command line. Each of the two supplies
 * its own {@link dev.parley.client.failover.NodeTransport}. This package is internal: applications must not use it.
 *
 * <p><b>A client's request</b>, from the command line or the Java client, goes through {@code Failover}. The same
 * package renews leases, waits for locks and resumes watches for both clients. {@code InstanceMachine} decides what
 * {@code parley run} and a binding of the Java client report in their next poll.
 */
@org.jspecify.annotations.NullMarked
package dev.parley.client.failover;
