package dev.parley.http.cli.bench;

import com.google.common.base.Splitter;
import dev.parley.http.cli.bench.load.Bench;
import dev.parley.http.cli.bench.load.BenchPlan;
import dev.parley.http.cli.bench.load.BenchPlan.Protocol;
import dev.parley.http.cli.bench.load.BenchPlan.Workload;
import dev.parley.http.cli.bench.load.BenchReport;
import dev.parley.http.cli.bench.load.Comparison;
import dev.parley.http.cli.bench.load.Comparison.Load;
import dev.parley.http.cli.bench.load.Comparison.Window;
import dev.parley.http.cli.bench.load.ServerMeter;
import dev.parley.http.cli.bench.load.ZooKeeperLoad;
import dev.parley.http.cli.shared.output.ProgressLine;
import dev.parley.http.cli.shared.terminal.BaseCommand;
import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.http.cli.shared.terminal.ExitCode;
import dev.parley.http.node.config.Units;
import dev.parley.http.node.network.FreePorts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code parley bench compare}: the same load on Parley and on etcd, in turn. */
@Command(
        name = "compare",
        description = "Compares the speed of Parley and etcd on this machine. Starts three nodes of each, runs the"
                + " same workloads on both in alternating rounds, and prints the medians and their ratio,"
                + " the processor time per operation of all three servers, and the memory of the largest. All"
                + " requests go first to the leader, and then to a follower. For Parley, these are the roles of"
                + " the nodes' ZooKeeper servers. Keep the machine otherwise idle.")
final class CompareCommand extends BaseCommand implements Runnable {
    private static final int MEMBERS = 3;
    private static final int VALUE_BYTES = 128;
    private static final int LINES_PER_BULK = 1_000;
    private static final int BULK_CONNECTIONS = 4;
    private static final int STREAMS = 100;
    private static final int KUBERNETES_CLIENTS = 64;
    private static final int FILL_CONNECTIONS = 64;
    private static final int ZOOKEEPER_CONNECTIONS = 64;
    private static final Duration FILL_WITHIN = Duration.ofMinutes(10);
    private static final Load FILL = new Load(Workload.FILL, FILL_CONNECTIONS, true);

    /** What {@code --loads} selects. Each prints one line, or one for each count of {@code --connections}. */
    private enum Choice {
        PUT,
        GRPC_PUT,
        GET,
        GRPC_GET,
        BULK,
        EVENTS,
        KUBERNETES,
        FLEET,
        ZOOKEEPER
    }

    @Option(
            names = "--etcd",
            paramLabel = "<program>",
            description = "The etcd executable to compare with. Default: ${DEFAULT-VALUE}.")
    private String etcd = "etcd";

    @Option(
            names = "--connections",
            split = ",",
            paramLabel = "<count>",
            description =
                    "Comma-separated numbers of concurrent requests for the put and get workloads. Default: 1,64,256.")
    private List<Integer> connections = List.of(1, 64, 256);

    @Option(
            names = "--loads",
            split = ",",
            paramLabel = "<name>",
            description = "Comma-separated workloads to run: put and get (over HTTP), grpc-put, grpc-get,"
                    + " bulk, events, kubernetes, fleet and zookeeper. The last compares puts and gets"
                    + " with setData and getData on the nodes' embedded ZooKeeper. Default: all.")
    private List<String> loads = EnumFlag.names(Choice.values());

    @Option(
            names = "--roles",
            split = ",",
            paramLabel = "<role>",
            description = "Comma-separated roles of the server that receives the requests. Default: leader,follower.")
    private List<String> roles = EnumFlag.names(ServerRole.values());

    @Option(
            names = "--fleet",
            paramLabel = "<count>",
            description = "Number of clients in the fleet workload, each with its own connection. Default:"
                    + " ${DEFAULT-VALUE}.")
    private int fleet = 19_500;

    @Option(
            names = "--rounds",
            paramLabel = "<count>",
            description = "Number of rounds per workload, from 1 to 100. Default: ${DEFAULT-VALUE}.")
    private int rounds = 3;

    @Option(
            names = "--window",
            paramLabel = "<duration>",
            description = "How long each store is measured in a round. Default: ${DEFAULT-VALUE}.")
    private String window = "8s";

    @Option(
            names = "--warmup",
            paramLabel = "<duration>",
            description = "How long to warm up each store before each workload. The bulk, events and fleet"
                    + " workloads warm up for at most one --window. Default: ${DEFAULT-VALUE}.")
    private String warmup = "60s";

