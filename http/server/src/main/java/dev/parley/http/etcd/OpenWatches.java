package dev.parley.http.etcd;

import dev.parley.http.api.caller.Caller;
import dev.parley.http.api.caller.UserLimit;
import dev.parley.http.etcd.message.WatchCreateRequest;
import dev.parley.http.etcd.message.WatchResponse;
import dev.parley.http.message.HeapShare;
import dev.parley.http.message.Problem;
import dev.parley.store.access.AccessKind;
import dev.parley.store.access.Need;
import dev.parley.store.access.Verb;
import dev.parley.store.replica.Replica;
import dev.parley.store.storage.StateView;
import dev.parley.store.view.ClusterState;
import dev.parley.store.watch.SharedSteps;
import dev.parley.store.watch.WatchCursor.Step;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * The watches of one stream, and what they have to send next. Guarded by the lock of their session.
 *
 * <p>A watch is <em>awake</em> when it has to read the history, <em>pending</em> when it has found a revision that is not sent yet, and
 * otherwise idle in {@link WatchWaits}. Only the client's request for progress touches idle watches, so a change costs in proportion to the
 * watches that it concerns.
 */
final class OpenWatches {
    /** So much is read at once, so that a state is not held for long. */
    static final int BYTES_AT_ONCE = 64 << 10;

    /** An idle watch that is further behind asks the replica instead of reading, which costs less but waits for the replica's next tick. */
    static final int REVISIONS_READ_FOR_PROGRESS_MAX = 1_024;

    /** The heap that a watch takes besides the copies of its keys. */
    private static final int IDLE_WATCH_BYTES = 800;

    /** After it a watch looks again, though nothing changed. */
    private static final Duration REST = Duration.ofMinutes(1);

    private static final Comparator<OpenWatch> SENDING_ORDER =
            Comparator.comparingLong(OpenWatch::foundRevision).thenComparingLong(watch -> watch.id);

    private final Caller caller;
    private final Replica replica;
    private final WatchMessages messages;
    private final LongSupplier nanos;
    private final OutgoingEvents outgoing;
    private final HeapShare.Part heap;
    private final Duration progressInterval;
    private final Duration restWithProgress;
    private final WatchWaits waits;
    private final BooleanSupplier closed;

    private final Map<Long, OpenWatch> byId = new HashMap<>();
    private final SequencedSet<OpenWatch> awake = new LinkedHashSet<>(2);
    private final NavigableSet<OpenWatch> pending = new TreeSet<>(SENDING_ORDER);
    private long nextId;
    private boolean progressAsked;

    OpenWatches(
            Caller caller,
            Replica replica,
            WatchMessages messages,
            LongSupplier nanos,
            OutgoingEvents outgoing,
            HeapShare.Part heap,
            Duration progressInterval,
            WatchWaits.Waker waker,
            BooleanSupplier closed) {
        this.closed = closed;
        this.progressInterval = progressInterval;
        Duration quarter = progressInterval.dividedBy(4); // a notification is at most so late
        this.restWithProgress = quarter.compareTo(REST) < 0 ? quarter : REST;
        this.caller = caller;
        this.replica = replica;
        this.messages = messages;
        this.nanos = nanos;
        this.outgoing = outgoing;
        this.heap = heap;
        this.waits = new WatchWaits(replica, nanos, waker);
    }

