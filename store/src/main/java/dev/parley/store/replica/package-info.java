/**
 * One node's copy of the state: it proposes commands, applies the log and answers reads. One thread owns it.
 *
 * <p><b>A linearizable read</b> waits in {@code ReadBarriers} until this node has applied every entry that was in the
 * log when the read arrived. Raft calls that position the <em>read index</em>. {@code ReadIndexService} gets the read
 * index from the node that runs ZooKeeper's leader, and {@code ReadIndexVote} accepts that index once a majority of the
 * ZooKeeper servers confirms that they know of no later leader. A node that has no embedded server, or gets no
 * confirmation in time, appends an entry to learn the index. ZooKeeper's {@code sync} is not enough, because a deposed
 * leader may still answer it.
 *
 * <p><b>When old log entries are deleted (trimmed), the last entry that a node has applied is kept.</b> After a
 * restart, the node uses that entry to recognise the log. Without the entry, the node would have to copy all tables
 * from another node even though it had missed nothing. If that happened to all nodes at once, none of them could supply
 * the tables.
 *
 * <p><b>A batch of writes waits for earlier batches only if the round trip to ZooKeeper is short.</b> Appending a batch
 * costs the servers far more than one more write in that batch does, so on a local network, larger batches give more
 * throughput. Between regions, that wait would add up to a round trip, so a node whose recent appends all took a
 * similar time of 8 ms or more sends a batch every 5 ms.
 */
@NullMarked
package dev.parley.store.replica;

import org.jspecify.annotations.NullMarked;
