package dev.parley.store.state;

import static dev.parley.store.data.LockName.Kind.ELECTION;
import static dev.parley.store.data.LockName.Kind.LOCK;
import static dev.parley.store.data.LockName.Kind.SEMAPHORE;
import static dev.parley.store.state.SharedName.NAME;
import static dev.parley.store.state.SharedName.fenceOf;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.store.command.AccessCommand;
import dev.parley.store.command.Command.LeaseChoice;
import dev.parley.store.command.LockCommand;
import dev.parley.store.command.Outcome;
import dev.parley.store.command.PlacementCommand;
import dev.parley.store.command.PlacementCommand.ReportInstance.Report;
import dev.parley.store.command.ProcessCommand;
import dev.parley.store.command.ProcessCommand.SteerProcess.Wish;
import dev.parley.store.command.Submission;
import dev.parley.store.command.Submission.Fence;
import dev.parley.store.data.Asks;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Lock;
import dev.parley.store.data.LockName;
import dev.parley.store.view.Locks;
import dev.parley.store.view.Processes;
import dev.parley.store.view.Processes.Placement;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A name is held as one kind at a time. {@link OneHolderModelTest} and {@link LockModelTest} add random histories. */
final class OneHolderTest {
    private static final Report STOPPED = new Report.Released(Optional.empty());

    private final SharedName name = new SharedName();

    private Placement startProcess() {
        name.register(1);
        assertTrue(name.place("n1"));
        return name.placements().getFirst();
    }

    private static String heldAs(Outcome refusal) {
        return assertInstanceOf(Outcome.LockHeld.class, refusal).heldAs();
    }

    private static Lock.Waiter placeOf(Outcome queued) {
        return assertInstanceOf(Outcome.LockQueued.class, queued).waiter();
    }

    @Test
    void kindsAreServedInTheOrderOfAskingAndARepeatedRequestKeepsItsTurn() {
        name.upgrade();
        name.ask(SEMAPHORE, "first");
        Lock.Waiter second = placeOf(name.ask(LOCK, "second"));
        name.ask(SEMAPHORE, "third");
        name.ask(ELECTION, "fourth");
        name.run(SharedName.request(LOCK, "second", true).under(second.claim().lease()));
        assertEquals("semaphore", heldAs(name.tryFor(ELECTION, "other")));
        assertEquals("", heldAs(name.tryFor(SEMAPHORE, "other")), "a permit is free, but others are ahead");

        for (String owner : List.of("first", "second", "third", "fourth")) {
            assertEquals(List.of(owner), name.holders());
            name.release(owner);
        }
    }

    @Test
    void aFailedRestartIsRecordedDuringATurnAndDoesNotBlockTheNextTurn() {
        name.upgrade();
        long turn = assertInstanceOf(Outcome.LockGranted.class, askForRestarts(SEMAPHORE, "first"))
                .holder()
                .token();
        assertInstanceOf(Outcome.LockQueued.class, askForRestarts(SEMAPHORE, "second"));

        assertInstanceOf(Outcome.LockGranted.class, askForRestarts(LOCK, "first"));
        name.run(new LockCommand.Release(restarts(SEMAPHORE), turn));

        Lock turns = Locks.find(name.script.map, restarts(SEMAPHORE)).orElseThrow();
        assertEquals(
                List.of("second"),
                turns.holders().stream().map(holder -> holder.claim().owner()).toList());
    }

    private Outcome askForRestarts(LockName.Kind kind, String owner) {
        var lease = new LeaseChoice.Own(Duration.ofHours(1));
        return name.run(new LockCommand.Acquire(restarts(kind), owner, lease, 1, 1, Bytes.EMPTY, true));
    }

    private static LockName restarts(LockName.Kind kind) {
        return new LockName(kind, "restarts.orders.prod");
    }

    @Test
    void theCountOfTakeoversWrapsAroundWithoutChangingTheTurn() {
        long ask = Asks.of(7, false);
        for (int takeover = 0; takeover < 40_000; takeover++) {
            boolean exempt = takeover % 3 == 0;
            long next = Asks.successor(ask, exempt);
            assertNotEquals(ask, next);
            assertEquals(7, Asks.turn(next));
            assertEquals(exempt, Asks.isExempt(next));
            ask = next;
        }
    }

    @Test
    void holdersFromBeforeTheUpgradeContinueAndGetNoSuccessorsOfTheirOwn() {
        Placement instance = startProcess();
        name.ask(LOCK, "lock");
        name.ask(SEMAPHORE, "permit");
        name.ask(LOCK, "waiter");
        name.upgrade();
        assertEquals(List.of("lock", "permit"), name.holders());

        name.release("lock");
        name.release("permit");
        assertEquals(List.of(), name.holders());
        name.report(instance, new Report.Finished(0));
        assertEquals(List.of("waiter"), name.holders());
    }

    @Test
    void aProcessStartsAfterEarlierWaitersAndBeforeLaterOnes() {
        name.upgrade();
        name.ask(LOCK, "holder");
        name.ask(ELECTION, "earlier");
        name.register(1);
        name.ask(LOCK, "later");
        assertFalse(name.place("n1"));
        name.release("holder");
        assertEquals(List.of("earlier"), name.holders());
        assertFalse(name.place("n1"));

        name.release("earlier");
        assertEquals(List.of(), name.holders());
        assertEquals("process", heldAs(name.tryFor(LOCK, "other")));
        assertTrue(name.place("n1"));
    }