    @Option(
            names = "--sustained",
            paramLabel = "<duration>",
            description = "After the rounds of each workload, also run it on each store for this long without a"
                    + " pause, so that merges and compactions count. Default: no such run.")
    private String sustained = "0s";

    @Option(
            names = "--keys",
            paramLabel = "<count>",
            description = "Number of keys from which requests choose at random. Default: ${DEFAULT-VALUE}.")
    private int keys = 100_000;

    @Option(
            names = "--port",
            paramLabel = "<port>",
            description = "HTTP port of the first Parley node, as in parley cluster. Default: ${DEFAULT-VALUE}.")
    private int port = 7171;

    @Option(
            names = "--data",
            paramLabel = "<path>",
            description = "Directory for the temporary data of both stores. Default: the current directory.")
    private Path data = Path.of(".");

    @Override
    public void run() {
        if (rounds < 1 || rounds > 100) {
            throw usageError("--rounds must be from 1 to 100, but was " + rounds);
        }
        if (connections.stream().anyMatch(count -> count < 1 || count > 20_000)) {
            throw usageError("--connections must be from 1 to 20000, but was " + connections);
        }
        if (fleet < 1 || fleet > 20_000) {
            throw usageError("--fleet must be from 1 to 20000, but was " + fleet);
        }
        Duration measured = length("--window", window);
        Duration warm = length("--warmup", warmup);
        Duration unbroken = length("--sustained", sustained);
        List<Choice> choices = EnumFlag.parseAll(spec, "--loads", loads, Choice.values());
        List<ServerRole> askedRoles = EnumFlag.parseAll(spec, "--roles", roles, ServerRole.values());
        Path directory = temporaryDirectory();
        boolean isChosen = hasOption("--port");
        int first = isChosen ? port : new FreePorts(FreePorts.HOST).row(port, MEMBERS);
        try (var parley = LocalNodes.start(MEMBERS, first, directory.resolve("parley"));
                var other = LocalEtcd.start(etcd, MEMBERS, directory.resolve("etcd"))) {
            print("etcd " + other.version() + "; medians of " + rounds + (rounds == 1 ? " round" : " rounds") + " of "
                    + window);
            for (ServerRole role : askedRoles) {
                var ours = new Store(Protocol.PARLEY, () -> parley.address(role), parley.processes());
                var theirs = new Store(Protocol.ETCD, () -> other.address(role), other.processes());
                if (role == askedRoles.getFirst() && choices.stream().anyMatch(CompareCommand::readsKeys)) {
                    prepare("writing " + keys + " keys", FILL, FILL_WITHIN, ours, theirs);
                }
                print("");
                print("at the " + EnumFlag.name(role));
                compareWithEtcd(choices, ours, theirs, warm, measured, unbroken);
                if (choices.contains(Choice.ZOOKEEPER)) {
                    compareWithZooKeeper(ours, parley, role, measured);
                }
            }
        } catch (UncheckedIOException broken) {
            throw new CommandFailure(ExitCode.UNAVAILABLE, "a workload cannot run: " + broken.getMessage());
        } finally {
            delete(directory);
        }
    }

    private static boolean readsKeys(Choice choice) {
        return choice == Choice.GET || choice == Choice.GRPC_GET || choice == Choice.ZOOKEEPER;
    }

    private void compareWithEtcd(
            List<Choice> choices, Store ours, Store theirs, Duration warm, Duration measured, Duration unbroken) {
        print(Comparison.heading("parley", "etcd"));
        for (Choice choice : choices) {
            List<Load> lines = lines(choice);
            if (!lines.isEmpty() && warm.isPositive()) {
                Load load = lines.getFirst();
                boolean isShort = choice == Choice.BULK || choice == Choice.EVENTS || choice == Choice.FLEET;
                prepare(
                        "warming up",
                        isShort ? load : new Load(load.workload(), FILL_CONNECTIONS, load.byGrpc()),
                        isShort ? Collections.min(List.of(warm, measured)) : warm,
                        ours,
                        theirs);
            }
            for (Load load : lines) {
                print(Comparison.measure(load, rounds, ours.window(measured), theirs.window(measured))
                        .text());
                if (unbroken.isPositive()) {
                    print("sustained for " + sustained + ":");
                    print(Comparison.measure(load, 1, ours.window(unbroken), theirs.window(unbroken))
                            .text());
                }
            }
        }
    }

    private void prepare(String doing, Load load, Duration each, Store ours, Store theirs) {
        try (var progress = new ProgressLine(terminal)) {
            progress.time(doing, load.equals(FILL) ? Duration.ZERO : each.multipliedBy(2));
            ours.run(load, each);
            theirs.run(load, each);
        }
    }

