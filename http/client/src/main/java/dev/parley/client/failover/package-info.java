/**
 * Failover, lease renewal, lock waiting and watch resumption, shared by the Java client and the command line. Each of the two supplies
 * its own {@link dev.parley.client.failover.NodeTransport}. This package is internal: applications must not use it.
 */
@org.jspecify.annotations.NullMarked
package dev.parley.client.failover;
