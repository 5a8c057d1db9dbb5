package dev.parley.consistency.workload;

import dev.parley.consistency.client.NodeClient;
import dev.parley.consistency.cluster.ClusterException;
import dev.parley.consistency.cluster.Directories;
import dev.parley.consistency.cluster.NodeBuild;
import dev.parley.consistency.json.Json;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.ToolProvider;

/** Runs the command line and the Java client of the build under test as processes on this machine. */
public final class ClientPrograms implements AutoCloseable {
    /** The shortest TTL that {@code parley lock} accepts. */
    static final Duration LOCK_TTL = Duration.ofSeconds(10);

    static final Duration LOCK_WAIT = Duration.ofMinutes(1);

    private static final String JAVA_PROGRAM = "JavaClientProgram";

    /** A child process does the work, because {@code parley lock} must end all processes of a job that has lost its lock. */
    private static final String JOB = """
            token=${PARLEY_FENCE##*:}
            echo "$token"
            for step in $(seq $(($2 * 5))); do echo "$token" >> "$1"; sleep 0.2; done &
            wait
            """;

    enum Kind {
        CLI,
        JAVA;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    private final Path jar;
    private final Path directory = Directories.temporary("parley-clients-");
    private final List<ClientProcess> started = new ArrayList<>();

    /** The programs are also ended when the suite is terminated. */
    public ClientPrograms(Path jar) {
        this.jar = jar.toAbsolutePath();
        Runtime.getRuntime().addShutdownHook(new Thread(this::close));
    }

    /** Compiles the application that uses the Java client. */
    public void compile() {
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        if (compiler == null || !Files.isRegularFile(jar)) {
            throw new ClusterException("the real-clients workload needs a JDK and the jar " + jar
                    + "; build the jar, or pass another with --jar");
        }
        Path source = directory.resolve(JAVA_PROGRAM + ".java");
        try (InputStream resource = ClientPrograms.class.getResourceAsStream(JAVA_PROGRAM + ".java")) {
            Files.write(source, Objects.requireNonNull(resource).readAllBytes());
        } catch (IOException notCopied) {
            throw new UncheckedIOException(notCopied);
        }
        var messages = new ByteArrayOutputStream();
        if (compiler.run(null, messages, messages, "-proc:none", "-cp", jar.toString(), source.toString()) != 0) {
            throw new ClusterException("could not compile against the Java client in " + jar + ": "
                    + messages.toString(StandardCharsets.UTF_8));
        }
    }

    /** Starts {@code parley} with these arguments. */
    public ClientProcess command(List<NodeClient> endpoints, String... arguments) {
        return start(
                endpoints,
                Stream.concat(Stream.of(NodeBuild.MAIN), Stream.of(arguments)).toArray(String[]::new));
    }

    /** Starts a singleton that prints the token of its term. The program exits when it loses the term, or when a fenced write fails. */
    public ClientProcess singleton(List<NodeClient> endpoints, String name) {
        return start(endpoints, JAVA_PROGRAM, "singleton", name);
    }

    /** Starts a program that prints each change below the prefix as a line of JSON. */
    ClientProcess watch(Kind kind, List<NodeClient> endpoints, String prefix, long from) {
        String revision = Long.toString(from);
        return switch (kind) {
            case CLI -> start(endpoints, NodeBuild.MAIN, "kv", "watch", prefix, "--prefix", "--from", revision);
            case JAVA -> start(endpoints, JAVA_PROGRAM, "watch", prefix, revision);
        };
    }

    /** Starts a program that acquires the lock, prints its token, and keeps appending the token to the lock's journal while it holds the lock. */
    ClientProcess hold(Kind kind, List<NodeClient> endpoints, String lock, Duration time) {
        String ttl = Long.toString(LOCK_TTL.toSeconds());
        String wait = Long.toString(LOCK_WAIT.toSeconds());
        String hold = Long.toString(time.toSeconds());
        String journal = directory.resolve(lock).toString();
        return switch (kind) {
            case CLI ->
                start(
                        endpoints,
                        NodeBuild.MAIN,
                        "lock",
                        lock,
                        "--ttl=" + ttl + "s",
                        "--wait=" + wait + "s",
                        "--",
                        "sh",
                        "-c",
                        JOB,
                        "job",
                        journal,
                        hold);
            case JAVA -> start(endpoints, JAVA_PROGRAM, "lock", lock, ttl, wait, journal, hold);
        };
    }

    /** Returns the tokens in the order in which the holders of the lock appended them. */
    List<Json> journal(String lock) {
        return ClientProcess.jsonLines(directory.resolve(lock));
    }

    private synchronized ClientProcess start(List<NodeClient> endpoints, String... program) {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(List.of("-Xmx64m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-XX:-UsePerfData"));
        command.addAll(List.of("--enable-native-access=ALL-UNNAMED", "-cp", jar + File.pathSeparator + directory));
        command.addAll(List.of(program));
        ProcessBuilder builder = new ProcessBuilder(command);
        Map<String, String> environment = builder.environment();
        environment.keySet().removeIf(name -> name.startsWith("PARLEY_"));
        environment.putAll(endpoints.getFirst().credentials().environment());
        environment.put(
                "PARLEY_ENDPOINT",
                endpoints.stream().map(node -> node.base().toString()).collect(Collectors.joining(",")));
        started.removeIf(ClientProcess::hasEnded);
        started.add(ClientProcess.start(builder, directory));
        return started.getLast();
    }

    @Override
    public synchronized void close() {
        started.forEach(ClientProcess::close);
        Directories.delete(directory);
    }
}
