package dev.parley.store.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.store.command.LivenessCommand;
import dev.parley.store.command.MemberCommand;
import dev.parley.store.command.Outcome;
import dev.parley.store.command.PlacementCommand;
import dev.parley.store.command.PlacementCommand.ReportInstance;
import dev.parley.store.command.PlacementCommand.ReportInstance.Report;
import dev.parley.store.command.ProcessCommand;
import dev.parley.store.command.ProcessCommand.SteerProcess;
import dev.parley.store.command.ProcessCommand.SteerProcess.Wish;
import dev.parley.store.command.ProcessSpecification;
import dev.parley.store.command.RestartPolicy;
import dev.parley.store.command.Submission;
import dev.parley.store.command.Submission.Fence;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.SystemKeys;
import dev.parley.store.view.ClusterEvents;
import dev.parley.store.view.LiveMembers;
import dev.parley.store.view.Processes;
import dev.parley.store.view.Processes.Placement;
import dev.parley.store.view.Processes.Process;
import dev.parley.store.view.Processes.Stage;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Claims, placements and effects of processes, as applied. */
final class ProcessHandlerTest {
    private static final String OTHER = "n2";

    private final StateScript script = new StateScript();
    private final long epoch = script.lead();

    ProcessHandlerTest() {
        enter(StateScript.NODE, 1, List.of());
    }

    private void enter(String node, long incarnation, List<String> labels) {
        script.run(new MemberCommand.RegisterMember(node, new UUID(3, incarnation), "http://" + node, 1));
        script.run(
                new LivenessCommand.Enter(node, new UUID(5, incarnation), "1", labels, 1, LivenessCommand.Origin.NONE));
    }

    private void expire(String node, long incarnation) {
        script.run(
                new LivenessCommand.Expire(epoch, node, new UUID(5, incarnation), false, LivenessCommand.Origin.NONE));
    }

    static ProcessSpecification specification(int instances, String... labels) {
        return new ProcessSpecification(
                "heartbeat",
                "{}",
                RestartPolicy.PERMANENT,
                5,
                10_000,
                instances,
                List.of(labels),
                instances == 1,
                5_000,
                5_000,
                List.of("b", "a"),
                Map.of("team", "x"));
    }

    private void put(String name, int instances, String... labels) {
        script.run(new ProcessCommand.PutProcess(name, specification(instances, labels)));
    }

    private Outcome place(String name, String node) {
        long memberEpoch = LiveMembers.find(script.map, node)
                .map(LiveMembers.LiveMember::memberEpoch)
                .orElse(0L);
        long revision = Processes.find(script.map, name).map(Process::revision).orElse(0L);
        return script.run(new PlacementCommand.PlaceInstance(epoch, name, revision, node, memberEpoch, node));
    }

    private Outcome report(String name, long token, Report report) {
        return script.run(new ReportInstance(name, StateScript.NODE, token, report));
    }

    private Placement only(String name) {
        List<Placement> placements = Processes.placements(script.map, name);
        assertEquals(1, placements.size());
        return placements.getFirst();
    }

    private Outcome write(String name, long token) {
        Fence fence = new Fence(Processes.FENCE, name, token);
        return script.run(new Submission(StateScript.put("k", "v"), "", Optional.empty(), List.of(fence)));
    }

    private List<String> events() {
        return ClusterEvents.from(script.map, 0).stream()
                .map(ClusterEvents.ClusterEvent::name)
                .filter(name -> name.startsWith("process_"))
                .toList();
    }

    @Test
    void theSameSpecificationAgainChangesNothingAndAnotherIsRefused() {
        Outcome first = script.run(new ProcessCommand.PutProcess("w", specification(1)));
        long revision = script.revision();
        assertEquals(new Outcome.ProcessStored(revision, true), first);

        assertEquals(
                new Outcome.ProcessStored(revision, false),
                script.run(new ProcessCommand.PutProcess("w", specification(1))));
        assertEquals(
                new Outcome.ProcessNameTaken("w"), script.run(new ProcessCommand.PutProcess("w", specification(2))));
        assertEquals(revision, script.revision());
        assertEquals(List.of("process_registered"), events());
    }

