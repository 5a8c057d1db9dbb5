package dev.parley.http.cli.help;

import dev.parley.store.command.EntryCodec;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/** Identifies this build. */
public final class BuildVersion {
    private BuildVersion() {}

    /** The version in the manifest of the jar. */
    public static String text() {
        return Optional.ofNullable(BuildVersion.class.getPackage().getImplementationVersion())
                .orElse("development");
    }

    /** The output of {@code parley --version}. The launcher prints the same lines for sources that are not built yet. */
    public static List<String> lines() {
        return List.of("parley " + text(), "commit " + commit(), "format level " + EntryCodec.FORMAT_LEVEL);
    }

    /** Maven writes the file after it compiles this module. */
    private static String commit() {
        try (InputStream file = BuildVersion.class.getResourceAsStream("/dev/parley/http/cli/commit.txt")) {
            return file == null ? "unknown" : new String(file.readAllBytes(), StandardCharsets.UTF_8).strip();
        } catch (IOException damaged) {
            throw new UncheckedIOException(damaged);
        }
    }
}
