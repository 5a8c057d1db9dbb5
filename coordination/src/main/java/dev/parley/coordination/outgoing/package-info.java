/**
 * All requests of a node to services outside of the cluster: hooks, processes, issuers and Prometheus.
 *
 * <p><b>A call that leaves the cluster</b> goes through the package {@code outgoing}, whose {@code Egress} holds the
 * rule for addresses, the proxy and the CAs. {@code Deliveries} schedules each hook on its own, and
 * {@code StoredCredential} opens a sealed URL or client secret.
 */
@NullMarked
package dev.parley.coordination.outgoing;

import org.jspecify.annotations.NullMarked;
