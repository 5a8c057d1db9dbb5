package dev.parley.coordination.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.parley.coordination.process.ProcessHost.Held;
import dev.parley.coordination.process.ProcessReconciler.Errand;
import dev.parley.store.command.Command;
import dev.parley.store.command.LivenessCommand;
import dev.parley.store.command.PlacementCommand;
import dev.parley.store.command.PlacementCommand.ReportInstance;
import dev.parley.store.command.PlacementCommand.ReportInstance.Report;
import dev.parley.store.command.ProcessCommand;
import dev.parley.store.command.ProcessCommand.SteerProcess.Wish;
import dev.parley.store.command.ProcessSpecification;
import dev.parley.store.command.RestartPolicy;
import dev.parley.store.command.Submission;
import dev.parley.store.replica.SingleNode;
import dev.parley.store.storage.StateView;
import dev.parley.store.view.LiveMembers;
import dev.parley.store.view.Processes;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A node runs what is placed on it, and nothing else. */
final class ProcessReconcilerTest {
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    private final SingleNode node = SingleNode.start();
    private final Set<Held> over = new HashSet<>();
    private final ProcessReconciler reconciler = new ProcessReconciler("n1");
    private long epoch;

    @BeforeEach
    void placeOne() {
        node.replica().seekLeadership(true);
        Awaitility.await().atMost(PATIENCE).until(() -> node.replica().status().leader());
        epoch = node.replica().status().epoch();
        enter();
        put();
        place();
    }

    @AfterEach
    void close() {
        node.close();
    }

    private void submit(Command command) {
        node.replica().submit(Submission.of(command), PATIENCE);
    }

    private void enter() {
        submit(new LivenessCommand.Enter("n1", new UUID(1, 1), "1", List.of(), 1, LivenessCommand.Origin.NONE));
    }

    private void put() {
        submit(new ProcessCommand.PutProcess("p", specification(1)));
    }

    private static ProcessSpecification specification(int argument) {
        return new ProcessSpecification(
                "k",
                "{\"a\":" + argument + "}",
                RestartPolicy.TRANSIENT,
                5,
                1_000,
                1,
                List.of(),
                true,
                2_000,
                3_000,
                List.of(),
                Map.of());
    }

    private void place() {
        try (StateView view = view()) {
            long memberEpoch = LiveMembers.find(view, "n1").orElseThrow().memberEpoch();
            long revision = Processes.find(view, "p").orElseThrow().revision();
            submit(new PlacementCommand.PlaceInstance(epoch, "p", revision, "n1", memberEpoch, "n1"));
        }
    }

    private StateView view() {
        return node.replica().view().orElseThrow();
    }

    private Held placed() {
        try (StateView view = view()) {
            return new Held("p", Processes.placements(view, "p").getFirst().token());
        }
    }

    private List<Errand> errands(List<Held> held, boolean taking) {
        try (StateView view = view()) {
            return reconciler.decide(view, held, over, taking);
        }
    }

    @Test
    void whatIsPlacedHereAndDoesNotRunIsStartedWithItsToken() {
        ProcessReconciler.Start start = assertInstanceOf(
                ProcessReconciler.Start.class, errands(List.of(), true).getFirst());
        assertEquals(placed().token(), start.assignment().token());
        assertEquals(Duration.ofMillis(3_000), start.assignment().stopTimeout());
        assertEquals(Optional.empty(), start.assignment().handedOver());
        assertEquals(List.of(), errands(List.of(placed()), true));
    }

    @Test
    void whatEndedHereIsNotStartedAgainBeforeTheClusterKnows() {
        over.add(placed());
        assertEquals(List.of(), errands(List.of(), true));
        submit(new ReportInstance("p", "n1", placed().token(), new Report.Failed(0, "why")));
        assertEquals(List.of(), errands(List.of(), true));
        assertEquals(Set.of(), over);
    }

    @Test
    void whatIsNotWantedAnyMoreIsStoppedAndThenItsPlaceGivenBack() {
        submit(new ProcessCommand.SteerProcess("p", Wish.STOP, ""));
        Held held = placed();
        assertEquals(List.of(new ProcessReconciler.Stop(held, true)), errands(List.of(held), true));
        assertEquals(List.of(new ProcessReconciler.Release(held)), errands(List.of(), true));
    }