    @Test
    void aSingletonGetsOnePlaceWhoseTokenIsItsRevision() {
        enter(OTHER, 2, List.of());
        put("w", 1);
        place("w", StateScript.NODE);

        assertEquals(script.revision(), only("w").token());
        assertInstanceOf(Outcome.Superseded.class, place("w", OTHER));
        assertInstanceOf(Outcome.Superseded.class, place("w", StateScript.NODE));
    }

    @Test
    void aPlaceThatWasDecidedBeforeTheProcessWasSteeredIsRefused() {
        put("w", 1);
        long before = Processes.find(script.map, "w").orElseThrow().revision();
        long memberEpoch =
                LiveMembers.find(script.map, StateScript.NODE).orElseThrow().memberEpoch();
        script.run(new SteerProcess("w", Wish.STOP, ""));
        script.run(new SteerProcess("w", Wish.RESTART, ""));

        assertInstanceOf(
                Outcome.Superseded.class,
                script.run(new PlacementCommand.PlaceInstance(
                        epoch, "w", before, StateScript.NODE, memberEpoch, StateScript.NODE)));
    }

    @Test
    void labelsAndPresenceDecideWhoMayHaveIt() {
        enter(OTHER, 2, List.of("disk=ssd", "zone=a"));
        put("w", 1, "disk=ssd");

        assertInstanceOf(Outcome.Superseded.class, place("w", StateScript.NODE));
        assertInstanceOf(Outcome.Superseded.class, place("w", "n9"));
        assertInstanceOf(Outcome.Acknowledged.class, place("w", OTHER));
    }

    @Test
    void everyNodeMeansOneOnEach() {
        enter(OTHER, 2, List.of());
        put("w", ProcessSpecification.EVERY_NODE);

        assertInstanceOf(Outcome.Acknowledged.class, place("w", StateScript.NODE));
        assertInstanceOf(Outcome.Acknowledged.class, place("w", OTHER));
        assertInstanceOf(Outcome.Superseded.class, place("w", OTHER));
    }

    @Test
    void thePlaceOfANodeThatIsThereIsNotGivenAway() {
        put("w", 1);
        place("w", StateScript.NODE);
        long token = only("w").token();

        assertInstanceOf(
                Outcome.Superseded.class,
                script.run(new PlacementCommand.ForgetInstance(epoch, "w", StateScript.NODE, token)));
        assertInstanceOf(Outcome.Stored.class, write("w", token));
    }

    @Test
    void onceTheNodeIsGoneNothingOfTheInstanceIsAcceptedAndItsPlaceIsFree() {
        enter(OTHER, 2, List.of());
        put("w", 1);
        place("w", OTHER);
        long token = only("w").token();
        expire(OTHER, 2);

        assertInstanceOf(Outcome.Fenced.class, write("w", token));
        assertInstanceOf(
                Outcome.Acknowledged.class, script.run(new PlacementCommand.ForgetInstance(epoch, "w", OTHER, token)));
        place("w", StateScript.NODE);
        assertTrue(only("w").token() > token);
        assertInstanceOf(Outcome.Fenced.class, write("w", token));
        assertInstanceOf(Outcome.Stored.class, write("w", only("w").token()));
    }

    @Test
    void aNodeThatWasGoneAndCameBackHasLostItsPlaceEvenWithTheSameIncarnation() {
        put("w", 1);
        place("w", StateScript.NODE);
        long token = only("w").token();
        expire(StateScript.NODE, 1);
        enter(StateScript.NODE, 1, List.of());

        assertInstanceOf(Outcome.Fenced.class, write("w", token));
        assertTrue(!only("w").isNodeLive(script.map));
    }

    @Test
    void aReportIsOfTheInstanceThatIsPlacedAndComesFromItsNode() {
        put("w", 1);
        place("w", StateScript.NODE);
        long token = only("w").token();

        assertInstanceOf(Outcome.Superseded.class, report("w", token - 1, new Report.Running(0)));
        script.open(OTHER);
        assertInstanceOf(Outcome.Superseded.class, report("w", token, new Report.Running(0)));
        script.open(StateScript.NODE);
        assertInstanceOf(Outcome.Acknowledged.class, report("w", token, new Report.Running(0)));
        assertEquals(Stage.RUNNING, only("w").stage());
        assertEquals(token, only("w").token());
    }

