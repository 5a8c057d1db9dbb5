package dev.parley.store.replica;

import dev.parley.store.log.LogTail;
import dev.parley.store.log.ReplicatedLog;
import dev.parley.store.replica.Replica.Refusal;
import dev.parley.store.storage.FullDiskWait;
import dev.parley.store.storage.StateStore;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The thread that owns a {@link ReplicaCore}: it gives the core the time, the log's events and the requests of other
 * threads, and publishes its status. All methods may be called from any thread.
 */
final class ReplicaThread implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ReplicaThread.class);
    private static final int REQUESTS_PER_ROUND_MAX = 1_024;
    private static final long TICK_NANOS = Duration.ofMillis(10).toNanos();

    /** The same while no request is under way. A wait for a change may end so much late. */
    private static final long IDLE_TICK_NANOS = Duration.ofMillis(200).toNanos();

    /** How long a shutdown waits for what is under way. The thread may take as long again to end. */
    private static final Duration SHUTDOWN_MAX = Duration.ofSeconds(3);

    /** Whether the thread still runs. */
    enum Life {
        RUNNING,
        /** The thread ended: every request that it took was answered, and what it did not take was never proposed. */
        STOPPED,
        /** The thread failed: what became of the requests that it took is unknown. */
        FAILED
    }

    private final ReplicatedLog log;
    private final LongSupplier nanos;
    private final LongSupplier wallMillis;
    private final FaultHandler faults;
    private final ReplicaCore core;
    private final StateStore store;
    private final SnapshotSource snapshots;
    private final Inbox inbox;
    private final Thread thread;
    private final long originNanos;
    private final long silentNanosMax;
    private volatile ReplicaStatus published;
    private volatile long publishedNanos;
    private volatile boolean leadershipWanted;
    private volatile OptionalLong retainedAbove = OptionalLong.empty();
    private volatile Optional<Long> stopBy = Optional.empty();
    private volatile Life life = Life.RUNNING;
    private String loggedProblem = "";
    private long nextTickNanos;

    /**
     * Opens the log, which {@link #close} closes. The thread runs from {@link #start} on.
     *
     * @param inbox what other threads hand to this one
     */
    ReplicaThread(LocalReplica.Parts parts, Inbox inbox) {
        this.inbox = inbox;
        nanos = parts.nanos();
        wallMillis = parts.wallMillis();
        faults = parts.faults();
        originNanos = nanos.getAsLong();
        ReplicaConfig config = parts.config();
        silentNanosMax = config.timing().lagMax().toNanos();
        log = parts.openLog().apply(inbox::offer);
        core = new ReplicaCore(
                config, log, parts.store(), this::fetch, parts.ids(), now(), Applier.Machine::real, new ReadBarriers());
        store = parts.store();
        snapshots = parts.snapshots();
        parts.store().onDamage((directory, damage) -> inbox.addUnbounded(core -> core.onDamage(directory, damage)));
        published = core.status();
        thread = Thread.ofPlatform().name("replica-" + config.node()).unstarted(this::run);
        inbox.ownedBy(thread);
    }

    void start() {
        thread.start();
    }

    /** Nanoseconds since this object was made, so that times can be compared without regard to overflow. */
    long now() {
        return nanos.getAsLong() - originNanos;
    }

    LogTail logTail() {
        return core.logTail();
    }

    Life life() {
        return life;
    }

    /** Why a request was not taken. */
    Refusal refusal() {
        return switch (life) {
            case RUNNING -> Refusal.QUEUE_FULL;
            case STOPPED -> Refusal.STOPPING;
            case FAILED -> Refusal.BROKEN;
        };
    }

    /** A thread that hangs, on a disk for example, cannot report that itself, so an old status counts as outdated. */
    ReplicaStatus status() {
        ReplicaStatus newest = published;
        return now() - publishedNanos <= silentNanosMax ? newest : newest.outdated();
    }

    /** How long ago this thread last completed a round. An idle thread completes five rounds a second. */
    Duration silence() {
        return Duration.ofNanos(now() - publishedNanos);
    }

    void seekLeadership(boolean wanted) {
        leadershipWanted = wanted;
        LockSupport.unpark(thread);
    }

    void retainLog(OptionalLong above) {
        retainedAbove = above;
    }

    /** Blocks at most six seconds. May be called twice, but not from the thread itself. */
    @Override
    public void close() {
        stopBy = Optional.of(now() + SHUTDOWN_MAX.toNanos());
        LockSupport.unpark(thread);
        try {
            if (!thread.join(SHUTDOWN_MAX)) {
                store.stopWaiting();
                thread.join(SHUTDOWN_MAX);
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
        log.close();
    }

    // -- on the thread --------------------------------------------------------------------------------------------

    private void run() {
        try {
            while (!core.isStopped()) {
                runRound();
            }
            life = Life.STOPPED;
            inbox.drainTo(core, this::updateTime, Integer.MAX_VALUE);
            publish(core.status());
        } catch (EntryFailure failure) {
            life = Life.FAILED;
            faults.fault(failure.getMessage() + "; " + failure.remedy(), failure);
        } catch (Throwable cause) {
            life = Life.FAILED;
            if (stopBy.isPresent() && FullDiskWait.isDiskFull(cause)) {
                return; // the log has everything that was to be written
            }
            faults.fault("the replica thread failed unexpectedly", cause);
        }
    }

    /** This is a method of its own because the JVM compiles the body of an endless loop only after minutes of ordinary traffic. */
    private void runRound() {
        core.duties().seekLeadership(leadershipWanted);
        core.duties().retainLog(retainedAbove);
        stopBy.ifPresent(core::shutdown);
        inbox.drainTo(core, this::updateTime, REQUESTS_PER_ROUND_MAX);
        if (now() >= nextTickNanos) {
            nextTickNanos = now() + TICK_NANOS;
            core.tick();
        }
        core.flush();
        publish(core.status());
        long tickDueNanos = core.isIdle() ? nextTickNanos - TICK_NANOS + IDLE_TICK_NANOS : nextTickNanos;
        ReplicaCore.NextFlush next = core.nextFlush();
        inbox.sleep(Math.min(tickDueNanos, next.dueNanos()) - now(), next.commands(), next.reads());
    }

    private void publish(ReplicaStatus next) {
        String problem = next.status().problem();
        if (!problem.equals(loggedProblem)) {
            loggedProblem = problem;
            LOG.atError()
                    .addKeyValue("problem", problem)
                    .log("the node stopped serving requests; fix the problem, then restart the node");
        }
        publishedNanos = now();
        published = next;
    }

    private void updateTime() {
        core.at(now(), wallMillis.getAsLong());
    }

    private void fetch(SnapshotSource.Wanted wanted, Consumer<StateStore.Incoming> arrived) {
        snapshots.fetch(wanted, incoming -> inbox.addUnbounded(core -> arrived.accept(incoming)));
    }
}
