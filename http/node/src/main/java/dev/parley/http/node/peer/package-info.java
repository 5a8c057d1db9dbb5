/**
 * Requests between the nodes of a cluster. {@code PeerClient} sends them, {@code InternalApi} answers them, and
 * {@code PeerTransport} carries the links for gossip. A starting node uses such requests to find its cluster
 * ({@code ClusterLookup}), and to learn whether it may found one ({@code BootstrapCheck}).
 */
@NullMarked
package dev.parley.http.node.peer;

import org.jspecify.annotations.NullMarked;
