package dev.parley.store.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.MemoryBudget;
import dev.parley.store.data.RevisionRecord;
import dev.parley.store.replica.Interest.Notice;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ChangeHubTest {
    private static final int INTERESTS_MAX = 3;

    private final ChangeHub hub = new ChangeHub(INTERESTS_MAX, 0);
    private final List<String> told = new ArrayList<>();
    private final List<Long> unchanged = new ArrayList<>();
    private long revision;

    private void await(String who, Keyspace keyspace, KeyRange range, long since) {
        hub.add(new Interest(keyspace, range, since, 1_000, notice -> {
            told.add(who + " " + notice.kind());
            unchanged.add(notice.unchangedUpTo());
        }));
    }

    private void change(Keyspace keyspace, String... keys) {
        List<RevisionRecord.Change> changes = new ArrayList<>();
        for (String key : keys) {
            changes.add(new RevisionRecord.Change(keyspace, Key.of(key)));
        }
        hub.changed(List.of(new RevisionRecord(++revision, 0, "n1", "", changes)));
    }

    private static KeyRange key(String key) {
        return KeyRange.single(Key.of(key));
    }

    private static KeyRange prefix(String prefix) {
        return KeyRange.prefix(Bytes.utf8(prefix));
    }

    @Test
    void onlyTheFirstChangeOfTheRangeIsTold() {
        await("key", Keyspace.KV, key("a/1"), 0);
        await("prefix", Keyspace.KV, prefix("a/"), 0);

        change(Keyspace.KV, "b");
        change(Keyspace.LEASE, "a/1");
        assertEquals(List.of(), told);
        change(Keyspace.KV, "a/1");
        change(Keyspace.KV, "a/1");

        assertEquals(List.of("prefix CHANGED", "key CHANGED"), told);
        assertEquals(0, hub.count());
    }

    @Test
    void aWaitingInterestProvesThatForgottenRevisionsLeftItsRangeUnchanged() {
        change(Keyspace.KV, "a/1");
        await("waiting", Keyspace.KV, prefix("a/"), 1);
        change(Keyspace.LEASE, "b");
        for (int i = 0; i < 2 * ChangeHub.REVISIONS_REMEMBERED_MAX; i++) {
            change(Keyspace.KV, "b");
        }
        await("older", Keyspace.KV, prefix("a/"), 0);
        await("wider", Keyspace.KV, prefix("a"), 1);
        await("leases", Keyspace.LEASE, prefix("a/"), 1);
        await("same", Keyspace.KV, prefix("a/"), 1);
        hub.expire(1_000);

        assertEquals(List.of("older CHANGED", "wider CHANGED", "leases CHANGED", "waiting OVER", "same OVER"), told);
        assertEquals(revision, unchanged.getLast());
    }

    @Test
    void whoIsToldAlsoLearnsHowFarNothingChanged() {
        await("key", Keyspace.KV, key("a"), 0);
        change(Keyspace.KV, "b");
        change(Keyspace.KV, "b");
        change(Keyspace.KV, "a");
        await("late", Keyspace.KV, key("a"), 1);
        await("patient", Keyspace.KV, key("c"), 1);
        await("ahead", Keyspace.KV, key("c"), 7);
        hub.expire(1_000);

        assertEquals(List.of("key CHANGED", "late CHANGED", "patient OVER", "ahead OVER"), told);
        assertEquals(List.of(2L, 1L, 3L, 7L), unchanged);
    }

    @Test
    void aKeyThatOnlyBeginsLikeItIsAnother() {
        await("key", Keyspace.KV, key("a"), 0);

        change(Keyspace.KV, "aa", "a/1");

        assertEquals(List.of(), told);
    }

    @Test
    void aChangeBetweenTheLookAndTheWaitIsNotMissed() {
        change(Keyspace.KV, "a");

        await("late", Keyspace.KV, key("a"), 0);
        await("in time", Keyspace.KV, key("a"), 1);

        assertEquals(List.of("late CHANGED"), told);
    }

    @Test
    void whatIsForgottenMayHaveBeenAChange() {
        change(Keyspace.KV, "a");
        for (int i = 0; i < ChangeHub.REVISIONS_REMEMBERED_MAX; i++) {
            change(Keyspace.KV, "b");
        }

        await("far behind", Keyspace.KV, key("c"), 0);
        await("behind", Keyspace.KV, key("c"), 1);

        assertEquals(List.of("far behind CHANGED"), told);
    }

    @Test
    void largeRevisionsAreForgottenSooner() {
        String[] many = new String[ChangeHub.CHANGES_REMEMBERED_MAX / 2 + 1];
        Arrays.setAll(many, i -> "k" + i);
        change(Keyspace.KV, many);
        change(Keyspace.KV, many);

        await("behind", Keyspace.KV, key("c"), 0);
        await("in time", Keyspace.KV, key("c"), 1);

        assertEquals(List.of("behind CHANGED"), told);
    }

    @Test
    void revisionsWithLongKeysAreForgottenSooner() {
        String[] keys = new String[(int) MemoryBudget.RECENT_CHANGES.bytes() / 2_000 + 1];
        Arrays.setAll(keys, i -> "k".repeat(1_000) + i);
        change(Keyspace.KV, keys);
        change(Keyspace.KV, keys);

        await("behind", Keyspace.KV, key("c"), 0);
        await("in time", Keyspace.KV, key("c"), 1);

        assertEquals(List.of("behind CHANGED"), told);
    }

    @Test
    void oneTooManyIsTurnedAway() {
        for (int i = 0; i < INTERESTS_MAX; i++) {
            await("w" + i, Keyspace.KV, key("a"), 0);
        }

        await("one more", Keyspace.KV, key("a"), 0);

        assertEquals(List.of("one more NO_ROOM"), told);
    }

    @Test
    void thoseWhoseTimeRanOutAndThoseLeftAtTheEndAreTold() {
        await("key", Keyspace.KV, key("a"), 0);
        hub.expire(999);
        assertEquals(List.of(), told);
        hub.expire(1_000);
        await("prefix", Keyspace.KV, prefix("a"), 0);

        hub.close();

        assertEquals(List.of("key OVER", "prefix OVER"), told);
        assertEquals(0, hub.count());
    }

    @Test
    void forgottenWritesOfKeysDoNotWakeOtherKeyspaces() {
        for (int i = 0; i < 2 * ChangeHub.REVISIONS_REMEMBERED_MAX; i++) {
            change(Keyspace.KV, "a");
        }
        await("processes", Keyspace.PROCESS, KeyRange.ALL, 0);
        assertEquals(List.of(), told);

        hub.stateReplaced(revision + 1);
        await("locks", Keyspace.LOCK, KeyRange.ALL, revision);
        assertEquals(List.of("processes CHANGED", "locks CHANGED"), told);
    }

    @Test
    void anInterestThatIsWithdrawnBeforeItArrivesTakesNoRoom() {
        Interest interest = new Interest(Keyspace.KV, KeyRange.ALL, 0, 1_000, notice -> told.add("withdrawn"));
        await("other", Keyspace.KV, KeyRange.ALL, 0);
        interest.end();
        hub.remove(interest);
        hub.add(interest);
        assertEquals(1, hub.count());

        change(Keyspace.KV, "a");
        assertEquals(List.of("other CHANGED"), told);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void noticesAgreeWithAScanOfAllInterests(long seed) {
        Random random = new Random(seed);
        List<Keyspace> keyspaces = List.of(Keyspace.KV, Keyspace.CONFIG, Keyspace.CONFIG_TRAIL);
        ChangeHub large = new ChangeHub(Integer.MAX_VALUE, 0);
        List<RevisionRecord> history = new ArrayList<>();
        Map<Integer, Interest> waiting = new HashMap<>();
        Map<Integer, Notice> notices = new HashMap<>();
        for (int step = 0; step < 2_000; step++) {
            int now = step;
            Keyspace keyspace = keyspaces.get(random.nextInt(keyspaces.size()));
            Map<Integer, Notice> expected = new HashMap<>();
            switch (random.nextInt(6)) {
                case 0 -> {
                    var change = new RevisionRecord.Change(keyspace, RangeTreeTest.randomKey(random));
                    var record = new RevisionRecord(++revision, 0, "n1", "", List.of(change));
                    history.add(record);
                    large.changed(List.of(record));
                    waiting.forEach((id, interest) -> {
                        if (interest.isMetBy(record)) {
                            expected.put(id, new Notice(Notice.Kind.CHANGED, revision - 1));
                        }
                    });
                }
                case 1 -> {
                    large.expire(now);
                    waiting.forEach((id, interest) -> {
                        if (interest.deadlineNanos <= now) {
                            expected.put(id, new Notice(Notice.Kind.OVER, Math.max(interest.since, revision)));
                        }
                    });
                }
                case 2 ->
                    Optional.ofNullable(waiting.remove(now - random.nextInt(50)))
                            .ifPresent(large::remove);
                default -> {
                    long since = Math.max(0, revision + random.nextInt(-5, 3));
                    var interest = new Interest(
                            keyspace,
                            RangeTreeTest.randomRange(random),
                            since,
                            now + random.nextLong(300),
                            notice -> notices.put(now, notice));
                    waiting.put(now, interest);
                    large.add(interest);
                    if (history.stream().anyMatch(interest::isMetBy)) {
                        expected.put(now, new Notice(Notice.Kind.CHANGED, since));
                    }
                }
            }
            assertEquals(expected, notices, "step " + step);
            waiting.keySet().removeAll(notices.keySet());
            notices.clear();
            assertEquals(waiting.size(), large.count());
        }
    }
}
