package dev.parley.coordination.gossip.channel;

import dev.parley.coordination.gossip.LinkType;
import dev.parley.store.chat.PostKeys;
import dev.parley.store.data.BinaryReader;
import dev.parley.store.data.BinaryWriter;
import dev.parley.store.data.Bytes;

/**
 * One message of a topic.
 *
 * @param sequence of its publisher in the topic, from 1 on
 * @param atMillis wall clock of its publisher, for people
 * @param data JSON
 * @param key see {@link PostKeys}; exists from format level 26
 */
public record ChannelMessage(Publisher publisher, long sequence, long atMillis, Bytes data, long key) {
    /** What is kept beside the data, roughly. */
    private static final int OVERHEAD_BYTES = 100;

    /** A message without an idempotency key. */
    public ChannelMessage(Publisher publisher, long sequence, long atMillis, Bytes data) {
        this(publisher, sequence, atMillis, data, PostKeys.NONE);
    }

    boolean hasKey() {
        return key != PostKeys.NONE;
    }

    /** Opaque to clients; a position, too. */
    public String id() {
        return Position.of(publisher, sequence).text();
    }

    int bytes() {
        return OVERHEAD_BYTES + data.size() + (hasKey() ? TopicKeys.BYTES_PER_KEY : 0);
    }

    /** The format has no version, so a negated sequence number announces the key. */
    void writeTo(BinaryWriter out) {
        out.text(publisher.node())
                .i64(publisher.incarnation())
                .i64(hasKey() ? -sequence : sequence)
                .i64(atMillis)
                .longBytes(data);
        if (hasKey()) {
            out.i64(key);
        }
    }

    /** Takes whatever a link carried: to refuse it would end the link, and it would be sent again on the next one. */
    static ChannelMessage read(BinaryReader in) {
        var publisher = new Publisher(in.text(), in.i64());
        long sequence = in.i64();
        return new ChannelMessage(
                publisher,
                Math.abs(sequence),
                in.i64(),
                in.longBytes(LinkType.MESSAGE_BYTES_MAX),
                sequence < 0 ? in.i64() : PostKeys.NONE);
    }
}
