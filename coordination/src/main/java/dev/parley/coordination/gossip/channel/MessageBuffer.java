package dev.parley.coordination.gossip.channel;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.function.Predicate;

/**
 * The retained messages of a topic, in order of arrival. They are also indexed by publisher, so a read finds its place with one binary search
 * for each publisher, and then visits only the messages that it returns. Not thread-safe.
 */
final class MessageBuffer {
    private record Entry(long arrival, ChannelMessage message) {}

    private record Cursor(List<Entry> entries, int index) {
        Entry entry() {
            return entries.get(index);
        }
    }

    private final Deque<ChannelMessage> messages = new ArrayDeque<>();
    private final Map<Publisher, List<Entry>> byPublisher = new HashMap<>();
    private long arrivals;
    private int bytes;

    /** Each publisher's messages must be added in ascending order. */
    void add(ChannelMessage message) {
        messages.add(message);
        byPublisher
                .computeIfAbsent(message.publisher(), absent -> new ArrayList<>())
                .add(new Entry(arrivals++, message));
        bytes += message.bytes();
    }

    ChannelMessage removeOldest() {
        ChannelMessage oldest = messages.remove();
        List<Entry> entries = entriesOf(oldest.publisher());
        entries.removeFirst();
        if (entries.isEmpty()) {
            byPublisher.remove(oldest.publisher());
        }
        bytes -= oldest.bytes();
        return oldest;
    }

    void removeIf(Predicate<ChannelMessage> condition) {
        List<ChannelMessage> kept = messages.stream().filter(condition.negate()).toList();
        messages.clear();
        byPublisher.clear();
        bytes = 0;
        kept.forEach(this::add);
    }

    int size() {
        return messages.size();
    }

    int bytes() {
        return bytes;
    }

    boolean has(Publisher publisher) {
        return byPublisher.containsKey(publisher);
    }

    /** The publisher must have a message in the buffer. */
    long firstSequence(Publisher publisher) {
        return entriesOf(publisher).getFirst().message().sequence();
    }

    private List<Entry> entriesOf(Publisher publisher) {
        return Objects.requireNonNull(byPublisher.get(publisher));
    }

    /**
     * Returns the oldest unread messages.
     *
     * @param isRead if it holds for a message, it must hold for the publisher's earlier ones
     */
    List<ChannelMessage> unread(Predicate<ChannelMessage> isRead, int limit) {
        return unread(byPublisher.keySet(), isRead, limit);
    }

    /** Returns the oldest unread messages of some publishers. */
    List<ChannelMessage> unread(Collection<Publisher> publishers, Predicate<ChannelMessage> isRead, int limit) {
        Queue<Cursor> cursors = new PriorityQueue<>(
                Comparator.comparingLong(cursor -> cursor.entry().arrival()));
        for (Publisher publisher : publishers) {
            List<Entry> entries = byPublisher.get(publisher);
            if (entries != null && !isRead.test(entries.getLast().message())) {
                cursors.add(new Cursor(entries, firstUnread(entries, isRead)));
            }
        }
        List<ChannelMessage> found = new ArrayList<>();
        while (found.size() < limit && !cursors.isEmpty()) {
            Cursor oldest = cursors.remove();
            found.add(oldest.entry().message());
            if (oldest.index() + 1 < oldest.entries().size()) {
                cursors.add(new Cursor(oldest.entries(), oldest.index() + 1));
            }
        }
        return found;
    }

    private static int firstUnread(List<Entry> entries, Predicate<ChannelMessage> isRead) {
        int low = 0;
        int high = entries.size() - 1;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (isRead.test(entries.get(middle).message())) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }
}
