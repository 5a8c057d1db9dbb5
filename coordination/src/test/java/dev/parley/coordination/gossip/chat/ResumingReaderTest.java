package dev.parley.coordination.gossip.chat;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.store.chat.Author;
import dev.parley.store.chat.ChatHistory;
import dev.parley.store.chat.ChatId;
import dev.parley.store.chat.ChatMessage;
import dev.parley.store.chat.Erasure;
import dev.parley.store.chat.RoomRetention;
import dev.parley.store.chat.RoomState;
import dev.parley.store.memory.MemoryAccount;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.LongStream;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Readers move between nodes that receive messages late, settle at different times and drop old messages. */
final class ResumingReaderTest {

    @TempDir
    Path directory;

    private ChatHistory history;

    @BeforeEach
    void open() {
        history = ChatHistory.open(directory, ChatConfig.DEFAULT.tables(), UUID::randomUUID);
    }

    @AfterEach
    void close() {
        history.close();
    }

    /** One node's copy of the room. The copies share a history under different names. */
    private final class Copy {
        final String name;
        final Room room;
        final List<ChatMessage> inTransit = new ArrayList<>();

        Copy(String name) {
            this.name = name;
            this.room = new Room(name, history, new RoomState(history.messages(name)), bytes -> {});
        }

        ChatMessage message(long stamp, long start, long sequence) {
            return new ChatMessage(
                    name, new ChatId(stamp, new Author("n" + start % 3, start)), sequence, "ann", "hi", stamp);
        }

        void post(long stamp, long start, long sequence) {
            room.arrive(message(stamp, start, sequence), Optional.empty());
        }

        void expireUpTo(long stamp) {
            room.retain(new RoomRetention(1 << 30, 0, 1 << 30), stamp + 1, stamp);
        }

        Chat.Page after(String position, int limit) {
            return room.page(new Chat.Reading.After(ChatPosition.parse(position).orElseThrow()), limit);
        }

        String end() {
            return room.page(new Chat.Reading.Last(), 1).position();
        }

        Chat.Follower follow(String position, int limit) {
            return room.follow(
                    ChatPosition.parse(position), 0, limit, new Chat.Origin(), MemoryAccount.limitedTo(1 << 30));
        }
    }

    /** Knows only what a client knows: the events that have arrived, and the last id. */
    private static final class Client {
        final Set<Long> stamps = new HashSet<>();
        String position = "pAAAAAA";
        boolean sawGap;
        Chat.Follower stream;

        void receive(ChatMessage message, String id) {
            assertTrue(stamps.add(message.id().stamp()), () -> "received twice: " + message);
            position = id;
        }

        void list(Copy copy, int limit) {
            Chat.Page page = copy.after(position, limit);
            page.messages().forEach(message -> receive(message, ""));
            position = page.position();
            sawGap |= page.gap();
            stream = null;
        }

        void connect(Copy copy, int limit, int eventsUntilBreak) {
            Chat.Follower follower = copy.follow(position, limit);
            CatchUp start = follower.start();
            sawGap |= start.gap();
            ChatPosition at = start.messages().isEmpty() ? start.to() : start.from();
            position = at.text();
            for (ChatMessage message :
                    start.messages().stream().limit(eventsUntilBreak).toList()) {
                at = start.advance(at, message);
                receive(message, at.text());
            }
            stream = start.incomplete() || start.messages().size() > eventsUntilBreak ? null : follower;
        }

        void listen() throws InterruptedException {
            if (stream != null) {
                stream.await(Duration.ZERO)
                        .ifPresentOrElse(
                                events -> events.forEach(event -> receive(event.message(), event.position())),
                                () -> stream = null);
            }
        }
    }

    @Test
    void aReaderGetsEachMessageOnceAndLearnsOfAGapExactlyIfItMissedOne() throws InterruptedException {
        Set<Boolean> gaps = new HashSet<>();
        for (int seed = 0; seed < 100; seed++) {
            var random = new Random(seed);
            List<Copy> copies = List.of(new Copy("a" + seed), new Copy("b" + seed), new Copy("c" + seed));
            var client = new Client();
            Map<Long, Long> sequences = new HashMap<>();
            long stamp = 0;
            int upgradeStep = random.nextInt(400);
            for (int step = 0; step < 400; step++) {
                Copy copy = copies.get(random.nextInt(3));
                long stable = copies.stream()
                        .flatMap(each -> each.inTransit.stream())
                        .mapToLong(late -> late.id().stamp() - 1)
                        .min()
                        .orElse(stamp);
                switch (random.nextInt(16)) {
                    case 0, 1 -> {
                        long start = step / 40 + random.nextLong(3);
                        long sequence = sequences.merge(start, 1L, Long::sum);
                        stamp++;
                        for (Copy each : copies) {
                            each.inTransit.add(each.message(stamp, start, sequence));
                        }
                    }
                    case 2, 3 -> copy.room.settle(step > upgradeStep ? stable : 0);
                    case 4 -> copy.expireUpTo(stable - seed % 5);
                    case 5 -> client.list(copy, 1 + random.nextInt(2));
                    case 6 -> client.connect(copy, 1 + random.nextInt(4), random.nextInt(4));
                    case 7, 8 -> client.listen();
                    default -> {
                        if (!copy.inTransit.isEmpty()) {
                            copy.room.arrive(
                                    copy.inTransit.remove(random.nextInt(copy.inTransit.size())), Optional.empty());
                        }
                    }
                }
                assertTrue(step > upgradeStep || client.position.startsWith("p"), "a released node must understand it");
            }
            Copy last = copies.getFirst();
            last.inTransit.forEach(message -> last.room.arrive(message, Optional.empty()));
            client.list(last, 1_000);

            assertEquals(client.stamps.size() < stamp, client.sawGap, "seed " + seed);
            long floor = copies.stream()
                    .mapToLong(copy -> copy.room.held().floor().stamp())
                    .max()
                    .orElseThrow();
            assertTrue(LongStream.rangeClosed(floor + 1, stamp).allMatch(client.stamps::contains), "seed " + seed);
            gaps.add(client.sawGap);
        }
        assertEquals(Set.of(false, true), gaps);
    }

