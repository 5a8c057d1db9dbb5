package dev.parley.http.cli.bench;

import dev.parley.coordination.outgoing.UrlHost;
import dev.parley.http.cli.bench.load.Bench;
import dev.parley.http.cli.bench.load.BenchAccess;
import dev.parley.http.cli.bench.load.BenchPlan;
import dev.parley.http.cli.bench.load.BenchPlan.Protocol;
import dev.parley.http.cli.bench.load.BenchPlan.Workload;
import dev.parley.http.cli.bench.load.BenchReport;
import dev.parley.http.cli.bench.load.ChatBench;
import dev.parley.http.cli.bench.load.ForeignKeys;
import dev.parley.http.cli.bench.load.WatchBench;
import dev.parley.http.cli.bench.load.WatchRun;
import dev.parley.http.cli.shared.client.DefaultTls;
import dev.parley.http.cli.shared.client.Endpoint;
import dev.parley.http.cli.shared.client.NodeUrl;
import dev.parley.http.cli.shared.client.TokenLookup;
import dev.parley.http.cli.shared.output.PrintingCommand;
import dev.parley.http.cli.shared.output.ProgressLine;
import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.http.cli.shared.terminal.ExitCode;
import dev.parley.http.node.config.Units;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code parley bench}: load on a running store, and how fast it answers. */
@Command(
        name = "bench",
        description = "Benchmarks a running cluster and prints throughput and latency. Each client has its own"
                + " connection, and waits for a response before it sends the next request.")
public final class BenchCommand extends PrintingCommand {
    private static final Duration FILL_WITHIN = Duration.ofMinutes(10);
    private static final int FILL_CONNECTIONS = 64;

    @Option(
            names = "--target",
            split = ",",
            paramLabel = "<url>",
            description = "Comma-separated URLs of the nodes to benchmark. Default: PARLEY_ENDPOINT, or "
                    + NodeUrl.DEFAULT_ADDRESS + " if that is not set.")
    private List<String> targets = List.of(NodeUrl.DEFAULT_ADDRESS);

    @Option(
            names = "--workload",
            paramLabel = "<name>",
            description = "The workload to run. put (the default), get, get-stale, mixed and bulk write or"
                    + " read keys. lock acquires and releases locks. events counts the events that"
                    + " watchers receive from 8 writers. watch measures event latency on one prefix."
                    + " watch-idle holds watches open on keys that never change. chat measures message"
                    + " latency in one room. fleet measures how long a configuration change takes to"
                    + " reach all --clients. kubernetes simulates the gRPC calls of an API server on"
                    + " 10000 pods, unless --keys is given. It compacts the history of the whole store, and"
                    + " therefore refuses a store that has keys other than those of benchmarks.")
    private String workload = "put";

    @Option(
            names = "--protocol",
            paramLabel = "<name>",
            description = "The API to use: parley (the default), etcd for etcd's HTTP gateway, or grpc for etcd's"
                    + " gRPC API. Parley serves all three.")
    private String protocol = "parley";

    @Option(
            names = "--clients",
            paramLabel = "<count>",
            description = "Number of concurrent clients. Default: ${DEFAULT-VALUE}.")
    private int clients = 64;

    @Option(
            names = "--duration",
            paramLabel = "<duration>",
            description = "How long to measure. Default: ${DEFAULT-VALUE}.")
    private String duration = "10s";

    @Option(
            names = "--warmup",
            paramLabel = "<duration>",
            description = "How long to run the workload before measuring starts. Default: ${DEFAULT-VALUE}.")
    private String warmup = "2s";

    @Option(
            names = "--keys",
            paramLabel = "<count>",
            description = "Number of keys from which requests choose at random. Default: ${DEFAULT-VALUE}.")
    private int keys = 100_000;

    @Option(
            names = "--value-bytes",
            paramLabel = "<count>",
            description = "Size of each value in bytes. Default: ${DEFAULT-VALUE}.")
    private int valueBytes = 128;

    @Option(
            names = "--read-percent",
            paramLabel = "<0-100>",
            description = "Percentage of reads in the mixed workload. Default: ${DEFAULT-VALUE}.")
    private int readPercent = 50;

    @Option(
            names = "--bulk-lines",
            paramLabel = "<count>",
            description = "Number of lines per bulk request. For etcd, this is the number of puts per transaction, at"
                    + " most 128. Default: ${DEFAULT-VALUE}.")
    private int bulkLines = 10_000;

