package dev.parley.store.replica;

import dev.parley.store.data.Key;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.MemoryBudget;
import dev.parley.store.data.RevisionRecord;
import dev.parley.store.replica.Interest.Notice.Kind;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.EnumMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;

/**
 * Notifies those who wait for a change. Interests are indexed by range and by deadline, so a write touches only the interests that it
 * matches, and a tick only those that are due. Confined to the owner thread, so that apply takes no lock; interests arrive through the
 * owner's inbox.
 */
final class ChangeHub {
    /** Revisions are remembered, so that none is missed between the caller's read and the arrival of its interest. */
    static final int REVISIONS_REMEMBERED_MAX = 1_024;

    /** What a change with a short key takes. A change with a longer key counts as several. */
    private static final int CHANGE_BYTES = 96;

    static final int CHANGES_REMEMBERED_MAX = (int) (MemoryBudget.RECENT_CHANGES.bytes() * 3 / 4 / CHANGE_BYTES);

    private static final Comparator<Interest> BY_ARRIVAL = Comparator.comparingLong(interest -> interest.serial);
    private static final Comparator<Interest> BY_REVISION =
            Comparator.<Interest>comparingLong(interest -> interest.since).thenComparing(BY_ARRIVAL);
    private static final Comparator<Interest> BY_DEADLINE = Comparator.<Interest>comparingLong(
                    interest -> interest.deadlineNanos)
            .thenComparing(BY_ARRIVAL);

    /** The interests in one keyspace. */
    private static final class Space {
        final RangeTree<Interest> interests = new RangeTree<>(interest -> interest.range, BY_REVISION);

        /** No later revision has changed this keyspace. */
        long lastChanged;
    }

    private final Map<Keyspace, Space> spaces = new EnumMap<>(Keyspace.class);
    private final NavigableSet<Interest> byDeadline = new TreeSet<>(BY_DEADLINE);
    private final Deque<RevisionRecord> recent = new ArrayDeque<>();
    private final int interestsMax;
    private int changesRemembered;
    private long lastSerial;
    private long forgottenUpTo;
    private long newest;
    private boolean closed;

    /** @param revision of the store at the start; earlier changes are not remembered */
    ChangeHub(int interestsMax, long revision) {
        this.interestsMax = interestsMax;
        stateReplaced(revision);
    }

    int count() {
        return byDeadline.size();
    }

    /** Takes the interest, or answers it at once. */
    void add(Interest interest) {
        if (interest.hasEnded()) {
            return; // its withdrawal has overtaken it
        }
        if (closed) {
            interest.notify(Kind.OVER, interest.since);
            return;
        }
        if (isKnownToBeMet(interest)) {
            interest.notify(Kind.CHANGED, interest.since);
            return;
        }
        if (count() >= interestsMax) {
            interest.notify(Kind.NO_ROOM, interest.since);
            return;
        }
        interest.serial = ++lastSerial;
        byDeadline.add(interest);
        space(interest.keyspace).interests.add(interest);
    }

    /** Drops the interest without a notice, if it is waiting. */
    void remove(Interest interest) {
        if (byDeadline.remove(interest)) {
            space(interest.keyspace).interests.remove(interest);
        }
    }

    private Space space(Keyspace keyspace) {
        return spaces.computeIfAbsent(keyspace, absent -> new Space());
    }

    /** A revision that is no longer remembered counts as a change, unless an older interest in the same range proves that it was none. */
    private boolean isKnownToBeMet(Interest interest) {
        if (interest.since >= space(interest.keyspace).lastChanged) {
            return false;
        }
        if (interest.since < forgottenUpTo) {
            return !isAwaitedAlready(interest);
        }
        for (Iterator<RevisionRecord> newest = recent.descendingIterator(); newest.hasNext(); ) {
            RevisionRecord record = newest.next();
            if (record.revision() <= interest.since) {
                return false;
            }
            if (interest.isMetBy(record)) {
                return true;
            }
        }
        return false;
    }

    private boolean isAwaitedAlready(Interest interest) {
        return space(interest.keyspace)
                .interests
                .firstWith(interest.range)
                .filter(oldest -> oldest.since <= interest.since)
                .isPresent();
    }

    void changed(List<RevisionRecord> records) {
        for (RevisionRecord record : records) {
            remember(record);
            for (RevisionRecord.Change change : record.changes()) {
                notifyMet(change.keyspace(), change.key(), record.revision());
                if (change.keyspace() == Keyspace.CONFIG) { // see Interest
                    notifyMet(Keyspace.CONFIG_TRAIL, change.key(), record.revision());
                }
            }
        }
    }

    private void remember(RevisionRecord record) {
        newest = record.revision();
        recent.addLast(record);
        changesRemembered += weight(record);
        while (recent.size() > REVISIONS_REMEMBERED_MAX || changesRemembered > CHANGES_REMEMBERED_MAX) {
            RevisionRecord oldest = recent.removeFirst();
            changesRemembered -= weight(oldest);
            forgottenUpTo = oldest.revision();
        }
    }

    private static int weight(RevisionRecord record) {
        int weight = 0;
        for (int i = 0; i < record.changes().size(); i++) {
            weight += 1 + record.changes().get(i).key().bytes().size() / CHANGE_BYTES;
        }
        return weight;
    }

    private void notifyMet(Keyspace keyspace, Key key, long revision) {
        Space space = space(keyspace);
        space.lastChanged = revision;
        List<Interest> matching = new ArrayList<>();
        space.interests.forEachContaining(key, matching::add);
        for (Interest interest : matching) {
            if (revision > interest.since) {
                finish(interest, Kind.CHANGED, revision - 1);
            }
        }
    }

    private void finish(Interest interest, Kind kind, long unchangedUpTo) {
        remove(interest);
        interest.notify(kind, unchangedUpTo);
    }

    /** The state was replaced by a newer one, at {@code revision}, so every caller has to read what came in between. */
    void stateReplaced(long revision) {
        recent.clear();
        changesRemembered = 0;
        forgottenUpTo = revision;
        newest = revision;
        for (Keyspace keyspace : Keyspace.values()) {
            space(keyspace).lastChanged = revision;
        }
        List.copyOf(byDeadline).forEach(interest -> finish(interest, Kind.CHANGED, interest.since));
    }

    /** Notifies the interests whose time ran out, and drops them. */
    void expire(long nowNanos) {
        while (!byDeadline.isEmpty() && byDeadline.first().deadlineNanos <= nowNanos) {
            finish(byDeadline.first(), Kind.OVER, newest);
        }
    }

    /** The replica stops, so no further change will come. */
    void close() {
        closed = true;
        expire(Long.MAX_VALUE);
    }
}
