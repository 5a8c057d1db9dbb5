package dev.parley.http.cli.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.store.FreshJvm;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Needs Linux, because some of the launcher's options exist only there. */
@Tag("extended")
final class UnknownJvmOptionsTest {
    private static final List<String> OF_LAUNCHER =
            List.of("-XX:+IgnoreUnrecognizedVMOptions", "-XX:+UnlockDiagnosticVMOptions", "-XX:+OnlyInANewerJdk");
    private static final List<String> OF_USER =
            List.of("-XX:MaxRamPercentage=70", "-XX:InitialRAMPercentage=1", "-XX:-UsePerfData", "-Xss1m");

    @TempDir
    Path directory;

    @Test
    void onlyTheUsersMistypedOptionIsReported() throws Exception {
        FreshJvm.run(
                directory, Stream.concat(OF_LAUNCHER.stream(), OF_USER.stream()).toList(), Warning.class);
    }

    /** A JDK that has dropped or renamed one of these options would start without a word. */
    @Test
    void theJvmKnowsEveryOptionOfTheLauncher() throws Exception {
        FreshJvm.run(
                directory,
                OF_LAUNCHER,
                LauncherOptions.class,
                Path.of("../../parley").toAbsolutePath().toString());
    }

    static final class Warning {
        private Warning() {}

        public static void main(String[] arguments) {
            var err = new StringWriter();
            String given = String.join(" ", OF_USER) + " -XX:+NeverPassedToThisJvm";

            UnknownJvmOptions.warn(Map.of("PARLEY_JAVA_OPTIONS", given), new PrintWriter(err));

            assertEquals(
                    "parley: this JVM does not know the option -XX:MaxRamPercentage=70 in PARLEY_JAVA_OPTIONS,"
                            + " and ignores it; check its spelling\n",
                    err.toString());
        }
    }

    static final class LauncherOptions {
        /** The launcher's patterns for the user's options, such as {@code -XX:+Use*GC}, do not match. */
        private static final Pattern OPTION = Pattern.compile("-XX:[+-]?(\\w++)(?!\\*)");

        private LauncherOptions() {}

        public static void main(String[] launcher) throws IOException {
            List<String> names = OPTION.matcher(Files.readString(Path.of(launcher[0])))
                    .results()
                    .map(option -> option.group(1))
                    .toList();

            assertTrue(names.contains("MaxRAMPercentage"), names.toString());
            assertEquals(
                    List.of(),
                    names.stream()
                            .filter(name -> !UnknownJvmOptions.isKnown(name))
                            .toList());
        }
    }
}
