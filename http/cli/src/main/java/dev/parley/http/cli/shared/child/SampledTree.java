package dev.parley.http.cli.shared.child;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/**
 * Finds the processes of a child through {@link ProcessHandle}, on a system without Linux's {@code /proc}, such as macOS. Thread-safe.
 *
 * <p>Java knows only the current parent of a process, so a thread records the child's descendants at short intervals. A process that starts
 * and loses its parent between two samples is missed, and gets no signal. A {@link LivenessPipe} still shows that such a process is running.
 */
final class SampledTree extends ProcessTree {
    private static final Duration SAMPLE_INTERVAL = Duration.ofMillis(200);
    private static final Duration KILL_POLL = Duration.ofMillis(20);
    private static final int KILL_POLLS_MAX = 25;

    private final Optional<LivenessPipe> pipe;
    private List<ProcessHandle> members = List.of();

    /** The id of the child until it has exited. Where the system hides its processes, not even the child has a handle. */
    private Optional<Long> root = Optional.empty();

    private volatile boolean isClosed;

    SampledTree(String shell, Optional<LivenessPipe> pipe) throws IOException {
        super(shell, Map.of());
        this.pipe = pipe;
    }

    @Override
    synchronized void setRoot(long pid, CompletableFuture<Integer> exit, boolean leadsSession) {
        root = Optional.of(pid);
        members = ProcessHandle.of(pid).stream().toList();
        watch(knownIds());
        CompletableFuture<Void> unused = exit.thenRun(this::rootExited);
        Thread.ofPlatform().daemon().name("process-sampler").start(() -> {
            while (!isClosed) {
                refresh();
                LockSupport.parkNanos(SAMPLE_INTERVAL.toNanos());
            }
        });
    }

    private synchronized void rootExited() {
        root = Optional.empty();
        pipe.ifPresent(LivenessPipe::release);
    }

    /** The bash 3.2 of macOS refuses a timeout with a fraction. */
    @Override
    String seconds(Duration timeout) {
        return Long.toString(Math.max(timeout.toSeconds(), 1));
    }

    @Override
    synchronized void refresh() {
        members = withDescendants(members);
        watch(knownIds());
    }

    @Override
    public synchronized boolean isRunning() {
        return !knownIds().isEmpty() || pipe.filter(LivenessPipe::hasWriters).isPresent();
    }

    @Override
    public void signal(String name) {
        perform("signal " + name);
    }

    @Override
    public void kill() {
        perform("kill");
        synchronized (this) {
            members.forEach(ProcessHandle::destroyForcibly);
        }
        // Callers take a process that is still running afterwards for one that cannot be killed.
        for (int poll = 0; poll < KILL_POLLS_MAX && isRunning(); poll++) {
            LockSupport.parkNanos(KILL_POLL.toNanos());
        }
    }

    private synchronized void perform(String action) {
        refresh();
        List<Long> ids = knownIds();
        try {
            if (!ids.isEmpty()) {
                runScript(action, ids);
            }
        } catch (IOException noShell) {
            // The program may have used up the limit of processes. Java can send SIGTERM without a new one.
            members.forEach(ProcessHandle::destroy);
        }
    }

    private List<Long> knownIds() {
        return Stream.concat(
                        root.stream(),
                        members.stream().filter(ProcessTree::isRunning).map(ProcessHandle::pid))
                .distinct()
                .toList();
    }

    @Override
    public void close() {
        isClosed = true;
        pipe.ifPresent(LivenessPipe::release);
        super.close();
    }
}
