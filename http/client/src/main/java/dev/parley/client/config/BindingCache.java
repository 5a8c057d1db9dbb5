package dev.parley.client.config;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.parley.client.bind.VerbatimJson;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The file that holds the last state which one binding applied. A cache that cannot be read or written causes a warning and no failure,
 * because the program can run without it. Thread-safe.
 */
public final class BindingCache {
    private static final System.Logger LOG = System.getLogger(BindingCache.class.getName());
    private static final int FORMAT = 1;

    /** Null if the client has no cache. */
    private final @Nullable Path file;

    private final String subject;
    private @Nullable BoundState written;
    private @Nullable BoundState newest;
    private boolean isSuspended;

    /** @param subject identifies the binding across restarts of the program */
    public BindingCache(Optional<Path> directory, String subject) {
        this.file = directory
                .map(path -> path.toAbsolutePath()
                        .resolve("binding-" + BoundState.digest(subject.getBytes(StandardCharsets.UTF_8)) + ".json"))
                .orElse(null);
        this.subject = subject;
    }

    public Optional<BoundState> load() {
        if (file == null) {
            return Optional.empty();
        }
        try {
            JsonNode json = VerbatimJson.parse(Files.readAllBytes(file));
            if (json.path("format").asInt() == FORMAT && json.path("fragments").isArray()) {
                return Optional.of(decode(json));
            }
            LOG.log(Level.WARNING, "ignoring " + file + ", which is damaged or was written by a later version");
        } catch (NoSuchFileException firstStart) {
            return Optional.empty();
        } catch (IOException unreadable) {
            LOG.log(Level.WARNING, "cannot read the cache " + file + ": " + unreadable);
        }
        return Optional.empty();
    }

    /** Replaces the file atomically, so that a crash leaves either the old state or the new one. */
    public synchronized void store(BoundState state) {
        newest = state;
        if (file == null || isSuspended || state.equals(written)) {
            return;
        }
        try {
            replace(file, VerbatimJson.write(encode(state)));
            written = state;
        } catch (IOException failure) {
            LOG.log(Level.WARNING, "cannot write the cache " + file + ": " + failure);
        }
    }

    /** Writes the file again after {@link #suspend}. */
    public synchronized void resume() {
        isSuspended = false;
        if (newest != null) {
            store(newest);
        }
    }

    /** Deletes the file, and writes none until {@link #resume}. */
    public synchronized void suspend() {
        isSuspended = true;
        written = null;
        try {
            if (file != null) {
                Files.deleteIfExists(file);
            }
        } catch (IOException failure) {
            LOG.log(Level.WARNING, "cannot delete the cache " + file + ": " + failure);
        }
    }

    private static void replace(Path file, byte[] content) throws IOException {
        Path directory = file.resolveSibling("");
        if (!Files.isDirectory(directory)) {
            Files.createDirectories(directory, permissions(file, "rwx------"));
        }
        Path temporary = Files.createTempFile(directory, "binding-", ".tmp", permissions(file, "rw-------"));
        try {
            try (FileChannel channel = FileChannel.open(temporary, StandardOpenOption.WRITE)) {
                ByteBuffer rest = ByteBuffer.wrap(content);
                while (rest.hasRemaining()) {
                    channel.write(rest);
                }
                channel.force(true);
            }
            Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(temporary);
        }
    }

    /** On Windows, files inherit the permissions of their directory instead. */
    private static FileAttribute<?>[] permissions(Path file, String mode) {
        return file.getFileSystem().supportedFileAttributeViews().contains("posix")
                ? new FileAttribute<?>[] {PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(mode))}
                : new FileAttribute<?>[0];
    }

    private JsonNode encode(BoundState state) {
        ObjectNode json = JsonNodeFactory.instance
                .objectNode()
                .put("format", FORMAT)
                .put("binding", subject)
                .put("revision", state.revision());
        json.putArray("fragments").addAll(state.fragments());
        state.layers().forEach(json.putObject("scopes")::put);
        state.secrets().forEach(json.putArray("secrets")::add);
        return json;
    }

    private static BoundState decode(JsonNode json) {
        List<JsonNode> fragments = new ArrayList<>();
        json.path("fragments").forEach(fragments::add);
        Map<String, String> scopes = new HashMap<>();
        json.path("scopes")
                .properties()
                .forEach(scope -> scopes.put(scope.getKey(), scope.getValue().asText()));
        Set<String> secrets = new HashSet<>();
        json.path("secrets").forEach(secret -> secrets.add(secret.asText()));
        return new BoundState(json.path("revision").asLong(), fragments, scopes, secrets);
    }
}
