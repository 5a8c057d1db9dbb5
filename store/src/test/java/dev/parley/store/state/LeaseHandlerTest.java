package dev.parley.store.state;

import static dev.parley.store.state.StateScript.delete;
import static dev.parley.store.state.StateScript.deletePrefix;
import static dev.parley.store.state.StateScript.put;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.store.command.Command;
import dev.parley.store.command.Command.LeaseChoice;
import dev.parley.store.command.EtcdGrantLease;
import dev.parley.store.command.LeaderCommand;
import dev.parley.store.command.LeaderCommand.CheckpointLeases.Remaining;
import dev.parley.store.command.LeaseCommand;
import dev.parley.store.command.Outcome;
import dev.parley.store.command.Submission;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.Limits;
import dev.parley.store.data.RevisionRecord.Change;
import dev.parley.store.view.Leases;
import dev.parley.store.view.Leases.Lease;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

final class LeaseHandlerTest {
    private static final Duration TTL = Duration.ofSeconds(30);
    private static final Duration LONGEST = Duration.ofSeconds(9_000_000_000L);
    private static final Duration LEFT = Duration.ofSeconds(7);

    private final StateScript script = new StateScript();

    @Test
    void theIdOfALeaseIsTheRevisionThatGrantsIt() {
        script.run(put("a", "x"));

        assertEquals(new Outcome.LeaseGranted(2, TTL), script.run(new LeaseCommand.GrantLease(TTL)));
        assertEquals(new Lease(2, TTL, TTL, 0, 0, 0, false), lease(2));
        assertEquals(
                List.of(new Change(Keyspace.LEASE, Key.of("2"))),
                script.map.revision(2).orElseThrow().changes());
        assertEquals(1, Leases.count(script.map));
    }

    @Test
    void aClientOfTheEtcdApiMayChooseTheId() {
        script.run(put("a", "x"));
        for (long id : new long[] {7301, -7, Long.MIN_VALUE, Long.MAX_VALUE}) {
            long revision = script.revision();
            assertEquals(new Outcome.LeaseGranted(id, LONGEST), script.run(new EtcdGrantLease(id, LONGEST)));
            assertEquals(new Outcome.LeaseExists(id), script.run(new EtcdGrantLease(id, TTL)));
            assertEquals(revision + 1, script.revision());
            script.run(put("a", "of " + id, new LeaseChoice.Existing(id)));
            assertEquals(List.of(Key.of("a")), Leases.keys(script.map, id));
        }
        assertEquals(new Outcome.LeaseGranted(10, TTL), script.run(new EtcdGrantLease(0, TTL)));
    }

    @Test
    void aLeaseWithoutAChosenIdGetsOneThatIsFree() {
        long taken = 1L << 62;
        for (long id : new long[] {4, 5, 6, taken + 5}) {
            script.run(new EtcdGrantLease(id, TTL));
        }

        assertEquals(new Outcome.LeaseGranted(taken + 6, TTL), script.run(new LeaseCommand.GrantLease(TTL)));
        Outcome put = script.run(put("a", "x", new LeaseChoice.Own(TTL)));
        assertEquals(new Outcome.Stored(6, 1, true, Optional.of(taken + 7)), put);
    }

    @Test
    void whatWasMeantForAnEndedLeaseDoesNotEndTheNextOneOfItsId() {
        long epoch = script.lead();
        script.run(new EtcdGrantLease(9, TTL));
        script.run(new LeaseCommand.KeepLeaseAlive(9));
        Command expiry = new LeaderCommand.ExpireLease(epoch, 9, lease(9).keepalives());
        script.run(new LeaseCommand.RevokeLease(9));
        script.run(new EtcdGrantLease(9, TTL));
        script.run(new LeaseCommand.KeepLeaseAlive(9));

        assertInstanceOf(Outcome.Superseded.class, script.run(expiry));
        assertEquals(TTL, lease(9).ttl());
    }

