/**
 * Makes conflicting changes of the configuration take turns, so that they do not keep overtaking each other.
 *
 * <p>The commit's {@code CommitGuard} ensures correctness. Without a queue, however, each commit would void all conflicting changes, so the
 * work would be quadratic, and a change with a slow check would never succeed beside quick ones.
 *
 * <p>A change first waits in {@code LocalChangeOrder} for the conflicting changes of its own node, where the services take turns. Usually it
 * then runs at once. If it has been overtaken, or if it finds a conflicting reservation, it reserves a place in the log, and waits in
 * {@code ClusterChangeOrder} for the other nodes. Changes that do not meet therefore add nothing to the log.
 *
 * <p>Every {@code ChangeTurn} is limited in time, so a slow check or a dead node delays other changes only briefly. A change that exceeds its
 * turn goes on, and gets a longer turn if it is overtaken. A proposal that needs an absent voter gives up its turn.
 *
 * <p><b>The queue of changes is only advisory.</b> The commit refuses a change whose check is outdated, so correctness
 * needs no lock, and a dead node cannot block the configuration. The queue only prevents wasted attempts and
 * starvation. Nodes reserve places in the log instead of forwarding changes to one node, because the receiving node's
 * validators and vote are part of the API.
 */
@NullMarked
package dev.parley.coordination.config.queue;

import org.jspecify.annotations.NullMarked;
