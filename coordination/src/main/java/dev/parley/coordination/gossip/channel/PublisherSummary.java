package dev.parley.coordination.gossip.channel;

import java.util.Optional;

/**
 * The part of a {@link Position} that stands for old publishers: the reader has all messages of each publisher that started until {@code
 * toMillis}, except those that the position names. {@link TopicReader} explains the rules.
 *
 * @param checksum of the last sequence numbers of those of these publishers that started at {@code fromMillis} or later
 */
public record PublisherSummary(long fromMillis, long toMillis, long checksum) {
    static final PublisherSummary NONE = new PublisherSummary(0, -1, 0);

    boolean includes(Publisher publisher) {
        return publisher.startMillis() <= toMillis;
    }

    String text() {
        return Long.toHexString(fromMillis) + "-" + Long.toHexString(toMillis) + "-" + Long.toHexString(checksum);
    }

    static Optional<PublisherSummary> parse(String text) {
        if (!text.matches("([0-9a-f]{1,12}-){2}[0-9a-f]{1,16}")) {
            return Optional.empty();
        }
        String[] parts = text.split("-", -1);
        return Optional.of(new PublisherSummary(
                Long.parseLong(parts[0], 16), Long.parseLong(parts[1], 16), Long.parseUnsignedLong(parts[2], 16)));
    }
}
