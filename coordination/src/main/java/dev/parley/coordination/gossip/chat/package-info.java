/**
 * Chat between clients of all nodes: what is posted through one is kept by all, with or without ZooKeeper. Gossiped.
 *
 * <p><b>A chat message</b> gets a Lamport timestamp from {@code Chat}. {@code HistoryWriter} writes the message to
 * disk, and only then does {@code Room} show the message to clients. {@code ChatReplication} sends the message to the
 * other nodes, and finds the messages that a node has missed. Unless the room exceeds its size in bytes, old messages
 * are deleted only when every node has them.
 *
 * <p><b>A difference between two nodes</b> shows in their digests. {@code PeerRepair} then exchanges inventories and
 * missing messages, and {@code Backlog} records what has not arrived yet. From the backlogs, {@code CopyProgress}
 * decides whether a node that began empty is ready, and whether replication has stalled.
 *
 * <p><b>Damaged tables</b> are replaced by {@code TableRepair}, which gets the unreadable messages from the peers.
 *
 * <p><b>A reader</b> resumes from a {@code ReadPosition}. {@code CatchUp} holds the stored messages that the reader lacks.
 *
 * <p><b>A retried post</b> is recognized by its key, as {@code PostKeys} explains.
 *
 * <p><b>Wrong clocks.</b> If a node's clock is behind the majority's, the node takes a message's {@code at} from
 * theirs. A message from a clock that was ahead can delay the expiry of later messages, but not while its {@code at}
 * lies more than a day in the future.
 *
 * <p><b>Purges.</b> If a purge fails, the chat goes on, and the node logs a warning and tries again, after a minute at
 * first and at least every hour.
 */
@NullMarked
package dev.parley.coordination.gossip.chat;

import org.jspecify.annotations.NullMarked;
