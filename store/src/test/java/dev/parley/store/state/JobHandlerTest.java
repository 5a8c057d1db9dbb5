package dev.parley.store.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.store.command.EntryCodec;
import dev.parley.store.command.JobCommand;
import dev.parley.store.command.LeaderCommand;
import dev.parley.store.command.LivenessCommand;
import dev.parley.store.command.Outcome;
import dev.parley.store.command.PlacementCommand;
import dev.parley.store.command.ProcessCommand;
import dev.parley.store.command.ProcessSpecification;
import dev.parley.store.command.RestartPolicy;
import dev.parley.store.command.Submission;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.view.ClusterEvents;
import dev.parley.store.view.JobStatus;
import dev.parley.store.view.LiveMembers;
import dev.parley.store.view.Processes;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class JobHandlerTest {
    private static final Bytes JSON = Bytes.utf8("{}");

    private final StateScript script = new StateScript();
    private final long epoch = script.leadUpgraded();
    private final long token;

    JobHandlerTest() {
        String node = StateScript.NODE;
        script.run(new LivenessCommand.Enter(node, new UUID(5, 1), "1", List.of(), 1, LivenessCommand.Origin.NONE));
        script.run(new ProcessCommand.PutProcess("job", specification("{}")));
        long memberEpoch = LiveMembers.find(script.map, node).orElseThrow().memberEpoch();
        script.run(new PlacementCommand.PlaceInstance(epoch, "job", script.revision(), node, memberEpoch, node));
        token = Processes.placements(script.map, "job").getFirst().token();
    }

    private static ProcessSpecification specification(String arguments) {
        return new ProcessSpecification(
                "cron",
                arguments,
                RestartPolicy.PERMANENT,
                5,
                10_000,
                1,
                List.of(),
                false,
                1,
                1,
                List.of(),
                Map.of(),
                ProcessSpecification.OnLimit.DEFAULT);
    }

    private Outcome fenced(long fence, JobCommand command) {
        return script.run(new Submission(
                command, "", Optional.empty(), List.of(new Submission.Fence(Processes.FENCE, "job", fence))));
    }

    private static JobCommand finish(int run, boolean succeeded) {
        return new JobCommand.FinishRun("job", Key.of("tick/" + run), JSON, 0, run, succeeded, "result " + run);
    }

    private Outcome claim(long fence, String id) {
        return fenced(fence, new JobCommand.ClaimRequestedRun("job", Key.of(id), JSON));
    }

    private JobStatus status() {
        return JobStatus.of(script.map, "job");
    }

    private List<String> events() {
        return ClusterEvents.from(script.map, 0).stream()
                .filter(event -> event.name().startsWith("process_run_"))
                .flatMap(event -> event.data().stream()
                        .filter(field -> field.name().equals("failures"))
                        .map(field -> event.name() + " " + field.value()))
                .toList();
    }

    @Test
    void theFirstFailureAnHourlyReminderAndTheRecoveryAreEvents() {
        fenced(token, finish(1, true));
        fenced(token, finish(2, false));
        fenced(token, finish(3, false));
        script.clockMillis += Duration.ofHours(1).toMillis();
        fenced(token, finish(4, false));
        fenced(token, finish(5, false));
        fenced(token, finish(6, true));
        fenced(token, finish(7, true));
        fenced(token, finish(8, false));

        assertEquals(
                List.of(
                        "process_run_failed 1",
                        "process_run_failed 3",
                        "process_run_recovered 4",
                        "process_run_failed 1"),
                events());
    }

    @Test
    void anOlderJobIsAccountableFromTheFirstTickAfterTheUpgrade() {
        tickLater();
        assertEquals(0, status().activeSinceMillis());

        script.run(new LeaderCommand.RaiseFormatLevel(epoch, EntryCodec.LEVEL_OF_MISSED_RUNS));
        tickLater();
        long firstTick = script.clockMillis;
        tickLater();
        assertEquals(firstTick, status().activeSinceMillis());
    }

    @Test
    void stepsOfOneCountFromTheFirstTickAtTheirLevel() {
        script.run(new LeaderCommand.RaiseFormatLevel(epoch, EntryCodec.LEVEL_OF_SAFE_DEFAULTS - 1));
        tickLater();
        assertEquals(Optional.empty(), JobStatus.stepsOfOneSinceMillis(script.map));

        script.run(new LeaderCommand.RaiseFormatLevel(epoch, EntryCodec.LEVEL_OF_SAFE_DEFAULTS));
        tickLater();
        long firstTick = script.clockMillis;
        tickLater();
        assertEquals(Optional.of(firstTick), JobStatus.stepsOfOneSinceMillis(script.map));
    }

    private void tickLater() {
        script.clockMillis += 1_000;
        script.run(new LeaderCommand.Tick(epoch, script.clockMillis));
    }

    @Test
    void aRepeatedOrUnfencedResultChangesNothing() {
        fenced(token, finish(1, false));
        JobStatus before = status();

        assertInstanceOf(Outcome.PreconditionFailed.class, fenced(token, finish(1, false)));
        assertInstanceOf(Outcome.Fenced.class, fenced(token - 1, finish(2, true)));
        assertInstanceOf(Outcome.Fenced.class, script.run(finish(2, true)));
        assertEquals(before, status());
    }

    @Test
    void waitingRequestsShareOneRunThatOnlyTheCurrentInstanceCanClaim() {
        script.run(new JobCommand.RequestRun("job"));
        script.run(new JobCommand.RequestRun("job"));

        assertInstanceOf(Outcome.Fenced.class, claim(token - 1, "a"));
        assertInstanceOf(Outcome.Stored.class, claim(token, "a"));
        assertInstanceOf(Outcome.PreconditionFailed.class, claim(token, "b"));

        script.run(new JobCommand.RequestRun("job"));
        assertInstanceOf(Outcome.PreconditionFailed.class, claim(token, "a"));
        assertTrue(status().runRequested(), "a repeated claim must not consume the next request");
    }

    @Test
    void theRequestedRunsOfFewAndOfManyJobsAreFound() {
        for (String name : List.of("requested.1", "requested-elsewhere")) {
            script.run(new ProcessCommand.PutProcess(name, specification("{}")));
            script.run(new JobCommand.RequestRun(name));
        }
        for (int others : new int[] {0, 5_000}) {
            Set<String> jobs = Stream.concat(
                            Stream.of("job", "requested.1"),
                            IntStream.range(0, others).mapToObj(i -> "other" + i))
                    .collect(Collectors.toSet());

            assertEquals(Set.of("requested.1"), JobStatus.withRequestedRun(script.map, jobs));
        }
    }

    @Test
    void aStopCancelsTheRequestAndADeletionForgetsTheStatus() {
        fenced(token, finish(1, false));
        script.run(new JobCommand.RequestRun("job"));
        script.run(new ProcessCommand.SteerProcess("job", ProcessCommand.SteerProcess.Wish.STOP, ""));

        assertFalse(status().runRequested());
        assertEquals(new Outcome.RunRefused("job", true), script.run(new JobCommand.RequestRun("job")));

        script.run(new ProcessCommand.DeleteProcess("job"));
        assertEquals(JobStatus.INITIAL, status());
    }

    @Test
    void onlyAChangeOfTheArgumentsMovesTheStartOfTheSchedule() {
        script.run(new ProcessCommand.UpdateProcess("job", specification("{}")));
        assertEquals(0, status().changedAtMillis());

        long before = script.clockMillis;
        script.run(new ProcessCommand.UpdateProcess("job", specification("{\"history\":1}")));
        assertTrue(status().changedAtMillis() >= before);
    }

    @Test
    void aRunThatIsRequestedAfterAnUpdateIsLeftToTheNewInstance() {
        script.run(new ProcessCommand.UpdateProcess("job", specification("{\"history\":1}")));
        script.run(new JobCommand.RequestRun("job"));

        assertInstanceOf(Outcome.PreconditionFailed.class, claim(token, "a"));
        assertTrue(status().runRequested());
    }
}
