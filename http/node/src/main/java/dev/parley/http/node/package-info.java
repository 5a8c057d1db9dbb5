/**
 * The start and stop of a node. {@code NodeAssembly} opens the components from the disk outwards, {@code ClusterJoin}
 * takes the node into its cluster, and {@code NodeMonitor} follows the node's life until {@code Node} closes the
 * components again.
 *
 * <p>The packages below this one hold the settings and the background duties, and none of them depends on this package.
 * {@code HistoryGuard} and {@code StallGuard} are here because they act on the state that only the start and the stop
 * share, such as {@code JoinProgress} and {@code NodeState}.
 */
@NullMarked
package dev.parley.http.node;

import org.jspecify.annotations.NullMarked;
