package dev.parley.http.cli;

import dev.parley.http.cli.bench.Bench;
import dev.parley.http.cli.bench.BenchPlan;
import dev.parley.http.cli.bench.BenchPlan.Protocol;
import dev.parley.http.cli.bench.BenchPlan.Workload;
import dev.parley.http.cli.bench.BenchReport;
import dev.parley.http.cli.bench.Comparison;
import dev.parley.http.cli.bench.Comparison.Load;
import dev.parley.http.cli.bench.ZooKeeperLoad;
import dev.parley.http.cli.console.CommandFailure;
import dev.parley.http.cli.console.ExitCode;
import dev.parley.http.cli.console.Terminal;
import dev.parley.http.cli.output.ProgressLine;
import dev.parley.http.node.FreePorts;
import dev.parley.http.node.config.Units;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code parley bench compare}: the same load on Parley and on etcd, in turn. */
@Command(
        name = "compare",
        description = "Starts three nodes of Parley and three members of etcd on this machine, puts the same load on"
                + " them in turn, over HTTP and by gRPC, with all connections to one node, and prints how many times as"
                + " fast Parley is. Then it compares puts and gets with those of the ZooKeeper that the nodes of Parley"
                + " have, setData and getData after a sync. Run nothing else meanwhile.")
final class CompareCommand implements Runnable {
    private static final int MEMBERS = 3;
    private static final int VALUE_BYTES = 128;
    private static final int LINES_PER_BULK = 1_000;
    private static final int BULK_CONNECTIONS = 4;
    private static final int STREAMS = 100;
    private static final int LOCK_CONNECTIONS = 64;
    private static final int FILL_CONNECTIONS = 64;
    private static final int ZOOKEEPER_CONNECTIONS = 64;
    private static final Duration FILL_WITHIN = Duration.ofMinutes(10);

    private final Terminal terminal;

    @Option(names = "--etcd", paramLabel = "<program>", description = "Default: ${DEFAULT-VALUE}")
    private String etcd = "etcd";

    @Option(
            names = "--connections",
            split = ",",
            paramLabel = "<count>",
            description = "Requests under way at once, of each put and get, with commas. Default: 1,64,256")
    private List<Integer> connections = List.of(1, 64, 256);

    @Option(names = "--rounds", paramLabel = "<count>", description = "1 to 100. Default: ${DEFAULT-VALUE}")
    private int rounds = 3;

    @Option(
            names = "--window",
            paramLabel = "<duration>",
            description = "How long each store is measured in a round. Default: ${DEFAULT-VALUE}")
    private String window = "8s";

    @Option(
            names = "--warmup",
            paramLabel = "<duration>",
            description = "Of each store, for puts and again for gets, over HTTP and again by gRPC. Default:"
                    + " ${DEFAULT-VALUE}")
    private String warmup = "60s";

    @Option(names = "--keys", paramLabel = "<count>", description = "Drawn at random. Default: ${DEFAULT-VALUE}")
    private int keys = 100_000;

    @Option(
            names = "--port",
            paramLabel = "<port>",
            description = "Of the first node of Parley, as for parley cluster. Default: ${DEFAULT-VALUE}")
    private int port = 7171;

    @Option(
            names = "--data",
            paramLabel = "<path>",
            description = "Where both keep their data while they run. Default: the current directory")
    private Path data = Path.of(".");

    @Spec
    private CommandSpec spec = CommandSpec.create();

    CompareCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public void run() {
        if (rounds < 1 || rounds > 100) {
            throw wrong("--rounds must be from 1 to 100, was " + rounds);
        }
        if (connections.stream().anyMatch(count -> count < 1 || count > 20_000)) {
            throw wrong("--connections must be from 1 to 20000, was " + connections);
        }
        Duration measured = length("--window", window);
        Duration warm = length("--warmup", warmup);
        Path directory = temporaryDirectory();
        boolean isChosen = spec.commandLine().getParseResult().hasMatchedOption("--port");
        int first = isChosen ? port : new FreePorts(FreePorts.HOST).row(port, MEMBERS);
        try (var parley = LocalNodes.start(MEMBERS, first, directory.resolve("parley"));
                var other = LocalEtcd.start(etcd, MEMBERS, directory.resolve("etcd"))) {
            BenchPlan ours = plan(Protocol.PARLEY, parley.address(), measured);
            BenchPlan theirs = plan(Protocol.ETCD, other.address(), measured);
            warmUp(List.of(ours, theirs), warm);
            terminal.out().println(Comparison.heading("parley", "etcd"));
            for (Load load : loads()) {
                terminal.out()
                        .println(Comparison.measure(load, rounds, window(ours), window(theirs))
                                .text());
                terminal.out().flush();
            }
            compareWithZooKeeper(ours, parley.zookeeper(), parley.secret());
        } finally {
            delete(directory);
        }
    }

