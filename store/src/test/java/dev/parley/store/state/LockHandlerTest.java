package dev.parley.store.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.parley.store.command.Command.LeaseChoice;
import dev.parley.store.command.LeaseCommand;
import dev.parley.store.command.LockCommand;
import dev.parley.store.command.Outcome;
import dev.parley.store.command.Submission;
import dev.parley.store.command.Submission.Fence;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.CountedLimit;
import dev.parley.store.data.Limits;
import dev.parley.store.data.Lock;
import dev.parley.store.data.LockName;
import dev.parley.store.view.Leases;
import dev.parley.store.view.LimitCheck;
import dev.parley.store.view.Locks;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class LockHandlerTest {
    private static final LockName LOCK = new LockName(LockName.Kind.LOCK, "l");

    private final StateScript script = new StateScript();

    private Outcome ask(String owner, LeaseChoice lease) {
        return script.run(new LockCommand.Acquire(LOCK, owner, lease, 1, 1, Bytes.EMPTY, true));
    }

    /** Who waited may be gone when the grant comes, and its client be back with another request. */
    @Test
    void whoAsksAgainForAGrantKeepsItWhenTheRequestThatWaitedForItGivesUp() {
        LeaseChoice own = new LeaseChoice.Own(Duration.ofSeconds(10));
        var held = (Outcome.LockGranted) ask("a", own);
        var queued = (Outcome.LockQueued) ask("b", own);
        long lease = queued.waiter().claim().lease();
        script.run(new LockCommand.Release(LOCK, held.holder().token()));

        var again = (Outcome.LockGranted) ask("b", new LeaseChoice.Existing(lease));
        var abandon = new LockCommand.Abandon(LOCK, lease, "b", queued.waiter().ask(), true);
        assertInstanceOf(Outcome.LockAbandoned.class, script.run(abandon));
        assertEquals(
                again.holder(),
                Locks.find(script.map, LOCK).orElseThrow().holders().getFirst());
    }

    @Test
    void theLongestQueueGetsItInItsOrder() {
        LeaseChoice own = new LeaseChoice.Own(Duration.ofSeconds(10));
        long token = ((Outcome.LockGranted) ask("first", own)).holder().token();
        for (int i = 0; i < Limits.WAITERS_PER_LOCK_MAX; i++) {
            assertInstanceOf(Outcome.LockQueued.class, ask("o" + i, own));
        }
        for (int i = 0; i < Limits.WAITERS_PER_LOCK_MAX; i++) {
            script.run(new LockCommand.Release(LOCK, token));
            Lock.Holder next =
                    Locks.find(script.map, LOCK).orElseThrow().holders().getFirst();
            assertEquals("o" + i, next.claim().owner());
            token = next.token();
        }
    }

    private Lock.Holder hold(LockName name) {
        var acquire = new LockCommand.Acquire(
                name, "a", new LeaseChoice.Own(Duration.ofSeconds(10)), 1, 1, Bytes.EMPTY, false);
        return assertInstanceOf(Outcome.LockGranted.class, script.run(acquire)).holder();
    }

    private Outcome writeFencedBy(LockName name, long token) {
        var fence = new Fence(name.kind().text(), name.name(), token);
        return script.run(new Submission(StateScript.put("orders/7", "v"), "", Optional.empty(), List.of(fence)));
    }

    @Test
    void aFormerHolderIsFencedWhileItsSuccessorHoldsTheLock() {
        long former = hold(LOCK).token();
        script.run(new LockCommand.Release(LOCK, former));
        long current = hold(LOCK).token();
        assertInstanceOf(Outcome.Fenced.class, writeFencedBy(LOCK, former));
        assertInstanceOf(Outcome.Stored.class, writeFencedBy(LOCK, current));
    }

    @Test
    void aFenceWithAnInvalidLockNameIsNotHeld() {
        assertFalse(Locks.isHeld(script.map, new Fence("lock", "not/a name", 1)));
    }

    @Test
    void aGuardAcceptsOnlyAFenceOfItsOwnLock() {
        script.run(new LockCommand.PutGuard(LOCK.name(), "g", Bytes.utf8("orders/")));
        for (LockName other : List.of(
                new LockName(LockName.Kind.LOCK, "other"), new LockName(LockName.Kind.SEMAPHORE, LOCK.name()))) {
            assertInstanceOf(
                    Outcome.Guarded.class, writeFencedBy(other, hold(other).token()));
        }
        assertInstanceOf(Outcome.Stored.class, writeFencedBy(LOCK, hold(LOCK).token()));
    }

    @Test
    void aDeletedGuardIsNeitherListedNorCounted() {
        Bytes prefix = Bytes.utf8("orders/");
        script.run(new LockCommand.PutGuard("l", "kept", prefix));
        script.run(new LockCommand.PutGuard("l", "deleted", prefix));
        script.run(new LockCommand.DeleteGuard("l", "deleted"));
        assertEquals(List.of(new Guards.Guard("l", "kept", prefix)), Guards.of(script.map, "l", script.revision()));
        assertEquals(OptionalLong.of(1), new LimitCheck(script.map, script.revision()).used(CountedLimit.GUARDS));
    }

    @Test
    void aGrantRenewsTheLeaseThatWasCreatedForTheWaiter() {
        long token = hold(LOCK).token();
        var queued = (Outcome.LockQueued) ask("b", new LeaseChoice.Own(Duration.ofSeconds(10)));
        long lease = queued.waiter().claim().lease();
        long before = Leases.find(script.map, lease).orElseThrow().keepalives();
        script.run(new LockCommand.Release(LOCK, token));
        assertEquals(before + 1, Leases.find(script.map, lease).orElseThrow().keepalives());
    }

    @Test
    void onlyTheLeaderChangesTheValueOfAnElection() {
        var election = new LockName(LockName.Kind.ELECTION, "e");
        Lock.Holder leader = hold(election);
        Bytes value = Bytes.utf8("new");
        assertInstanceOf(
                Outcome.NotHolder.class,
                script.run(new LockCommand.SetCandidateValue(election, leader.token() + 1, value)));
        script.run(new LockCommand.SetCandidateValue(election, leader.token(), value));
        assertEquals(
                List.of(leader.withValue(value)),
                Locks.find(script.map, election).orElseThrow().holders());
        assertEquals(
                Optional.of(leader.withValue(value)),
                Locks.grant(script.map, election, leader.claim().lease(), "a", script.revision()));
    }

    @Test
    void aFullQueueRefusesAnotherWaiter() {
        hold(LOCK);
        LeaseChoice own = new LeaseChoice.Own(Duration.ofSeconds(10));
        for (int i = 0; i < Limits.WAITERS_PER_LOCK_MAX; i++) {
            ask("o" + i, own);
        }
        assertEquals(new Outcome.LimitReached("waiters-per-lock", Limits.WAITERS_PER_LOCK_MAX), ask("late", own));
    }

    @Test
    void aLeaseHoldsALimitedNumberOfLocks() {
        var granted = (Outcome.LeaseGranted) script.run(new LeaseCommand.GrantLease(Duration.ofSeconds(10)));
        var lease = new LeaseChoice.Existing(granted.lease());
        for (int i = 0; i < Limits.CLAIMS_PER_LEASE_MAX; i++) {
            var acquire = new LockCommand.Acquire(
                    new LockName(LockName.Kind.LOCK, "l" + i), "a", lease, 1, 1, Bytes.EMPTY, false);
            assertInstanceOf(Outcome.LockGranted.class, script.run(acquire));
        }
        assertEquals(new Outcome.LimitReached("claims-per-lease", Limits.CLAIMS_PER_LEASE_MAX), ask("a", lease));
    }

    @Test
    void aListingResumesAfterTheGivenNameAndStopsWhenThePageIsFull() {
        List.of("a", "b", "c", "d").forEach(name -> hold(new LockName(LockName.Kind.LOCK, name)));
        List<String> page = new ArrayList<>();
        Locks.visit(script.map, LockName.Kind.LOCK, "a", (name, lock) -> {
            page.add(name.name());
            return page.size() < 2;
        });
        assertEquals(List.of("b", "c"), page);
    }

    @Test
    void aListingHasNamesOfEveryLength() {
        List<LockName> names = IntStream.rangeClosed(1, 128)
                .mapToObj(length -> new LockName(LockName.Kind.LOCK, "n".repeat(length)))
                .toList();
        names.forEach(this::hold);
        List<LockName> listed = new ArrayList<>();

        Locks.visit(script.map, LockName.Kind.LOCK, "", (name, lock) -> listed.add(name));

        assertEquals(names, listed);
    }
}
