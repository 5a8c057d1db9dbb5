package dev.parley.coordination.gossip.chat;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.store.chat.Author;
import dev.parley.store.chat.ChatHistory;
import dev.parley.store.chat.ChatId;
import dev.parley.store.chat.ChatMessage;
import dev.parley.store.data.MemoryBudget;
import dev.parley.store.memory.MemoryAccount;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Chat limits its memory in bytes, for all rooms and followers together. */
final class ChatMemoryTest {
    private static final long MESSAGE_BYTES = message("r", 1).bytes();

    private final MemoryAccount catchUp = MemoryAccount.limitedTo(30 * MESSAGE_BYTES);
    private ChatHistory history;
    private Rooms rooms;

    @BeforeEach
    void open(@TempDir Path directory) {
        history = ChatHistory.open(directory, ChatConfig.DEFAULT.tables(), UUID::randomUUID);
        rooms = new Rooms(history);
    }

    @AfterEach
    void close() {
        history.close();
    }

    private static ChatMessage message(String room, long number) {
        return new ChatMessage(room, new ChatId(number, new Author("n1", 1)), number, "ann", "x".repeat(8_192), 1_000);
    }

    private void post(String room, long from, long to) {
        for (long number = from; number <= to; number++) {
            rooms.roomToChange(room).arrive(message(room, number), Optional.empty());
        }
    }

    private Chat.Follower follow(String room, Optional<ChatPosition> after) {
        return rooms.roomToFollow(room).follow(after, 20, 10_000, new Chat.Origin(), catchUp);
    }

    @Test
    void theWriteQueueIsLimitedBySize() {
        HistoryWriter notStarted = new HistoryWriter(history, new ChatClock(1, history.clock()), () -> {});
        var work = new HistoryWriter.Work(List.of(message("r", 1)), () -> {});
        long accepted = 0;
        while (notStarted.offer(work)) {
            accepted++;
        }

        assertEquals(MemoryBudget.CHAT_WRITE_QUEUE.bytes() / MESSAGE_BYTES, accepted);
    }

    @Test
    void busyRoomsShareOneLimitForRecentMessagesAndAQuietRoomKeepsItsOwn() throws InterruptedException {
        Chat.Follower quiet = follow("quiet", Optional.empty());
        Chat.Follower slow = follow("a", Optional.empty());
        long twoThirds = MemoryBudget.CHAT_RECENT.bytes() / MESSAGE_BYTES * 2 / 3;
        post("quiet", 1, 1);
        post("a", 1, twoThirds);
        post("b", 1, twoThirds);

        assertTrue(slow.await(Duration.ZERO).isEmpty());
        assertEquals(1, quiet.await(Duration.ZERO).orElseThrow().size());
    }

    @Test
    void followersShareOneLimitUntilTheyHaveSentTheirHistory() {
        post("r", 1, 20);
        List<Chat.Follower> followers =
                List.of(follow("r", Optional.empty()), follow("r", Optional.empty()), follow("r", Optional.empty()));
        assertEquals(
                List.of(20, 10, 1),
                followers.stream().map(each -> each.start().messages().size()).toList());
        assertEquals(
                List.of(false, true, true),
                followers.stream().map(each -> each.start().incomplete()).toList());

        followers.forEach(Chat.Follower::releaseStart);
        followers.forEach(Chat.Follower::releaseStart);

        assertEquals(List.of(), followers.getFirst().start().messages());
        assertTrue(catchUp.take(30 * MESSAGE_BYTES));
        assertFalse(catchUp.take(1));
    }

    @ParameterizedTest
    @ValueSource(strings = {"a position", "the id of a message", "nothing"})
    void withoutMemoryAFollowerGetsEveryMessageOnceInSeveralTurns(String startsWith) {
        post("r", 1, 1);
        Optional<ChatPosition> after =
                switch (startsWith) {
                    case "a position" ->
                        ChatPosition.parse(follow("r", Optional.empty()).start().position());
                    case "the id of a message" ->
                        ChatPosition.parse(message("r", 1).id().text());
                    default -> Optional.empty();
                };
        post("r", 2, 21);
        assertTrue(catchUp.take(30 * MESSAGE_BYTES));

        List<Long> received = new ArrayList<>();
        for (int turn = 1; turn <= 20; turn++) {
            CatchUp start = follow("r", after).start();
            start.messages().forEach(message -> received.add(message.sequence()));
            assertEquals(turn < 20, start.incomplete());
            after = ChatPosition.parse(start.position());
        }

        assertEquals(LongStream.rangeClosed(2, 21).boxed().toList(), received);
    }
}
