package dev.parley.coordination.gossip.channel;

import java.util.Arrays;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * How far somebody has read a topic: the last number of each recent publisher, and a summary of the older ones.
 * Means the same on every node. To clients it is
 * opaque; the id of a message is the position that covers it and what its publisher sent before.
 */
public record Position(PublisherSummary summary, SortedMap<Publisher, Long> seen) {
    /** Before everything. */
    public static final Position START = of(Map.of());

    private static final int PUBLISHERS_MAX = 1_000;

    public Position {
        seen = Collections.unmodifiableSortedMap(new TreeMap<>(seen));
    }

    static Position of(Map<Publisher, Long> seen) {
        return new Position(PublisherSummary.NONE, new TreeMap<>(seen));
    }

    /** The position that is a message's id. */
    static Position of(Publisher publisher, long sequence) {
        return of(Map.of(publisher, sequence));
    }

    boolean covers(ChannelMessage message) {
        Long last = seen.get(message.publisher());
        return last == null ? summary.includes(message.publisher()) : last >= message.sequence();
    }

    public Position with(ChannelMessage message) {
        SortedMap<Publisher, Long> more = new TreeMap<>(seen);
        more.merge(message.publisher(), message.sequence(), Math::max);
        return new Position(summary, more);
    }

    public String text() {
        Stream<String> named =
                seen.entrySet().stream().map(entry -> entry.getKey().text() + "~" + entry.getValue());
        return (summary.equals(PublisherSummary.NONE) ? named : Stream.concat(Stream.of(summary.text()), named))
                .collect(Collectors.joining(","));
    }

    /** Empty when the text is none. */
    public static Optional<Position> parse(String text) {
        SortedMap<Publisher, Long> seen = new TreeMap<>();
        String[] parts = text.isEmpty() ? new String[0] : text.split(",", PUBLISHERS_MAX + 1);
        if (parts.length > PUBLISHERS_MAX) {
            return Optional.empty();
        }
        Optional<PublisherSummary> summary = Arrays.stream(parts).findFirst().flatMap(PublisherSummary::parse);
        for (String part : Arrays.copyOfRange(parts, summary.isPresent() ? 1 : 0, parts.length)) {
            int tilde = part.lastIndexOf('~');
            Optional<Publisher> publisher = tilde < 0 ? Optional.empty() : Publisher.parse(part.substring(0, tilde));
            if (publisher.isEmpty() || !part.substring(tilde + 1).matches("[0-9]{1,18}")) {
                return Optional.empty();
            }
            seen.put(publisher.get(), Long.parseLong(part.substring(tilde + 1)));
        }
        return Optional.of(new Position(summary.orElse(PublisherSummary.NONE), seen));
    }
}
