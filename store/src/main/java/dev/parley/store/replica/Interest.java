package dev.parley.store.replica;

import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.RevisionRecord;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/**
 * A wait for a change in a range. Who waits for {@link Keyspace#CONFIG_TRAIL} is told of {@link Keyspace#CONFIG}, too: a client that names
 * itself sees the sum of both.
 */
final class Interest {
    /** @param unchangedUpTo no revision above {@code since}, up to this one, met the interest */
    record Notice(Kind kind, long unchangedUpTo) {
        enum Kind {
            /** There is a change, or there may be one, so the caller has to read again. */
            CHANGED,
            /** The time ran out, or the node stops. */
            OVER,
            /** Too many interests wait already, and this one was not taken. */
            NO_ROOM
        }
    }

    final Keyspace keyspace;
    final KeyRange range;
    final long since;
    final long deadlineNanos;

    /** The order of arrival at the hub, from 1. It stays 0 unless the hub has kept this interest. */
    long serial;

    private final Consumer<Notice> listener;
    private final AtomicBoolean ended = new AtomicBoolean();

    /**
     * @param since only revisions above this one count
     * @param listener called at most once, on the owner thread
     */
    Interest(Keyspace keyspace, KeyRange range, long since, long deadlineNanos, Consumer<Notice> listener) {
        this.keyspace = keyspace;
        this.range = range;
        this.since = since;
        this.deadlineNanos = deadlineNanos;
        this.listener = listener;
    }

    /** Prevents any later notice, and returns whether this was the first call. Any thread. */
    boolean end() {
        return ended.compareAndSet(false, true);
    }

    boolean hasEnded() {
        return ended.get();
    }

    void notify(Notice.Kind kind, long unchangedUpTo) {
        if (end()) {
            listener.accept(new Notice(kind, Math.max(since, unchangedUpTo)));
        }
    }

    boolean isMetBy(RevisionRecord record) {
        if (record.revision() > since) {
            for (RevisionRecord.Change change : record.changes()) {
                if (isMetBy(change.keyspace()) && range.contains(change.key())) {
                    return true;
                }
            }
        }
        return false;
    }

    private boolean isMetBy(Keyspace changed) {
        return changed == keyspace || changed == Keyspace.CONFIG && keyspace == Keyspace.CONFIG_TRAIL;
    }
}
