package dev.parley.coordination.config.queue;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.store.command.Command;
import dev.parley.store.command.ConfigScope;
import dev.parley.store.config.ChangeFootprint;
import dev.parley.store.config.ChangeReservation;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Claimant;
import dev.parley.store.replica.Replica.Refusal;
import dev.parley.store.replica.SingleNode;
import dev.parley.store.storage.StateView;
import dev.parley.store.view.ConfigProposal;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Two queues on one log stand for two nodes. The clock moves only when a test moves it, so no turn runs out by chance. */
@Timeout(120)
final class ChangeQueueTest {
    private static final long LATEST_START = Duration.ofMinutes(5).toNanos();
    private static final Optional<Refusal> GRANTED = Optional.empty();

    private static final int AHEAD_MAX = 500;

    private final SingleNode node = SingleNode.forLargeValues();
    private final AtomicLong nanos = new AtomicLong();
    private final Set<String> unreachable = ConcurrentHashMap.newKeySet();
    private final ChangeQueue here = newQueue();
    private final ChangeQueue there = newQueue();
    private final ExecutorService requests = Executors.newVirtualThreadPerTaskExecutor();

    private record Waiter(ChangeTurn turn, Future<Optional<Refusal>> result) {}

    @AfterEach
    void stop() {
        requests.shutdownNow();
        requests.close();
        node.close();
    }

    private ChangeQueue newQueue() {
        nanos.addAndGet(1_000); // keeps the numbers of the two queues' reservations apart
        return new ChangeQueue(node.replica(), "n1", () -> unreachable, nanos::get);
    }

    private static ChangeFootprint service(String name) {
        return ChangeFootprint.ofScope(ConfigScope.prefix(Bytes.utf8(name + "/")));
    }

    private static ChangedPaths paths(String service) {
        return ChangedPaths.of(ConfigScope.prefix(Bytes.utf8(service + "/")));
    }

    private static ChangeTurn takeAtOnce(ChangeQueue queue, String service) {
        ChangeTurn turn = queue.newTurn(
                Claimant.ANONYMOUS, paths(service), LATEST_START, () -> Assertions.fail("the change had to wait"));
        assertEquals(GRANTED, turn.await(service(service)));
        return turn;
    }

    private static ChangeTurn takeAfterLosingOnce(ChangeQueue queue, String service) {
        ChangeTurn turn = queue.newTurn(Claimant.ANONYMOUS, paths(service), LATEST_START, () -> {});
        assertEquals(GRANTED, turn.await(service(service)));
        assertEquals(GRANTED, turn.await(service(service)));
        return turn;
    }

    private Waiter enqueue(ChangeQueue queue, String service) throws InterruptedException {
        return enqueue(queue, service, Claimant.ANONYMOUS);
    }

    private Waiter enqueue(ChangeQueue queue, String service, Claimant claimant) throws InterruptedException {
        var waiting = new CountDownLatch(1);
        ChangeTurn turn = queue.newTurn(claimant, paths(service), LATEST_START, waiting::countDown);
        var waiter = new Waiter(turn, requests.submit(() -> turn.await(service(service))));
        assertTrue(waiting.await(1, TimeUnit.MINUTES), "the change did not wait");
        return waiter;
    }

    private int reservations() {
        try (StateView view = node.replica().view().orElseThrow()) {
            return ChangeReservation.all(view).size();
        }
    }