    /** Nobody else uses the ensemble at that time. */
    private void compareWithZooKeeper(Store ours, LocalNodes nodes, ServerRole role, Duration measured) {
        BenchPlan theirs = plan(Protocol.PARLEY, nodes.zookeeper(role));
        String secret = nodes.secret();
        ZooKeeperLoad.run(theirs.with(Workload.FILL, FILL_CONNECTIONS, FILL_WITHIN), secret, System::nanoTime);
        print(Comparison.heading("parley", "zookeeper"));
        for (Workload workload : List.of(Workload.PUT, Workload.GET)) {
            BenchPlan plan = theirs.with(workload, ZOOKEEPER_CONNECTIONS, measured);
            Comparison comparison = Comparison.measure(
                    new Load(workload, ZOOKEEPER_CONNECTIONS), rounds, ours.window(measured), load -> {
                        var meter = new ServerMeter(nodes.processes());
                        BenchReport report = meter.during(() -> ZooKeeperLoad.run(plan, secret, System::nanoTime));
                        return Window.of(report, meter.usage());
                    });
            print(comparison.text());
        }
    }

    private List<Load> lines(Choice choice) {
        return switch (choice) {
            case PUT -> forEachCount(Workload.PUT, false);
            case GRPC_PUT -> forEachCount(Workload.PUT, true);
            case GET -> forEachCount(Workload.GET, false);
            case GRPC_GET -> forEachCount(Workload.GET, true);
            case BULK -> List.of(new Load(Workload.BULK, BULK_CONNECTIONS));
            case EVENTS -> List.of(new Load(Workload.EVENTS, STREAMS));
            case KUBERNETES -> List.of(new Load(Workload.KUBERNETES, KUBERNETES_CLIENTS, true));
            case FLEET -> List.of(new Load(Workload.FLEET, fleet));
            case ZOOKEEPER -> List.of();
        };
    }

    private List<Load> forEachCount(Workload workload, boolean byGrpc) {
        return connections.stream()
                .map(count -> new Load(workload, count, byGrpc))
                .toList();
    }

    private BenchPlan plan(Protocol protocol, InetSocketAddress target) {
        return new BenchPlan(
                List.of(target),
                protocol,
                Workload.PUT,
                FILL_CONNECTIONS,
                Duration.ZERO,
                Duration.ZERO,
                keys,
                VALUE_BYTES,
                0,
                LINES_PER_BULK,
                1);
    }

    /** One of the two clusters. Its server is looked up for each run, because a cluster under load may elect another leader. */
    private final class Store {
        private final Protocol http;
        private final Supplier<InetSocketAddress> server;
        private final List<ProcessHandle> processes;
        private long runs;

        Store(Protocol http, Supplier<InetSocketAddress> server, List<ProcessHandle> processes) {
            this.http = http;
            this.server = server;
            this.processes = processes;
        }

        Function<Load, Window> window(Duration duration) {
            return load -> {
                QuietStores.await(duration);
                var meter = new ServerMeter(processes);
                BenchReport report = run(load, duration, meter);
                return Window.of(report, meter.usage());
            };
        }

        void run(Load load, Duration duration) {
            run(load, duration, new ServerMeter(List.of()));
        }

        /** Both stores get the same keys in the same run, and other keys in the next one, which no cache then holds. */
        private BenchReport run(Load load, Duration duration, ServerMeter meter) {
            // Each store gets the fleet that its own clients would be.
            boolean byGrpc = load.byGrpc() || (load.workload() == Workload.FLEET && http == Protocol.ETCD);
            BenchPlan plan = plan(byGrpc ? Protocol.GRPC : http, server.get())
                    .with(load.workload(), load.connections(), duration)
                    .withKeys(load.workload() == Workload.KUBERNETES ? Workload.KUBERNETES_PODS : keys);
            return Bench.run(plan, ++runs, System::nanoTime, meter);
        }
    }

    private void print(String text) {
        Splitter.on('\n').split(text).forEach(terminal.out()::println);
        terminal.out().flush();
    }

    private Duration length(String flag, String text) {
        return Units.duration(text)
                .orElseThrow(
                        () -> usageError(flag + " must be a whole number and a unit, such as 10s, but was " + text));
    }

    private Path temporaryDirectory() {
        try {
            return Files.createTempDirectory(data, "parley-compare-");
        } catch (IOException failure) {
            throw new CommandFailure(
                    ExitCode.FAILED,
                    "cannot create a directory in " + data.toAbsolutePath()
                            + "; choose a writable directory with --data");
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
