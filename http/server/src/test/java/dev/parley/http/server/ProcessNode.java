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
import dev.parley.coordination.process.kind.ProcessFactory;
import dev.parley.http.api.process.ProcessService;
import dev.parley.store.command.LivenessCommand;
import dev.parley.store.command.Submission;
import dev.parley.store.replica.SingleNode;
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
    private final Kinds kinds =
            InstalledKinds.with(List.of(InstalledKinds.of(new Crashing()), InstalledKinds.of(new Remembering())));
    private final ProcessAgent agent;
    private final Placer placer;
    private final Supervisor host;
    private final TestServer server;
    private boolean runs;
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
        placer = new Placer(node.replica(), members -> Set.of(), System::nanoTime);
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

    /** Stands in for the schedule: remembers two runs and does nothing else. */
    private static final class Remembering implements ProcessFactory {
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
            return () -> {
                remember(instance, "2026-03-01T12:00:00Z", "done", "exit status 0");
                remember(instance, "2026-03-01T12:00:01Z", "claimed", "");
                while (!instance.isStopping()) {
                    instance.pause(Duration.ofMinutes(1));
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
