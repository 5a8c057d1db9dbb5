package dev.parley.http.node;

import java.util.EnumSet;
import java.util.Set;

/**
 * Where a node is in its life. Pure; {@link NodeMonitor} feeds it with what it sees.
 *
 * <pre>
 *   STARTING --&gt; SERVING &lt;--&gt; BEHIND
 *       |           |           |
 *       +-----------+-----------+--&gt; DRAINING --&gt; STOPPING
 * </pre>
 *
 * A node may also stop without having been drained.
 */
enum NodeLife {
    /** The node has not joined the log yet. At most stale reads are served. */
    STARTING,
    /** Linearizable reads and writes are served. */
    SERVING,
    /** The node has joined but lacks entries, a snapshot or the quorum. Only stale reads are served. */
    BEHIND,
    /** The node takes no new work and says that it is not ready; requests under way go on. */
    DRAINING,
    /** Nothing new begins. The process ends when what is under way has ended. */
    STOPPING;

    /**
     * What can be seen of a node at one moment.
     *
     * @param joined whether the node follows the log
     * @param current whether the node serves linearizable reads and writes
     */
    record Seen(boolean joined, boolean current, boolean draining, boolean stopping) {}

    NodeLife after(Seen seen) {
        NodeLife wanted = seen.stopping()
                ? STOPPING
                : seen.draining() ? DRAINING : seen.current() ? SERVING : seen.joined() ? BEHIND : STARTING;
        return next().contains(wanted) ? wanted : this;
    }

    /** What may come next. A node that once served is never starting again, and nobody returns from draining. */
    Set<NodeLife> next() {
        return switch (this) {
            case STARTING -> EnumSet.of(SERVING, BEHIND, DRAINING, STOPPING);
            case SERVING -> EnumSet.of(BEHIND, DRAINING, STOPPING);
            case BEHIND -> EnumSet.of(SERVING, DRAINING, STOPPING);
            case DRAINING -> EnumSet.of(STOPPING);
            case STOPPING -> EnumSet.noneOf(NodeLife.class);
        };
    }
}
