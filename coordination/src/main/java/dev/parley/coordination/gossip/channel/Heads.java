package dev.parley.coordination.gossip.channel;

import dev.parley.store.chat.Erasure;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * For each publisher of a topic, the number of its last message (its head), and of its last dropped message. Of the publishers that have
 * ended and have no messages left, only the newest are remembered. Not thread-safe.
 */
final class Heads {
    private static final int EMPTIED_MAX = 64;

    private final NavigableMap<Publisher, Long> heads = new TreeMap<>();
    private final Map<Publisher, Long> dropped = new HashMap<>();
    private final Predicate<Publisher> hasMessages;
    private Set<Publisher> running = Set.of();

    /** Running totals of the checksums of ended publishers, by start time. New messages of running publishers leave them valid. */
    private final NavigableMap<Long, Long> totals = new TreeMap<>();

    private long checkedFromMillis;
    private boolean isIndexed;

    Heads(Predicate<Publisher> hasMessages) {
        this.hasMessages = hasMessages;
    }

    /** Returns 0 for an unknown publisher. */
    long of(Publisher publisher) {
        return heads.getOrDefault(publisher, 0L);
    }

    long dropped(Publisher publisher) {
        return dropped.getOrDefault(publisher, 0L);
    }

    /** In the order of their starts. */
    NavigableSet<Publisher> publishers() {
        return heads.navigableKeySet();
    }

    Position position() {
        return Position.of(heads);
    }

    /** The dropped messages that a node at this position never got. */
    Position droppedAfter(Position theirs) {
        SortedMap<Publisher, Long> missed = new TreeMap<>();
        dropped.forEach((publisher, last) -> {
            if (last > theirs.seen().getOrDefault(publisher, 0L)) {
                missed.put(publisher, last);
            }
        });
        return Position.of(missed);
    }

    void advance(Publisher publisher, long sequence) {
        heads.put(publisher, sequence);
        isIndexed &= running.contains(publisher);
    }

    void drop(Publisher publisher, long sequence) {
        dropped.merge(publisher, sequence, Math::max);
        isIndexed &= running.contains(publisher) || hasMessages.test(publisher);
    }

    void erase(Erasure erasure) {
        for (Map<Publisher, Long> numbers : List.of(heads, dropped)) {
            numbers.entrySet()
                    .removeIf(last ->
                            last.getValue() <= erasure.lastOf(last.getKey().author()));
        }
        isIndexed = false;
    }

    /** Takes the current processes of the members. Call it before asking for checksums. */
    void refresh(Set<Publisher> runningNow) {
        if (isIndexed && running.equals(runningNow)) {
            return;
        }
        running = runningNow;
        forgetOldest();
        totals.clear();
        long total = 0;
        for (Publisher publisher : heads.keySet()) {
            total += checksum(publisher);
            totals.put(publisher.startMillis(), total);
        }
        isIndexed = true;
    }

    private void forgetOldest() {
        int emptied = 0;
        long oldestChecked = 0;
        for (Publisher publisher : new TreeSet<>(publishers()).descendingSet()) {
            if (running.contains(publisher)) {
                continue;
            }
            if (hasMessages.test(publisher) || ++emptied <= EMPTIED_MAX / 2) {
                oldestChecked = publisher.startMillis();
            } else if (emptied > EMPTIED_MAX) {
                heads.remove(publisher);
                dropped.remove(publisher);
            }
        }
        checkedFromMillis = emptied > EMPTIED_MAX / 2 ? oldestChecked : 0;
    }

    /** Where a new checksum should begin, so that it leaves out the publishers that will soon be forgotten. */
    long checkedFromMillis() {
        return checkedFromMillis;
    }

    /** Sums the checksums of the publishers that no longer run, and whose start times lie in this inclusive range. */
    long checksum(long fromMillis, long toMillis, Set<Publisher> except) {
        long sum = fromMillis > toMillis ? 0 : totalUntil(toMillis) - totalUntil(fromMillis - 1);
        for (Publisher publisher : except) {
            if (fromMillis <= publisher.startMillis() && publisher.startMillis() <= toMillis) {
                sum -= checksum(publisher);
            }
        }
        return sum;
    }

    private long totalUntil(long millis) {
        Map.Entry<Long, Long> total = totals.floorEntry(millis);
        return total == null ? 0 : total.getValue();
    }

    /** Clients keep these checksums in their positions, so the formula must not change. */
    private long checksum(Publisher publisher) {
        long head = of(publisher);
        return head == 0 || running.contains(publisher)
                ? 0
                : mix(mix(mix(publisher.incarnation()) + publisher.node().hashCode()) + head);
    }

    /** The finalizer of SplitMix64. */
    private static long mix(long value) {
        long mixed = (value ^ (value >>> 30)) * 0xBF58476D1CE4E5B9L;
        mixed = (mixed ^ (mixed >>> 27)) * 0x94D049BB133111EBL;
        return mixed ^ (mixed >>> 31);
    }
}
