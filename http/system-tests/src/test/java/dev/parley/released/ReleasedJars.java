package dev.parley.released;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;

/** Gets the programs of the releases from git's history, so only extended tests may call its methods. */
final class ReleasedJars {
    /** The recordings that have a checksum in SHA256SUMS, but no file in the tree. */
    static final Set<String> RECORDED = Set.of(
            "e7c9db6/classes.jar",
            "7c754ca1/classes.jar",
            "cdb01ceb/classes.jar",
            "d2b292a0/classes.jar",
            "d8884408/classes.jar",
            "d8884408/zookeeper.jar");

    private ReleasedJars() {}

    /** Returns one of the {@link #RECORDED} jars. */
    static Path recorded(String name) {
        return jarFrom("recorded-jar", name);
    }

    /** Returns the runnable jar of a release. The first call builds that jar, which takes minutes. */
    static Path built(String release) {
        return jarFrom("build-release", release);
    }

    private static Path jarFrom(String script, String argument) {
        try {
            Process process = new ProcessBuilder("../../.ci/" + script, argument)
                    .redirectErrorStream(true)
                    .start();
            List<String> output = process.inputReader().lines().toList();
            if (process.onExit().join().exitValue() != 0) {
                throw new IllegalStateException(String.join("\n", output));
            }
            return Path.of(output.getLast());
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
