package dev.parley.coordination.process;

import dev.parley.store.command.Command;
import dev.parley.store.command.EntryCodec;
import dev.parley.store.command.JobCommand;
import dev.parley.store.command.LivenessCommand;
import dev.parley.store.command.LockCommand;
import dev.parley.store.command.MemberCommand;
import dev.parley.store.command.PlacementCommand;
import dev.parley.store.command.PlacementCommand.ReportInstance.Report;
import dev.parley.store.command.ProcessCommand;
import dev.parley.store.command.ProcessCommand.SteerProcess.Wish;
import dev.parley.store.command.ProcessSpecification;
import dev.parley.store.command.RestartPolicy;
import dev.parley.store.command.WorkerCommand;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.LockName;
import dev.parley.store.view.ClusterState;
import dev.parley.store.view.LiveMembers;
import dev.parley.store.view.Locks;
import dev.parley.store.view.Processes;
import dev.parley.store.view.Processes.Placement;
import dev.parley.store.view.Workers;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;

/** Applies seeded random commands of users and nodes to a cluster. The test plays the leader, which places the processes. */
final class RandomProcessHistory {
    private static final List<String> NODES = List.of("n1", "n2", "n3");
    private static final int NAMES = 30;

    final SteppedCluster cluster = new SteppedCluster(EntryCodec.FORMAT_LEVEL, () -> 1_000, submission -> {});
    private final Random random;

    RandomProcessHistory(Random random) {
        this.random = random;
        cluster.submit(new MemberCommand.RegisterMember("n3", new UUID(7, 1), "http://n3", EntryCodec.FORMAT_LEVEL));
        NODES.forEach(this::enter);
    }

    void step() {
        String name = "p" + random.nextInt(NAMES);
        int choice = random.nextInt(100);
        if (choice < 20) {
            cluster.submit(new ProcessCommand.PutProcess(name, specification()));
        } else if (choice < 25) {
            cluster.submit(new ProcessCommand.UpdateProcess(name, specification()));
        } else if (choice < 30) {
            cluster.submit(new ProcessCommand.DeleteProcess(name));
        } else if (choice < 40) {
            cluster.submit(new ProcessCommand.SteerProcess(name, oneOf(List.of(Wish.values())), ""));
        } else if (choice < 44) {
            cluster.submit(new JobCommand.RequestRun(name));
        } else if (choice < 48) {
            Workers.all(cluster.state())
                    .forEach(worker -> cluster.submit(new WorkerCommand.RetireWorker(worker.name(), worker.token())));
        } else if (choice < 50) {
            changeMembers(oneOf(NODES));
        } else if (choice < 52) {
            cluster.submit(new Command.Compact(Math.max(1, ClusterState.revision(cluster.state()))));
        } else if (choice < 53) {
            writeKeys(random.nextInt(100));
        } else if (choice < 60) {
            toggleLock(new LockName(LockName.Kind.LOCK, name));
        } else {
            Processes.placements(cluster.state(), name).forEach(this::report);
        }
    }

    private ProcessSpecification specification() {
        return new ProcessSpecification(
                oneOf(List.of("k", Kinds.CRON)),
                "{\"a\":" + random.nextInt(2) + "}",
                RestartPolicy.PERMANENT,
                0,
                1_000,
                oneOf(List.of(1, 1, 2, ProcessSpecification.EVERY_NODE)),
                oneOf(List.of(List.of(), List.of(), List.of("gpu=yes"))),
                false,
                1_000,
                1_000,
                List.of(),
                Map.of(),
                ProcessSpecification.OnLimit.RETRY);
    }

    private void changeMembers(String node) {
        if (random.nextBoolean()) {
            enter(node);
        } else {
            LiveMembers.find(cluster.state(), node)
                    .ifPresent(member -> cluster.submit(
                            new LivenessCommand.Leave(node, member.incarnation(), LivenessCommand.Origin.NONE)));
        }
        cluster.lead("n1");
    }

    private void enter(String node) {
        List<String> labels = random.nextBoolean() ? List.of("gpu=yes") : List.of();
        cluster.submit(new LivenessCommand.Enter(
                node, new UUID(6, random.nextLong()), "1", labels, 1, LivenessCommand.Origin.NONE));
        long memberEpoch = LiveMembers.find(cluster.state(), node).orElseThrow().memberEpoch();
        cluster.submit(new PlacementCommand.AnnounceAbilities(node, memberEpoch, List.of("kind:k", "kind:cron")));
        cluster.lead("n1");
    }

    private void toggleLock(LockName name) {
        var lease = new Command.LeaseChoice.Own(Duration.ofHours(1));
        cluster.submit(Locks.find(cluster.state(), name)
                .flatMap(lock -> lock.holders().stream().findFirst())
                .<Command>map(holder -> new LockCommand.Release(name, holder.token()))
                .orElseGet(() -> new LockCommand.Acquire(name, "owner", lease, 1, 1, Bytes.EMPTY, true)));
    }

    private void writeKeys(int count) {
        for (int i = 0; i < count; i++) {
            cluster.submit(new Command.Put(
                    Key.of("s/p1"), Bytes.utf8("x"), "", new Command.LeaseChoice.None(), Command.Precondition.NONE));
        }
    }

    private void report(Placement placement) {
        cluster.writeFrom(placement.node());
        if (random.nextInt(5) == 0) {
            cluster.submit(new WorkerCommand.BeginWorker(
                    placement.name(), placement.token(), placement.workerToken(), "http://service"));
            return;
        }
        Report report = oneOf(List.of(
                new Report.Running(0),
                new Report.Running(1),
                new Report.Ended(1, "ended"),
                new Report.Finished(0),
                new Report.Failed(0, "failed"),
                new Report.Released(Optional.empty())));
        cluster.submit(
                new PlacementCommand.ReportInstance(placement.name(), placement.node(), placement.token(), report));
    }

    private <T> T oneOf(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
