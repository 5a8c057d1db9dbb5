package dev.parley.store.replica;

import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.RevisionRecord;
import java.util.function.Consumer;

/**
 * A wait for a change in a range. Who waits for {@link Keyspace#CONFIG_TRAIL} is told of {@link Keyspace#CONFIG}, too: a client that names
 * itself sees the sum of both.
 *
 * @param since only revisions above this one count
 * @param listener called once, on the owner thread
 */
record Interest(Keyspace keyspace, KeyRange range, long since, long deadlineNanos, Consumer<Notice> listener) {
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

    void notify(Notice.Kind kind, long unchangedUpTo) {
        listener.accept(new Notice(kind, Math.max(since, unchangedUpTo)));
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

    boolean isMetBy(Keyspace changed) {
        return changed == keyspace || changed == Keyspace.CONFIG && keyspace == Keyspace.CONFIG_TRAIL;
    }

    /** Whether the range can hold only one key. */
    boolean isOfOneKey() {
        return range.end()
                .map(end -> end.size() == range.start().size() + 1
                        && end.at(end.size() - 1) == 0
                        && end.startsWith(range.start()))
                .orElse(false);
    }
}
