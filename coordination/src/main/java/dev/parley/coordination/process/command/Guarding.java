package dev.parley.coordination.process.command;

import dev.parley.coordination.process.guard.Guard;
import dev.parley.coordination.process.guard.OtherUser;
import java.io.File;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * How guards are run.
 *
 * @param java the program
 * @param classPath where {@link Guard} is
 * @param patience how long the node's heartbeat may stay away, as of now; 100 ms or more
 * @param environment all that programs get beside what {@link CommandKind} tells them; nothing of the node's own, which
 *     holds secrets
 * @param ids random
 * @param user as whom programs run; empty: as the node
 */
public record Guarding(
        Path java,
        String classPath,
        Supplier<Duration> patience,
        Map<String, String> environment,
        Supplier<UUID> ids,
        Optional<OtherUser> user) {

    /** A guard does next to nothing: every byte it does not take is there for the program. */
    private static final List<String> OPTIONS = List.of(
            "-Xmx16m",
            "-Xss256k",
            "-XX:+UseSerialGC",
            "-XX:TieredStopAtLevel=1",
            "-XX:-UsePerfData",
            "-XX:CICompilerCount=1",
            "-XX:ReservedCodeCacheSize=8m");

    public Guarding {
        environment = Map.copyOf(environment);
    }

    /** With this program's Java and classes. */
    public static Guarding byThisProgram(
            Supplier<Duration> patience, Map<String, String> environment, Supplier<UUID> ids) {
        Path java = Path.of(System.getProperty("java.home"), "bin", "java");
        // With the JVM's start-up cache, a class's code source is the path at which the package was built.
        String classPath = Arrays.stream(System.getProperty("java.class.path").split(File.pathSeparator))
                .map(entry -> Path.of(entry).toAbsolutePath().toString())
                .collect(Collectors.joining(File.pathSeparator));
        return new Guarding(java, classPath, patience, environment, ids, Optional.empty());
    }

    /** The same for programs of another user, with that user's home instead of what is the node's. */
    public Guarding as(ProgramUser other) {
        Map<String, String> theirs = new HashMap<>(environment);
        theirs.remove("TMPDIR");
        theirs.putAll(other.environment());
        return new Guarding(java, classPath, patience, theirs, ids, Optional.of(other.ids()));
    }

    /** A session of its own, so that no signal to the node's group or terminal reaches it. */
    List<String> line(List<String> program, Duration patience) {
        List<String> line = new ArrayList<>(List.of("setsid", java.toString()));
        line.addAll(OPTIONS);
        user.ifPresent(other -> line.add("-D" + OtherUser.PROPERTY + "=" + other));
        line.addAll(List.of("-cp", classPath, Guard.class.getName(), Long.toString(patience.toMillis())));
        line.addAll(program);
        return line;
    }
}
