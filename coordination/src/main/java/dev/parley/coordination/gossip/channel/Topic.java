package dev.parley.coordination.gossip.channel;

import dev.parley.coordination.gossip.RetentionLimit;
import dev.parley.store.chat.Erasure;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * The last messages of one topic, in the order in which this node got them, and of each publisher how far. Pure. Not
 * thread-safe.
 */
final class Topic implements RetentionLimit.Buffer {
    private final int messagesMax;
    private final int bytesMax;
    private final MessageBuffer last = new MessageBuffer();
    private final Heads heads = new Heads(last::has);
    private final TopicKeys keys = new TopicKeys();
    private long sent;
    private long firstOwn = 1;

    Topic(int messagesMax, int bytesMax) {
        this.messagesMax = messagesMax;
        this.bytesMax = bytesMax;
    }

    /** Of the publisher: its next message. */
    long nextSequence(Publisher publisher) {
        return heads.of(publisher) + 1;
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
        heads.advance(message.publisher(), message.sequence());
        last.add(message);
        keys.added(message);
        while (last.size() > messagesMax || last.bytes() > bytesMax && last.size() > 1) {
            dropOldest();
        }
        return true;
    }

    private void dropOldest() {
        ChannelMessage oldest = last.removeOldest();
        heads.drop(oldest.publisher(), oldest.sequence());
        keys.dropped(oldest);
    }

    /** See {@link TopicKeys#near}. */
    List<TopicKeys.Use> usesOf(long key, long atMillis) {
        return keys.near(key, atMillis);
    }

    /** Gives up on the messages up to this number, which another node has dropped. Returns false if none of them is missing. */
    boolean skip(Publisher publisher, long sequence) {
        if (sequence <= heads.of(publisher)) {
            return false;
        }
        heads.advance(publisher, sequence);
        heads.drop(publisher, sequence);
        return true;
    }

    /** The dropped messages that a node at this position never got. */
    Position droppedAfter(Position theirs) {
        return heads.droppedAfter(theirs);
    }

    /** Takes the current processes of the members, and forgets old publishers without messages. */
    void refresh(Set<Publisher> running) {
        heads.refresh(running);
    }

    Channels.Page read(Position after, int limit, TopicReader.Peers peers) {
        refresh(peers.running());
        return new TopicReader(heads, last, keys, peers, after).read(limit);
    }

    /** The number of this node's next message. If it has none in the topic, its numbers begin after {@code lastErased}. */
    long nextOwnSequence(Publisher self, long lastErased) {
        if (heads.of(self) > 0) {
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
        heads.erase(erasure);
        keys.erase(erasure);
    }

    int size() {
        return last.size();
    }

    /** The keys of dropped messages may take half of the memory, and whatever the messages do not need. */
    @Override
    public long shrinkTo(long retainedMax) {
        while (last.bytes() + keys.droppedBytes() > retainedMax) {
            if (keys.hasExpired() || keys.droppedBytes() > retainedMax / 2) {
                keys.forgetOldest();
            } else {
                dropOldest();
            }
        }
        return last.bytes() + keys.droppedBytes();
    }

    /** Of each publisher the last number. */
    Position newest() {
        return heads.position();
    }

    boolean knows(Publisher publisher) {
        return heads.of(publisher) > 0;
    }

    boolean isEmpty() {
        return heads.publishers().isEmpty();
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
        sent = heads.of(self);
        if (sent <= before) {
            return List.of();
        }
        List<ChannelMessage> unsent =
                last.unread(List.of(self), message -> message.sequence() <= before, messagesMaxNow);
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
