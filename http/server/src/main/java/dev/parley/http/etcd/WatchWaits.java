package dev.parley.http.etcd;

import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.replica.Replica;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Queue;
import java.util.SequencedMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * The waits that the idle watches of one stream have at the replica. Watches that become idle together, with the same range and revision,
 * share one wait.
 *
 * <p>Guarded by the session's lock. That lock is held while history is read, so the replica's thread never takes it, and only queues its
 * answers.
 */
final class WatchWaits {
    /** Is called on the replica's thread, and must not block. */
    interface Waker {
        /** @param ended whether the replica has ended; otherwise there is an answer to take */
        void wake(boolean ended);
    }

    /** One wait at the replica. */
    static final class SharedWait {
        private final List<OpenWatch> watches = new ArrayList<>(1);
        private Replica.Registration registration = Replica.Registration.NONE;

        void leave(OpenWatch watch) {
            watches.remove(watch);
            if (watches.isEmpty()) {
                registration.cancel();
            }
        }
    }

    private record Subject(KeyRange range, long since, Duration timeout) {}

    private record Answered(SharedWait shared, long unchangedUpTo) {}

    private final Replica replica;
    private final LongSupplier nanos;
    private final Waker waker;
    private final SequencedMap<Subject, SharedWait> unregistered = new LinkedHashMap<>(2);
    private final Queue<Answered> answers = new ConcurrentLinkedQueue<>();

    WatchWaits(Replica replica, LongSupplier nanos, Waker waker) {
        this.replica = replica;
        this.nanos = nanos;
        this.waker = waker;
    }

    /** Adds the watch to a wait that begins with the next call of {@link #register}. */
    SharedWait join(OpenWatch watch, Duration timeout) {
        var subject = new Subject(watch.cursor.watch().range(), watch.cursor.next() - 1, timeout);
        SharedWait shared = unregistered.computeIfAbsent(subject, absent -> new SharedWait());
        shared.watches.add(watch);
        return shared;
    }

    void register() {
        while (!unregistered.isEmpty()) {
            var next = unregistered.pollFirstEntry();
            begin(next.getKey(), next.getValue());
        }
    }

    private void begin(Subject subject, SharedWait shared) {
        long halfTime = nanos.getAsLong() + subject.timeout().toNanos() / 2;
        shared.registration =
                replica.awaitFirstChange(Keyspace.KV, subject.range(), subject.since(), subject.timeout(), change -> {
                    boolean ended = !change.found() && nanos.getAsLong() - halfTime < 0;
                    if (!ended) {
                        answers.add(new Answered(shared, change.unchangedUpTo()));
                    }
                    waker.wake(ended);
                });
    }

    boolean hasAnswers() {
        return !answers.isEmpty();
    }

    /** Passes on the watches whose wait is over, after moving them past the revisions that did not concern them. */
    void takeAnswers(Consumer<OpenWatch> woken) {
        for (Answered answer = answers.poll(); answer != null; answer = answers.poll()) {
            for (OpenWatch watch : answer.shared().watches) {
                watch.forget(answer.shared());
                watch.cursor.skip(answer.unchangedUpTo());
                woken.accept(watch);
            }
        }
    }
}