    @Test
    void aKeyDiesWithItsLeaseInOneRevision() {
        long lease = grant();
        script.run(put("a", "x", new LeaseChoice.Existing(lease)));
        script.run(put("b", "x", new LeaseChoice.Existing(lease)));
        script.run(put("c", "x"));

        assertEquals(new Outcome.LeaseEnded(5, 2), script.run(new LeaseCommand.RevokeLease(lease)));
        assertEquals("(missing)", script.valueOf("a"));
        assertEquals("(missing)", script.valueOf("b"));
        assertEquals("x", script.valueOf("c"));
        assertEquals(
                List.of(
                        new Change(Keyspace.KV, Key.of("a")),
                        new Change(Keyspace.KV, Key.of("b")),
                        new Change(Keyspace.LEASE, Key.of("1"))),
                script.map.revision(5).orElseThrow().changes());
    }

    @Test
    void aLeaseThatEndedIsUnknownAndTakesNoKeys() {
        long lease = grant();
        script.run(new LeaseCommand.RevokeLease(lease));

        assertEquals(new Outcome.LeaseUnknown(lease), script.run(new LeaseCommand.RevokeLease(lease)));
        assertEquals(new Outcome.LeaseUnknown(lease), script.run(new LeaseCommand.KeepLeaseAlive(lease)));
        assertEquals(new Outcome.LeaseNotFound(lease), script.run(put("a", "x", new LeaseChoice.Existing(lease))));
        assertEquals("(missing)", script.valueOf("a"));
        assertEquals(0, Leases.count(script.map));
    }

    @Test
    void aLeaseThatEndedLeavesNoCellBehind() {
        int cells = script.map.cellNames().size();
        long lease = grant();
        script.run(put("a", "x", new LeaseChoice.Existing(lease)));
        script.run(new LeaseCommand.RevokeLease(lease));

        List<String> left = new ArrayList<>(script.map.cellNames());
        left.removeAll(List.of("revision", "leases", "proven"));
        assertEquals(cells, left.size(), left.toString());
    }

    @Test
    void aPutTellsTheLeaseItsKeyHasNow() {
        long lease = grant();

        assertEquals(
                new Outcome.Stored(2, 1, true, Optional.of(lease)),
                script.run(put("a", "x", new LeaseChoice.Existing(lease))));
        assertEquals(new Outcome.Stored(3, 2, false, Optional.empty()), script.run(put("a", "y")));
    }

    @Test
    void aPutWithoutALeaseTakesItOff() {
        long lease = grant();
        script.run(put("a", "x", new LeaseChoice.Existing(lease)));
        script.run(put("a", "y"));

        assertEquals(List.of(), Leases.keys(script.map, lease));
        assertEquals(0, lease(lease).keys());
        script.run(new LeaseCommand.RevokeLease(lease));
        assertEquals("y", script.valueOf("a"));
    }

    @Test
    void aPutWithAnotherLeaseMovesTheKey() {
        long first = grant();
        long second = grant();
        script.run(put("a", "x", new LeaseChoice.Existing(first)));
        script.run(put("a", "y", new LeaseChoice.Existing(second)));

        assertEquals(new Outcome.LeaseEnded(5, 0), script.run(new LeaseCommand.RevokeLease(first)));
        assertEquals("y", script.valueOf("a"));
        assertEquals(new Outcome.LeaseEnded(6, 1), script.run(new LeaseCommand.RevokeLease(second)));
    }

    @Test
    void aDeletedKeyLeavesItsLease() {
        long lease = grant();
        script.run(put("a", "x", new LeaseChoice.Existing(lease)));
        script.run(delete("a"));
        script.run(put("a", "back"));

        assertEquals(new Outcome.LeaseEnded(5, 0), script.run(new LeaseCommand.RevokeLease(lease)));
        assertEquals("back", script.valueOf("a"));
    }

    @Test
    void aPutWithItsOwnTtlMakesALeaseNamedByItsRevision() {
        script.run(put("z", "x"));

        assertEquals(
                new Outcome.Stored(2, 1, true, Optional.of(2L)), script.run(put("a", "x", new LeaseChoice.Own(TTL))));
        assertEquals(new Lease(2, TTL, TTL, 0, 1, 0, true), lease(2));
        assertEquals(new Outcome.LeaseEnded(3, 1), script.run(new LeaseCommand.RevokeLease(2)));
    }

