package dev.parley.coordination.zookeeper.connection;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;

/**
 * Decides when a node sends a heartbeat to its ZooKeeper server, and when it leaves a server that does not answer.
 *
 * <p>ZooKeeper's client pings only after a third of the session timeout. The session of a node that is cut off could therefore expire that
 * much earlier than the node expects, while its processes are still stopping. The client also waits two thirds of the timeout for a silent
 * server, and by then a healthy node has stopped its processes.
 *
 * <p>Time is counted in ticks, so that a pause of this process is not blamed on the server. Only one thread may call {@link #tick}.
 */
final class SessionHeartbeat {
    static final int TICKS_PER_SESSION = 16;
    static final int UNANSWERED_TICKS_MAX = 3;

    /** Heartbeats queue behind appends. If the whole ensemble is slow, changing servers again and again would let no append finish. */
    static final int TICKS_BETWEEN_MOVES = TICKS_PER_SESSION;

    /** The connection that is being monitored. */
    interface Target {
        /** @return completes when the server has answered or the connection has ended, and at once if there is no connection */
        Future<?> sendHeartbeat();

        void leaveServer();
    }

    private final Target target;
    private Future<?> answer = CompletableFuture.completedFuture(null);
    private int unansweredTicks;
    private int ticksUntilMoveAllowed;

    SessionHeartbeat(Target target) {
        this.target = target;
    }

    static Duration tickOf(Duration sessionTimeout) {
        return sessionTimeout.dividedBy(TICKS_PER_SESSION);
    }

    void tick() {
        ticksUntilMoveAllowed = Math.max(0, ticksUntilMoveAllowed - 1);
        if (answer.isDone()) {
            unansweredTicks = 0;
            answer = target.sendHeartbeat();
        } else if (++unansweredTicks >= UNANSWERED_TICKS_MAX && ticksUntilMoveAllowed == 0) {
            ticksUntilMoveAllowed = TICKS_BETWEEN_MOVES;
            target.leaveServer();
        }
    }
}