    @Test
    void whatHasFailedKeepsItsPlaceUntilItIsStartedAnew() {
        put("w", 1);
        place("w", StateScript.NODE);
        long token = only("w").token();
        report("w", token, new Report.Running(0));
        report("w", token, new Report.Ended(1, "exit 1"));
        report("w", token, new Report.Failed(1, "too often"));

        assertEquals(Stage.FAILED, only("w").stage());
        assertEquals("too often", only("w").lastFailure());
        assertInstanceOf(Outcome.Fenced.class, write("w", token));
        assertInstanceOf(Outcome.Superseded.class, place("w", StateScript.NODE));
        script.run(new SteerProcess("w", Wish.RESTART, ""));
        assertEquals(List.of(), Processes.placements(script.map, "w"));
        assertInstanceOf(Outcome.Acknowledged.class, place("w", StateScript.NODE));
    }

    @Test
    void aStoppedProcessIsReleasedByItsNodeWithItsStateAndNotPlacedAgain() {
        put("w", 1);
        place("w", StateScript.NODE);
        long token = only("w").token();
        script.run(new SteerProcess("w", Wish.STOP, ""));
        assertInstanceOf(Outcome.Stored.class, write("w", token)); // it may still put its things in order
        report("w", token, new Report.Released(Optional.of(Bytes.utf8("state"))));

        assertEquals(Optional.of(Bytes.utf8("state")), Processes.handedOver(script.map, "w"));
        assertInstanceOf(Outcome.Superseded.class, place("w", StateScript.NODE));
        assertEquals(List.of("process_registered", "process_stopped"), events());
    }

    @Test
    void aDamagedHandOverIsNone() {
        put("w", 1);
        place("w", StateScript.NODE);
        report("w", only("w").token(), new Report.Released(Optional.of(Bytes.utf8("state"))));
        byte[] cell = script.map.cell(SystemKeys.handedOver("w")).orElseThrow().toArray();
        assertEquals("66db68df" + "7374617465", HexFormat.of().formatHex(cell), "the released bytes");
        cell[cell.length - 1] ^= 1;
        script.map.putCell(SystemKeys.handedOver("w"), Bytes.wrap(cell));

        assertEquals(Optional.empty(), Processes.handedOver(script.map, "w"));
    }

    @Test
    void theNameIsFreeAfterADeleteButThePlaceOnlyWhenTheNodeSaysSo() {
        put("w", 1);
        place("w", StateScript.NODE);
        long token = only("w").token();
        assertInstanceOf(Outcome.ProcessDeleted.class, script.run(new ProcessCommand.DeleteProcess("w")));

        assertInstanceOf(Outcome.Fenced.class, write("w", token));
        put("w", 1);
        assertInstanceOf(Outcome.Superseded.class, place("w", StateScript.NODE));
        report("w", token, new Report.Released(Optional.empty()));
        assertInstanceOf(Outcome.Acknowledged.class, place("w", StateScript.NODE));
        assertEquals(new Outcome.ProcessUnknown("v"), script.run(new ProcessCommand.DeleteProcess("v")));
    }

    @Test
    void aMoveNeedsSomewhereToGo() {
        put("w", 1);
        place("w", StateScript.NODE);
        assertInstanceOf(Outcome.ProcessImmovable.class, script.run(new SteerProcess("w", Wish.MIGRATE, "")));
        assertInstanceOf(Outcome.ProcessImmovable.class, script.run(new SteerProcess("w", Wish.MIGRATE, "n9")));
        enter(OTHER, 2, List.of());
        assertInstanceOf(Outcome.ProcessSteered.class, script.run(new SteerProcess("w", Wish.MIGRATE, "")));

        assertTrue(only("w").withdrawn());
        assertEquals(
                StateScript.NODE, Processes.find(script.map, "w").orElseThrow().avoid());
        report("w", only("w").token(), new Report.Released(Optional.empty()));
        place("w", OTHER);
        assertEquals(OTHER, only("w").node());
    }

    private List<String> causes() {
        return ClusterEvents.from(script.map, 0).stream()
                .filter(event -> event.name().startsWith("process_"))
                .map(event -> event.name() + " " + event.correlation())
                .toList();
    }