    @Test
    void aLeaseMadeForOneKeyEndsWhenTheKeyIsOverwritten() {
        script.run(put("a", "x", new LeaseChoice.Own(TTL)));
        script.run(put("a", "y"));

        assertTrue(Leases.find(script.map, 1).isEmpty());
        assertEquals(
                List.of(new Change(Keyspace.KV, Key.of("a")), new Change(Keyspace.LEASE, Key.of("1"))),
                script.map.revision(2).orElseThrow().changes());
        assertEquals(new Outcome.LeaseUnknown(1), script.run(new LeaseCommand.RevokeLease(1)));
        assertEquals("y", script.valueOf("a"));
    }

    @Test
    void aLeaseMadeForOneKeyEndsWhenTheKeyIsDeleted() {
        script.run(put("a", "x", new LeaseChoice.Own(TTL)));
        script.run(put("b", "x", new LeaseChoice.Own(TTL)));
        script.run(delete("a"));
        script.run(deletePrefix("b", false));

        assertEquals(0, Leases.count(script.map));
    }

    @Test
    void aLeaseMadeForOneKeyGivesWayToTheNextOfTheSameKey() {
        script.run(put("a", "x", new LeaseChoice.Own(TTL)));
        script.run(put("a", "y", new LeaseChoice.Own(TTL)));

        assertEquals(1, Leases.count(script.map));
        assertEquals(1, lease(2).keys());
    }

    @Test
    void aLeaseMadeForOneKeyStaysWhenThePutNamesItAgain() {
        script.run(put("a", "x", new LeaseChoice.Own(TTL)));
        script.run(put("a", "y", new LeaseChoice.Existing(1)));

        assertEquals(1, lease(1).keys());
    }

    @Test
    void aRefusedPutMakesNoLease() {
        Command.Precondition exists =
                new Command.Precondition(new Command.Precondition.Match.Any(), new Command.Precondition.Match.Absent());

        script.run(put("a", "x", new LeaseChoice.Own(TTL), exists));

        assertEquals(0, Leases.count(script.map));
        assertEquals(0, script.revision());
    }

    @Test
    void aKeepaliveIsCountedAndGivesTheWholeTtlBack() {
        long epoch = script.lead();
        long lease = grant();
        script.run(checkpoint(epoch, lease, 0));
        assertEquals(LEFT, lease(lease).left());

        assertEquals(new Outcome.LeaseKept(lease, TTL, 1), script.run(new LeaseCommand.KeepLeaseAlive(lease)));
        assertEquals(new Lease(lease, TTL, TTL, 1, 0, 0, false), lease(lease));
        assertEquals(lease, script.revision(), "no revision");
    }

    @Test
    void aKeepaliveThatComesFirstWins() {
        long epoch = script.lead();
        long lease = grant();
        script.run(put("a", "x", new LeaseChoice.Existing(lease)));
        script.run(new LeaseCommand.KeepLeaseAlive(lease));

        assertInstanceOf(Outcome.Superseded.class, script.run(new LeaderCommand.ExpireLease(epoch, lease, 0)));
        assertEquals("x", script.valueOf("a"));
        assertInstanceOf(Outcome.LeaseEnded.class, script.run(new LeaderCommand.ExpireLease(epoch, lease, 1)));
        assertEquals("(missing)", script.valueOf("a"));
    }

    @Test
    void onlyTheCurrentLeaderExpiresLeases() {
        long lease = grant();
        assertInstanceOf(Outcome.Superseded.class, script.run(new LeaderCommand.ExpireLease(0, lease, 0)));
        long former = script.lead();
        long epoch = script.lead();

        assertInstanceOf(Outcome.Superseded.class, script.run(new LeaderCommand.ExpireLease(former, lease, 0)));
        assertEquals(new Outcome.LeaseUnknown(77), script.run(new LeaderCommand.ExpireLease(epoch, 77, 0)));
        assertInstanceOf(Outcome.LeaseEnded.class, script.run(new LeaderCommand.ExpireLease(epoch, lease, 0)));
    }

