package dev.parley.http.cli.shared.client;

import dev.parley.coordination.text.UserText;
import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.http.cli.shared.terminal.ExitCode;
import dev.parley.http.cli.shared.terminal.FileFailure;
import dev.parley.http.cli.shared.terminal.OwnerOnlyFile;
import dev.parley.http.oidc.Jwt;
import dev.parley.store.storage.DurableDirectories;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/** A token in a file, as the header that carries it: {@code curl -H @orders.access} takes it as it is. Only its owner can read it. */
public final class AccessFile {
    /** The variable that names the file for all commands. */
    public static final String VARIABLE = "PARLEY_ACCESS_FILE";

    private static final String HEADER = "Authorization";
    private static final int BYTES_MAX = 64 << 10;
    private static final String BEGINNING = HEADER + ": Bearer ";

    private AccessFile() {}

    /** @throws CommandFailure when there is something under this name */
    public static void requireNew(Path file) {
        if (Files.exists(file)) {
            throw new CommandFailure(ExitCode.USAGE, file + " already exists; specify a new file with --out");
        }
    }

    public static String content(String token) {
        return BEGINNING + token + "\n";
    }

    public static void write(Path file, String token) {
        try {
            Files.writeString(OwnerOnlyFile.create(file), content(token));
        } catch (IOException failure) {
            throw new CommandFailure(ExitCode.FAILED, FileFailure.sentence(failure));
        }
    }

    public static void replace(Path file, Path next) {
        try {
            DurableDirectories.renameWithoutSync(next, file);
        } catch (IOException failure) {
            throw new CommandFailure(ExitCode.FAILED, FileFailure.sentence(failure));
        }
    }

    /** The header in the file that {@link #VARIABLE} names; none if the variable is not set. */
    public static Map<String, String> headers(Map<String, String> environment) {
        String file = environment.getOrDefault(VARIABLE, "");
        try {
            return file.isEmpty() ? Map.of() : headers(Path.of(file));
        } catch (CommandFailure unusable) {
            throw unusable.fromVariable(VARIABLE);
        }
    }

    /** The header in the file, which may also hold a bare JWT, as Kubernetes writes it. */
    public static Map<String, String> headers(Path file) {
        String line = firstLine(file);
        if (!line.startsWith(BEGINNING) && Jwt.hasShape(line)) {
            return Map.of(HEADER, "Bearer " + line);
        }
        if (!line.startsWith(BEGINNING) || !line.chars().allMatch(c -> c >= ' ' && c <= '~')) {
            throw new CommandFailure(
                    ExitCode.USAGE,
                    file + " is not a valid token file; it must contain one line with either \"" + BEGINNING
                            + "parley_…\" or a JWT");
        }
        return Map.of(HEADER, line.substring(HEADER.length() + 2));
    }

    /** The id of the token in a header. */
    public static String idOf(Map<String, String> headers) {
        String[] parts = headers.getOrDefault(HEADER, "").split("_");
        return parts.length == 3 ? parts[1] : "";
    }

    public static String firstLine(Path file) {
        try (InputStream in = Files.newInputStream(file)) {
            return UserText.decode(
                            file.toString(),
                            in.readNBytes(BYTES_MAX),
                            cause -> new CommandFailure(ExitCode.USAGE, cause))
                    .strip()
                    .lines()
                    .findFirst()
                    .orElse("")
                    .strip();
        } catch (IOException failure) {
            throw new CommandFailure(ExitCode.FAILED, FileFailure.sentence(failure));
        }
    }
}