    /** @return the answer to the client */
    WatchResponse open(WatchCreateRequest request) {
        long newest = newestRevision();

        Runnable right;
        try {
            right = caller.hold(Need.of(Verb.READ, AccessKind.KEY, OpenWatch.range(request)));
        } catch (Problem denied) {
            return messages.refused(EtcdFailure.of(denied).asReason(), newest);
        }
        Optional<String> fault = faultOf(request);
        if (fault.isPresent()) {
            right.run();
            return messages.refused(fault.get(), newest);
        }
        Runnable memory;
        try {
            memory = heap.reserveWatch(IDLE_WATCH_BYTES + 3L * request.getSerializedSize());
        } catch (Problem full) {
            right.run();
            return messages.refused(full.detail(), newest);
        }
        Runnable share;
        try {
            share = caller.take(UserLimit.WATCHES);
        } catch (Problem tooMany) {
            memory.run();
            right.run();
            return messages.refused(tooMany.detail(), newest);
        }
        Runnable giveBack = () -> {
            share.run();
            memory.run();
            right.run();
        };
        long id = request.getWatchId() != 0 ? request.getWatchId() : freeId();
        OpenWatch watch = new OpenWatch(id, request, newest, nanos.getAsLong(), giveBack);
        byId.put(id, watch);
        awake.add(watch);
        return messages.created(id, newest);
    }

    /** In the words of etcd. */
    private Optional<String> faultOf(WatchCreateRequest request) {
        if (request.getStartRevision() < 0) {
            return Optional.of(EtcdFailure.compacted().text());
        }
        if (request.getWatchId() != 0 && byId.containsKey(request.getWatchId())) {
            return Optional.of("mvcc: duplicate watch ID provided on the WatchStream");
        }
        return OpenWatch.range(request).isEmpty() ? Optional.of("mvcc: watcher range is empty") : Optional.empty();
    }

    private long freeId() {
        while (byId.containsKey(nextId)) {
            nextId++;
        }
        return nextId++;
    }

    /** @return the answer to the client, if there is such a watch */
    Optional<WatchResponse> cancel(long id) {
        return remove(id) ? Optional.of(messages.canceled(id, newestRevision())) : Optional.empty();
    }

    private boolean remove(long id) {
        OpenWatch watch = byId.remove(id);
        if (watch != null) {
            awake.remove(watch);
            pending.remove(watch);
            watch.end();
        }
        return watch != null;
    }

    void clear() {
        List.copyOf(byId.keySet()).forEach(this::remove);
    }

    /** The client wants to know up to which revision it has seen everything. */
    void askForProgress() {
        progressAsked = true;
        long readableFrom = newestRevision() - REVISIONS_READ_FOR_PROGRESS_MAX;
        for (OpenWatch watch : byId.values()) {
            if (watch.changeWait != null && watch.cursor.next() < readableFrom) {
                checkGap(watch);
            } else {
                awake.add(watch);
            }
        }
    }

    /** Whether the replica has ended a wait since {@link #nextEvents} last ran. */
    boolean isAnyWoken() {
        return waits.hasAnswers();
    }

    /** Whether events were found and not returned. After an empty result of {@link #nextEvents}, they lack memory. */
    boolean hasPending() {
        return !pending.isEmpty();
    }

    private long newestRevision() {
        Optional<StateView> newest = replica.view();
        if (newest.isEmpty()) {
            throw EtcdFailure.stopped();
        }
        try (StateView view = newest.get()) {
            return view.position().revision();
        }
    }

    /** The events that come next, of all watches in the order of their revisions. */
    List<WatchResponse> nextEvents() {
        waits.takeAnswers(awake::add); // first, so that the state has the changes that they announce
        Optional<StateView> newest = replica.view();
        if (newest.isEmpty()) {
            throw EtcdFailure.stopped();
        }
        try (StateView view = newest.get()) {
            List<WatchResponse> next = read(view);
            waits.register();
            return next;
        }
    }

