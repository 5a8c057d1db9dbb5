package dev.parley.store.chat;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.store.chat.Histories.Held;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.api.Test;

class RoomStateTest {
    /** All that can be seen of a state. */
    private record Shown(RoomState.Held held, List<ChatMessage> messages, long count, long bytes) {
        static Shown of(Held room) {
            return new Shown(room.state.held(), room.all(), room.state.count(), room.state.bytes());
        }
    }

    static List<ChatMessage> missing(RoomPages pages, Coverage theirs, int limit) {
        var batch = new MessageBatch(limit, Long.MAX_VALUE);
        pages.missing(theirs, ChatId.LOWEST, batch);
        return batch.messages();
    }

    @RepeatedTest(200)
    @DisplayName("merging is commutative, associative and idempotent")
    void mergingIsCommutativeAssociativeAndIdempotent(RepetitionInfo repetition) {
        Random random = new Random(repetition.getCurrentRepetition());
        List<ChatMessage> messages = Histories.random(random, 1 + random.nextInt(40));
        Held a = Histories.some(random, messages);
        Held b = Histories.some(random, messages);
        Held c = Histories.some(random, messages);
        Shown all = Shown.of(Histories.merged(a, b, c));
        assertEquals(all, Shown.of(Histories.merged(c, b, a)));
        assertEquals(all, Shown.of(Histories.merged(b, Histories.merged(a, c))));
        assertEquals(all, Shown.of(Histories.merged(Histories.merged(a, b), Histories.merged(b, c), a)));
        assertEquals(Shown.of(Histories.merged(a)), Shown.of(Histories.merged(a, a)));
        assertEquals(Shown.of(a), Shown.of(Histories.merged(a)));
    }

    @RepeatedTest(50)
    @DisplayName("whoever gets all messages, in any order and several times, has them in one order, once")
    void theOrderOfArrivalDoesNotMatter(RepetitionInfo repetition) {
        Random random = new Random(repetition.getCurrentRepetition());
        List<ChatMessage> messages = Histories.random(random, 60);
        List<ChatMessage> shuffled = new ArrayList<>(messages);
        shuffled.addAll(messages.subList(0, 20));
        Collections.shuffle(shuffled, random);
        TreeMap<ChatId, ChatMessage> ordered = new TreeMap<>();
        messages.forEach(message -> ordered.put(message.id(), message));
        assertEquals(List.copyOf(ordered.values()), Histories.of(shuffled).all());
    }

    @RepeatedTest(50)
    void whatOneLacksIsTheDifferenceExactly(RepetitionInfo repetition) {
        Random random = new Random(repetition.getCurrentRepetition());
        List<ChatMessage> messages = Histories.random(random, 60);
        Held whole = Histories.of(messages);
        Held part = Histories.of(
                messages.stream().filter(message -> random.nextBoolean()).toList());
        if (random.nextBoolean()) {
            whole.state.raiseFloor(messages.get(random.nextInt(60)).id());
        }
        List<ChatMessage> lacking = whole.all().stream()
                .filter(message -> !part.state.covers(message))
                .toList();
        Coverage theirs = part.state.coverage();
        for (int limit : List.of(1, 5, lacking.size(), lacking.size() + 1, 1_000)) {
            assertEquals(
                    lacking.subList(0, Math.min(limit, lacking.size())),
                    missing(whole.pages(), theirs, limit),
                    "oldest first, at most " + limit);
        }
        assertEquals(whole.state.coversAll(theirs), whole.state.lacking(theirs).size() == 0);
        assertTrue(lacking.stream().allMatch(part.state::add), "nothing is sent that is there");
        part.merge(whole);
        assertTrue(part.state.coversAll(whole.state.coverage()));
        assertEquals(List.of(), missing(whole.pages(), part.state.coverage(), 1_000));
    }