    private void warmUp(List<BenchPlan> stores, Duration warm) {
        try (var progress = new ProgressLine(terminal)) {
            progress.time("warming up", warm.multipliedBy(4L * stores.size()));
            for (BenchPlan plan : stores) {
                run(plan.with(Workload.FILL, FILL_CONNECTIONS, FILL_WITHIN));
                for (BenchPlan form : List.of(plan, plan.by(Protocol.GRPC))) {
                    run(form.with(Workload.PUT, FILL_CONNECTIONS, warm));
                    run(form.with(Workload.GET, FILL_CONNECTIONS, warm));
                }
            }
        }
    }

    /** Nobody else uses the ensemble at that time. */
    private void compareWithZooKeeper(BenchPlan ours, InetSocketAddress server, String secret) {
        BenchPlan theirs = plan(Protocol.PARLEY, server, ours.duration());
        ZooKeeperLoad.run(theirs.with(Workload.FILL, FILL_CONNECTIONS, FILL_WITHIN), secret, System::nanoTime);
        terminal.out().println(Comparison.heading("parley", "zookeeper"));
        for (Workload workload : List.of(Workload.PUT, Workload.GET)) {
            Comparison comparison = Comparison.measure(
                    new Load(workload, ZOOKEEPER_CONNECTIONS),
                    rounds,
                    window(ours),
                    load -> ZooKeeperLoad.run(
                            theirs.with(load.workload(), load.connections(), theirs.duration()),
                            secret,
                            System::nanoTime));
            terminal.out().println(comparison.text());
            terminal.out().flush();
        }
    }

    private List<Load> loads() {
        List<Load> loads = new ArrayList<>();
        for (Workload workload : List.of(Workload.PUT, Workload.GET)) {
            connections.forEach(count -> loads.add(new Load(workload, count)));
            connections.forEach(count -> loads.add(new Load(workload, count, true)));
        }
        loads.add(new Load(Workload.BULK, BULK_CONNECTIONS));
        loads.add(new Load(Workload.EVENTS, STREAMS));
        loads.add(new Load(Workload.LOCK, LOCK_CONNECTIONS));
        return loads;
    }

    private BenchPlan plan(Protocol protocol, InetSocketAddress target, Duration measured) {
        return new BenchPlan(
                List.of(target),
                protocol,
                Workload.PUT,
                FILL_CONNECTIONS,
                measured,
                Duration.ZERO,
                keys,
                VALUE_BYTES,
                0,
                LINES_PER_BULK,
                1);
    }

    private static Function<Load, BenchReport> window(BenchPlan plan) {
        return load -> {
            QuietStores.await(plan.duration());
            return run(plan.by(load.byGrpc() ? Protocol.GRPC : plan.protocol())
                    .with(load.workload(), load.connections(), plan.duration()));
        };
    }

    private static BenchReport run(BenchPlan plan) {
        return Bench.run(plan, 1, System::nanoTime);
    }

    private Duration length(String flag, String text) {
        return Units.duration(text)
                .orElseThrow(() -> wrong(flag + " must be a whole number and a unit, such as 10s, was " + text));
    }

    private ParameterException wrong(String sentence) {
        return new ParameterException(spec.commandLine(), sentence);
    }

    private Path temporaryDirectory() {
        try {
            return Files.createTempDirectory(data, "parley-compare-");
        } catch (IOException failure) {
            throw new CommandFailure(ExitCode.FAILED, "no directory can be made in " + data.toAbsolutePath());
        }
    }

    private static void delete(Path directory) {
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.sorted(java.util.Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