    private List<WatchResponse> read(StateView view) {
        List<WatchResponse> next = new ArrayList<>();
        long newest = view.position().revision();
        SharedSteps steps = new SharedSteps(view, newest);
        endCompacted(view, next);
        int bytes = 0;
        while (true) {
            // This also follows the last event: a watch that is up to date must wait before a slow client holds it up.
            while (!awake.isEmpty()) {
                if (closed.getAsBoolean()) {
                    return List.of();
                }
                look(awake.removeFirst(), steps, newest, next);
            }
            if (bytes >= BYTES_AT_ONCE) {
                return next;
            }
            if (!pending.isEmpty()) {
                List<WatchResponse> events = takeFirstPending(view);
                if (events.isEmpty()) {
                    return next;
                }
                for (WatchResponse message : events) {
                    next.add(message);
                    bytes += message.getSerializedSize();
                }
            } else if (!progressAsked || isAnyCheckingGap()) {
                return next; // the result of a check wakes its watch, and the progress follows then
            } else if (!wakeThoseBehind(newest)) {
                progressAsked = false;
                // Like etcd, this drops the request while a watch starts in the future.
                if (byId.values().stream().allMatch(watch -> watch.canResumeAfter(newest))) {
                    next.add(messages.progressOfAll(newest));
                }
            }
        }
    }

    /** What was found in an older state may have been compacted since. */
    private void endCompacted(StateView view, List<WatchResponse> into) {
        long compacted = ClusterState.compactionRevision(view);
        while (!pending.isEmpty() && pending.first().foundRevision() < compacted) {
            into.add(gone(pending.first(), compacted));
        }
    }

    /** Goes on to the next revision that the watch wants, if it has found none yet. At the end of the history it rests. */
    private void look(OpenWatch watch, SharedSteps steps, long newest, List<WatchResponse> into) {
        if (watch.found.isPresent()) {
            return;
        }
        switch (steps.advance(watch.cursor)) {
            case Step.Changed changed -> {
                watch.found = Optional.of(changed);
                pending.add(watch);
            }
            case Step.Passed passed -> throw new IllegalStateException("the cursor stopped halfway");
            case Step.AtEnd end -> {
                notifyIfSilent(watch, newest, into);
                rest(watch);
            }
            case Step.Gone(long compacted) -> {
                if (watch.changeWait != null) {
                    checkGap(watch);
                } else {
                    into.add(gone(watch, compacted));
                }
            }
        }
    }

    private WatchResponse gone(OpenWatch watch, long compacted) {
        remove(watch.id);
        return messages.compacted(watch.id, compacted);
    }

    private void rest(OpenWatch watch) {
        if (watch.changeWait == null) {
            watch.changeWait = waits.join(watch, watch.wantsProgress ? restWithProgress : REST);
        }
    }

    /**
     * A watch that was woken for progress has not read the revisions since it began to rest, which are many or compacted. The replica
     * has been following them for the watch, so it can tell whether any of them changed the range.
     */
    private void checkGap(OpenWatch watch) {
        if (watch.gapCheck == null) {
            watch.gapCheck = waits.join(watch, Duration.ZERO);
        }
    }

    private boolean isAnyCheckingGap() {
        return byId.values().stream().anyMatch(watch -> watch.gapCheck != null);
    }

    /** A watch that rests since an older state may not know yet of a change. @return whether there is such a watch */
    private boolean wakeThoseBehind(long newest) {
        byId.values().stream().filter(watch -> watch.cursor.next() <= newest).forEach(awake::add);
        return !awake.isEmpty();
    }

    /** @param revision up to which the watch has sent everything */
    private void notifyIfSilent(OpenWatch watch, long revision, List<WatchResponse> into) {
        long now = nanos.getAsLong();
        if (watch.isSilent(now, progressInterval) && watch.canResumeAfter(revision)) {
            watch.sentNanos = now;
            into.add(messages.progress(watch.id, revision));
        }
    }

    /** Returns nothing if there is no memory for the events. The watch then keeps its place. */
    private List<WatchResponse> takeFirstPending(StateView view) {
        OpenWatch watch = pending.first();
        Step.Changed changed = watch.found.orElseThrow();
        var events = outgoing.add(view, changed, watch.wantsPrevious);
        if (events.isEmpty()) {
            return List.of();
        }
        awake.add(pending.removeFirst());
        watch.found = Optional.empty();
        watch.sentNanos = nanos.getAsLong();
        return messages.events(watch.id, changed.revision(), events.get(), watch.wantsFragments);
    }
}
