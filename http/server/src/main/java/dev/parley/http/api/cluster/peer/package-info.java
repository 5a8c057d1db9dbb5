/**
 * The routes below {@code /internal}, which only the nodes of the cluster may call: questions about a node, links for
 * gossip, and copies of the tables. A caller proves its membership with the cluster's secret, and {@code PeerResponse}
 * tells a node's response from a proxy's.
 */
@NullMarked
package dev.parley.http.api.cluster.peer;

import org.jspecify.annotations.NullMarked;