    /** Whichever node they happen on, and whoever told of them. */
    @Test
    void theEventsOfAProcessFollowFromTheLastRequestThatChangedWhatIsWanted() {
        script.run(Submission.of(new ProcessCommand.PutProcess("w", specification(1)))
                .causedBy("t1"));
        script.run(Submission.of(new ProcessCommand.PutProcess("w", specification(1)))
                .causedBy("same-again"));
        place("w", StateScript.NODE);
        report("w", only("w").token(), new Report.Running(0));
        script.run(Submission.of(new ProcessCommand.DeleteProcess("w")).causedBy("t2"));
        report("w", only("w").token(), new Report.Released(Optional.empty()));
        put("w", 1);

        assertEquals(
                List.of("process_registered t1", "process_started t1", "process_stopped t2", "process_registered "),
                causes());
        assertEquals(Optional.empty(), script.map.cell(SystemKeys.cause("w")));
    }

    @Test
    void nothingIsLeftOfTheCauseOfAProcessThatIsGone() {
        script.run(Submission.of(new ProcessCommand.PutProcess("w", specification(1)))
                .causedBy("t1"));
        script.run(Submission.of(new ProcessCommand.DeleteProcess("w")).causedBy("t2"));
        assertEquals(List.of("process_registered t1", "process_stopped t2"), causes());
        assertEquals(Optional.empty(), script.map.cell(SystemKeys.cause("w")));
    }

    @Test
    void aMoveIsTold() {
        put("w", 1);
        place("w", StateScript.NODE);
        report("w", only("w").token(), new Report.Running(0));
        enter(OTHER, 2, List.of());
        script.run(new SteerProcess("w", Wish.MIGRATE, OTHER));
        report("w", only("w").token(), new Report.Released(Optional.empty()));
        place("w", OTHER);
        script.open(OTHER);
        script.run(new ReportInstance("w", OTHER, only("w").token(), new Report.Running(0)));

        assertEquals(List.of("process_registered", "process_started", "process_migrated"), events());
    }

    @Test
    void recordsAreWrittenByTheirProcessAloneAtTheRevisionItSawAndGoWithIt() {
        put("w", 1);
        put("v", 1);
        place("w", StateScript.NODE);
        place("v", StateScript.NODE);
        Fence own = new Fence(Processes.FENCE, "w", only("w").token());
        Fence foreign = new Fence(Processes.FENCE, "v", only("v").token());
        var claim = new ProcessCommand.PutRecord(
                "w", Key.of("tick-1"), Optional.of(Bytes.utf8("x")), "text/plain", OptionalLong.of(0));

        assertInstanceOf(Outcome.Fenced.class, script.run(claim));
        assertInstanceOf(
                Outcome.Fenced.class, script.run(new Submission(claim, "", Optional.empty(), List.of(foreign))));
        assertInstanceOf(Outcome.Stored.class, script.run(new Submission(claim, "", Optional.empty(), List.of(own))));
        assertInstanceOf(
                Outcome.PreconditionFailed.class,
                script.run(new Submission(claim, "", Optional.empty(), List.of(own))));
        assertEquals(
                "tick-1",
                Processes.records(script.map, "w", "tick", 10).getFirst().key().toString());
        script.run(new ProcessCommand.DeleteProcess("w"));
        assertEquals(List.of(), Processes.records(script.map, "w", "", 10));
    }

    @Test
    void aNewClusterKeepsWhatIsToRunAndDropsWhereItRan() {
        put("w", 1);
        place("w", StateScript.NODE);

        RestoreCleanup.begin(script.map);

        assertTrue(Processes.find(script.map, "w").orElseThrow().run());
        assertEquals(List.of(), Processes.placements(script.map));
    }

    @Test
    void commandsOfAnotherEpochAreRefused() {
        put("w", 1);
        Process process = Processes.find(script.map, "w").orElseThrow();
        long memberEpoch =
                LiveMembers.find(script.map, StateScript.NODE).orElseThrow().memberEpoch();

        assertInstanceOf(
                Outcome.Superseded.class,
                script.run(new PlacementCommand.PlaceInstance(
                        epoch + 1, "w", process.revision(), StateScript.NODE, memberEpoch, StateScript.NODE)));
    }

    @Test
    void processesAreListedInPages() {
        for (String name : List.of("a", "a-b", "b", "c")) {
            put(name, 1);
        }

        assertEquals(List.of("a", "a-b"), names(Processes.list(script.map, "", 2)));
        assertEquals(List.of("a-b", "b", "c"), names(Processes.list(script.map, "a", 10)));
        assertEquals(List.of("c"), names(Processes.list(script.map, "b", 10)));
    }

    private static List<String> names(List<Process> processes) {
        return processes.stream().map(Process::name).toList();
    }
}