    @Test
    void updatesLetARunFinishUnlessTheUserAlsoAsksForARestart() {
        node.useNewestFormat();
        submit(new ProcessCommand.UpdateProcess("p", specification(2)));
        Held held = placed();
        submit(new ProcessCommand.UpdateProcess("p", specification(3)));
        assertEquals(List.of(new ProcessReconciler.Move(held)), errands(List.of(held), true));

        submit(new ProcessCommand.SteerProcess("p", Wish.RESTART, ""));
        submit(new ProcessCommand.UpdateProcess("p", specification(4)));
        assertEquals(List.of(new ProcessReconciler.Stop(held, true)), errands(List.of(held), true));
    }

    @Test
    void anInstanceThatFailsBelowItsRestartLimitHasAWarningUntilItRuns() {
        submit(new ReportInstance("p", "n1", placed().token(), new Report.Ended(1, "no response")));
        assertEquals(Optional.of("an instance failed: no response"), warning());

        submit(new ReportInstance("p", "n1", placed().token(), new Report.Running(1)));
        assertEquals(Optional.empty(), warning());
    }

    private Optional<String> warning() {
        try (StateView view = view()) {
            return ProcessStatus.of(view, Processes.find(view, "p").orElseThrow())
                    .warning();
        }
    }

    @Test
    void anInstanceWithoutAPlaceIsStoppedAndNothingIsTold() {
        Held stray = new Held("q", 5);
        assertEquals(List.of(new ProcessReconciler.Stop(stray, false)), errands(List.of(placed(), stray), true));
    }

    @Test
    void anEarlierInstanceOfTheNameIsStoppedBeforeTheLaterIsStarted() {
        Held earlier = new Held("p", placed().token() - 1);
        List<Errand> errands = errands(List.of(earlier), true);
        assertEquals(List.of(new ProcessReconciler.Stop(earlier, false)), errands);
    }

    @Test
    void thePlaceOfADeletedProcessIsNotTakenForItsSuccessor() {
        Held held = placed();
        submit(new ProcessCommand.DeleteProcess("p"));
        put();
        assertInstanceOf(
                ProcessReconciler.Stop.class, errands(List.of(held), true).getFirst());
        assertEquals(List.of(new ProcessReconciler.Release(held)), errands(List.of(), true));
    }

    @Test
    void aNodeThatStopsTakesNothingAndGivesBackWhatItHas() {
        assertEquals(List.of(new ProcessReconciler.Release(placed())), errands(List.of(), false));
        assertInstanceOf(
                ProcessReconciler.Stop.class, errands(List.of(placed()), false).getFirst());
    }

    @Test
    void whatWasHandedOverIsGivenToTheNext() {
        Held held = placed();
        submit(new ReportInstance(
                "p", "n1", held.token(), new Report.Released(Optional.of(dev.parley.store.data.Bytes.utf8("s")))));
        place();
        ProcessReconciler.Start start = assertInstanceOf(
                ProcessReconciler.Start.class, errands(List.of(), true).getFirst());
        assertEquals("s", new String(start.assignment().handedOver().orElseThrow()));
    }

    private int restartsOfSuccessor() {
        submit(new ReportInstance("p", "n1", placed().token(), new Report.Released(Optional.empty())));
        place();
        return assertInstanceOf(
                        ProcessReconciler.Start.class, errands(List.of(), true).getFirst())
                .earlierRestarts()
                .size();
    }

    @Test
    void restartsOutlastMovesUntilAUserRestartsTheProcess() {
        node.useNewestFormat();
        submit(new ReportInstance("p", "n1", placed().token(), new Report.Ended(1, "boom")));
        submit(new ReportInstance("p", "n1", placed().token(), new Report.Running(3)));
        assertEquals(3, restartsOfSuccessor());
        submit(new ReportInstance("p", "n1", placed().token(), new Report.Running(4)));
        assertEquals(5, restartsOfSuccessor(), "the history holds no more than the limit");

        submit(new ProcessCommand.SteerProcess("p", Wish.RESTART, ""));
        submit(new ReportInstance("p", "n1", placed().token(), new Report.Ended(1, "boom")));
        assertEquals(0, restartsOfSuccessor());
    }
}
