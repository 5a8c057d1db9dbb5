/**
 * Chat between clients of all nodes: what is posted through one is kept by all, with or without ZooKeeper. Gossiped.
 *
 * <p><b>A chat message</b> gets a Lamport timestamp from {@code Chat}. {@code HistoryWriter} writes the message to
 * disk, and only then does {@code Room} show the message to clients. {@code ChatReplication} sends the message to the
 * other nodes, and finds the messages that a node has missed. Unless the room exceeds its size in bytes, old messages
 * are deleted only when every node has them.
 */
@NullMarked
package dev.parley.coordination.gossip.chat;

import org.jspecify.annotations.NullMarked;