    @Test
    void aProcessKeepsItsNameWhileItMovesAndUntilItHasStopped() {
        name.upgrade();
        Placement first = startProcess();
        name.ask(LOCK, "waiter");
        name.steer(Wish.MIGRATE);
        name.report(first, STOPPED);
        assertTrue(name.place("n2"));

        name.steer(Wish.STOP);
        assertEquals(List.of(), name.holders());
        name.report(name.placements().getFirst(), STOPPED);
        assertEquals(List.of("waiter"), name.holders());
    }

    @Test
    void aRemovedProcessHoldsItsNameUntilItsInstanceIsGone() {
        name.upgrade();
        name.register(1);
        name.place("n2");
        Placement instance = name.placements().getFirst();
        name.script.run(new ProcessCommand.DeleteProcess(NAME));
        assertEquals("process", heldAs(name.tryFor(LOCK, "other")));
        name.ask(LOCK, "waiter");

        name.enter("n2");
        name.forget(instance);
        assertEquals(List.of("waiter"), name.holders());
        assertTrue(name.script.map.cellNames().stream().noneMatch(cell -> cell.startsWith("process-turn/")));
    }

    @Test
    void theProgramOvertakesThoseWhoWaitForItsProcessAndItsSuccessorWaitsForItsLocks() {
        name.upgrade();
        Placement instance = startProcess();
        name.ask(LOCK, "outsider");
        name.ask(LOCK, "program", fenceOf(instance));
        assertEquals("lock", heldAs(name.tryFor(ELECTION, "other", fenceOf(instance))));
        name.ask(ELECTION, "thread", fenceOf(instance));
        name.steer(Wish.RESTART);
        name.report(instance, STOPPED);
        assertInstanceOf(Outcome.Fenced.class, name.ask(LOCK, "late", fenceOf(instance)));

        for (String owner : List.of("program", "thread")) {
            assertEquals(List.of(owner), name.holders());
            assertFalse(name.place("n1"));
            name.release(owner);
        }
        assertTrue(name.place("n1"));
    }

    @Test
    void instancesOfOneProcessCanElectALeaderUnderItsName() {
        name.upgrade();
        name.register(2);
        name.place("n1");
        name.ask(ELECTION, "first", fenceOf(name.placements().getFirst()));
        assertTrue(name.place("n2"));
        name.ask(ELECTION, "second", fenceOf(name.placements().getLast()));

        name.release("first");
        assertEquals(List.of("second"), name.holders());
    }

    @Test
    void aProgramThatWaitedBeforeTheUpgradeBecomesExemptWhenItAsksAgain() {
        Placement instance = startProcess();
        name.ask(LOCK, "first");
        long lease =
                placeOf(name.ask(LOCK, "program", fenceOf(instance))).claim().lease();
        name.upgrade();
        name.release("first");

        name.run(SharedName.request(LOCK, "program", true).under(lease), fenceOf(instance));
        assertEquals(List.of("program"), name.holders());
    }

    @Test
    void theFenceOfAnotherProcessExemptsNobody() {
        name.upgrade();
        startProcess();
        name.script.run(new ProcessCommand.PutProcess("other", ProcessHandlerTest.specification(1)));
        var own = name.placing("n1");
        name.script.run(new PlacementCommand.PlaceInstance(
                name.epoch, "other", name.script.revision(), "n1", own.memberEpoch(), "n1"));

        assertEquals(
                "process", heldAs(name.tryFor(LOCK, "a", new Fence(Processes.FENCE, "other", name.script.revision()))));
    }

    @Test
    void afterARestoreHasEndedAProcessItsWaiterIsServedWhenItAsksAgain() {
        name.upgrade();
        startProcess();
        long lease = placeOf(name.ask(LOCK, "waiter")).claim().lease();
        name.steer(Wish.STOP);
        RestoreCleanup.begin(name.script.map);
        name.script.open("n1");

        Outcome again = name.run(SharedName.request(LOCK, "waiter", true).under(lease));
        assertInstanceOf(Outcome.LockGranted.class, again);
    }

    @Test
    void deletingAUserServesAnotherKindThatWaitedBehindThatUser() {
        name.upgrade();
        name.script.run(new AccessCommand.PutUser("dora", List.of(), ""));
        name.ask(SEMAPHORE, "first");
        name.script.run(Submission.of(SharedName.request(LOCK, "dora", true)).by("dora"));
        name.ask(SEMAPHORE, "second");
        assertEquals(List.of("first"), name.holders());

        name.script.run(new AccessCommand.DeleteUser("dora"));
        assertEquals(List.of("first", "second"), name.holders());
    }

    @Test
    void theMarkOfAReturnedFunctionEndsWithItsTerm() {
        name.upgrade();
        name.ask(ELECTION, "first");
        name.ask(ELECTION, "second");
        Lock.Holder first = name.lock(ELECTION).holders().getFirst();
        var mark = new LockCommand.MarkReturned(SharedName.as(ELECTION), first.token());
        assertInstanceOf(Outcome.Acknowledged.class, name.run(mark));
        assertTrue(Locks.hasReturned(name.script.map, SharedName.as(ELECTION), first));

        name.release("first");
        assertInstanceOf(Outcome.NotHolder.class, name.run(mark));
        assertTrue(name.script.map.cellNames().stream().noneMatch(cell -> cell.startsWith("returned/")));
    }
}
