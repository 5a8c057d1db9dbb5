package dev.parley.released;

import dev.parley.fixture.TestProgram;
import dev.parley.http.TestPorts;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;

/** The jar of a release, and a cache of its classes, without which the starts of that jar take most of an upgrade test's time. */
final class ReleasedProgram {
    private ReleasedProgram() {}

    /** The first call builds the jar from git's history, which takes minutes. */
    static String jarOf(String release) {
        return run(List.of("../../.ci/build-release", release)).getLast();
    }

    /** Records the cache unless it exists. It stays beside the jar, because neither ever changes. */
    static void train(String jar, Path scratch) throws IOException {
        Path cache = cacheOf(jar);
        if (Files.exists(cache)) {
            return;
        }
        Path unfinished = Path.of(cache + "." + ProcessHandle.current().pid());
        List<String> command = java(
                jar,
                ReleasedDataNode.MAIN,
                List.of("-XX:AOTCacheOutput=" + unfinished, "-XX:+BytecodeVerificationRemote"));
        command.addAll(List.of(
                "train",
                "--data",
                Files.createDirectories(scratch).toString(),
                "--port",
                Integer.toString(TestPorts.free(3))));
        run(command);
        Files.move(unfinished, cache, StandardCopyOption.ATOMIC_MOVE);
    }

    /** The command that runs a class, with the cache if the class path begins with a jar that has one. */
    static List<String> java(String classPath, String main) {
        Path cache = cacheOf(classPath.split(File.pathSeparator, 2)[0]);
        return java(
                classPath,
                main,
                Files.exists(cache) ? List.of(TestProgram.CACHE + cache, "-Xlog:cds=off", "-Xlog:aot=off") : List.of());
    }

    private static List<String> java(String classPath, String main, List<String> options) {
        List<String> command = TestProgram.java(classPath, main);
        command.addAll(command.indexOf("-cp"), options);
        return command;
    }

    private static Path cacheOf(String jar) {
        return Path.of(jar + "-" + Runtime.version() + ".aot");
    }

    private static List<String> run(List<String> command) {
        try {
            Process process =
                    new ProcessBuilder(command).redirectErrorStream(true).start();
            List<String> output = process.inputReader().lines().toList();
            if (process.onExit().join().exitValue() != 0) {
                throw new IllegalStateException(String.join("\n", output));
            }
            return output;
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
