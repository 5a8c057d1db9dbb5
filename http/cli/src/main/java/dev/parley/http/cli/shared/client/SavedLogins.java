package dev.parley.http.cli.shared.client;

import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.http.cli.shared.terminal.ExitCode;
import dev.parley.http.cli.shared.terminal.FileFailure;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/**
 * The tokens that {@code parley login} has saved. Each endpoint has its own access file, so that a token is never sent to another cluster,
 * to a mistyped address, or without the TLS with which it was obtained.
 */
public final class SavedLogins {
    public static final String HOME = "HOME";
    public static final String STATE_HOME = "XDG_STATE_HOME";

    private static final String WINDOWS_HOME = "USERPROFILE";
    private static final String SUFFIX = ".access";

    private final Path directory;

    private SavedLogins(Path stateHome) {
        this.directory = stateHome.resolve("parley");
    }

    /** Returns empty if the user has no usable home directory. */
    public static Optional<SavedLogins> of(Map<String, String> environment) {
        String stateHome = environment.getOrDefault(STATE_HOME, "");
        String home = environment.getOrDefault(HOME, environment.getOrDefault(WINDOWS_HOME, ""));
        try {
            Path path = stateHome.isEmpty() ? Path.of(home, ".local", "state") : Path.of(stateHome);
            return path.isAbsolute() ? Optional.of(new SavedLogins(path)) : Optional.empty();
        } catch (InvalidPathException unusableInThisLocale) {
            return Optional.empty();
        }
    }

    public Path file(NodeUrl node) {
        return directory.resolve(
                URLEncoder.encode(node.toString(), StandardCharsets.UTF_8).concat(SUFFIX));
    }

    /** The header with a saved token. A request may reach any of the nodes, so there is none unless all have the same token. */
    public Map<String, String> headers(List<NodeUrl> nodes) {
        Set<Map<String, String>> tokens = new HashSet<>();
        for (NodeUrl node : nodes) {
            tokens.add(read(file(node)));
        }
        return tokens.size() == 1 ? tokens.iterator().next() : Map.of();
    }

    /** A file that a crash has left empty counts as missing, so that it does not stand in the way of the next login. */
    private static Map<String, String> read(Path file) {
        return file.toFile().length() > 0 ? AccessFile.headers(file) : Map.of();
    }

    /** Lets a login fail before the person has gone through the browser. */
    public void createDirectory() {
        try {
            Files.createDirectories(directory);
        } catch (IOException failure) {
            throw FileFailure.of(failure);
        }
        if (!Files.isWritable(directory)) {
            throw new CommandFailure(ExitCode.FAILED, directory + " is not writable");
        }
    }

    public void save(List<NodeUrl> nodes, String token) {
        for (NodeUrl node : nodes) {
            Path next = directory.resolve(UUID.randomUUID() + ".new");
            AccessFile.write(next, token);
            AccessFile.replace(file(node), next);
        }
    }

    /** Deletes the token for all endpoints for which it was saved. */
    public void delete(Map<String, String> headers) {
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, "*" + SUFFIX)) {
            for (Path file : files) {
                if (read(file).equals(headers)) {
                    Files.deleteIfExists(file);
                }
            }
        } catch (IOException failure) {
            throw FileFailure.of(failure);
        }
    }
}
