/**
 * The data directory of a node: its lock, what a node keeps there over restarts, and what is done to it offline.
 *
 * <p><b>A recovery</b> from a lost majority runs in {@code SurvivorRecovery}. That class applies the log entries that
 * remain in the ZooKeeper directory of a stopped node, and binds the node's tables to a new log. It is also the way
 * past an entry that halts the nodes: it then stops before that entry, which {@code DroppedEntries} has seen fail.
 */
@NullMarked
package dev.parley.http.node.directory;

import org.jspecify.annotations.NullMarked;
