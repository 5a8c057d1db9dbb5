package dev.parley.coordination.zookeeper.server;

import java.time.Duration;
import java.util.Arrays;
import org.apache.zookeeper.server.quorum.CommitProcessor;

/**
 * The threads of one ZooKeeper server in an ensemble.
 *
 * <p>A server that loses its quorum tells its commit processor to stop, and replays the rest of its transaction log without waiting for
 * that thread. If the thread is still applying a transaction, the two overtake each other, and the resulting exception ends the server.
 * ZooKeeper offers no access to the commit processor, so this class finds it through the thread group, which new threads inherit.
 */
final class MemberThreads {
    /** A number of waits instead of a deadline, which a pause of this process could use up. */
    private static final int WAITS_MAX = 60;

    private static final Duration WAIT = Duration.ofSeconds(1);

    private final ThreadGroup group;

    MemberThreads(int server) {
        this.group = new ThreadGroup("zookeeper-" + server);
    }

    /** Starts the thread from which all other threads of the server descend. */
    Thread start(Runnable main) {
        return Thread.ofPlatform().group(group).name(group.getName()).daemon().start(main);
    }

    /** Waits until the commit processor, which must have been told to stop, has applied its last transaction. */
    void awaitCommitProcessor() {
        // The array has spare room, because threads that do not fit are silently left out.
        Thread[] threads = new Thread[group.activeCount() + 100];
        Arrays.stream(threads, 0, group.enumerate(threads))
                .filter(thread -> thread instanceof CommitProcessor && !thread.equals(Thread.currentThread()))
                .forEach(MemberThreads::await);
    }

    private static void await(Thread processor) {
        boolean interrupted = false;
        for (int wait = 0; wait < WAITS_MAX && processor.isAlive(); wait++) {
            try {
                processor.join(WAIT);
            } catch (InterruptedException deferred) {
                interrupted = true;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
        if (processor.isAlive()) {
            throw new IllegalStateException("ZooKeeper's commit processor did not stop");
        }
    }
}