    @Option(
            names = "--threads",
            paramLabel = "<count>",
            description = "Number of threads that generate the load. Default: ${DEFAULT-VALUE}.")
    private int threads = 1;

    @Option(
            names = "--seed",
            paramLabel = "<number>",
            description = "Seed for the random keys and values. Default: ${DEFAULT-VALUE}.")
    private long seed = 1;

    @Option(
            names = "--watchers",
            paramLabel = "<count>",
            description = "Number of watchers in the watch and watch-idle workloads. Default: ${DEFAULT-VALUE}.")
    private int watchers = 100;

    @Option(
            names = "--rate",
            paramLabel = "<count>",
            description = "Writes per second in the watch workload, or messages per second in the chat workload."
                    + " Default: ${DEFAULT-VALUE}.")
    private int rate = 20;

    @Option(
            names = "--mute",
            paramLabel = "<count>",
            description =
                    "Number of additional clients in the chat workload that join the room but never read. Default: 0.")
    private int mute;

    @Option(
            names = "--no-fill",
            description =
                    "Assume that the keys already exist. By default, a workload that reads keys writes them first.")
    private boolean noFill;

    public static CommandLine line() {
        return new CommandLine(new BenchCommand()).addSubcommand("compare", new CompareCommand());
    }

    @Override
    public void run() {
        String chosen = terminal.environment().getOrDefault(Endpoint.VARIABLE, "");
        if (!chosen.isEmpty() && !hasOption("--target")) {
            targets = List.of(chosen.split(","));
        }
        if (workload.startsWith("watch")) {
            watch();
            return;
        }
        if (workload.equals("chat")) {
            chat();
            return;
        }
        BenchPlan plan = plan();
        if (plan.workload() == Workload.KUBERNETES) {
            plan.targets().forEach(BenchCommand::requireNoForeignKeys);
        }
        if (plan.workload().reads() && !noFill) {
            var fill = run(
                    "writing " + plan.keys() + " keys",
                    Duration.ZERO,
                    plan.with(Workload.FILL, FILL_CONNECTIONS, FILL_WITHIN));
            if (fill.operations() < plan.keys()) {
                throw new CommandFailure(
                        ExitCode.UNAVAILABLE,
                        "only " + fill.operations() + " of " + plan.keys() + " keys could be written: "
                                + fill.failures());
            }
        }
        var report = run("measuring", plan.warmup().plus(plan.duration()), plan);
        terminal.printDocument(form.isJson() ? report.json() : report.text());
        if (report.operations() == 0) {
            throw new CommandFailure(ExitCode.UNAVAILABLE, "no request succeeded: " + report.failures());
        }
        if (plan.workload() == Workload.KUBERNETES && !report.failures().isEmpty()) {
            throw new CommandFailure(ExitCode.FAILED, "some calls or watches failed: " + report.failures());
        }
    }

    private static void requireNoForeignKeys(InetSocketAddress target) {
        try {
            ForeignKeys.first(target).ifPresent(key -> {
                throw new CommandFailure(
                        ExitCode.FAILED,
                        "the workload was not run, because it would compact the history of other keys, such as " + key
                                + "; use an empty store, such as that of parley dev with a new --data");
            });
        } catch (IOException broken) {
            throw new CommandFailure(ExitCode.UNAVAILABLE, "the workload cannot run: " + broken.getMessage());
        }
    }

    private BenchReport run(String doing, Duration time, BenchPlan plan) {
        try (var progress = new ProgressLine(terminal)) {
            progress.time(doing, time);
            return Bench.run(plan, seed, System::nanoTime);
        } catch (UncheckedIOException broken) {
            throw new CommandFailure(ExitCode.UNAVAILABLE, "the workload cannot run: " + broken.getMessage());
        }
    }

    private void watch() {
        boolean idle = workload.equals("watch-idle");
        if (!idle && !workload.equals("watch")) {
            throw usageError("--workload must be watch or watch-idle, but was " + workload);
        }
        var plan = new WatchBench.Plan(
                targets.stream().map(this::address).toList(),
                within("--watchers", watchers, 1, 60_000),
                idle,
                idle ? 0 : within("--rate", rate, 1, 10_000),
                length("--duration", duration),
                plainAccess());
        var report = WatchRun.run(plan, System::nanoTime, () -> terminal.out().println("watching"));
        terminal.out().println(report.text());
        if (!report.isComplete()) {
            throw new CommandFailure(ExitCode.FAILED, "some watchers missed events or received duplicates");
        }
    }

