/**
 * What nodes tell each other about their histories, and the rule that decides which node stops when two histories meet. No I/O.
 *
 * <p><b>Nodes compare histories with each other, and not only with the log.</b> ZooKeeper synchronizes its servers by
 * transaction id, and both sides of a fork can assign the same ids. A server can then keep its own entries and append
 * those of the other side, so that its log agrees with its node's tables although both are wrong. The comparison runs
 * between an election and the synchronization, while both logs are intact.
 *
 * <p>A voter that is put back to an earlier state can fork the log, and ZooKeeper does not notice. {@code HistoryChain}
 * therefore chains a hash through the entries, and stores the hash with the state. A replica checks its last entry
 * against the log after each connection, and its chain against any tables that it copies. {@code HistoryGuard}
 * exchanges chains with the other nodes. {@code HistoryRule}, a pure function, decides which side stops. Before a voter
 * starts its server, {@code CommittedReplay} moves committed entries from the server's directory into the tables, where
 * no leader can truncate them. {@code QuorumGate} keeps that server from following the leader of another cluster.
 */
@NullMarked
package dev.parley.http.node.history;

import org.jspecify.annotations.NullMarked;
