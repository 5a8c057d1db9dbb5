package dev.parley.consistency.procedures;

import dev.parley.consistency.client.MachineProbe;
import dev.parley.consistency.client.NodeClient;
import dev.parley.consistency.cluster.ClusterCredentials;
import dev.parley.consistency.cluster.ClusterException;
import dev.parley.consistency.cluster.Directories;
import dev.parley.consistency.cluster.LocalMachine;
import dev.parley.consistency.cluster.LogSearch;
import dev.parley.consistency.cluster.Machine;
import dev.parley.consistency.cluster.NodeBuild;
import dev.parley.consistency.cluster.Polling;
import dev.parley.consistency.cluster.Shell;
import dev.parley.consistency.run.RepeatOptions;
import dev.parley.consistency.run.TestBed;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * An operator's shell, in a directory with one subdirectory for each machine. It records everything that it runs as a
 * script for bash. Used by one thread, except for {@link #clients} and {@link #close}.
 */
final class Operator implements AutoCloseable {
    static final Duration TIMEOUT = Duration.ofSeconds(60);

    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(5);
    private static final Map<String, String> SETTINGS =
            TestBed.withDefaults(Map.of("PARLEY_ZOOKEEPER_SESSION_TIMEOUT", "4s"));

    private static final String FUNCTIONS = """
            parley() { java -jar "$jar" "$@"; }
            start() { (cd "$1" && exec java -jar "$jar" node --config node.yaml "${@:2}") >>"$1.out" 2>&1 & echo $! >"$1.pid"; }
            stop() { kill "-$2" "$(cat "$1.pid")"; wait "$(cat "$1.pid")" || true; }
            retry() { for _ in $(seq 60); do "$@" && return; sleep 1; done; false; }
            ready() { retry curl -fs -o /dev/null --cacert ca.pem "$1/readyz"; }
            healthy() { curl -s --cacert ca.pem -H @admin.access "$1/v1/health" | grep -q '"status":"healthy"'; }
            votes() { curl -s --cacert ca.pem -H @admin.access "$2/v1/members/$1" | grep -q '"voter":true'; }
            serves() { for url; do retry parley kv put probe 1 --endpoint "$url"; done; }
            trap 'kill $(jobs -p)' EXIT
            set -e""";

    private final Path directory;
    private final Path logs;
    private final List<String> script = new ArrayList<>();
    private final List<Long> readyAfterMillis = new ArrayList<>();
    private final Map<String, String> variables = new TreeMap<>();
    private final Set<String> everStarted = new TreeSet<>();
    private final Map<String, Start> running = new ConcurrentHashMap<>();
    private final Map<String, NodeClient> clients = new ConcurrentHashMap<>();

    /** Makes a signal wait for a node that is being started, so that no node is left behind. */
    private final Lock starting = new ReentrantLock();

    private boolean isClosed;
    private NodeBuild build;
    private ClusterCredentials credentials = ClusterCredentials.NONE;

    private record Start(Machine machine, long nanos) {}

    /**
     * @param directory is created, and removed when the operator is closed
     * @param logs gets the nodes' logs and output, which must outlast their disks
     */
    Operator(NodeBuild build, Path directory, Path logs) {
        this.build = build;
        this.directory = Directories.create(directory.toAbsolutePath());
        this.logs = Directories.create(logs.toAbsolutePath());
        Runtime.getRuntime().addShutdownHook(new Thread(this::close));
        note(FUNCTIONS);
        new TreeMap<>(SETTINGS).forEach((name, value) -> note("export " + name + "=" + value));
        install(build);
    }

    /** Adds a line to the script without running it, for something that the suite does by itself. */
    void note(String line) {
        script.add(line);
    }

    String script() {
        return String.join("\n", script) + "\n";
    }

    List<Long> readyAfterMillis() {
        return List.copyOf(readyAfterMillis);
    }

    Path file(String name) {
        return directory.resolve(name);
    }

    /** Chooses the program for all later commands and starts. */
    void install(NodeBuild next) {
        build = next;
        note("jar=" + quoted(next.jar().toString()));
    }

    /**
     * Points a variable of the command line, such as {@code PARLEY_CA_FILE}, at a file. The suite's clients use the
     * same files.
     */
    void export(String variable, String file) {
        note("export " + variable + "=$PWD/" + file);
        variables.put(variable, file(file).toString());
        reloadCredentials();
    }

    void reloadCredentials() {
        credentials = ClusterCredentials.fromEnvironment(variables);
        running.values().forEach(start -> connect(start.machine()));
    }

    ClusterCredentials credentials() {
        return credentials;
    }

    /** Runs a line that must succeed. */
    void run(String line) {
        note(line);
        attempt(line).ifPresent(problem -> {
            throw new ProcedureFailure("failed-procedure", problem);
        });
    }

    /** Repeats a command until it succeeds, where the manual says that it may be refused at first. */
    void retry(String command) {
        note("retry " + command);
        await("failed-procedure", () -> attempt(command));
    }

    private Optional<String> attempt(String line) {
        StringBuilder text = new StringBuilder("set -e; cd " + quoted(directory.toString()) + "\n");
        // The caller's own variables may point at a real cluster.
        System.getenv().keySet().stream()
                .filter(name -> name.matches("PARLEY_\\w+"))
                .forEach(name -> text.append("unset " + name + "\n"));
        variables.forEach((name, value) -> text.append("export " + name + "=" + quoted(value) + "\n"));
        text.append("parley() { " + words(build.operatorCommand()) + " \"$@\"; }\n" + line);
        Shell.Ended ended = Shell.end(List.of("sh", "-c", text.toString()));
        return ended.exit() == 0
                ? Optional.empty()
                : Optional.of("'" + line + "' exited with " + ended.exit() + ": " + ended.output());
    }

    /** Starts a node in its directory, and does not wait for it. */
    void start(String node, URI url, List<String> flags) {
        note(("start " + node + " " + words(flags)).strip());
        List<String> command = new ArrayList<>(
                List.of("sh", "-c", "cd \"$0\" && exec \"$@\"", file(node).toString()));
        command.addAll(build.nodeCommand());
        command.addAll(List.of("--config", "node.yaml"));
        command.addAll(flags);
        Map<String, String> settings = new HashMap<>(SETTINGS);
        settings.put("PARLEY_LOGGING_FILE", logs.resolve(node + ".log").toString());
        settings.put("PARLEY_DATA_DIRECTORY", file(node + "/data").toString());
        var machine = new LocalMachine(node, url, command, settings, logs.resolve(node + ".out"), 0);
        starting.lock();
        try {
            if (isClosed) {
                throw new ClusterException("the suite starts no nodes while it exits");
            }
            machine.start();
            everStarted.add(node);
            running.put(node, new Start(machine, System.nanoTime()));
        } finally {
            starting.unlock();
        }
        connect(machine);
    }

    private void connect(Machine machine) {
        Optional.ofNullable(clients.put(machine.name(), new NodeClient(machine, credentials, REQUEST_TIMEOUT)))
                .ifPresent(NodeClient::close);
    }

    void awaitReady(String node) {
        NodeClient client = client(node);
        note("ready " + client.base());
        await(
                "not-ready",
                () -> MachineProbe.isReady(client)
                        ? Optional.empty()
                        : Optional.of(node + " was not ready: "
                                + lastOutput(started(node).machine())));
        readyAfterMillis.add(
                Duration.ofNanos(System.nanoTime() - started(node).nanos()).toMillis());
    }

    void stop(String node) {
        note("stop " + node + " TERM");
        requireRunning();
        started(node).machine().stop();
        forget(node);
    }

    void kill(String node) {
        note("stop " + node + " KILL");
        requireRunning();
        started(node).machine().kill();
        forget(node);
    }

    private void forget(String node) {
        client(node).close();
        clients.remove(node);
        running.remove(node);
    }

    private Start started(String node) {
        return Optional.ofNullable(running.get(node)).orElseThrow();
    }

    NodeClient client(String node) {
        return Optional.ofNullable(clients.get(node)).orElseThrow();
    }

    /** Returns a client for each node that has been started and not stopped, ordered by name. */
    List<NodeClient> clients() {
        return List.copyOf(new TreeMap<>(clients).values());
    }

    /**
     * Repeats a check until it returns no problem.
     *
     * @throws ProcedureFailure with the last problem after {@link #TIMEOUT}, or as soon as a node has exited by itself
     */
    void await(String kind, Supplier<Optional<String>> check) {
        var problem = new AtomicReference<>("");
        boolean passed = Polling.await(
                () -> {
                    requireRunning();
                    Optional<String> found = check.get();
                    found.ifPresent(problem::set);
                    return found.isEmpty();
                },
                TIMEOUT);
        if (!passed) {
            throw new ProcedureFailure(kind, "after " + TIMEOUT.toSeconds() + " s, " + problem.get());
        }
    }

    private void requireRunning() {
        for (Start start : running.values()) {
            Machine machine = start.machine();
            if (machine.state() == Machine.State.DOWN) {
                throw new ProcedureFailure(
                        "node-exited",
                        machine.name() + " exited with " + machine.exitCodes().getLast() + ": " + lastOutput(machine));
            }
        }
    }

    /** Returns the lines that contain a text, from the logs of all nodes that have ever been started. */
    List<String> searchLogs(String text) {
        return everStarted.stream()
                .flatMap(node -> LogSearch.inFile(logs.resolve(node + ".log"), text).stream())
                .toList();
    }

    /** A node prints why it waits or exits in a line that begins with the program's name. */
    private static String lastOutput(Machine machine) {
        List<String> lines = machine.searchLog("parley: ");
        return lines.isEmpty() ? "it has printed no reason" : lines.getLast();
    }

    private static String words(List<String> command) {
        return command.stream().map(Operator::quoted).collect(Collectors.joining(" "));
    }

    private static String quoted(String word) {
        return RepeatOptions.argument(word).substring(1);
    }

    @Override
    public void close() {
        starting.lock();
        try {
            isClosed = true;
            running.values().forEach(start -> start.machine().kill());
            clients.values().forEach(NodeClient::close);
            Directories.delete(directory);
        } finally {
            starting.unlock();
        }
    }
}
