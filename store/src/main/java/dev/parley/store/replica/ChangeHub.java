package dev.parley.store.replica;

import dev.parley.store.data.Bytes;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.MemoryBudget;
import dev.parley.store.data.RevisionRecord;
import dev.parley.store.replica.Interest.Notice.Kind;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.EnumSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Notifies those who wait for a change. Interests in one key are found by key, all others are tried one by one. Confined
 * to the owner thread, so that apply takes no lock; interests arrive through the owner's inbox.
 */
final class ChangeHub {
    /** Revisions are remembered, so that none is missed between the caller's read and the arrival of its interest. */
    static final int REVISIONS_REMEMBERED_MAX = 1_024;

    /** What a change with a short key takes. A change with a longer key counts as several. */
    private static final int CHANGE_BYTES = 96;

    static final int CHANGES_REMEMBERED_MAX = (int) (MemoryBudget.RECENT_CHANGES.bytes() / CHANGE_BYTES);

    private record Place(Keyspace keyspace, Bytes key) {}

    private final Map<Place, List<Interest>> byKey =
            new TreeMap<>(Comparator.comparing(Place::keyspace).thenComparing(Place::key));
    private final List<Interest> byRange = new ArrayList<>();
    private final Deque<RevisionRecord> recent = new ArrayDeque<>();
    private final int interestsMax;
    private int changesRemembered;
    private int count;
    private long forgottenUpTo;
    private long newest;
    private boolean closed;

    /** @param revision of the store at the start; earlier changes are not remembered */
    ChangeHub(int interestsMax, long revision) {
        this.interestsMax = interestsMax;
        this.forgottenUpTo = revision;
        this.newest = revision;
    }

    int count() {
        return count;
    }

    /** Takes the interest, or answers it at once. */
    void add(Interest interest) {
        if (closed) {
            interest.notify(Kind.OVER, interest.since());
            return;
        }
        if (isKnownToBeMet(interest)) {
            interest.notify(Kind.CHANGED, interest.since());
            return;
        }
        if (count >= interestsMax) {
            interest.notify(Kind.NO_ROOM, interest.since());
            return;
        }
        count++;
        if (interest.isOfOneKey()) {
            byKey.computeIfAbsent(placeOf(interest), place -> new ArrayList<>(1))
                    .add(interest);
        } else {
            byRange.add(interest);
        }
    }

    /** A revision that is no longer remembered counts as a change, unless an older interest in the same range proves that it was none. */
    private boolean isKnownToBeMet(Interest interest) {
        if (interest.since() < forgottenUpTo) {
            return !isAwaitedAlready(interest);
        }
        for (Iterator<RevisionRecord> newest = recent.descendingIterator(); newest.hasNext(); ) {
            RevisionRecord record = newest.next();
            if (record.revision() <= interest.since()) {
                return false;
            }
            if (interest.isMetBy(record)) {
                return true;
            }
        }
        return false;
    }

    private boolean isAwaitedAlready(Interest interest) {
        List<Interest> waiting = interest.isOfOneKey() ? byKey.getOrDefault(placeOf(interest), List.of()) : byRange;
        return waiting.stream()
                .anyMatch(other -> other.since() <= interest.since()
                        && other.keyspace() == interest.keyspace()
                        && other.range().equals(interest.range()));
    }

    private static Place placeOf(Interest interest) {
        return new Place(interest.keyspace(), interest.range().start());
    }

    void changed(List<RevisionRecord> records) {
        Set<Keyspace> changed = EnumSet.noneOf(Keyspace.class);
        for (RevisionRecord record : records) {
            remember(record);
            for (int i = 0; i < record.changes().size(); i++) {
                changed.add(record.changes().get(i).keyspace());
            }
        }
        if (mayBeAwaited(changed)) {
            records.forEach(this::notifyMet);
        }
    }

    /** A node itself always waits for changes of the cluster, which need not be compared with each write of a key. */
    private boolean mayBeAwaited(Set<Keyspace> changed) {
        for (Keyspace keyspace : changed) {
            for (Interest interest : byRange) {
                if (interest.isMetBy(keyspace)) {
                    return true;
                }
            }
        }
        return !byKey.isEmpty();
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

    private void notifyMet(RevisionRecord record) {
        List<Interest> met = new ArrayList<>();
        if (!byKey.isEmpty()) {
            for (RevisionRecord.Change change : record.changes()) {
                takeByKey(record, new Place(change.keyspace(), change.key().bytes()), met);
                if (change.keyspace() == Keyspace.CONFIG) { // see Interest
                    takeByKey(
                            record,
                            new Place(Keyspace.CONFIG_TRAIL, change.key().bytes()),
                            met);
                }
            }
        }
        byRange.removeIf(interest -> interest.isMetBy(record) && met.add(interest));
        count -= met.size();
        met.forEach(interest -> interest.notify(Kind.CHANGED, record.revision() - 1));
    }

    private void takeByKey(RevisionRecord record, Place place, List<Interest> met) {
        List<Interest> interested = byKey.get(place);
        if (interested != null) {
            interested.removeIf(interest -> record.revision() > interest.since() && met.add(interest));
            if (interested.isEmpty()) {
                byKey.remove(place);
            }
        }
    }

    /** The state was replaced by a newer one, at {@code revision}, so every caller has to read what came in between. */
    void stateReplaced(long revision) {
        recent.clear();
        changesRemembered = 0;
        forgottenUpTo = revision;
        newest = revision;
        List<Interest> waiting = new ArrayList<>(byRange);
        byKey.values().forEach(waiting::addAll);
        byRange.clear();
        byKey.clear();
        count = 0;
        waiting.forEach(interest -> interest.notify(Kind.CHANGED, interest.since()));
    }

    /** Notifies the interests whose time ran out, and drops them. */
    void expire(long nowNanos) {
        List<Interest> expired = new ArrayList<>();
        byRange.removeIf(interest -> interest.deadlineNanos() <= nowNanos && expired.add(interest));
        byKey.values().removeIf(interests -> {
            interests.removeIf(interest -> interest.deadlineNanos() <= nowNanos && expired.add(interest));
            return interests.isEmpty();
        });
        count -= expired.size();
        expired.forEach(interest -> interest.notify(Kind.OVER, newest));
    }

    /** The replica stops, so no further change will come. */
    void close() {
        closed = true;
        expire(Long.MAX_VALUE);
    }
}
