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
import dev.parley.store.data.Keyspace;
import dev.parley.store.replica.Replica;
import dev.parley.store.storage.StateView;
import dev.parley.store.view.ClusterState;
import dev.parley.store.watch.WatchCursor.Step;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/** The watches of one stream, and what they have to tell next. Guarded by the lock of their session. */
final class OpenWatches {
    /** So much is read at once, so that a state is not held for long. */
    static final int BYTES_AT_ONCE = 64 << 10;

    /** The heap that a watch takes besides the copies of its keys. */
    private static final int IDLE_WATCH_BYTES = 600;

    /** After it a watch looks again, though nothing changed. The replica remembers one that was canceled for so long. */
    private static final Duration REST = Duration.ofMinutes(1);

    /** Receives the replica's answers, each on a thread of its own. */
    interface Waker {
        /**
         * @param update must run under the session's lock; returns whether a watch has to look again
         * @param ended whether the replica will answer no more
         */
        void wake(BooleanSupplier update, boolean ended);
    }

    private final Caller caller;
    private final Replica replica;
    private final WatchMessages messages;
    private final LongSupplier nanos;
    private final SharedEvents shared;
    private final HeapShare.Part heap;
    private final Duration progressInterval;
    private final Waker waker;

    private final Map<Long, OpenWatch> byId = new HashMap<>();
    private long nextId;
    private boolean progressAsked;

    /** Of the heap, taken for large events that were read since {@link #takeGatheredBytes}. */
    private long gatheredBytes;