    @Test
    void aCheckpointThatAKeepaliveOvertookIsPassedOver() {
        long epoch = script.lead();
        long kept = grant();
        long other = grant();
        script.run(new LeaseCommand.KeepLeaseAlive(kept));

        script.run(new LeaderCommand.CheckpointLeases(
                epoch,
                List.of(new Remaining(kept, 0, LEFT), new Remaining(99, 0, LEFT), new Remaining(other, 0, LEFT))));

        assertEquals(TTL, lease(kept).left());
        assertEquals(LEFT, lease(other).left());
    }

    @Test
    void aCheckpointNeverGivesALeaseMoreThanItsTtl() {
        long epoch = script.lead();
        long lease = grant();

        script.run(new LeaderCommand.CheckpointLeases(epoch, List.of(new Remaining(lease, 0, TTL.plusSeconds(100)))));

        assertEquals(TTL, lease(lease).left());
    }

    @Test
    void onlyTheCurrentLeaderChecksLeasesOff() {
        long former = script.lead();
        script.lead();
        long lease = grant();

        assertInstanceOf(Outcome.Superseded.class, script.run(checkpoint(former, lease, 0)));
        assertEquals(TTL, lease(lease).left());
    }

    @Test
    void aLeaseTakesNoMoreKeysThanItsEndMayDelete() {
        long lease = grant();
        List<Submission> puts = new ArrayList<>();
        for (int i = 0; i < Limits.KEYS_PER_LEASE_MAX; i++) {
            puts.add(Submission.of(put("k" + i, "v", new LeaseChoice.Existing(lease))));
        }
        script.answers(puts.toArray(Submission[]::new));
        long revision = script.revision();

        assertEquals(
                new Outcome.LimitReached("keys-per-lease", Limits.KEYS_PER_LEASE_MAX),
                script.run(put("one-more", "v", new LeaseChoice.Existing(lease))));
        assertEquals(revision, script.revision());
        assertInstanceOf(Outcome.Stored.class, script.run(put("k0", "again", new LeaseChoice.Existing(lease))));
        assertEquals(
                new Outcome.LeaseEnded(revision + 2, Limits.KEYS_PER_LEASE_MAX),
                script.run(new LeaseCommand.RevokeLease(lease)));
        assertTrue(Leases.keys(script.map, lease).isEmpty());
    }

    @Test
    @Tag("slow")
    void ofKeysWithLargeValuesALeaseTakesFewer() {
        long lease = grant();
        Bytes large = Bytes.wrap(new byte[Limits.VALUE_BYTES_MAX]);
        int taken = Limits.KEYS_PER_LEASE_MAX / (1 + Limits.VALUE_BYTES_MAX / Limits.VALUE_BYTES_PER_KEY);
        for (int i = 0; i < taken; i++) {
            assertInstanceOf(Outcome.Stored.class, script.run(putLeased("k" + i, large, lease)));
        }
        assertEquals(
                new Outcome.LimitReached("keys-per-lease", Limits.KEYS_PER_LEASE_MAX),
                script.run(putLeased("one-more", large, lease)));

        script.run(putLeased("k0", Bytes.EMPTY, lease));
        assertInstanceOf(Outcome.Stored.class, script.run(putLeased("one-more", large, lease)));
        for (int i = 0; i < taken; i++) {
            script.run(StateScript.delete("k" + i));
        }
        script.run(StateScript.delete("one-more"));
        assertEquals(0, lease(lease).keys());
    }

    private static Command putLeased(String key, Bytes value, long lease) {
        return new Command.Put(Key.of(key), value, "", new LeaseChoice.Existing(lease), Command.Precondition.NONE);
    }

    @Test
    void leasesAreVisitedInTheOrderOfTheirGrants() {
        grant();
        grant();
        grant();
        List<Long> seen = new ArrayList<>();

        Leases.visit(script.map, lease -> seen.add(lease.id()) && seen.size() < 2);

        assertEquals(List.of(1L, 2L), seen);
    }

    private long grant() {
        return assertInstanceOf(Outcome.LeaseGranted.class, script.run(new LeaseCommand.GrantLease(TTL)))
                .lease();
    }

    private Lease lease(long id) {
        return Leases.find(script.map, id).orElseThrow();
    }

    private static Command checkpoint(long epoch, long lease, long keepalives) {
        return new LeaderCommand.CheckpointLeases(epoch, List.of(new Remaining(lease, keepalives, LEFT)));
    }
}
