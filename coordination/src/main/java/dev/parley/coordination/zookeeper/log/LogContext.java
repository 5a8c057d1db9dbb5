package dev.parley.coordination.zookeeper.log;

import dev.parley.store.log.LogEvent;
import dev.parley.store.log.ReplicaFault;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.data.ACL;

/**
 * What the parts of one log share, and the order in which they run: one task at a time, in the order given, on the thread of whoever gave
 * the first of a run. No lock is waited for and no thread is woken. What belongs to a task, "on the strand", needs no other protection.
 */
final class LogContext {
    private final LogPaths paths;
    private final List<ACL> acl;
    private final LogConfig config;
    private final ConcurrentLinkedQueue<Runnable> tasks = new ConcurrentLinkedQueue<>();
    private final AtomicInteger pending = new AtomicInteger();
    private final ThreadLocal<Boolean> inside = ThreadLocal.withInitial(() -> false);
    private final SegmentTable segments = new SegmentTable();
    private final Consumer<LogEvent> listener;

    private Optional<LogConnection> link = Optional.empty();
    private boolean hinted;
    private boolean closed;

    LogContext(LogPaths paths, List<ACL> acl, LogConfig config, Consumer<LogEvent> listener) {
        this.paths = paths;
        this.acl = acl;
        this.config = config;
        this.listener = listener;
    }

    LogPaths paths() {
        return paths;
    }

    List<ACL> acl() {
        return acl;
    }

    LogConfig config() {
        return config;
    }

    SegmentTable segments() {
        return segments;
    }

    /** Runs a task on the strand. One that is given from within a task runs after it. */
    void run(Runnable task) {
        tasks.add(task);
        if (pending.getAndIncrement() != 0) {
            return;
        }
        inside.set(true);
        try {
            do {
                runNext();
            } while (pending.decrementAndGet() != 0);
        } finally {
            inside.set(false);
        }
    }

    private void runNext() {
        Runnable next = tasks.poll();
        if (next == null) {
            return;
        }
        try {
            next.run();
        } catch (RuntimeException thrown) {
            broken(ReplicaFault.INTERNAL_ERROR, "internal error in the replicated log: " + thrown);
        }
    }

    /** For answers that concern one link only: they are dropped when it is gone. */
    void run(LogConnection of, Runnable task) {
        run(() -> {
            if (isCurrent(of)) {
                task.run();
            }
        });
    }

    /** Whether the calling thread is in a task of the strand right now. */
    boolean isInside() {
        return inside.get();
    }

    Optional<LogConnection> link() {
        return link;
    }

    boolean isCurrent(LogConnection candidate) {
        return link.isPresent() && link.get() == candidate;
    }

    void setLink(Optional<LogConnection> link) {
        this.link = link;
    }

    void emit(LogEvent event) {
        if (!closed) {
            listener.accept(event);
        }
    }

    void broken(ReplicaFault problem, String detail) {
        emit(new LogEvent.Broken(problem, detail));
    }

    /** One hint is enough until somebody looks. */
    void hint() {
        if (!hinted) {
            hinted = true;
            emit(new LogEvent.Hint());
        }
    }

    void looked() {
        hinted = false;
    }

    /** A hint given while somebody looked may have been taken for one about what was then not found. */
    void repeatHint() {
        if (hinted) {
            emit(new LogEvent.Hint());
        }
    }

    void close() {
        closed = true;
        link = Optional.empty();
    }

    boolean isClosed() {
        return closed;
    }

    /** What ZooKeeper's result code says about a request that has no effect of its own. */
    static Code code(int rc) {
        Code code = Code.get(rc);
        return code == null ? Code.SYSTEMERROR : code;
    }
}
