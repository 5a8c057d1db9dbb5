package dev.parley.http.node.history;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.http.node.history.HistoryReport.Phase;
import dev.parley.http.node.history.HistoryReport.VoterList;
import dev.parley.http.node.history.HistoryRule.Cause;
import dev.parley.http.node.history.HistoryRule.Intent;
import dev.parley.store.data.Bytes;
import dev.parley.store.proof.HistoryChain;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class HistoryRuleTest {

    private static final HistoryChain SHARED = extend(HistoryChain.EMPTY, "shared");
    private static final HistoryChain LEFT = extend(SHARED, "left");
    private static final HistoryChain RIGHT = extend(SHARED, "right");
    private static final Set<Integer> THREE = Set.of(1, 2, 3);

    private static HistoryChain extend(HistoryChain chain, String content) {
        return chain.append(
                chain.head().index() + 1,
                1,
                Bytes.utf8(content),
                true,
                chain.head().revision() + 1);
    }

    private static HistoryReport report(
            Phase phase, String log, List<String> replaced, VoterList voters, HistoryChain chain) {
        var sender =
                new HistoryReport.Sender("parley", "n" + voters.self(), "http://n" + voters.self(), "/daten/größe");
        return new HistoryReport(
                sender, phase, log, replaced, voters, chain.head().revision(), chain);
    }

    private static HistoryReport node(VoterList voters, HistoryChain chain) {
        return report(Phase.JOINED, "old", List.of(), voters, chain);
    }

    private static HistoryReport follower(int id, HistoryChain chain) {
        return node(new VoterList(0, 0, THREE, id, false), chain);
    }

    private static HistoryReport leader(int id, HistoryChain chain) {
        return node(new VoterList(0, 0, THREE, id, true), chain);
    }

    private static HistoryReport survivor(String log, String... replaced) {
        return report(Phase.JOINED, log, List.of(replaced), new VoterList(99, 99, Set.of(1), 1, true), LEFT);
    }

    private static HistoryReport in(Phase phase, HistoryReport node) {
        return report(phase, node.log(), node.replacedLogs(), node.voters(), node.chain());
    }

    private static Optional<Cause> decide(Intent intent, HistoryReport own, HistoryReport... others) {
        return new HistoryRule(own, List.of(others)).decide(intent).map(HistoryRule.Objection::cause);
    }

    private static void assertYields(Cause cause, HistoryReport own, HistoryReport... others) {
        for (Intent intent : Intent.values()) {
            assertEquals(Optional.of(cause), decide(intent, own, others), intent::name);
        }
    }

    private static void assertContinues(HistoryReport own, HistoryReport... others) {
        for (Intent intent : Intent.values()) {
            assertEquals(
                    Optional.empty(), decide(intent, own, others), () -> intent + " " + own + " " + List.of(others));
        }
    }

    @Test
    void aMajorityContradictsAnyOtherNode() {
        assertYields(Cause.CONTRADICTED, leader(1, LEFT), follower(2, RIGHT), follower(3, RIGHT));
        assertYields(Cause.CONTRADICTED, follower(0, LEFT), follower(2, RIGHT), follower(3, RIGHT));
    }

    @Test
    void withoutAMajorityTheLeadersHistoryIsTheLog() {
        assertYields(Cause.CONTRADICTED, follower(1, LEFT), leader(2, RIGHT));
        assertEquals(Optional.empty(), decide(Intent.CONTINUE, leader(2, RIGHT), follower(1, LEFT)));
    }

    @Test
    void divergedVotersFormNoQuorumUntilAThirdVoterDecides() {
        assertEquals(Optional.of(Cause.UNDECIDED), decide(Intent.START, follower(1, LEFT), follower(2, RIGHT)));
        assertEquals(Optional.of(Cause.UNDECIDED), decide(Intent.JOIN_QUORUM, follower(1, LEFT), follower(2, RIGHT)));
        assertEquals(Optional.empty(), decide(Intent.CONTINUE, follower(1, LEFT), follower(2, RIGHT)));
        assertContinues(follower(1, LEFT), follower(2, RIGHT), follower(3, LEFT));
        assertContinues(follower(1, LEFT), in(Phase.STOPPED, follower(2, RIGHT)));
    }

    @Test
    void noStaleNodeStopsAHealthyMajority() {
        HistoryReport second = node(new VoterList(5, 5, THREE, 2, false), RIGHT);
        HistoryReport third = node(new VoterList(5, 5, THREE, 3, false), RIGHT);
        HistoryReport nonVoter = node(new VoterList(5, 5, THREE, 0, false), RIGHT);
        List<VoterList> lists = List.of(
                VoterList.NONE,
                new VoterList(0, 0, Set.of(1), 1, true),
                new VoterList(5, 9, THREE, 1, true),
                new VoterList(5, 5, THREE, 3, true));
        for (Phase phase : Phase.values()) {
            for (VoterList voters : lists) {
                for (HistoryChain chain : List.of(HistoryChain.EMPTY, SHARED, LEFT, extend(LEFT, "far ahead"))) {
                    for (String log : List.of("", "old", "unrelated")) {
                        HistoryReport stale = report(phase, log, List.of(), voters, chain);
                        assertContinues(second, stale, third);
                        assertTrue(new HistoryRule(second, List.of(stale, third)).mayJoinQuorumOf(3));
                        assertContinues(nonVoter, stale, second, third);
                    }
                }
            }
        }
    }

    @Test
    void laggingBehindTheLogOrAChangeOfTheVotersIsNoConflict() {
        HistoryReport current = node(new VoterList(7, 7, Set.of(2, 4), 2, true), RIGHT);
        HistoryReport onlyVoterInMidChange = node(new VoterList(1, 7, Set.of(1), 1, true), SHARED);
        HistoryReport candidate = node(new VoterList(1, 1, Set.of(1), 4, false), SHARED);
        for (HistoryReport lagging :
                List.of(follower(1, SHARED), follower(1, HistoryChain.EMPTY), onlyVoterInMidChange, candidate)) {
            assertContinues(lagging, current);
            assertEquals(List.of(), new HistoryRule(lagging, List.of(current)).conflicts());
            assertEquals(List.of(), new HistoryRule(current, List.of(lagging)).conflicts());
        }
    }

    @Test
    void aFounderFromBeforeTheGrowthIsSupersededEvenWithoutAChain() {
        HistoryReport grown = node(new VoterList(7, 7, THREE, 2, false), RIGHT);
        for (HistoryChain chain : List.of(LEFT, HistoryChain.EMPTY)) {
            HistoryReport founder = node(new VoterList(0, 0, Set.of(1), 1, false), chain);
            assertYields(Cause.SUPERSEDED, founder, grown);
            assertContinues(grown, founder);
            assertEquals(List.of(grown), new HistoryRule(founder, List.of(grown)).conflicts());
            HistoryReport stopped = in(Phase.STOPPED, founder);
            assertEquals(List.of(stopped), new HistoryRule(grown, List.of(stopped)).conflicts());
        }
        HistoryReport diverged = node(new VoterList(0, 0, Set.of(1), 1, false), LEFT);
        assertEquals(List.of(diverged), new HistoryRule(grown, List.of(diverged)).conflicts());
    }

    /** A node keeps a report for some seconds, and a restored node gets its second voter within that time. */
    @Test
    void theOnlyVotersReportFromBeforeAPromotionRaisesNoAlarm() {
        HistoryReport earlier = node(new VoterList(1, 1, Set.of(1), 1, true), SHARED);
        for (int self : List.of(0, 2)) {
            for (HistoryChain chain : List.of(RIGHT, HistoryChain.EMPTY)) {
                HistoryReport current = node(new VoterList(7, 7, Set.of(1, 2), self, false), chain);
                assertEquals(List.of(), new HistoryRule(current, List.of(earlier)).conflicts());
            }
        }
    }

    @Test
    void aNewerListOfVotersSupersedesAMajorityOfTheOldList() {
        HistoryReport changed = node(new VoterList(7, 7, THREE, 1, false), LEFT);
        assertYields(Cause.SUPERSEDED, leader(2, RIGHT), follower(3, RIGHT), changed);
        assertContinues(changed, leader(2, RIGHT), follower(3, RIGHT));
        assertContinues(follower(2, RIGHT), changed, node(new VoterList(7, 7, THREE, 3, true), RIGHT));
    }

    @Test
    void aRecoveryReplacesTheOldMajorityAndEarlierRecoveries() {
        assertYields(Cause.REPLACED, leader(2, RIGHT), follower(3, RIGHT), survivor("new", "old"));
        assertContinues(survivor("new", "old"), leader(2, RIGHT), follower(3, RIGHT));
        assertYields(Cause.REPLACED, survivor("new", "old"), survivor("newer", "new", "old"));
        assertContinues(survivor("newer", "new", "old"), survivor("new", "old"));
    }

    @Test
    void rivalRecoveriesBothStop() {
        assertYields(Cause.RIVAL_RECOVERY, survivor("a", "old"), survivor("b", "old"));
        assertYields(Cause.RIVAL_RECOVERY, survivor("b", "old"), in(Phase.STOPPED, survivor("a", "old")));
        assertContinues(survivor("a", "old"), survivor("a", "old"));
    }

    @Test
    void aNewLogIsNotFoundedBesideARunningCluster() {
        HistoryReport founding = in(Phase.FOUNDING, survivor("new"));
        assertEquals(Optional.of(Cause.FOREIGN_LOG), decide(Intent.START, founding, follower(2, RIGHT)));
        assertContinues(founding, in(Phase.STARTING, follower(2, RIGHT)));
        assertContinues(follower(2, RIGHT), founding);
    }

    @Test
    void aRecoveredCopyNeverStartsBesideMembersThatServeOrSoonCould() {
        for (int seed = 0; seed < 1_000; seed++) {
            var random = new Random(seed);
            VoterList ownVoters = random.nextBoolean() ? VoterList.NONE : new VoterList(0, 0, THREE, 1, false);
            HistoryReport copy = report(Phase.FOUNDING, "new", List.of(), ownVoters, LEFT);
            boolean isExternal = random.nextBoolean();
            HistoryReport[] running = IntStream.rangeClosed(1, 3)
                    .filter(id -> random.nextBoolean())
                    .mapToObj(id -> isExternal ? node(VoterList.NONE, RIGHT) : follower(id, RIGHT))
                    .map(member -> in(random.nextBoolean() ? Phase.JOINED : Phase.STARTING, member))
                    .toArray(HistoryReport[]::new);

            boolean isLost =
                    running.length == 0 || (running.length == 1 && !isExternal && running[0].phase() == Phase.STARTING);
            assertEquals(
                    isLost ? Optional.empty() : Optional.of(Cause.FOREIGN_LOG),
                    decide(Intent.START, copy, running),
                    "seed " + seed);
            for (HistoryReport member : running) {
                assertContinues(member, copy);
                assertEquals(List.of(), new HistoryRule(member, List.of(copy)).conflicts());
            }
        }
    }

    @Test
    void anUnrelatedLogKeepsAPeerFromStartingAndOtherwiseOnlyRaisesAnAlarm() {
        HistoryReport restored = survivor("restored");
        assertEquals(Optional.of(Cause.FOREIGN_LOG), decide(Intent.START, follower(2, RIGHT), restored));
        assertEquals(Optional.empty(), decide(Intent.CONTINUE, follower(2, RIGHT), restored));
        assertEquals(List.of(restored), new HistoryRule(follower(2, RIGHT), List.of(restored)).conflicts());
    }

    @Test
    void aReportSurvivesEncodingAndDamagedTextIsRejectedWithoutAnException() {
        HistoryReport report = survivor("new", "old");
        String text = report.encode();
        assertEquals(Optional.of(report), HistoryReport.decode(text));
        for (int length = 0; length < text.length() - 4; length++) {
            assertEquals(Optional.empty(), HistoryReport.decode(text.substring(0, length)));
        }
        var random = new Random(3);
        for (int round = 0; round < 2_000; round++) {
            byte[] bytes = Base64.getDecoder().decode(text);
            bytes[random.nextInt(bytes.length)] ^= (byte) (1 + random.nextInt(255));
            assertNotEquals(
                    Optional.of(report),
                    HistoryReport.decode(Base64.getEncoder().encodeToString(bytes)));
        }
    }
}
