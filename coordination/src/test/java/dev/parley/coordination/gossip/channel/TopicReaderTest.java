package dev.parley.coordination.gossip.channel;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.coordination.gossip.PeerIdentity;
import dev.parley.store.data.Bytes;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TopicReaderTest {
    private static final int NODES = 3;
    private static final long YEAR_MILLIS = 365 * 86_400_000L;

    private final Random random = new Random(1);
    private final Topic[] topics = new Topic[NODES];
    private final Publisher[] running = new Publisher[NODES];
    private final List<ChannelMessage> published = new ArrayList<>();
    private long nowMillis = 57 * YEAR_MILLIS;
    private int keptMax = 10_000;

    private void startAll() {
        for (int node = 0; node < NODES; node++) {
            restart(node, 0);
        }
    }

    private void restart(int node, long skewMillis) {
        topics[node] = new Topic(keptMax, 1 << 30);
        replaceProcess(node, skewMillis);
    }

    private void replaceProcess(int node, long skewMillis) {
        nowMillis += 1_000;
        running[node] = Publisher.of(PeerIdentity.startedAt(
                "n" + node, nowMillis + skewMillis, new UUID(random.nextLong(), random.nextLong())));
    }

    private void publish(int node) {
        published.add(new ChannelMessage(running[node], topics[node].nextSequence(running[node]), 0, Bytes.EMPTY));
        topics[node].take(published.getLast(), 1);
    }

    private void age(int starts) {
        for (int i = 0; i < starts; i++) {
            replaceProcess(0, 0);
            publish(0);
        }
    }

    private void copy(int from, int to, int limit) {
        Position theirs = topics[to].newest();
        topics[from].droppedAfter(theirs).seen().forEach(topics[to]::skip);
        topics[from].missing(theirs, limit, 1 << 30).forEach(sent -> topics[to].take(sent.message(), sent.floor()));
    }

    private void copyAll() {
        for (int step = 0; step <= NODES; step++) {
            copy(step % NODES, (step + 1) % NODES, keptMax);
        }
    }

    /** Keeps only the text of its position, as a client does. */
    private final class Reader {
        final Set<ChannelMessage> received = new HashSet<>();
        String position = "";
        int longest;
        int gaps;

        /** Now and then, the connection breaks within a page. */
        boolean read(int node, boolean isCaughtUp) {
            var peers = new TopicReader.Peers(Set.of(running), isCaughtUp, publisher -> true);
            Channels.Page page = topics[node].read(Position.parse(position).orElseThrow(), 16, peers);
            gaps += page.hasGap() ? 1 : 0;
            Position reached = page.start();
            for (ChannelMessage message : page.messages()) {
                assertTrue(received.add(message), () -> message + " came twice");
                reached = reached.with(message);
                position = reached.text();
                longest = Math.max(longest, position.length());
                if (random.nextInt(20) == 0) {
                    return true;
                }
            }
            position = page.next().text();
            return !page.messages().isEmpty();
        }

        Reader readAll(int node) {
            boolean hasMore = true;
            while (hasMore) {
                hasMore = read(node, true);
            }
            return this;
        }
    }

    @ParameterizedTest
    @CsvSource({"1, 10000, false", "2, 10000, true", "3, 60, false", "4, 60, true", "5, 8, false", "6, 8, true"})
    void aReaderAtAnyNodeGetsEachMessageOnceOrLearnsOfTheGap(long seed, int kept, boolean hasWrongClocks) {
        random.setSeed(seed);
        keptMax = kept;
        startAll();
        Reader reader = new Reader();
        for (int round = 0; round < 200; round++) {
            restart(
                    random.nextInt(NODES),
                    hasWrongClocks && round % 20 == 0 ? random.nextLong(-YEAR_MILLIS, YEAR_MILLIS) : 0);
            for (int step = 0; step < 15; step++) {
                int node = random.nextInt(NODES);
                switch (random.nextInt(3)) {
                    case 0 -> publish(node);
                    case 1 -> copy(random.nextInt(NODES), node, random.nextInt(1, 100));
                    default -> reader.read(node, false);
                }
            }
            copyAll();
            if (round % 3 == 0) {
                reader.readAll(random.nextInt(NODES));
                boolean hasAll = reader.received.containsAll(published);
                assertTrue(hasAll || reader.gaps > 0, "silent loss in round " + round);
                assertTrue(
                        reader.gaps == 0 || (!hasAll && kept < 10_000) || hasWrongClocks,
                        "needless gap in round " + round);
                published.clear();
                reader.gaps = 0;
            }
        }
        assertTrue(reader.longest < 1_000, reader.longest + " characters");
    }

    @ParameterizedTest
    @Tag("slow")
    @ValueSource(ints = {100, 10_000})
    void aPositionStaysShortThroughFiveThousandStarts(int kept) {
        keptMax = kept;
        startAll();
        Reader reader = new Reader();
        for (int i = 0; i < 200; i++) {
            age(25);
            reader.readAll(0);
        }
        Reader late = new Reader().readAll(0);

        assertEquals(5_000, reader.received.size());
        assertEquals(0, reader.gaps);
        assertEquals(Math.min(kept, 5_000), late.received.size());
        assertTrue(Math.max(reader.longest, late.longest) < 1_000, reader.longest + " and " + late.longest);
        assertTrue(topics[0].newest().seen().size() < kept + 100, "publishers without messages are forgotten");
    }

    @Test
    void aSummaryHidesNeitherALateMessageNorAQuietNode() {
        startAll();
        publish(1);
        replaceProcess(1, 0);
        age(20);
        Reader reader = new Reader().readAll(0);

        publish(2);
        copy(2, 0, 10);
        assertTrue(reader.readAll(0).received.contains(published.getLast()));
        assertEquals(0, reader.gaps);

        copy(1, 0, 10);
        assertEquals(1, reader.readAll(0).readAll(0).gaps);
    }

    @Test
    void aRestartOfAllNodesIsOneGap() {
        startAll();
        publish(0);
        Reader reader = new Reader().readAll(0);
        startAll();
        publish(0);

        assertEquals(1, reader.readAll(0).gaps);
        assertEquals(2, reader.received.size());
    }
}
