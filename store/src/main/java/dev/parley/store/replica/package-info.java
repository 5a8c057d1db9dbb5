/**
 * One node's copy of the state: it proposes commands, applies the log and answers reads. One thread owns it.
 *
 * <p><b>A linearizable read</b> waits in {@code ReadBarriers} until this node has applied every entry that was in the
 * log when the read arrived. Raft calls that position the <em>read index</em>. {@code ReadIndexService} gets the read
 * index from the node that runs ZooKeeper's leader, and {@code ReadIndexVote} accepts that index once a majority of the
 * ZooKeeper servers confirms that they know of no later leader. A node that has no embedded server, or gets no
 * confirmation in time, appends an entry to learn the index. ZooKeeper's {@code sync} is not enough, because a deposed
 * leader may still answer it.
 */
@NullMarked
package dev.parley.store.replica;

import org.jspecify.annotations.NullMarked;