    private static ConfigProposal awaitingThirdVoter(long id, int required) {
        return new ConfigProposal(
                id,
                "n1",
                "",
                "",
                0,
                0,
                List.of(),
                Command.Precondition.NONE,
                List.of(),
                0,
                required,
                List.of("n1", "n2", "n3"),
                Stream.of("n1", "n2")
                        .limit(required - 1L)
                        .map(voter -> new ConfigProposal.Vote(voter, true, ""))
                        .toList(),
                new ConfigProposal.Verdict.Pending(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }

    @Test
    void aSharedChangeGoesBeforeLaterChangesOfABusyServiceWithoutUsingTheLog() throws Exception {
        ChangeTurn first = takeAtOnce(here, "orders");
        takeAtOnce(here, "billing").close();
        Waiter shared = enqueue(here, "application");
        Waiter later = enqueue(here, "orders");

        first.close();
        assertEquals(GRANTED, shared.result().get());
        assertFalse(later.result().isDone());
        shared.turn().close();
        assertEquals(GRANTED, later.result().get());
        assertEquals(0, reservations());
    }

    @Test
    void aFullBacklogNeitherHoldsUpNorRefusesASharedChangeOrABystander() throws Exception {
        ChangeTurn first = takeAtOnce(here, "shop");
        Waiter second = enqueue(here, "shop");
        for (int i = 1; i < AHEAD_MAX; i++) {
            enqueue(here, "shop");
        }
        Waiter shared = enqueue(here, "application");
        Waiter bystander = enqueue(here, "billing");

        first.close();
        assertEquals(GRANTED, shared.result().get());
        shared.turn().close();
        assertEquals(GRANTED, bystander.result().get());
        assertEquals(GRANTED, second.result().get());
    }

    @Test
    void otherNodesWaitForAChangeThatWasOvertaken() throws Exception {
        ChangeTurn shared = takeAfterLosingOnce(there, "application");
        Waiter busy = enqueue(here, "orders");
        await().until(() -> reservations() == 2);

        assertEquals(GRANTED, shared.await(service("application")));
        assertFalse(busy.result().isDone());
        shared.close();
        assertEquals(GRANTED, busy.result().get());
        busy.turn().close();
        await().until(() -> reservations() == 0);
    }

    @Test
    void aChangeThatHangsLosesItsTurnOnEveryNode() throws Exception {
        takeAfterLosingOnce(there, "orders");
        Waiter remote = enqueue(here, "orders");

        nanos.addAndGet(Duration.ofSeconds(1).toNanos());
        assertEquals(GRANTED, remote.result().get());

        nanos.addAndGet(Duration.ofSeconds(1).toNanos());
        assertEquals(GRANTED, enqueue(here, "orders").result().get());
    }

    @Test
    void theReservationOfAnUnreachableNodeIsIgnored() {
        takeAfterLosingOnce(there, "orders");
        unreachable.add("n1");
        takeAtOnce(here, "orders");
    }

    @Test
    void onlyAProposalThatNeedsAnAbsentVoterGivesUpItsTurn() throws Exception {
        unreachable.add("n3");
        takeAtOnce(here, "orders").stillPending(awaitingThirdVoter(1, 3));
        takeAtOnce(here, "orders").stillPending(awaitingThirdVoter(2, 2));
        assertFalse(enqueue(here, "orders").result().isDone());
    }

    @Test
    void aVoterThatOnlyAnswersProbesCostsOneTurnInAll() {
        ChangeTurn first = takeAtOnce(here, "orders");
        nanos.addAndGet(Duration.ofSeconds(1).toNanos());
        first.stillPending(awaitingThirdVoter(1, 3));

        takeAtOnce(here, "orders").stillPending(awaitingThirdVoter(2, 3));
        takeAtOnce(here, "orders");
    }

    @Test
    void theQueueIsBoundedForEachServiceAndInSum() throws Exception {
        for (String service : List.of("orders", "billing")) {
            takeAtOnce(here, service);
            for (int i = 0; i < AHEAD_MAX; i++) {
                enqueue(here, service);
            }
            assertEquals(
                    Optional.of(Refusal.QUEUE_FULL),
                    here.newTurn(Claimant.ANONYMOUS, paths(service), LATEST_START, () -> {})
                            .await(service(service)));
        }
        takeAtOnce(here, "shop");
        assertEquals(
                Optional.of(Refusal.QUEUE_FULL),
                here.newTurn(Claimant.ANONYMOUS, paths("shop"), LATEST_START, () -> {})
                        .await(service("shop")));
    }

    @Test
    void aUserWhoFillsTheQueueLeavesRoomForOthers() throws Exception {
        var flooder = new Claimant("flooder", false);
        for (String service : List.of("orders", "billing")) {
            takeAtOnce(here, service);
            for (int i = 0; i < AHEAD_MAX; i++) {
                enqueue(here, service, flooder);
            }
        }
        takeAtOnce(here, "shop");
        for (String service : List.of("orders", "shop")) {
            try (ChangeTurn refused = here.newTurn(flooder, paths(service), LATEST_START, () -> {})) {
                assertEquals(Optional.of(Refusal.QUEUE_FULL), refused.await(service(service)));
                assertTrue(refused.shortage().orElseThrow().isOwnShare());
            }
            enqueue(here, service, new Claimant("bystander", false));
            enqueue(here, service, new Claimant("ann", true));
        }
        assertEquals(1_004, here.waitingCount());
        assertEquals("flooder", here.largestHolders().getFirst().user());
    }
}