    @Test
    void belowTheFloorNothingComesBack() {
        List<ChatMessage> messages = Histories.random(new Random(4), 40);
        Held room = Histories.of(messages);
        ChatId middle = room.all().get(20).id();
        room.state.raiseFloor(middle);
        assertEquals(19, room.state.count());
        assertEquals(19, room.all().size());
        assertTrue(messages.stream().noneMatch(room.state::add));
        room.state.raiseFloor(ChatId.LOWEST);
        assertEquals(middle, room.state.floor());
        assertEquals(0, room.state.dropped(), "what was agreed on is no loss");
        Held late = new Held();
        late.state.raiseFloor(middle);
        messages.forEach(late.state::add);
        assertEquals(21, late.state.dropped());
        assertEquals(Shown.of(room), Shown.of(late));
    }

    @Test
    void whatDoesNotFitIsGivenUpWhoeverLacksItAndCounted() {
        Held room = Histories.of(Histories.random(new Random(4), 40));
        List<ChatMessage> newest = room.pages().last(10);
        long bytes = newest.stream().mapToLong(ChatMessage::bytes).sum();
        assertTrue(room.state.retain(new RoomRetention(1_000, 1 << 30, bytes), 0, 0));
        assertEquals(newest, room.all());
        assertEquals(bytes, room.state.bytes());
        assertEquals(30, room.state.dropped());
        assertFalse(room.state.retain(new RoomRetention(1_000, 1 << 30, bytes), 0, 0));
    }

    @Test
    void whatIsTooManyOrTooOldIsGivenUpOnlyAsFarAsEverybodyHasIt() {
        Held room = Histories.of(Histories.random(new Random(4), 40));
        List<ChatMessage> all = room.all();
        RoomRetention ten = new RoomRetention(10, 1 << 30, 1 << 30);
        assertFalse(room.state.retain(ten, 0, 0), "nobody is known to have anything");
        long stable = all.get(19).id().stamp();
        long have =
                all.stream().filter(message -> message.id().stamp() <= stable).count();
        assertTrue(room.state.retain(ten, 0, stable));
        assertEquals(all.subList((int) have, 40), room.all());
        assertTrue(room.state.retain(ten, 0, Long.MAX_VALUE));
        assertEquals(all.subList(30, 40), room.all());
        assertEquals(0, room.state.dropped());
        RoomRetention young = new RoomRetention(1_000, 10, 1 << 30);
        long latest = all.get(30).atMillis();
        assertTrue(room.state.retain(young, latest + 11, Long.MAX_VALUE));
        assertTrue(room.all().stream()
                .allMatch(message -> message.id().compareTo(all.get(30).id()) > 0));
    }

    private static long day(long number) {
        return Duration.ofDays(20_000 + number).toMillis();
    }

    private static ChatMessage dated(long stamp, long day) {
        return new ChatMessage("r", new ChatId(stamp, new Author("n1", 1)), stamp, "ann", "x", day(day));
    }

    private static Held datedOn(long... days) {
        return Histories.of(LongStream.range(0, days.length)
                .mapToObj(i -> dated(10 * (i + 1), days[(int) i]))
                .toList());
    }

    /** Returns the days of the messages that remain. */
    private static List<Long> expire(Held room, long today, long stable) {
        for (int i = 0; i < 10; i++) {
            room.state.retain(RoomRetention.DEFAULT, day(today), stable);
        }
        return room.all().stream()
                .map(message -> Duration.ofMillis(message.atMillis() - day(0)).toDays())
                .toList();
    }

    @Test
    void aMessageFromAClockThatIsAheadExpiresWithTheNextOne() {
        Held room = datedOn(0, 365, 2, 365, 365, 3, 365, 50);
        assertEquals(List.of(365L, 2L, 365L, 365L, 3L, 365L, 50L), expire(room, 91, Long.MAX_VALUE));
        assertEquals(List.of(365L, 365L, 3L, 365L, 50L), expire(room, 100, 59), "a member may lack the next one");
        assertEquals(List.of(365L, 50L), expire(room, 100, Long.MAX_VALUE));
    }

    @Test
    void aMessageFromAClockThatIsBehindExpiresNoYoungMessage() {
        assertEquals(List.of(0L, -365L), expire(datedOn(0, -365), 1, Long.MAX_VALUE));
        assertEquals(List.of(1L, -365L), expire(datedOn(1, -365), 0, Long.MAX_VALUE), "a wrong time zone");
        assertEquals(List.of(365L, 0L, -365L), expire(datedOn(365, 0, -365), 1, Long.MAX_VALUE));
    }

