package dev.parley.coordination.gossip.channel;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.store.chat.Erasure;
import dev.parley.store.data.BinaryReader;
import dev.parley.store.data.BinaryWriter;
import dev.parley.store.data.Bytes;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class TopicKeysTest {
    private static final Publisher N1 = new Publisher("n1", 1);
    private static final Publisher N2 = new Publisher("n2", 2);
    private static final TopicReader.Peers PEERS = new TopicReader.Peers(Set.of(N1, N2), true, publisher -> false);
    private static final long TEN_MINUTES = 600_000;

    private static ChannelMessage message(Publisher publisher, long sequence, long atMillis, String data, long key) {
        return new ChannelMessage(publisher, sequence, atMillis, Bytes.utf8(data), key);
    }

    private static List<String> data(Channels.Page page) {
        return page.messages().stream().map(message -> message.data().utf8()).toList();
    }

    @Test
    void aReaderThatMovesBetweenNodesGetsOneOfTwoTwins() {
        for (int seed = 0; seed < 50; seed++) {
            var random = new Random(seed);
            List<Topic> nodes = List.of(interleaved(random), interleaved(random));
            List<String> read = new ArrayList<>();
            Position position = Position.START;
            for (boolean hasMore = true; hasMore; ) {
                int limit = random.nextInt(1, 4);
                Channels.Page page = nodes.get(random.nextInt(2)).read(position, limit, PEERS);
                assertFalse(page.hasGap());
                read.addAll(data(page));
                position = page.next();
                hasMore = page.messages().size() == limit;
            }
            assertEquals(
                    "0 1 2 3 4 5 6 7 8 9",
                    String.join(" ", read.stream().sorted().toList()),
                    "seed " + seed);
        }
    }

    /** Both publishers have got the same ten posts. */
    private static Topic interleaved(Random random) {
        var topic = new Topic(100, 1 << 20);
        List<Publisher> order = new ArrayList<>(Collections.nCopies(10, N1));
        order.addAll(Collections.nCopies(10, N2));
        Collections.shuffle(order, random);
        for (Publisher publisher : order) {
            long sequence = topic.nextSequence(publisher);
            topic.take(message(publisher, sequence, 0, Long.toString(sequence - 1), sequence), 1);
        }
        return topic;
    }

    @Test
    void otherDataOrALaterTimeMakesAnotherMessage() {
        var topic = new Topic(100, 1 << 20);
        topic.take(message(N1, 1, 0, "a", 7), 1);
        topic.take(message(N2, 1, 0, "b", 7), 1);
        topic.take(message(N2, 2, TEN_MINUTES, "b", 7), 1);
        topic.take(message(N2, 3, TEN_MINUTES + 1, "a", 7), 1);
        assertEquals(List.of("a", "b", "a"), data(topic.read(Position.START, 10, PEERS)));
    }

    @Test
    void aKeyOutlastsItsMessageWithinTheTopicsMemoryAndEndsWithADeletion() {
        var topic = new Topic(2, 1 << 20);
        for (long key = 1; key <= 100; key++) {
            topic.take(message(N1, key, 0, "x", key), 1);
        }
        assertEquals(1, topic.usesOf(1, 0).size());

        assertTrue(topic.shrinkTo(5_000) <= 5_000);
        assertEquals(2, topic.size());
        assertEquals(List.of(), topic.usesOf(80, 0));
        assertEquals(1, topic.usesOf(90, 0).size());

        topic.erase(new Erasure("t", new TreeMap<>(Map.of(N1.author(), 100L))));
        assertEquals(List.of(), topic.usesOf(100, 0));
        assertEquals(0, topic.shrinkTo(5_000));
    }

    @Test
    void onlyAMessageWithAKeyChangesTheReleasedBytes() {
        var plain = new BinaryWriter(64);
        message(N1, 3, 9, "x", 0).writeTo(plain);
        assertEquals(
                new BinaryWriter(64)
                        .text("n1")
                        .i64(1)
                        .i64(3)
                        .i64(9)
                        .longBytes(Bytes.utf8("x"))
                        .toBytes(),
                plain.toBytes());

        var keyed = new BinaryWriter(64);
        message(N1, 3, 9, "x", -5).writeTo(keyed);
        assertEquals(message(N1, 3, 9, "x", -5), ChannelMessage.read(new BinaryReader(keyed.toBytes())));
    }
}
