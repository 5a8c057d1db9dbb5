package dev.parley.coordination.gossip.channel;

import dev.parley.coordination.gossip.PeerIdentity;
import dev.parley.store.chat.Author;
import java.util.Comparator;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Whose messages of one topic are numbered without gaps: one life of one node.
 *
 * @param incarnation the upper half of a UUID: of version 7, which begins with the start time, or a random one from older releases
 */
public record Publisher(String node, long incarnation) implements Comparable<Publisher> {
    private static final Comparator<Publisher> ORDER = Comparator.comparingLong(Publisher::startMillis)
            .thenComparing(Publisher::node)
            .thenComparingLong(Publisher::incarnation);

    private static final long VERSION_BITS = 0xF000;
    private static final long VERSION_7 = 0x7000;

    static Publisher of(PeerIdentity node) {
        long random = node.incarnation().getMostSignificantBits();
        OptionalLong start = node.startMillis();
        return new Publisher(
                node.node(), start.isEmpty() ? random : (start.getAsLong() << 16) | VERSION_7 | (random & 0xFFF));
    }

    /** Sorts before all publishers that started at this time or later. */
    static Publisher firstAt(long millis) {
        return new Publisher("", (millis << 16) | VERSION_7);
    }

    /** Returns 0 for a process of an older release. */
    long startMillis() {
        return (incarnation & VERSION_BITS) == VERSION_7 ? incarnation >>> 16 : 0;
    }

    Author author() {
        return new Author(node, incarnation);
    }

    @Override
    public int compareTo(Publisher other) {
        return ORDER.compare(this, other);
    }

    /** {@code <node>~<incarnation>}. */
    String text() {
        return node + "~" + Long.toHexString(incarnation);
    }

    static Optional<Publisher> parse(String text) {
        int tilde = text.lastIndexOf('~');
        if (tilde <= 0 || !text.substring(tilde + 1).matches("[0-9a-f]{1,16}")) {
            return Optional.empty();
        }
        return Optional.of(
                new Publisher(text.substring(0, tilde), Long.parseUnsignedLong(text.substring(tilde + 1), 16)));
    }
}
