package dev.parley.http.server;

import dev.parley.coordination.process.Effects;
import dev.parley.coordination.process.Kind;
import dev.parley.coordination.process.Kinds;
import dev.parley.coordination.process.Placer;
import dev.parley.coordination.process.ProcessAgent;
import dev.parley.coordination.process.ProcessHost;
import dev.parley.coordination.process.host.OutputConfig;
import dev.parley.coordination.process.host.Supervisor;
import dev.parley.coordination.process.kind.InstalledKinds;
import dev.parley.coordination.process.kind.PeriodicWork;
import dev.parley.coordination.process.kind.ProcessFactory;
import dev.parley.http.api.process.ProcessService;
import dev.parley.store.command.Command;
import dev.parley.store.command.EntryCodec;
import dev.parley.store.command.LivenessCommand;
import dev.parley.store.command.MemberCommand;
import dev.parley.store.command.PlacementCommand;
import dev.parley.store.command.Submission;
import dev.parley.store.replica.SingleNode;
import dev.parley.store.storage.StateView;
import dev.parley.store.view.LiveMembers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import org.awaitility.Awaitility;

/** A cluster of one node in memory that runs processes, with an HTTP server. */
public final class ProcessNode implements AutoCloseable, ProcessService {
    private final SingleNode node = SingleNode.start();
    private final Kinds kinds = InstalledKinds.with(List.of(
            InstalledKinds.of(new Crashing()),
            InstalledKinds.of(new Printing()),
            InstalledKinds.of(new Remembering())));
    private final ProcessAgent agent;
    private final Placer placer;
    private final Supervisor host;
    private final TestServer server;
    private boolean runs;
    private volatile boolean inRun;
    public final Set<String> draining = ConcurrentHashMap.newKeySet();
    public final Set<String> halts = ConcurrentHashMap.newKeySet();

    public ProcessNode(Path output) {
        agent = new ProcessAgent("n1", node.replica(), () -> Duration.ofSeconds(60), System::nanoTime, halts::add);
        host = new Supervisor(new Supervisor.Parts(
                kinds,
                agent,
                new OutputConfig(output, 1 << 20, 2),
                System::nanoTime,
                System::currentTimeMillis,
                Duration.ofSeconds(5),
                halts::add));
        placer = new Placer(node.replica(), this::draining, System::nanoTime);
        server = TestServer.listen(node.replica(), this);
        node.replica().seekLeadership(true);
    }

    /** Begins to run processes. Before, every process is pending. */
    public void run() {
        var enter = new LivenessCommand.Enter(
                "n1", new UUID(1, 2), "1", List.of("disk=ssd"), 1, LivenessCommand.Origin.NONE);
        await(() -> node.replica().status().leader());
        node.replica().submit(Submission.of(enter), Duration.ofSeconds(30));
        agent.start(host);
        placer.start();
        runs = true;
    }

    public void useNewestFormat() {
        node.useNewestFormat();
    }

    /** Adds a member that announces this ability, and never runs anything. */
    public void addMember(String name, String ability) {
        node.useNewestFormat();
        submit(new MemberCommand.RegisterMember(
                name, UUID.randomUUID(), "http://127.0.0.1:" + server.port(), EntryCodec.FORMAT_LEVEL));
        submit(new LivenessCommand.Enter(name, UUID.randomUUID(), "1", List.of(), 1, LivenessCommand.Origin.NONE));
        try (StateView view = node.replica().view().orElseThrow()) {
            long memberEpoch = LiveMembers.find(view, name).orElseThrow().memberEpoch();
            submit(new PlacementCommand.AnnounceAbilities(name, memberEpoch, List.of(ability)));
        }
    }

    private void submit(Command command) {
        node.replica().submit(Submission.of(command), Duration.ofSeconds(30));
    }

    @Override
    public Set<String> draining(List<LiveMembers.LiveMember> members) {
        return Set.copyOf(draining);
    }

    /** While a job is in a run, an update does not stop its instance. */
    public void setInRun(boolean inRun) {
        this.inRun = inRun;
    }

    public static void await(BooleanSupplier condition) {
        Awaitility.await()
                .atMost(Duration.ofSeconds(60))
                .pollInterval(Duration.ofMillis(5))
                .until(condition::getAsBoolean);
    }

    public TestServer server() {
        return server;
    }

    @Override
    public Kinds kinds() {
        return kinds;
    }

    @Override
    public Optional<ProcessHost> host() {
        return Optional.of(host);
    }

    @Override
    public void close() {
        if (runs) {
            agent.close();
            placer.close();
        }
        host.close();
        server.close();
        node.close();
    }

    /** A process that prints a line and fails. */
    private static final class Crashing implements ProcessFactory {
        @Override
        public String kind() {
            return "crashing";
        }

        @Override
        public List<Kind.Fault> faults(String argumentsJson) {
            return List.of();
        }

        @Override
        public Work create(Instance instance) {
            return () -> {
                instance.say("about to crash");
                throw new IllegalStateException("crashed on purpose");
            };
        }
    }

    /** A process that prints lines until it is stopped. */
    private static final class Printing implements ProcessFactory {
        @Override
        public String kind() {
            return "printing";
        }

        @Override
        public List<Kind.Fault> faults(String argumentsJson) {
            return List.of();
        }

        @Override
        public Work create(Instance instance) {
            return () -> {
                while (!instance.isStopping()) {
                    instance.say("another line");
                    instance.pause(Duration.ofNanos(100_000));
                }
            };
        }
    }

    /** Stands in for the schedule: remembers two runs and does nothing else. */
    private final class Remembering implements ProcessFactory {
        @Override
        public String kind() {
            return "cron";
        }

        @Override
        public List<Kind.Fault> faults(String argumentsJson) {
            return List.of();
        }

        @Override
        public Work create(Instance instance) {
            return new PeriodicWork() {
                @Override
                public void run() {
                    remember(instance, "2026-03-01T12:00:00Z", "done", "exit status 0");
                    remember(instance, "2026-03-01T12:00:01Z", "claimed", "");
                    while (!instance.isStopping()) {
                        instance.pause(Duration.ofMinutes(1));
                    }
                }

                @Override
                public boolean quiesce() {
                    return !inRun;
                }
            };
        }

        private static void remember(Instance instance, String at, String state, String result) {
            String record = "{\"at\":\"" + at + "\",\"state\":\"" + state
                    + "\",\"claim\":\"c\",\"attempt\":1,\"token\":7,\"node\":\"n1\",\"result\":\"" + result + "\"}";
            instance.effects()
                    .write(Effects.Write.of(
                            Effects.Area.RECORDS, "tick/" + at, record.getBytes(StandardCharsets.UTF_8)));
        }
    }
}
