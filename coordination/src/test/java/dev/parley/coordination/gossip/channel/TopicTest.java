package dev.parley.coordination.gossip.channel;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.store.data.Bytes;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class TopicTest {
    private static final Publisher ONE = new Publisher("n1", 0xABCDL);
    private static final Publisher TWO = new Publisher("n2.x~y", -1);

    private final Topic topic = new Topic(5, 1 << 20);

    private static ChannelMessage message(Publisher publisher, long sequence) {
        return new ChannelMessage(publisher, sequence, 0, Bytes.utf8("" + sequence));
    }

    private List<Long> read(Position after) {
        return topic.after(after, 100).stream().map(ChannelMessage::sequence).toList();
    }

    /** The order of each publisher is kept. */
    @Test
    void aMessageAheadOfAMissingOneWaitsForItAndADuplicateIsNothing() {
        assertTrue(topic.take(message(ONE, 1), 1));
        assertFalse(topic.take(message(ONE, 3), 1), "number 2 can still be had");
        assertTrue(topic.take(message(TWO, 1), 1));
        assertTrue(topic.take(message(ONE, 2), 1));
        assertFalse(topic.take(message(ONE, 2), 1));
        assertTrue(topic.take(message(ONE, 3), 1));
        assertEquals(List.of(1L, 1L, 2L, 3L), read(Position.START));
    }

    @Test
    void whatNobodyHasAnyMoreIsPassedOver() {
        topic.take(message(ONE, 1), 1);
        assertTrue(topic.take(message(ONE, 7), 7), "numbers 2 to 6 are gone everywhere");
        assertFalse(topic.take(message(ONE, 9), 7));
        assertEquals(List.of(1L, 7L), read(Position.START));
    }

    @Test
    void onlyTheLastAreKeptAndAPositionShowsWhatIsNew() {
        for (int i = 1; i <= 8; i++) {
            topic.take(message(ONE, i), 1);
        }
        assertEquals(List.of(4L, 5L, 6L, 7L, 8L), read(Position.START));
        assertEquals(List.of(7L, 8L), read(Position.of(ONE, 6)));
        assertEquals(List.of(), read(topic.newest()));
        assertEquals(List.of(4L, 5L, 6L, 7L, 8L), read(Position.of(TWO, 100)));
    }

    @Test
    void whoLacksMessagesGetsThemWithTheFirstNumberThereIs() {
        for (int i = 1; i <= 8; i++) {
            topic.take(message(ONE, i), 1);
        }
        Topic other = new Topic(5, 1 << 20);
        other.take(message(ONE, 1), 1);
        for (Topic.Sent sent : topic.missing(other.newest(), 2, 1 << 20)) {
            assertTrue(other.take(sent.message(), sent.floor()));
        }
        assertEquals(
                List.of(1L, 4L, 5L),
                other.after(Position.START, 9).stream()
                        .map(ChannelMessage::sequence)
                        .toList());
        assertEquals(3, topic.missing(other.newest(), 100, 1 << 20).size());
        assertEquals(List.of(), topic.missing(topic.newest(), 100, 1 << 20));
        assertEquals(1, topic.missing(Position.START, 100, 1).size(), "one always fits");
    }

    private List<Long> takeUnsent(int messagesMax) {
        return topic.takeUnsent(ONE, messagesMax, 1_000).stream()
                .map(ChannelMessage::sequence)
                .toList();
    }

    private static ChannelMessage large(long sequence, int bytes) {
        return new ChannelMessage(ONE, sequence, 0, Bytes.utf8("x".repeat(bytes)));
    }

    @Test
    void whatIsToBeSentIsTakenOnceAndNothingBehindTheFirstThatDoesNotFit() {
        topic.take(message(ONE, 1), 1);
        topic.take(message(TWO, 1), 1);
        topic.take(message(ONE, 2), 1);
        assertEquals(List.of(1L, 2L), takeUnsent(3));
        assertEquals(List.of(), takeUnsent(3));
        for (int i = 3; i <= 7; i++) {
            topic.take(message(ONE, i), 1);
        }
        assertEquals(List.of(3L, 4L, 5L), takeUnsent(3));
        topic.take(large(8, 5_000), 1);
        assertEquals(List.of(8L), takeUnsent(3), "one always fits");
        topic.take(large(9, 600), 1);
        topic.take(large(10, 600), 1);
        topic.take(message(ONE, 11), 1);
        assertEquals(List.of(9L), takeUnsent(3));
    }

    @Test
    void aPositionIsReadBackFromItsText() {
        Position position = Position.of(Map.of(ONE, 5L, TWO, 7L));
        assertEquals(Optional.of(position), Position.parse(position.text()));
        assertEquals(Optional.of(Position.START), Position.parse(""));
        assertEquals(
                Optional.of(Position.of(ONE, 3)), Position.parse(message(ONE, 3).id()));
        for (String broken : List.of("x", "n1~abcd", "n1~abcd~", "n1~zz~1", "~a~1", "n1~abcd~-1", "n1~abcd~1,", ",")) {
            assertEquals(Optional.empty(), Position.parse(broken), broken);
        }
    }

    @Test
    void messagesComeOutOfTheirCodecAsTheyWentIn() {
        TopicMessage published =
                new TopicMessage.Published("t", List.of(new Topic.Sent(message(TWO, 3), 2)), Position.of(ONE, 4));
        assertEquals(published, TopicMessage.decode(published.encode()));
        TopicMessage newest =
                new TopicMessage.Newest(new TreeMap<>(Map.of("t", Position.of(Map.of(ONE, 5L, TWO, 7L)))), "a", "u");
        assertEquals(newest, TopicMessage.decode(newest.encode()));
    }

    @Test
    void largePositionsAreSplitIntoRangesThatCoverEachNameOnce() {
        var positions = new TreeMap<String, Position>();
        List.of("b", "d", "f", "h", "j").forEach(name -> positions.put(name, Position.of(ONE, 1)));

        List<TopicMessage.Newest> parts = TopicMessage.Newest.split(positions, 40);

        assertEquals(3, parts.size());
        for (String name : List.of("a", "b", "e", "f", "j", "k")) {
            assertEquals(
                    List.of(positions.containsKey(name)),
                    parts.stream()
                            .filter(part -> part.includes(name))
                            .map(part -> part.positions().containsKey(name))
                            .toList());
        }
    }
}