    OpenWatches(
            Caller caller,
            Replica replica,
            WatchMessages messages,
            LongSupplier nanos,
            SharedEvents shared,
            HeapShare.Part heap,
            Duration progressInterval,
            Waker waker) {
        this.progressInterval = progressInterval;
        this.caller = caller;
        this.replica = replica;
        this.messages = messages;
        this.nanos = nanos;
        this.shared = shared;
        this.heap = heap;
        this.waker = waker;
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
        byId.put(id, new OpenWatch(id, request, newest, nanos.getAsLong(), giveBack));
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
            watch.end();
        }
        return watch != null;
    }

    void clear() {
        byId.values().forEach(OpenWatch::end);
        byId.clear();
    }

    /** The client wants to know up to which revision it has seen everything. */
    void askForProgress() {
        progressAsked = true;
        byId.values().forEach(watch -> watch.rests = false);
    }

    boolean isAnyAwake() {
        return byId.values().stream().anyMatch(watch -> !watch.rests);
    }

    /** What was read is handed to be sent. @return the part of the heap that was taken for it, to be released then */
    long takeGatheredBytes() {
        long taken = gatheredBytes;
        gatheredBytes = 0;
        return taken;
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
        Optional<StateView> newest = replica.view();
        if (newest.isEmpty()) {
            throw EtcdFailure.stopped();
        }
        try (StateView view = newest.get()) {
            return read(view);
        }
    }

    private List<WatchResponse> read(StateView view) {
        List<WatchResponse> next = new ArrayList<>();
        long newest = view.position().revision();
        int bytes = 0;
        endCompacted(ClusterState.compactionRevision(view), next);
        List<OpenWatch> awake = List.copyOf(byId.values());
        while (bytes < BYTES_AT_ONCE) {
            awake = awake.stream()
                    .filter(watch -> !watch.rests && byId.get(watch.id) == watch)
                    .toList();
            awake.forEach(watch -> look(watch, view, newest, next));
            Optional<OpenWatch> first = awake.stream()
                    .filter(watch -> watch.found.isPresent())
                    .min(Comparator.comparingLong(OpenWatch::foundRevision));
            if (first.isEmpty()) {
                if (isProgressDue() && isAnyCheckingGap()) {
                    return next; // progress has to wait for the result, which wakes the watch
                }
                if (isProgressDue() && wakeThoseBehind(newest)) {
                    awake = List.copyOf(byId.values());
                    continue;
                }
                notifyOfProgress(newest, next);
                return next;
            }
            for (WatchResponse message : events(first.get(), view)) {
                next.add(message);
                bytes += message.getSerializedSize();
            }
            look(
                    first.get(),
                    view,
                    newest,
                    next); // a watch that is up to date must know it before a slow client holds it up
        }
        return next;
    }

    /** What was found in an older state may have been compacted since. */
    private void endCompacted(long compacted, List<WatchResponse> into) {
        byId.values().stream()
                .filter(watch -> watch.foundRevision() < compacted)
                .toList()
                .forEach(watch -> into.add(gone(watch, compacted)));
    }

    /** Goes on to the next revision that the watch wants, if it has found none yet. At the end of the history it rests. */
    private void look(OpenWatch watch, StateView view, long newest, List<WatchResponse> into) {
        while (watch.found.isEmpty()) {
            switch (watch.cursor.step(view, newest)) {
                case Step.Changed changed -> watch.found = Optional.of(changed);
                case Step.Passed passed -> {}
                case Step.AtEnd end -> {
                    rest(watch);
                    return;
                }
                case Step.Gone(long compacted) -> {
                    if (watch.isAwaitingChange) {
                        checkGap(watch);
                    } else {
                        into.add(gone(watch, compacted));
                    }
                    return;
                }
            }
        }
    }

    private WatchResponse gone(OpenWatch watch, long compacted) {
        remove(watch.id);
        return messages.compacted(watch.id, compacted);
    }

    private void rest(OpenWatch watch) {
        watch.rests = true;
        if (watch.isAwaitingChange) {
            return;
        }
        watch.isAwaitingChange = true;
        Duration quarter = progressInterval.dividedBy(4); // a notification is at most so late
        Duration timeout = watch.wantsProgress && quarter.compareTo(REST) < 0 ? quarter : REST;
        awaitChange(watch, timeout, () -> watch.isAwaitingChange = false);
    }

    /**
     * A watch that was woken for progress has not read the revisions since it began to rest, and some have been compacted. The replica
     * has been following them for the watch, so it can tell whether any of them changed the range.
     */
    private void checkGap(OpenWatch watch) {
        watch.rests = true;
        if (!watch.isCheckingGap) {
            watch.isCheckingGap = true;
            awaitChange(watch, Duration.ZERO, () -> watch.isCheckingGap = false);
        }
    }

    private boolean isAnyCheckingGap() {
        return byId.values().stream().anyMatch(watch -> watch.isCheckingGap);
    }

    /** @param answered runs under the session's lock, before the watch looks again */
    private void awaitChange(OpenWatch watch, Duration timeout, Runnable answered) {
        long began = nanos.getAsLong();
        replica.awaitFirstChange(
                Keyspace.KV, watch.cursor.watch().range(), watch.cursor.next() - 1, timeout, change -> {
                    boolean ended = !change.found() && nanos.getAsLong() - began < timeout.toNanos() / 2;
                    BooleanSupplier update = () -> {
                        answered.run();
                        watch.cursor.skip(change.unchangedUpTo());
                        watch.rests = false;
                        return byId.get(watch.id) == watch;
                    };
                    // The replica's own thread calls, and must not wait for the lock, which is held while history is
                    // read.
                    Thread.ofVirtual().name("parley-etcd-watch").start(() -> waker.wake(update, ended));
                });
    }

    private boolean isProgressDue() {
        long now = nanos.getAsLong();
        return progressAsked || byId.values().stream().anyMatch(watch -> watch.isSilent(now, progressInterval));
    }

    /** A watch that rests since an older state may not know yet of a change. @return whether there is such a watch */
    private boolean wakeThoseBehind(long newest) {
        List<OpenWatch> behind = byId.values().stream()
                .filter(watch -> watch.cursor.next() <= newest)
                .toList();
        behind.forEach(watch -> watch.rests = false);
        return !behind.isEmpty();
    }

    /** When every watch has sent all up to this revision. */
    private void notifyOfProgress(long revision, List<WatchResponse> into) {
        if (progressAsked) {
            progressAsked = false;
            into.add(messages.progressOfAll(revision));
        }
        long now = nanos.getAsLong();
        for (OpenWatch watch : byId.values()) {
            if (watch.isSilent(now, progressInterval)) {
                watch.sentNanos = now;
                into.add(messages.progress(watch.id, revision));
            }
        }
    }

    private List<WatchResponse> events(OpenWatch watch, StateView view) {
        Step.Changed changed = watch.found.orElseThrow();
        watch.found = Optional.empty();
        watch.sentNanos = nanos.getAsLong();
        SharedEvents.Made made = shared.of(view, changed, watch.wantsPrevious, heap);
        gatheredBytes += made.takenBytes();
        return messages.events(watch.id, changed.revision(), made.events(), watch.wantsFragments);
    }
}
