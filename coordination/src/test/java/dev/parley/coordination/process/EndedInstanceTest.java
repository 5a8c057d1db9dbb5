package dev.parley.coordination.process;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.parley.coordination.process.ProcessHost.Change;
import dev.parley.coordination.process.ProcessStatus.State;
import dev.parley.coordination.process.host.OutputConfig;
import dev.parley.coordination.process.host.Supervisor;
import dev.parley.store.command.Command;
import dev.parley.store.command.LivenessCommand;
import dev.parley.store.command.ProcessCommand;
import dev.parley.store.command.ProcessSpecification;
import dev.parley.store.command.RestartPolicy;
import dev.parley.store.command.Submission;
import dev.parley.store.replica.SingleNode;
import dev.parley.store.storage.StateView;
import dev.parley.store.view.Processes;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** The agent and the supervisor together: what has ended for good runs no second time, however late the agent hears of its end. */
final class EndedInstanceTest {
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    private final SingleNode node = SingleNode.start();
    private final ProcessAgent agent =
            new ProcessAgent("n1", node.replica(), () -> PATIENCE, System::nanoTime, why -> {});
    private final Placer placer = new Placer(node.replica(), members -> Set.of(), System::nanoTime);
    private final List<String> starts = new CopyOnWriteArrayList<>();
    private final CompletableFuture<InstanceExit> exitOfJob = new CompletableFuture<>();
    private final CompletableFuture<Void> endIsHeldBack = new CompletableFuture<>();
    private final CompletableFuture<Void> endMayPass = new CompletableFuture<>();

    @BeforeEach
    void begin(@TempDir Path directory) {
        node.replica().seekLeadership(true);
        await().atMost(PATIENCE).until(() -> node.replica().status().leader());
        submit(new LivenessCommand.Enter("n1", new UUID(1, 1), "1", List.of(), 1, LivenessCommand.Origin.NONE));
        agent.start(new Supervisor(new Supervisor.Parts(
                TestProcesses.only(new CountedKind()),
                this::holdBackTheEnd,
                new OutputConfig(directory, 1 << 20, 2),
                System::nanoTime,
                System::currentTimeMillis,
                PATIENCE,
                why -> {})));
        placer.start();
    }

    @AfterEach
    void end() {
        endMayPass.complete(null);
        agent.close();
        placer.close();
        node.close();
    }

    private void holdBackTheEnd(String name, long token, Change change) {
        if (change instanceof ProcessHost.Finished || change instanceof ProcessHost.Failed) {
            endIsHeldBack.complete(null);
            endMayPass.join();
        }
        agent.changed(name, token, change);
    }

    static Stream<Arguments> ends() {
        return Stream.of(
                Arguments.of(new InstanceExit.Finished(), State.STOPPED),
                Arguments.of(new InstanceExit.Failed("crashed"), State.FAILED));
    }

    @ParameterizedTest
    @MethodSource("ends")
    void aJobRunsOnce(InstanceExit exit, State last) {
        exitOfJob.complete(exit);
        register("job");
        await().atMost(PATIENCE).until(endIsHeldBack::isDone);

        // Each of these makes the agent compare what runs with what is placed, and the second shows that the first
        // comparison is over.
        for (String other : List.of("first", "second")) {
            register(other);
            awaitState(other, State.RUNNING);
        }
        endMayPass.complete(null);

        awaitState("job", last);
        assertEquals(List.of("job", "first", "second"), starts);
    }

    private void register(String name) {
        submit(new ProcessCommand.PutProcess(
                name,
                new ProcessSpecification(
                        "counted",
                        "{}",
                        RestartPolicy.TEMPORARY,
                        5,
                        1_000,
                        1,
                        List.of(),
                        false,
                        PATIENCE.toMillis(),
                        1_000,
                        List.of(),
                        Map.of())));
    }

    private void submit(Command command) {
        node.replica().submit(Submission.of(command), PATIENCE);
    }

    private void awaitState(String name, State state) {
        await().atMost(PATIENCE).until(() -> {
            try (StateView view = node.replica().view().orElseThrow()) {
                return ProcessStatus.of(view, Processes.find(view, name).orElseThrow())
                                .state()
                        == state;
            }
        });
    }

    private final class CountedKind implements Kind {
        @Override
        public String name() {
            return "counted";
        }

        @Override
        public List<Fault> faults(String argumentsJson) {
            return List.of();
        }

        @Override
        public RunningProcess start(Assignment assignment, Effects effects, LogSink output) {
            starts.add(assignment.name());
            return new Ending(assignment.name().equals("job") ? exitOfJob : new CompletableFuture<>());
        }
    }

    private record Ending(CompletableFuture<InstanceExit> end) implements RunningProcess {
        @Override
        public CompletionStage<InstanceExit> exit() {
            return end;
        }

        @Override
        public Optional<byte[]> stop(Duration within) {
            kill();
            return Optional.empty();
        }

        @Override
        public void kill() {
            end.complete(new InstanceExit.Finished());
        }
    }
}
