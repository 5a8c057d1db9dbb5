package dev.parley.store.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.store.command.Command;
import dev.parley.store.command.EncodedSubmission;
import dev.parley.store.command.EntryCodec;
import dev.parley.store.command.LeaderCommand;
import dev.parley.store.command.LeaseCommand;
import dev.parley.store.command.LogEntry;
import dev.parley.store.command.MemberCommand;
import dev.parley.store.command.Outcome;
import dev.parley.store.command.Submission;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.SystemKeys;
import dev.parley.store.log.LogIndex;
import dev.parley.store.replica.Replica.Refusal;
import dev.parley.store.replica.Replica.Result;
import dev.parley.store.state.RestoreCleanup;
import dev.parley.store.storage.StateStore.Position;
import dev.parley.store.view.ClusterState;
import dev.parley.store.view.Leases;
import dev.parley.store.view.Members;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class LeaderTest {
    private static HandDriven leader(ReplicaConfig config) {
        return leader(HandDriven.start(config));
    }

    private static HandDriven leader(HandDriven node) {
        node.core.seekLeadership(true);
        node.until(() -> node.core.status().leader());
        return node;
    }

    private static HandDriven leader() {
        return leader(ReplicaConfig.of("n1", "http://n1"));
    }

    private static long grant(HandDriven node, Duration ttl) {
        return assertInstanceOf(Outcome.LeaseGranted.class, node.done(new LeaseCommand.GrantLease(ttl)))
                .lease();
    }

    // -- format level ---------------------------------------------------------------------------------------------

    @Test
    void anUpgradedNodeIsReadyOnceItIsRegisteredAsUpgraded() {
        MemoryDisk disk = new MemoryDisk(new UUID(9, 9));
        Members.put(disk.content, new Members.Member("n1", new UUID(9, 9), "http://n1", 1, 0));
        HandDriven node = new HandDriven(ReplicaConfig.of("n1", "http://n1"), disk);
        node.until(() -> node.core.status().ready());

        assertEquals(
                EntryCodec.FORMAT_LEVEL,
                Members.find(node.core.state(), "n1").orElseThrow().formatLevel());
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            # agreed, registered, maximum, expected
            23, 23, 23, 23
            23, 23, 24, 24
            23, 25, 23, 23
            24, 24, 23, 24
            24, 25, 23, 24
            """)
    void aMaximumHoldsTheLevelButNeverLowersIt(int agreed, int registered, int max, int expected) {
        MemoryDisk disk = new MemoryDisk(new UUID(9, 9));
        SystemKeys.putNumber(disk.content, SystemKeys.FORMAT_LEVEL, agreed);
        Members.put(disk.content, new Members.Member("n1", new UUID(9, 9), "http://n1", registered, 0));
        HandDriven node =
                new HandDriven(ReplicaConfig.of("n1", "http://n1").withFormatLevelMax(OptionalInt.of(max)), disk);
        node.until(() -> node.core.status().ready());
        assertEquals(
                expected, Members.find(node.core.state(), "n1").orElseThrow().formatLevel());

        leader(node).run(Duration.ofSeconds(5));
        assertEquals(expected, ClusterState.formatLevel(node.core.state()));
        assertInstanceOf(Result.Decided.class, node.submitted(HandDriven.put("k", "1")));
    }

    @Test
    void whatIsNewerThanTheOldestMemberIsRefusedUntilThatIsUpgraded() {
        HandDriven node = HandDriven.start();
        node.done(new MemberCommand.RegisterMember("n2", new UUID(2, 2), "http://n2", 1));
        leader(node).run(Duration.ofSeconds(5));
        Submission newer = HandDriven.put("k", "1").causedBy("a trace");
        assertEquals(
                EntryCodec.LOWEST_LEVEL + 1, EntryCodec.encodeSubmission(newer).level());

        assertEquals(new Result.NotApplied(Refusal.UPGRADE_UNFINISHED), node.submitted(newer));
        assertEquals(Optional.empty(), node.value("k"));

        node.done(new MemberCommand.RegisterMember("n2", new UUID(2, 2), "http://n2", EntryCodec.FORMAT_LEVEL));
        node.until(() -> ClusterState.formatLevel(node.core.state()) == EntryCodec.FORMAT_LEVEL);
        assertInstanceOf(Result.Decided.class, node.submitted(newer));
        assertEquals(Optional.of("1"), node.value("k"));
    }

    @Test
    void aNewClusterWaitsForTheNodesThatItIsMeantToBeginWith() {
        HandDriven node = leader(ReplicaConfig.of("n1", "http://n1").withExpectedNodes(2));
        node.run(Duration.ofSeconds(20));
        assertEquals(EntryCodec.LOWEST_SERVED_LEVEL, ClusterState.formatLevel(node.core.state()));
        node.done(new MemberCommand.RegisterMember("n2", new UUID(2, 2), "http://n2", 24));
        node.until(() -> ClusterState.formatLevel(node.core.state()) == 24);

        assertEquals(2, Members.all(node.core.state()).size());
    }

    @Test
    void aNodeThatNeverComesDoesNotKeepWhatIsNewFromTheOthers() {
        HandDriven node = leader(ReplicaConfig.of("n1", "http://n1").withExpectedNodes(3));
        node.until(
                () -> ClusterState.formatLevel(node.core.state()) == EntryCodec.FORMAT_LEVEL, Duration.ofSeconds(90));
    }

    @Test
    void aNodeThatReadsLessThanTheClusterWritesIsToldSoBeforeItServes() {
        int newer = EntryCodec.FORMAT_LEVEL + 1;
        HandDriven node = new HandDriven(ReplicaConfig.of("n1", "http://n1"), new MemoryDisk(new UUID(9, 9)), false);
        node.log.store(EntryCodec.encode(new LogEntry.Open(new UUID(1, 2), "n2")));
        othersWrite(node, 1, new MemberCommand.RegisterMember("n2", new UUID(2, 2), "http://n2", newer));
        othersWrite(node, 2, new MemberCommand.ClaimLeadership("n2", new UUID(3, 3)));
        othersWrite(node, 3, new LeaderCommand.RaiseFormatLevel(3, newer));
        node.client.reconnect();
        node.run(Duration.ofSeconds(1));

        assertFalse(node.core.status().ready());
        assertEquals(4, node.core.status().appliedIndex());
        assertEquals(
                "entry-of-newer-format: the cluster uses format level " + newer
                        + ", but this version of Parley only reads up to level " + EntryCodec.FORMAT_LEVEL
                        + "; upgrade this node to the version that the other nodes run",
                node.core.status().problem());
    }

    private static void othersWrite(HandDriven node, long number, Command command) {
        node.log.store(EntryCodec.encode(new LogEntry.Batch(1, number, 0, List.of(Submission.of(command)))));
    }

    // -- leadership -----------------------------------------------------------------------------------------------

    @Test
    void nobodyLeadsWhoWasNotAskedTo() {
        HandDriven node = HandDriven.start();
        node.run(Duration.ofSeconds(5));

        assertFalse(node.core.status().leader());
        assertEquals(0, ClusterState.timeMillis(node.core.state()));
    }

    @Test
    void theLeaderMovesTheAgreedClockEachSecondOnlyWhileThereAreNewRevisions() {
        HandDriven node = leader();
        write(node, 1);
        node.run(Duration.ofSeconds(2));
        long before = ClusterState.timeMillis(node.core.state());
        long entries = node.core.position().applied().value();
        node.run(Duration.ofSeconds(60));

        long passed = ClusterState.timeMillis(node.core.state()) - before;
        assertTrue(passed >= 50_000 && passed <= 62_000, passed + " ms");
        long written = node.core.position().applied().value() - entries;
        assertTrue(written <= 12, written + " entries");

        for (int second = 0; second < 5; second++) {
            write(node, 1);
            before = ClusterState.timeMillis(node.core.state());
            node.run(Duration.ofMillis(1_200));
            assertTrue(ClusterState.timeMillis(node.core.state()) > before);
        }
    }

    @Test
    void aBrokenConnectionEndsTheLeadershipAndTheNextOneIsAnotherEpoch() {
        HandDriven node = leader();
        long epoch = node.core.status().epoch();

        node.client.disconnect();
        node.run(Duration.ofMillis(20));
        assertFalse(node.core.status().leader());
        node.client.reconnect();
        node.until(() -> node.core.status().leader());

        assertTrue(node.core.status().epoch() > epoch);
    }

    @Test
    void whoIsToldToStopLeadingStops() {
        HandDriven node = leader();
        node.core.seekLeadership(false);
        node.run(Duration.ofMillis(200));

        assertFalse(node.core.status().leader());
    }

    @Test
    void anotherLeaderEndsTheLeadership() {
        HandDriven node = leader();
        long epoch = node.core.status().epoch();
        EncodedSubmission register = EntryCodec.encodeSubmission(Submission.of(
                new MemberCommand.RegisterMember("n2", new UUID(2, 2), "http://n2", EntryCodec.FORMAT_LEVEL)));
        EncodedSubmission take =
                EntryCodec.encodeSubmission(Submission.of(new MemberCommand.ClaimLeadership("n2", new UUID(3, 3))));
        long writer = node.log.store(EntryCodec.encode(new LogEntry.Open(new UUID(4, 4), "n2")));

        node.log.store(EntryCodec.encodeBatch(writer, 1, 0, List.of(register, take)));
        node.run(Duration.ofMillis(200));
        assertFalse(node.core.status().leader());
        // It still believes in its election, so it claims the leadership again, but never as the same epoch.
        node.until(() -> node.core.status().leader());

        assertTrue(node.core.status().epoch() > epoch);
    }

    // -- the history ----------------------------------------------------------------------------------------------

    private static void write(HandDriven node, int count) {
        for (int i = 0; i < count; i++) {
            node.done(new Command.Put(
                    Key.of("k"), Bytes.utf8("" + i), "", new Command.LeaseChoice.None(), Command.Precondition.NONE));
        }
    }

    @Test
    void historyIsGivenUpWhenThereIsMoreOfItThanIsToBeKept() {
        HandDriven node =
                leader(ReplicaConfig.of("n1", "http://n1").withHistory(new ReplicaConfig.History(Duration.ZERO, 20)));
        write(node, 15);
        node.run(Duration.ofSeconds(30));
        assertEquals(0, ClusterState.compactionRevision(node.core.state()));

        write(node, 30);
        node.run(Duration.ofSeconds(12));
        assertEquals(25, ClusterState.compactionRevision(node.core.state()));
    }

    /** A restore leaves out more revisions than anybody keeps. */
    @Test
    void revisionsThatWereNeverMadeAreNoHistoryThereIsTooMuchOf() {
        MemoryDisk disk = new MemoryDisk(new UUID(9, 9));
        disk.position = new Position(LogIndex.BEFORE_FIRST, 0, RestoreCleanup.begin(disk.content));
        HandDriven node = leader(new HandDriven(
                ReplicaConfig.of("n1", "http://n1").withHistory(new ReplicaConfig.History(Duration.ZERO, 20)), disk));
        write(node, 15);
        node.run(Duration.ofSeconds(30));
        assertEquals(0, ClusterState.compactionRevision(node.core.state()));
    }

    @Test
    void historyIsGivenUpWhenItIsOldAndNotBefore() {
        HandDriven node = leader(
                ReplicaConfig.of("n1", "http://n1").withHistory(new ReplicaConfig.History(Duration.ofMinutes(5), 0)));
        write(node, 15);
        node.run(Duration.ofMinutes(4));
        write(node, 5);
        assertEquals(0, ClusterState.compactionRevision(node.core.state()));

        node.run(Duration.ofSeconds(100));
        assertEquals(15, ClusterState.compactionRevision(node.core.state()));
    }

    @Test
    void allHistoryIsKeptByWhoWasToldNothing() {
        HandDriven node = leader();
        write(node, 30);
        node.run(Duration.ofMinutes(30));
        assertEquals(0, ClusterState.compactionRevision(node.core.state()));
    }

    // -- the log --------------------------------------------------------------------------------------------------

    @Test
    void whatIsDurableEverywhereIsTrimmedAndDeleted() {
        HandDriven node = leader();
        write(node, 700);

        node.until(() -> node.log.trimmedUpTo() > 300, Duration.ofMinutes(30));

        assertEquals(ClusterState.trimPoint(node.core.state()), node.log.trimmedUpTo());
    }

    @Test
    void theLastEntryThatAnAbsentStoreHoldsIsKeptSoThatItKnowsTheLogAgain() {
        HandDriven node = leader();
        UUID store = new UUID(2, 2);
        node.done(new MemberCommand.RegisterMember("away", store, "http://away", EntryCodec.FORMAT_LEVEL));
        write(node, 700);
        node.run(Duration.ofMinutes(30));
        node.done(new MemberCommand.ReportDurable("away", store, 400));

        node.until(() -> ClusterState.trimPoint(node.core.state()) > 0, Duration.ofMinutes(10));

        assertEquals(399, ClusterState.trimPoint(node.core.state()));
    }

    @Test
    void aMemberThatIsAwayHoldsTheLogForAWhileAlthoughTheOthersAreEnoughToTrim() {
        HandDriven node = leader();
        UUID other = new UUID(3, 3);
        node.done(new MemberCommand.RegisterMember("gone", new UUID(2, 2), "http://gone", EntryCodec.FORMAT_LEVEL));
        node.done(new MemberCommand.RegisterMember("n2", other, "http://n2", EntryCodec.FORMAT_LEVEL));
        write(node, 500);
        node.run(Duration.ofMinutes(8));
        long applied = node.core.position().applied().value();
        node.done(new MemberCommand.ReportDurable("n2", other, applied));

        node.run(Duration.ofMinutes(1));
        assertTrue(Members.trimmable(node.core.state()) > 0);
        assertEquals(0, ClusterState.trimPoint(node.core.state()));
        assertEquals(List.of("gone"), node.core.status().trimHeldBy());

        write(node, 200);
        node.run(Duration.ofMinutes(2));
        assertTrue(ClusterState.trimPoint(node.core.state()) > 0);
        assertEquals(List.of("n2"), node.core.status().trimHeldBy());
    }

    @Test
    void aLogThatIsNearlyFullRefusesClientsButNotItsCure() {
        HandDriven node = leader(ReplicaConfig.of("n1", "http://n1").withLogBytesMax(50_000));
        node.done(new MemberCommand.RegisterMember("gone", new UUID(2, 2), "http://gone", EntryCodec.FORMAT_LEVEL));
        Submission large = HandDriven.put("a", "x".repeat(10_000));
        Result last;
        do {
            // A write waits at first, because the node cannot know yet that trimming has stalled.
            HandDriven.Promise<Result> answer = node.submit(large, Duration.ofMinutes(1));
            node.until(answer::isKept);
            node.run(Duration.ofMillis(200));
            last = answer.get();
        } while (last instanceof Result.Decided && node.core.status().logBytesLive() < 100_000);

        assertEquals(new Result.NotApplied(Refusal.LOG_FULL), last);
        assertEquals(new Result.NotApplied(Refusal.LOG_FULL), node.submitted(large));
        assertTrue(node.readLinearizable().position().isPresent());
        node.done(new MemberCommand.RemoveMember("gone"));
        node.until(() -> node.core.status().logBytesLive() < 30_000, Duration.ofMinutes(30));

        assertInstanceOf(Result.Decided.class, node.submitted(large));
    }

    @Test
    @Tag("slow")
    void largeValuesOnASlowLogAreSlowedAndNeverRefused() {
        HandDriven node = leader(ReplicaConfig.of("n1", "http://n1").withLogBytesMax(6_400_000));
        node.weather.delay = Duration.ofMillis(10);
        Submission large = HandDriven.put("large", "x".repeat(100_000));

        for (int round = 0; round < 75; round++) {
            List<HandDriven.Promise<Result>> answers = new ArrayList<>();
            for (int i = 0; i < 4; i++) {
                answers.add(node.submit(large, HandDriven.PATIENCE));
            }
            answers.add(node.submit(HandDriven.put("small", "x"), HandDriven.PATIENCE));
            node.until(() -> answers.stream().allMatch(HandDriven.Promise::isKept));

            answers.forEach(answer -> assertInstanceOf(Result.Decided.class, answer.get()));
            assertTrue(node.core.status().logBytesLive() < 6_400_000);
        }
    }

    @Test
    void aLoadThatIsFasterThanTheTablesAreWrittenIsSlowedAndNotRefused() {
        HandDriven node = leader(ReplicaConfig.of("n1", "http://n1").withLogBytesMax(2_000_000));

        for (int round = 0; round < 100; round++) {
            List<HandDriven.Promise<Result>> answers = new ArrayList<>();
            for (int i = 0; i < 30; i++) {
                answers.add(node.submit(HandDriven.put("k" + i, "x".repeat(1_000)), HandDriven.PATIENCE));
            }
            node.until(() -> answers.stream().allMatch(HandDriven.Promise::isKept));
            answers.forEach(answer -> assertInstanceOf(Result.Decided.class, answer.get()));
        }
    }

    // -- leases ---------------------------------------------------------------------------------------------------

    @Test
    void aLeaseEndsAfterItsTtlAndNotBefore() {
        HandDriven node = leader();
        long lease = grant(node, Duration.ofSeconds(3));

        node.run(Duration.ofMillis(2_900));
        assertTrue(Leases.find(node.core.state(), lease).isPresent());
        node.run(Duration.ofMillis(500));

        assertEquals(Optional.empty(), Leases.find(node.core.state(), lease));
    }

    @Test
    void aKeyDiesWithItsLease() {
        HandDriven node = leader();
        node.done(new Command.Put(
                Key.of("a"),
                Bytes.utf8("1"),
                "",
                new Command.LeaseChoice.Own(Duration.ofSeconds(2)),
                Command.Precondition.NONE));
        node.run(Duration.ofMillis(1_900));
        assertEquals(Optional.of("1"), node.value("a"));

        node.run(Duration.ofMillis(500));

        assertEquals(Optional.empty(), node.value("a"));
    }

    @Test
    void aLeaseKeptAliveGoesOn() {
        HandDriven node = leader();
        long lease = grant(node, Duration.ofSeconds(3));
        for (int i = 0; i < 5; i++) {
            node.run(Duration.ofSeconds(2));
            assertInstanceOf(Outcome.LeaseKept.class, node.done(new LeaseCommand.KeepLeaseAlive(lease)));
        }

        node.run(Duration.ofSeconds(4));

        assertEquals(Optional.empty(), Leases.find(node.core.state(), lease));
    }

    @Test
    void aNewLeaderDoesNotEndLeasesAtOnce() {
        HandDriven node = leader();
        long lease = grant(node, Duration.ofSeconds(30));
        node.run(Duration.ofSeconds(29));
        node.client.disconnect();
        node.run(Duration.ofSeconds(60));
        node.client.reconnect();
        node.until(() -> node.core.status().leader());

        node.run(Duration.ofMillis(500));
        Duration left = Leases.find(node.core.state(), lease).orElseThrow().left();
        assertEquals(Duration.ofSeconds(10), left, "what everybody is told");
        node.run(Duration.ofSeconds(9));
        assertTrue(Leases.find(node.core.state(), lease).isPresent());
        node.run(Duration.ofMillis(1_500));

        assertEquals(Optional.empty(), Leases.find(node.core.state(), lease));
    }

    @Test
    void aNewLeaderGivesALeaseWhatWasLeftOfIt() {
        HandDriven node = leader();
        long lease = grant(node, Duration.ofMinutes(2));
        node.run(Duration.ofSeconds(60));
        node.core.seekLeadership(false);
        node.run(Duration.ofSeconds(1));
        node.core.seekLeadership(true);
        node.until(() -> node.core.status().leader());

        // Checkpointed at least every 5 s: 60 to 66 s are left.
        node.run(Duration.ofSeconds(58));
        assertTrue(Leases.find(node.core.state(), lease).isPresent());
        node.run(Duration.ofSeconds(10));

        assertEquals(Optional.empty(), Leases.find(node.core.state(), lease));
    }

    @Test
    @Tag("slow")
    void manyLeasesThatEndAtOnceDoNotStopWrites() {
        HandDriven node = leader();
        int count = 10_000;
        for (int i = 0; i < count; i++) {
            node.submit(new LeaseCommand.GrantLease(Duration.ofSeconds(10)));
        }
        node.until(() -> Leases.count(node.core.state()) == count);
        node.until(() -> Leases.count(node.core.state()) < count, Duration.ofSeconds(15));

        long began = node.time.nowNanos();
        node.submitted(HandDriven.put("a", "1"));
        assertTrue(node.time.nowNanos() - began < Duration.ofMillis(500).toNanos());

        node.until(() -> Leases.count(node.core.state()) == 0, Duration.ofSeconds(15));
    }

    @Test
    @Tag("extended")
    void aHundredThousandLeasesThatEndAtOnceStopNeitherReadsNorWrites() {
        HandDriven node = leader();
        int count = 100_000;
        for (int granted = 10_000; granted <= count; granted += 10_000) {
            for (int i = 0; i < 10_000; i++) {
                node.submit(new LeaseCommand.GrantLease(Duration.ofSeconds(20)));
            }
            int sofar = granted;
            node.until(() -> Leases.count(node.core.state()) == sofar);
        }
        node.until(() -> Leases.count(node.core.state()) < count, Duration.ofSeconds(30));

        int requests = 0;
        long slowestNanos = 0;
        long mostBetween = 0;
        for (long left = Leases.count(node.core.state()); left > 0; ) {
            long began = node.time.nowNanos();
            node.done(new Command.Delete(Key.of("nothing"), Command.Precondition.NONE));
            assertTrue(node.readLinearizable().position().isPresent());
            slowestNanos = Math.max(slowestNanos, node.time.nowNanos() - began);
            requests++;
            long after = Leases.count(node.core.state());
            mostBetween = Math.max(mostBetween, left - after);
            left = after;
        }
        assertTrue(slowestNanos < Duration.ofMillis(500).toNanos(), "a write and a read took " + slowestNanos);
        assertTrue(mostBetween <= 10_000, mostBetween + " ended before a write and a read were done");
        assertTrue(requests > 10, "it was over after " + requests + " writes and reads");
    }
}