    @Test
    void datesThatWereInTheFutureOnlyForAWrongClockCountAgain() {
        Held room = datedOn(0, 1, -365);
        room.state.add(dated(40, 9_000));
        assertEquals(4, expire(room, -365, Long.MAX_VALUE).size());
        assertEquals(4, expire(room, 2, Long.MAX_VALUE).size());
    }

    @Test
    void aLateYoungMessageAmongMisdatedOnesStays() {
        Held room = datedOn(365, 365, 0);
        assertEquals(3, expire(room, 1, Long.MAX_VALUE).size());
        room.state.add(dated(15, 90));
        assertEquals(List.of(365L, 90L, 365L, 0L), expire(room, 91, Long.MAX_VALUE));
    }

    @Test
    void manyMisdatedMessagesAreReadOnceWhileTheyWait() {
        Held room = datedOn(
                LongStream.rangeClosed(0, 2_500).map(i -> i < 2_500 ? 365 : 0).toArray());
        for (int second = 0; second < 100; second++) {
            room.state.retain(RoomRetention.DEFAULT, day(1), Long.MAX_VALUE);
        }
        assertTrue(room.messages.visited() < 3_000, room.messages.visited() + " messages were visited");
        assertEquals(List.of(), expire(room, 91, Long.MAX_VALUE));
    }

    @Test
    void aStateIsReadBackAsItWas() {
        Random random = new Random(9);
        Held room = Histories.some(random, Histories.random(random, 60));
        RoomState back = RoomState.decode(room.state.encode(), room.messages);
        assertEquals(room.state.held(), back.held());
        assertEquals(room.state.count(), back.count());
        assertEquals(room.state.bytes(), back.bytes());
        assertEquals(room.state.lastAtMillis(), back.lastAtMillis());
    }

    @Test
    void pagingThroughASettledRoomReadsEachMessageAboutOnceEvenAfterARestart() {
        Held room = Histories.of(Histories.random(new Random(4), 2_000));
        room.state.settle(room.all().get(1_950).id().stamp());
        RoomPages pages = RoomState.decode(room.state.encode(), room.messages).pages(room.messages);

        List<ChatMessage> read = new ArrayList<>();
        ReadPosition position = ReadPosition.of(new Coverage());
        for (int page = 0; page < 40; page++) {
            var batch = new MessageBatch(50, Long.MAX_VALUE);
            position = pages.unread(position, batch).to();
            read.addAll(batch.messages());
        }

        assertEquals(room.all(), read);
        assertTrue(room.messages.visited() < 2_500, room.messages.visited() + " messages were visited");
    }

    @Test
    void aPageIsReadFromEitherEnd() {
        Held room = Histories.of(Histories.random(new Random(4), 40));
        List<ChatMessage> all = room.all();
        RoomPages pages = room.pages();
        assertEquals(all.subList(30, 40), pages.last(10));
        assertEquals(all.subList(20, 30), pages.before(all.get(30).id(), 10));
        var batch = new MessageBatch(5, Long.MAX_VALUE);
        pages.after(all.get(30).id(), batch);
        assertEquals(all.subList(31, 36), batch.messages());
        assertEquals(all.subList(0, 3), missing(pages, new Coverage(), 3));
    }

    @RepeatedTest(10)
    void aReaderNearTheEndDoesNotScanTheRoom(RepetitionInfo repetition) {
        Random random = new Random(repetition.getCurrentRepetition());
        Held room = Histories.of(Histories.random(random, 2_000));
        List<ChatMessage> unread = room.all().stream()
                .skip(1_900)
                .filter(message -> random.nextBoolean())
                .toList();
        Coverage seen = new Coverage();
        room.all().stream().filter(message -> !unread.contains(message)).forEach(seen::add);

        assertEquals(unread.subList(0, 10), missing(room.pages(), seen, 10));
        assertEquals(unread, missing(room.pages(), seen, 2_000));
        assertTrue(room.messages.visited() < 400, room.messages.visited() + " messages were visited");
    }
}
