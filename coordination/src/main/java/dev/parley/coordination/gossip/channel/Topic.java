package dev.parley.coordination.gossip.channel;

import dev.parley.coordination.gossip.RetentionLimit;
import dev.parley.store.chat.Erasure;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The last messages of one topic, in the order in which this node got them, and of each publisher how far. Pure. Not
 * thread-safe.
 */
final class Topic implements RetentionLimit.Buffer {
    private final int messagesMax;
    private final int bytesMax;
    private final MessageBuffer last = new MessageBuffer();
    private final SortedMap<Publisher, Long> heads = new TreeMap<>();
    private long sent;
    private long firstOwn = 1;

    Topic(int messagesMax, int bytesMax) {
        this.messagesMax = messagesMax;
        this.bytesMax = bytesMax;
    }

    /** Of the publisher: its next message. */
    long nextSequence(Publisher publisher) {
        return heads.getOrDefault(publisher, 0L) + 1;
    }

    /**
     * Takes a message unless it is known, or one before it is missing and can still be had.
     *
     * @param floor the first number of this publisher that whoever sent the message still has
     * @return whether it was taken
     */
    boolean take(ChannelMessage message, long floor) {
        long next = nextSequence(message.publisher());
        boolean lost = next < floor && message.sequence() == floor; // nobody will bring what is in between
        if (message.sequence() != next && !lost) {
            return false;
        }
        heads.put(message.publisher(), message.sequence());
        last.add(message);
        while (last.size() > messagesMax || last.bytes() > bytesMax && last.size() > 1) {
            last.removeOldest();
        }
        return true;
    }

    /** The number of this node's next message. If it has none in the topic, its numbers begin after {@code lastErased}. */
    long nextOwnSequence(Publisher self, long lastErased) {
        if (heads.containsKey(self)) {
            return nextSequence(self);
        }
        sent = lastErased;
        firstOwn = lastErased + 1;
        return firstOwn;
    }

    /** The number with which this node's messages began. */
    long firstOwn() {
        return firstOwn;
    }

    void erase(Erasure erasure) {
        last.removeIf(message ->
                message.sequence() <= erasure.lastOf(message.publisher().author()));
        heads.entrySet()
                .removeIf(
                        head -> head.getValue() <= erasure.lastOf(head.getKey().author()));
    }

    int size() {
        return last.size();
    }

    @Override
    public long shrinkTo(long retainedMax) {
        while (last.bytes() > retainedMax) {
            last.removeOldest();
        }
        return last.bytes();
    }

    /** Of each publisher the last number. */
    Position newest() {
        return Position.of(heads);
    }

    boolean isEmpty() {
        return heads.isEmpty();
    }

    /** Messages that the position does not cover, in the order in which they came. */
    List<ChannelMessage> after(Position position, int limit) {
        return last.unread(position::covers, limit);
    }

    /**
     * What this node has published since the last call, in order; at least one message, and more up to a size. One behind a gap would
     * be refused by who gets it, so whatever does not fit is left to the comparing of positions.
     */
    List<ChannelMessage> takeUnsent(Publisher self, int messagesMaxNow, int bytesMaxNow) {
        long before = sent;
        sent = heads.getOrDefault(self, 0L);
        if (sent <= before) {
            return List.of();
        }
        List<ChannelMessage> unsent = last.unread(
                message -> !message.publisher().equals(self) || message.sequence() <= before, messagesMaxNow);
        return fitting(unsent, bytesMaxNow);
    }

    /** The first message, and as many of the following ones as fit into the size. */
    private static List<ChannelMessage> fitting(List<ChannelMessage> messages, int bytesMaxNow) {
        List<ChannelMessage> taken = new ArrayList<>();
        int size = 0;
        for (ChannelMessage message : messages) {
            size += message.bytes();
            if (size > bytesMaxNow && !taken.isEmpty()) {
                break;
            }
            taken.add(message);
        }
        return taken;
    }

    /** A message, and from which number on this node has its publisher's. */
    record Sent(ChannelMessage message, long floor) {}

    /** What somebody who is at the position lacks, each publisher's in order, up to a size. */
    List<Sent> missing(Position theirs, int messagesMaxNow, int bytesMaxNow) {
        return fitting(after(theirs, messagesMaxNow), bytesMaxNow).stream()
                .map(message -> new Sent(message, last.firstSequence(message.publisher())))
                .toList();
    }
}
