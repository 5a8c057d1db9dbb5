package dev.parley.store.replica;

import dev.parley.store.data.Bytes;
import dev.parley.store.log.LogEvent;
import dev.parley.store.log.LogEvent.StoredEntry;
import dev.parley.store.log.LogTail;
import dev.parley.store.log.ReplicaFault;
import dev.parley.store.log.ReplicatedLog;
import dev.parley.store.proof.HistoryChain;
import dev.parley.store.replica.Replica.Refusal;
import dev.parley.store.replica.Replica.Result;
import dev.parley.store.state.Recipients;
import dev.parley.store.storage.DamagedTables;
import dev.parley.store.storage.StateStore;
import dev.parley.store.storage.StateStore.Position;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Decides everything a replica does: it joins the log, applies what comes from there and says what happens next. It is
 * confined to one thread and has no clock ({@link #at} gives the time), no thread, and no input or output except for its
 * two ports, the log and the store. After a series of inputs call {@link #flush}, which sends what they led to together.
 *
 * <p>An exception from here, in particular from apply or from the store, means that the state in memory can no longer be
 * trusted: the core must not be used again, and the node must halt.
 */
final class ReplicaCore {

    private final ReplicaConfig config;
    private final ReplicatedLog log;
    private final StateStore store;
    private final SessionState session;
    private final ProposeQueue queue;
    private final ReadBarriers barriers;
    private final PendingReads reads;
    private final ReadIndexRequests readIndexes;
    private final LogLatency latency = new LogLatency();
    private final Pipeline pipeline;
    private final BatchSender sender;
    private final LogPoller poller;
    private final Applier applier;
    private final LogTail tail;
    private final ChangeHub changes;
    private final ReadAge readAge;
    private final LogQuota quota;
    private final NodeDuties duties;
    private final Shutdown shutdown;
    private final Readiness readiness;
    private final ReadAdmission readAdmission;
    private final SnapshotRecovery recovery;

    private long nowNanos;
    private long wallMillis;
    private long lastPollNanos;

    /**
     * @param startNanos by the clock of {@link #at}
     * @param machine what entries mean; a test may replace it, and the barriers, to break the replica on purpose
     */
    ReplicaCore(
            ReplicaConfig config,
            ReplicatedLog log,
            StateStore store,
            SnapshotSource snapshots,
            Supplier<UUID> ids,
            long startNanos,
            Function<Recipients, Applier.Machine> machine,
            ReadBarriers barriers) {
        this.config = config;
        this.log = log;
        this.store = store;
        this.barriers = barriers;
        nowNanos = startNanos;
        lastPollNanos = startNanos;
        ReplicaConfig.Waiting bounds = config.waiting();
        quota = new LogQuota(config.logBytesMax());
        session = new SessionState(config.timing().absenceGrace().toNanos(), startNanos);
        queue = new ProposeQueue(bounds, log.entryBytesMax(), store, quota);
        pipeline = new Pipeline(log, barriers, config.pipeline(), config.node(), ids.get());
        int batchBytesMax = Math.min(config.pipeline().batchBytesMax(), log.entryBytesMax());
        sender = new BatchSender(queue, pipeline, barriers, latency, batchBytesMax);
        poller = new LogPoller(log);
        applier = new Applier(store, machine.apply(pipeline));
        tail = new LogTail(log.id(), store.position().applied().value());
        changes = new ChangeHub(bounds.interestsMax(), store.position().revision());
        readAge = new ReadAge(startNanos);
        readIndexes = new ReadIndexRequests(log, barriers, latency);
        reads = new PendingReads(barriers, readAge, bounds.readsMax());
        shutdown = new Shutdown(queue, pipeline, reads, sender);
        readiness = new Readiness(config.timing(), session, readAge, shutdown);
        duties = new NodeDuties(config, log, store, quota, ids, sender::propose, sender::pad);
        readAdmission = new ReadAdmission(store, readiness, quota, reads, readAge, sender, () -> nowNanos);
        recovery = new SnapshotRecovery(
                config.node(), log.id(), store, snapshots, session, readiness, pipeline, this::onSnapshot);
        store.log()
                .filter(followed -> !followed.equals(log.id()))
                .ifPresent(followed -> fail(
                        ReplicaFault.STORE_OF_ANOTHER_LOG,
                        "this node's tables belong to a different log, " + followed));
    }

    // -- inputs ---------------------------------------------------------------------------------------------------

    /**
     * Gives the time to the inputs that follow.
     *
     * @param nanos monotonic, from any origin; never goes back
     * @param millis wall clock, Unix; may jump either way
     */
    void at(long nanos, long millis) {
        nowNanos = Math.max(nowNanos, nanos);
        wallMillis = millis;
    }

    /** Proposes the command of a request, or refuses it at once. */
    void submit(PendingRequest request) {
        readiness
                .refusal(nowNanos)
                .or(() -> admit(request))
                .ifPresent(why -> request.answer(new Result.NotApplied(why)));
    }

    private Optional<Refusal> admit(PendingRequest request) {
        try {
            return queue.admit(request);
        } catch (DamagedTables found) {
            replaceDamaged(found.getMessage());
            return Optional.of(Refusal.NOT_READY);
        }
    }

    /** Takes the reads of this node. */
    ReadAdmission reads() {
        return readAdmission;
    }

    /** Unlike the core, the tail may be used by any thread. */
    LogTail logTail() {
        return tail;
    }

    /** Notifies the interest of the next change, or at once of one that it missed. */
    void await(Interest interest) {
        changes.add(interest);
    }

    void withdraw(Interest interest) {
        changes.remove(interest);
    }

    /** What this node does for the cluster without a request. */
    NodeDuties duties() {
        return duties;
    }

    /** Refuses new requests, and ends when those under way are answered, or else at the deadline. */
    void shutdown(long deadlineNanos) {
        if (shutdown.begin(deadlineNanos)) {
            changes.close();
        }
    }

    void onEvent(LogEvent event) {
        if (readiness.isBroken()) {
            return;
        }
        try {
            handle(event);
        } catch (DamagedTables found) {
            replaceDamaged(found.getMessage());
        }
    }

    private void handle(LogEvent event) {
        switch (event) {
            case LogEvent.Connected(long id) -> onConnected(id);
            case LogEvent.Suspended ignored -> {
                session.onSuspended(nowNanos);
                duties.interrupted();
            }
            case LogEvent.Appended(long ticket, var index) -> onAppended(ticket, index.value());
            case LogEvent.AppendLost(long ticket) -> onFailed(ticket);
            case LogEvent.AppendRefused(long ticket) -> onFailed(ticket);
            case LogEvent.QuotaExceeded(var refused) -> {
                session.onQuotaExceeded();
                refused.ifPresent(this::onOverQuota);
            }
            case LogEvent.ReadIndex(long ticket, var index) -> onReadIndex(ticket, index.value());
            case LogEvent.Entries(List<StoredEntry> entries) -> onEntries(entries);
            case LogEvent.EndReached ignored -> {
                poller.waitForPermit();
                if (poller.answered()) {
                    readAge.endSeen(nowNanos);
                }
            }
            case LogEvent.BehindTrim(var trimmed) -> onBehindTrim(trimmed.value());
            case LogEvent.ReadFailed ignored -> {
                poller.waitForPermit();
                poller.answered();
            }
            case LogEvent.Verified(var content) -> onVerified(content);
            case LogEvent.Hint ignored -> poller.permit();
            case LogEvent.Broken(ReplicaFault what, String detail) -> onBroken(what, detail);
        }
    }

    /** Enforces deadlines and performs what is due by the clock. Call every few milliseconds. */
    void tick() {
        queue.expire(nowNanos);
        pipeline.expire(nowNanos);
        readIndexes.expire(nowNanos);
        reads.expire(nowNanos);
        changes.expire(nowNanos);
        if (nowNanos - lastPollNanos >= config.timing().pollEvery().toNanos()) {
            lastPollNanos = nowNanos;
            poller.permit();
        }
        readiness.unavailability(nowNanos).ifPresent(this::refuseWaiting);
        if (!readiness.isDamaged()) {
            maintain();
        }
        queue.refuseIfLogFull();
        flush();
        shutdown.proceed(session.isPresent() && !readiness.isBroken(), nowNanos);
    }

    private void maintain() {
        try {
            store.maintain(nowNanos);
            duties.perform(readiness.isServing(), readiness.isFitToLead(nowNanos), nowNanos, wallMillis);
        } catch (DamagedTables found) {
            replaceDamaged(found.getMessage());
        }
    }

    /** When to call {@link #flush} again: at that time, or once so many more commands or linearizable reads came, from 1. */
    record NextFlush(long dueNanos, int commands, int reads) {}

    NextFlush nextFlush() {
        long dueNanos = Math.min(sender.dueNanos(nowNanos), readIndexes.dueNanos(nowNanos));
        return new NextFlush(dueNanos, sender.commandsAwaited(nowNanos), readIndexes.readsAwaited(nowNanos));
    }

    /** Sends to the log what can be sent now, and asks it for what comes next. */
    void flush() {
        if (!session.isConnected() || readiness.isBroken()) {
            return;
        }
        switch (session.phase()) {
            case SessionPhase.Away ignored -> {}
            case SessionPhase.Behind ignored -> recovery.declareStore(nowNanos, wallMillis);
            case SessionPhase.Entering entering -> enter(entering);
            case SessionPhase.Verifying ignored -> poller.verify(store.position());
            case SessionPhase.Rechecking ignored -> recheck();
            case SessionPhase.CatchingUp ignored -> poller.poll(store.position());
            case SessionPhase.Present ignored -> {
                readIndexes.request(nowNanos);
                queue.releaseCostly();
                sender.sendWhatIsDue(appliedIndex(), nowNanos, wallMillis);
                poller.poll(store.position());
            }
        }
    }

    // -- a session ------------------------------------------------------------------------------------------------

    private void onConnected(long id) {
        if (session.onConnected(id, nowNanos)) {
            barriers.restart();
            readIndexes.restart();
            poller.disregardAnswer();
            recovery.sessionEnded();
            duties.interrupted();
        }
        poller.permit();
    }

    private void enter(SessionPhase.Entering entering) {
        if (entering.isUnsent() && pipeline.isDrained()) {
            session.onEntrySent(sender.sendFirstOfSession(nowNanos, wallMillis));
        }
    }

    private void onEntryStored() {
        poller.permit();
        if (store.log().isEmpty()) {
            store.bind(log.id());
        }
        if (appliedIndex() == 0) {
            session.onVerified();
        }
    }

    private void recheck() {
        if (appliedIndex() == 0) {
            session.onVerified();
        } else {
            poller.verify(store.position());
        }
    }

    private void onBroken(ReplicaFault what, String detail) {
        if (session.phase() instanceof SessionPhase.Rechecking
                && poller.isVerifying()
                && what == ReplicaFault.LOG_BEHIND_REPLICA) {
            poller.answered();
            session.onRecheckFailed();
        } else {
            fail(what, detail);
        }
    }

    private void onVerified(Optional<Bytes> content) {
        if (poller.answered()) {
            if (content.isPresent() && !HistoryChain.read(store.map()).endsWith(content.get())) {
                fail(
                        ReplicaFault.LOG_BEHIND_REPLICA,
                        "entry " + appliedIndex() + " differs from the entry that this node applied");
                return;
            }
            session.onVerified();
            answerReached();
        }
        poller.permit();
    }

    private void onAppended(long ticket, long index) {
        Pipeline.Stored stored = pipeline.stored(ticket, index);
        latency.record(nowNanos - stored.sentNanos());
        readAge.stored(stored);
        if (session.onStored(ticket, index)) {
            onEntryStored();
        }
        poller.stored(index);
        answerReached();
    }

    private void onReadIndex(long ticket, long index) {
        readIndexes.answered(ticket, index).ifPresent(readAge::stored);
        poller.stored(index);
        answerReached();
    }

    private void onFailed(long ticket) {
        pipeline.failed(ticket);
        session.onFailed(ticket);
    }

    private void onOverQuota(long ticket) {
        session.onFailed(ticket);
        for (PendingRequest withdrawn : pipeline.withdraw(ticket, appliedIndex(), wallMillis)) {
            withdrawn.answer(new Result.NotApplied(Refusal.ENSEMBLE_QUOTA));
        }
    }

    // -- applying -------------------------------------------------------------------------------------------------

    private void onEntries(List<StoredEntry> entries) {
        if (!poller.answered()) {
            poller.permit();
            return;
        }
        for (StoredEntry entry : entries) {
            switch (applier.apply(entry)) {
                case Applier.Step.Impossible(ReplicaFault what, String detail) -> {
                    fail(what, detail);
                    return;
                }
                case Applier.Step.Done done -> onApplied(entry, done);
            }
        }
        answerReached();
    }

    private void onApplied(StoredEntry entry, Applier.Step.Done done) {
        tail.append(applier.describe(entry, done), nowNanos);
        queue.putBack(pipeline.applied(appliedIndex(), done.applied()));
        changes.changed(done.revisions());
        duties.applied(done, nowNanos);
        store.maintain(nowNanos);
    }

    /** Answers the reads that waited for what is applied by now. */
    private void answerReached() {
        Position position = store.position();
        long applied = position.applied().value();
        readAge.applied(applied);
        session.onApplied(applied);
        if (session.phase() instanceof SessionPhase.Present) {
            duties.registration().lookAtLevel(store.map());
            reads.reached(position, nowNanos);
        }
        reads.reachedRevision(position.revision(), nowNanos);
    }

    // -- recovery from a snapshot ---------------------------------------------------------------------------------

    private void onBehindTrim(long trimmed) {
        if (poller.answered()) {
            duties.interrupted();
            recovery.begin(trimmed, nowNanos);
        }
    }

    /** @param directory where the damage was found; it says nothing about the one that has replaced it since */
    void onDamage(UUID directory, String damage) {
        if (directory.equals(store.id()) && !readiness.isBroken()) {
            replaceDamaged(damage);
        }
    }

    private void replaceDamaged(String damage) {
        duties.interrupted();
        recovery.begin(damage, nowNanos);
    }

    private void onSnapshot(StateStore.Incoming incoming) {
        if (readiness.isBroken() || shutdown.hasBegun()) {
            return;
        }
        if (!recovery.install(incoming)) {
            fail(
                    ReplicaFault.LOG_BEHIND_REPLICA,
                    "the tables of the other nodes do not continue the history of this node's tables");
            return;
        }
        applier.stateReplaced();
        tail.restartAfter(appliedIndex());
        barriers.restart();
        readIndexes.restart();
        changes.stateReplaced(store.position().revision());
        duties.stateReplaced();
        poller.disregardAnswer();
        poller.permit();
        answerReached();
    }

    // -- ending ---------------------------------------------------------------------------------------------------

    /** Ends apply, reads, writes and leadership for good. The process goes on, and with it the log's server if it has one. */
    void fail(ReplicaFault what, String detail) {
        // The memtable may be the only remaining copy of entries that the log has lost.
        store.requestFlush();
        readiness.broken(what + ": " + detail);
        refuseWaiting(Refusal.BROKEN);
        pipeline.abandon();
        duties.interrupted();
    }

    /** Refuses the requests that wait and cannot be answered now. Stale reads go on, unless an invariant is broken. */
    private void refuseWaiting(Refusal why) {
        queue.refuseClients(why);
        reads.refuse(why, why == Refusal.BROKEN);
    }

    /** Whether the shutdown is complete; from then on every request is refused. */
    boolean isStopped() {
        return shutdown.isOver();
    }

    /** Whether no request is under way whose deadline could pass. Whoever waits for a change does not count. */
    boolean isIdle() {
        return session.isPresent()
                && queue.isDrained()
                && !pipeline.hasUnresolved()
                && reads.waiting() == 0
                && !duties.isUrgent()
                && !shutdown.hasBegun();
    }

    ReplicaStatus status() {
        return ReplicaStatus.of(readiness, duties, store.position(), nowNanos);
    }

    private long appliedIndex() {
        return store.position().applied().value();
    }
}