    @Test
    @Tag("slow")
    void fiveThousandStartsLeaveEveryPositionBelowOneKilobyte() {
        var copy = new Copy("r");
        copy.post(1, 1, 1);
        String released = copy.end();
        for (int start = 2; start <= 5_000; start++) {
            copy.post(start, start, 1);
            copy.room.settle(Math.max(0, start - 3));
        }

        assertTrue(copy.end().length() < 1_000, copy.end());
        CatchUp start = copy.follow(released, 10_000).start();
        assertEquals(4_999, start.messages().size());
        ChatPosition position = start.from();
        for (ChatMessage message : start.messages()) {
            position = start.advance(position, message);
            assertTrue(position.text().length() < 1_000);
        }
    }

    @Test
    void aMessageThatAFormerMemberInsertsIntoTheSettledPartIsReportedOnce() {
        var copy = new Copy("r");
        copy.post(10, 1, 1);
        copy.room.settle(10);
        String position = copy.end();
        copy.post(5, 2, 1);

        Chat.Page page = copy.after(position, 10);
        assertTrue(page.gap());
        assertFalse(copy.after(page.position(), 10).gap());
    }

    @Test
    void aFollowerLearnsOfMessagesThatWereDroppedBeforeTheyReachedItsNode() throws InterruptedException {
        var busy = new Copy("a");
        var cutOff = new Copy("b");
        Chat.Follower follower = cutOff.follow("", 10);
        busy.post(1, 1, 1);
        busy.expireUpTo(1);
        cutOff.room.adopt(busy.room.held().floor(), busy.room.held().forgotten());

        assertEquals(Optional.empty(), follower.await(Duration.ZERO));
        assertTrue(cutOff.after(follower.start().position(), 10).gap());
    }

    @Test
    void aPositionOutlivesDeletionsWithoutGrowing() {
        var copy = new Copy("r");
        var client = new Client();
        for (long start = 1; start <= 100; start++) {
            copy.post(2 * start, start, 1);
            copy.room.settle(2 * start);
            client.list(copy, 10);
            copy.post(2 * start + 1, start, 2);
            client.list(copy, 10);
            copy.room.erase(new Erasure(
                    "r", new TreeMap<>(Map.of(copy.message(1, start, 1).author(), 2L))));
        }
        assertEquals(200, client.stamps.size());
        assertFalse(client.sawGap);
        assertTrue(client.position.length() < 200, client.position);

        copy.post(300, 300, 1);
        copy.expireUpTo(300);
        assertTrue(copy.after(client.position, 10).gap());
    }

    @Test
    void aDamagedPositionIsRefusedAndAnInventedOneIsRefusedOrAnswered() {
        var copy = new Copy("r");
        for (int stamp = 1; stamp <= 9; stamp++) {
            copy.post(stamp, stamp, 1);
        }
        copy.room.settle(6);
        copy.expireUpTo(2);
        var random = new Random(1);
        Set<Boolean> parsed = new HashSet<>();
        for (int i = 0; i < 3_000; i++) {
            byte[] bytes = Base64.getUrlDecoder().decode(copy.end().substring(1));
            random.ints(3, 0, bytes.length).forEach(at -> bytes[at] = (byte) random.nextInt());
            String text = "q" + Base64.getUrlEncoder().encodeToString(bytes);
            assertEquals(Optional.empty(), ChatPosition.parse(text));

            var crc = new CRC32C();
            crc.update(bytes, 0, bytes.length - 4);
            ByteBuffer.wrap(bytes).putInt(bytes.length - 4, (int) crc.getValue());
            text = "q" + Base64.getUrlEncoder().encodeToString(bytes);
            parsed.add(ChatPosition.parse(text).isPresent());
            if (ChatPosition.parse(text).isPresent()) {
                assertTrue(copy.after(text, 3).messages().size() <= 3);
            }
        }
        assertEquals(Set.of(false, true), parsed);
    }
}
