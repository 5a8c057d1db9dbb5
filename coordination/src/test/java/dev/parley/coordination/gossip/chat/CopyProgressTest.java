package dev.parley.coordination.gossip.chat;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.coordination.gossip.chat.ChatStatus.State;
import dev.parley.store.chat.Author;
import dev.parley.store.chat.ChatId;
import dev.parley.store.chat.ChatMessage;
import dev.parley.store.chat.Coverage;
import dev.parley.store.chat.RoomState;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.api.Test;

final class CopyProgressTest {
    private static final Set<String> PEERS = Set.of("n2", "n3");

    private final Map<String, Coverage> held = new HashMap<>();
    private final CopyProgress progress =
            new CopyProgress(false, (room, theirs) -> theirs.minus(held.getOrDefault(room, new Coverage())));

    private static Coverage first(int count) {
        var coverage = new Coverage();
        for (int number = 1; number <= count; number++) {
            coverage.add(new ChatMessage("r", new ChatId(number, new Author("n2", 1)), number, "ann", "hi", 0));
        }
        return coverage;
    }

    private void inventory(String after, String upTo, Map<String, Integer> counts) {
        var part = new ChatGossip.Have(1, after, upTo, new TreeMap<>());
        counts.forEach((room, count) -> {
            if (part.isAbout(room)) {
                part.rooms().put(room, new RoomState.Held(ChatId.LOWEST, first(count), new Coverage()));
            }
        });
        progress.of("n2").add(part);
    }

    private State after(int rounds, String... suspected) {
        for (int i = 0; i < rounds; i++) {
            progress.countRound(PEERS, Set.of(suspected));
        }
        return progress.judge(PEERS, Set.of(suspected)).state();
    }

    @RepeatedTest(50)
    void aCopyEndsUnderPostingAndNeverBeforeItHasWhatThePeerHad(RepetitionInfo repetition) {
        var random = new Random(repetition.getCurrentRepetition());
        List<String> bounds = List.of("", "a", "b", "c", "");
        Map<String, Integer> theirs = new TreeMap<>(Map.of("a", 9, "b", 9, "c", 9, "d", 9));
        progress.of("n3").finishPass(1);

        for (int step = 0; after(1) != State.CURRENT; step++) {
            assertTrue(step < 1_000, "the copy does not end");
            int from = random.nextInt(4);
            inventory(bounds.get(from), bounds.get(random.nextInt(from + 1, 5)), theirs);
            theirs.replaceAll((room, count) -> count + 1);
            String room = Character.toString('a' + random.nextInt(4));
            held.put(room, first(theirs.get(room) - 5));
        }

        theirs.keySet()
                .forEach(room ->
                        assertTrue(held.containsKey(room) && held.get(room).size() >= 9, room));
    }

    @Test
    void anUnreachableMemberKeepsTheMarkButDelaysReadinessOnlyUntilTheFirstContact() {
        assertEquals(State.COPYING, after(5, "n2", "n3"));
        assertEquals(State.INCOMPLETE, after(CopyProgress.COPY_IDLE_ROUNDS_MAX, "n2", "n3"));
        assertEquals(State.COPYING, after(1, "n3"));
        progress.of("n2").finishPass(1);
        assertEquals(State.INCOMPLETE, after(0, "n3"));
        assertFalse(progress.isComplete());

        assertEquals(ChatStatus.CURRENT, progress.judge(Set.of("n2"), Set.of()));
    }

    @Test
    void aBackupNeedsACopyFromEveryReachablePeerAndFromAtLeastOne() {
        assertFalse(progress.coversReachable(PEERS, PEERS));
        assertFalse(progress.coversReachable(PEERS, Set.of("n3")));
        progress.of("n2").finishPass(1);
        assertFalse(progress.coversReachable(PEERS, Set.of()));
        assertTrue(progress.coversReachable(PEERS, Set.of("n3")));
    }

    @Test
    void aSlowCopyDelaysReadinessAndAHangingOneDoesNot() {
        inventory("", "", Map.of("a", 9));
        for (int copied = 1; copied < 9; copied++) {
            held.put("a", first(copied));
            assertEquals(State.COPYING, after(CopyProgress.COPY_IDLE_ROUNDS_MAX, "n2", "n3"));
        }
        assertEquals(State.INCOMPLETE, after(CopyProgress.COPY_IDLE_ROUNDS_MAX, "n3"));
    }

    @Test
    void aRoomThatIsDeletedDuringTheCopyIsNotAwaited() {
        progress.of("n3").finishPass(1);
        inventory("", "", Map.of("a", 9));
        assertEquals(new ChatStatus(State.COPYING, 9, List.of("n2")), progress.judge(PEERS, Set.of()));

        inventory("", "", Map.of());
        assertEquals(State.CURRENT, after(0));
    }

    @Test
    void messagesOfAReachablePeerThatNeverArriveAreAStall() {
        PEERS.forEach(peer -> progress.of(peer).finishPass(1));
        assertEquals(State.CURRENT, after(1_000, "n2", "n3"));
        for (int round = 1; round < CopyProgress.STALL_ROUNDS; round++) {
            inventory("", "", Map.of("a", round));
            assertEquals(State.CURRENT, after(1, "n3"));
        }
        assertEquals(State.STALLED, after(1, "n3"));

        held.put("a", first(100));
        assertEquals(State.CURRENT, after(1, "n3"));
    }
}
