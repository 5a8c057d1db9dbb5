package dev.parley.coordination.process;

import static org.awaitility.Awaitility.await;

import dev.parley.store.command.Command;
import dev.parley.store.command.LivenessCommand;
import dev.parley.store.command.PlacementCommand.ReportInstance;
import dev.parley.store.command.PlacementCommand.ReportInstance.Report;
import dev.parley.store.command.ProcessCommand;
import dev.parley.store.command.ProcessCommand.SteerProcess.Wish;
import dev.parley.store.command.ProcessSpecification;
import dev.parley.store.command.RestartPolicy;
import dev.parley.store.command.Submission;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.replica.Replica;
import dev.parley.store.replica.SingleNode;
import dev.parley.store.storage.StateView;
import dev.parley.store.view.Processes;
import dev.parley.store.view.Processes.Placement;
import dev.parley.store.view.Processes.Stage;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

final class PlacerTest {
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    /** A node whose next wait for a change ends without one, after which a command is applied at once. */
    private record Paused(Replica node, SynchronousQueue<Command> duringPause) implements Replica {
        @Override
        public Registration awaitFirstChange(
                Keyspace keyspace, KeyRange range, long since, Duration timeout, Consumer<Change> answered) {
            Optional<Command> command = Optional.ofNullable(duringPause.poll());
            if (command.isEmpty()) {
                return node.awaitFirstChange(keyspace, range, since, timeout, answered);
            }
            node.submit(Submission.of(command.get()), PATIENCE);
            answered.accept(new Change(false, since));
            return Registration.NONE;
        }

        @Override
        public void submit(Submission submission, Duration timeout, Consumer<Result> answered) {
            node.submit(submission, timeout, answered);
        }

        @Override
        public void read(boolean stale, long revisionMin, Duration timeout, Consumer<Reading> answered) {
            node.read(stale, revisionMin, timeout, answered);
        }

        @Override
        public Optional<StateView> view() {
            return node.view();
        }

        @Override
        public Status status() {
            return node.status();
        }
    }

    @Test
    @Tag("slow")
    void aRestartThatComesDuringThePauseBetweenTwoLooksIsSeen() throws InterruptedException {
        SynchronousQueue<Command> duringPause = new SynchronousQueue<>();
        try (SingleNode node = SingleNode.start();
                Placer placer =
                        new Placer(new Paused(node.replica(), duringPause), members -> Set.of(), System::nanoTime)) {
            node.useNewestFormat();
            await().atMost(PATIENCE).until(() -> node.replica().status().leader());
            submit(
                    node,
                    new LivenessCommand.Enter("n1", new UUID(1, 1), "1", List.of(), 1, LivenessCommand.Origin.NONE));
            TestProcesses.announce(node, "n1", "kind:k");
            submit(node, new ProcessCommand.PutProcess("p", specification()));
            placer.start();
            Placement first = awaitPlaced(node, 0);
            submit(node, new ReportInstance("p", "n1", first.token(), new Report.Finished(0)));
            awaitRest(node);

            duringPause.offer(
                    new ProcessCommand.SteerProcess("p", Wish.RESTART, ""), PATIENCE.toSeconds(), TimeUnit.SECONDS);

            awaitPlaced(node, first.token());
        }
    }

    private static void submit(SingleNode node, Command command) {
        node.replica().submit(Submission.of(command), PATIENCE);
    }

    private static Placement awaitPlaced(SingleNode node, long afterToken) {
        return await().atMost(PATIENCE)
                .until(() -> placement(node), found -> found.filter(each -> each.token() > afterToken)
                        .filter(each -> each.stage() == Stage.PLACED)
                        .isPresent())
                .orElseThrow();
    }

    /** Until the placer has seen the newest event, so that it has no other reason to look again. */
    private static void awaitRest(SingleNode node) {
        long[] seen = {node.replica().status().appliedIndex()};
        await().during(Duration.ofMillis(500)).atMost(PATIENCE).until(() -> {
            long before = seen[0];
            seen[0] = node.replica().status().appliedIndex();
            return before == seen[0];
        });
    }

    private static Optional<Placement> placement(SingleNode node) {
        try (StateView view = node.replica().view().orElseThrow()) {
            return Processes.placement(view, "p", "n1");
        }
    }

    private static ProcessSpecification specification() {
        return new ProcessSpecification(
                "k", "{}", RestartPolicy.PERMANENT, 5, 1_000, 1, List.of(), false, 1_000, 1_000, List.of(), Map.of());
    }
}
