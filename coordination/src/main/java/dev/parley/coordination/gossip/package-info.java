/**
 * The gossiped plane: links between the nodes that need no agreement and no ZooKeeper, and what travels on them.
 *
 * <p>Every node opens two connections to every other, one for control and one for data, and sends on those it opened. A
 * message may be lost with its connection; what must arrive is compared and sent again by the service it belongs to.
 *
 * <p><b>Deleting a room or a channel</b> goes through {@code Deletions}, which rejects the deleted messages until every
 * member has confirmed that it no longer has them.
 *
 * <p><b>Each node sends gossip only on connections that it opened itself.</b> Two nodes that connect to each other at
 * the same time do not collide, and an answered probe (a ping between nodes) shows that both directions work.
 *
 * <p><b>A node closes its connection to a peer that has stopped answering probes.</b> TCP can take minutes to detect a
 * dead peer, and the data in TCP's buffers would arrive long after it mattered.
 */
@NullMarked
package dev.parley.coordination.gossip;

import org.jspecify.annotations.NullMarked;
