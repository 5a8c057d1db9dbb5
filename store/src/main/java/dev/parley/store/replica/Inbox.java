package dev.parley.store.replica;

import dev.parley.store.log.LogEvent;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/**
 * What other threads hand to the owner thread. The number of requests is bounded, and one more is refused. Events of the
 * log are never refused, because the owner must see each: there are at most as many as it has questions and appends in
 * flight, and any number of hints counts as one.
 *
 * <p>To wake the owner costs more than to serve a request, and most requests of a busy node only join a group that waits for something
 * else. So the owner says before it sleeps how many of them are worth waking it.
 */
final class Inbox {
    private final Queue<Consumer<ReplicaCore>> requests = new ConcurrentLinkedQueue<>();
    private final Queue<LogEvent> events = new ConcurrentLinkedQueue<>();
    private final Queue<Interest> withdrawn = new ConcurrentLinkedQueue<>();
    private final AtomicInteger requestsWaiting = new AtomicInteger();
    private final int requestsMax;
    private volatile boolean hinted;
    private volatile boolean ownerSleeps;
    private volatile int commandsAwaited = 1;
    private volatile int readsAwaited = 1;
    private volatile Thread owner = Thread.currentThread();

    Inbox(int requestsMax) {
        this.requestsMax = requestsMax;
    }

    /** Names the thread to wake. */
    void ownedBy(Thread thread) {
        owner = thread;
    }

    /** @return false when the inbox is full: the request will not run */
    boolean offer(Consumer<ReplicaCore> request) {
        int waiting = add(request);
        if (waiting > 0) {
            wake();
        }
        return waiting > 0;
    }

    /** Like {@link #offer}, for a command that may wait for others to share an append with. */
    boolean offerCommand(Consumer<ReplicaCore> request) {
        int waiting = add(request);
        if (waiting >= commandsAwaited) {
            wake();
        }
        return waiting > 0;
    }

    /** Like {@link #offer}, for a read that may wait for others to share a read index with. */
    boolean offerLinearizableRead(Consumer<ReplicaCore> request) {
        int waiting = add(request);
        if (waiting >= readsAwaited) {
            wake();
        }
        return waiting > 0;
    }

    /** @return how many wait now; 0 when the inbox is full */
    private int add(Consumer<ReplicaCore> request) {
        int waiting = requestsWaiting.incrementAndGet();
        if (waiting > requestsMax) {
            requestsWaiting.decrementAndGet();
            return 0;
        }
        requests.add(request);
        return waiting;
    }

    /** Adds what the owner must see even when the inbox is full. It has to be rare, because nothing bounds it. */
    void addUnbounded(Consumer<ReplicaCore> event) {
        requestsWaiting.incrementAndGet();
        requests.add(event);
        wake();
    }

    void offer(LogEvent event) {
        if (event instanceof LogEvent.Hint) {
            hinted = true;
        } else {
            events.add(event);
        }
        wake();
    }

    /**
     * Ends an interest that was offered before. Each is queued at most once, and apart from the requests, so that closing many watches
     * cannot crowd out writes. The owner need not wake up, because it drops them before it does anything else.
     */
    void withdraw(Interest interest) {
        if (interest.end()) {
            withdrawn.add(interest);
        }
    }

    private void wake() {
        if (ownerSleeps) {
            ownerSleeps = false;
            LockSupport.unpark(owner);
        }
    }

    // -- for the owner --------------------------------------------------------------------------------------------

    /**
     * Gives the core all events and at most {@code requestsAtOnceMax} requests.
     *
     * @param updateTime run before each event, so that no period that an entry starts begins before its arrival
     */
    void drainTo(ReplicaCore core, Runnable updateTime, int requestsAtOnceMax) {
        for (Interest interest = withdrawn.poll(); interest != null; interest = withdrawn.poll()) {
            core.withdraw(interest);
        }
        if (hinted) {
            hinted = false;
            core.onEvent(new LogEvent.Hint());
        }
        for (LogEvent event = events.poll(); event != null; event = events.poll()) {
            updateTime.run();
            core.onEvent(event);
        }
        updateTime.run();
        for (int i = 0; i < requestsAtOnceMax; i++) {
            Consumer<ReplicaCore> request = requests.poll();
            if (request == null) {
                return;
            }
            requestsWaiting.decrementAndGet();
            request.accept(core);
        }
    }

    /**
     * Blocks until there is something to do, at most for {@code nanos}.
     *
     * @param commands how many of them end the sleep, from 1
     * @param reads how many linearizable ones end the sleep, from 1
     */
    void sleep(long nanos, int commands, int reads) {
        commandsAwaited = commands;
        readsAwaited = reads;
        ownerSleeps = true;
        if (requests.isEmpty() && events.isEmpty() && !hinted) {
            LockSupport.parkNanos(this, nanos);
        }
        ownerSleeps = false;
    }
}