    private void chat() {
        var report = ChatBench.run(
                new ChatBench.Plan(
                        targets.stream().map(this::address).toList(),
                        within("--clients", clients, 2, 10_000),
                        within("--mute", mute, 0, 100),
                        within("--rate", rate, 1, 10_000),
                        length("--warmup", warmup),
                        length("--duration", duration),
                        plainAccess()),
                System::nanoTime);
        terminal.out().println(report.text());
        if (!report.isComplete()) {
            throw new CommandFailure(ExitCode.FAILED, "some chat clients missed messages or received duplicates");
        }
    }

    private BenchPlan plan() {
        boolean isKubernetes = workload.equals("kubernetes");
        if (isKubernetes) {
            protocol = hasOption("--protocol") ? protocol : "grpc";
            keys = within("--keys", hasOption("--keys") ? keys : Workload.KUBERNETES_PODS, 1, 1_000_000);
        }
        Protocol spoken = EnumFlag.parse(spec, "--protocol", protocol, Protocol.values());
        Workload work = EnumFlag.parse(
                spec,
                "--workload",
                workload,
                Arrays.stream(Workload.values())
                        .filter(each -> each != Workload.FILL)
                        .toArray(Workload[]::new));
        if (!spoken.knows(work)) {
            String able = Arrays.stream(Protocol.values())
                    .filter(each -> each.knows(work))
                    .map(EnumFlag::name)
                    .collect(Collectors.joining(" or "));
            throw usageError("--workload " + workload + " does not support --protocol " + protocol + "; use " + able);
        }
        return new BenchPlan(
                targets.stream().map(this::address).toList(),
                spoken,
                work,
                within("--clients", clients, 1, 20_000),
                length("--duration", duration),
                length("--warmup", warmup),
                within("--keys", keys, 1, 999_999_999),
                within("--value-bytes", valueBytes, 0, 1_000_000),
                within("--read-percent", readPercent, 0, 100),
                within("--bulk-lines", bulkLines, 1, 100_000_000),
                within("--threads", threads, 1, 64),
                spoken == Protocol.GRPC || work == Workload.EVENTS ? plainAccess() : access());
    }

    /** As the other commands get in: by the certificates and the token that the environment names. */
    private BenchAccess access() {
        List<NodeUrl> nodes =
                targets.stream().flatMap(url -> parse(url).stream()).toList();
        String header = new TokenLookup()
                .headers(terminal.environment(), nodes).entrySet().stream()
                        .map(each -> each.getKey() + ": " + each.getValue() + "\r\n")
                        .collect(Collectors.joining());
        long secure = nodes.stream().filter(NodeUrl::isTls).count();
        if (secure > 0 && secure < nodes.size()) {
            throw usageError("all URLs in --target must have the same scheme, either http:// or https://");
        }
        return new BenchAccess(
                header, secure == 0 ? Optional.empty() : Optional.of(DefaultTls.load(terminal.environment())));
    }

    private BenchAccess plainAccess() {
        BenchAccess access = access();
        boolean grpc = protocol.equals("grpc");
        if (access.tls().isPresent() || grpc && !access.header().isEmpty()) {
            throw usageError(
                    grpc
                            ? "--protocol grpc supports neither TLS nor tokens"
                            : "--workload " + workload
                                    + " does not support TLS; use put, get, get-stale, mixed, bulk, lock or fleet");
        }
        return access;
    }

    private int within(String flag, int value, int min, int max) {
        if (value < min || value > max) {
            throw usageError(flag + " must be from " + min + " to " + max + ", but was " + value);
        }
        return value;
    }

    private Duration length(String flag, String text) {
        return Units.duration(text)
                .orElseThrow(
                        () -> usageError(flag + " must be a whole number and a unit, such as 10s, but was " + text));
    }

    private Optional<NodeUrl> parse(String target) {
        return NodeUrl.parse(target, DefaultTls.hasFiles(terminal.environment()));
    }

    private InetSocketAddress address(String url) {
        URI uri = parse(url)
                .map(NodeUrl::uri)
                .orElseThrow(
                        () -> usageError("--target must be a URL such as " + NodeUrl.DEFAULT + ", but was " + url));
        UrlHost host = UrlHost.of(uri).orElseThrow();
        var address = new InetSocketAddress(host.name(), host.port());
        if (address.isUnresolved()) {
            throw new CommandFailure(ExitCode.UNAVAILABLE, "cannot resolve the host name in " + url);
        }
        return address;
    }
}
