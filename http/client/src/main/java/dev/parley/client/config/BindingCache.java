package dev.parley.client.config;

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
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * The file that holds the last state which one binding applied. A cache that cannot be read or written causes a warning and no failure,
 * because the program can run without it. Thread-safe.
 *
 * <p>A program that uses some values only when it starts can accept a state with which it cannot start. For such a program, the file also
 * holds the state of the last successful start, and notes each attempt with another stable state beforehand, because the attempt may kill the
 * process.
 */
public final class BindingCache {
    private static final System.Logger LOG = System.getLogger(BindingCache.class.getName());
    private static final int FORMAT = 1;

    private final ReentrantLock lock = new ReentrantLock();

    /** Null if the client has no cache. */
    private final @Nullable Path file;

    private final String subject;
    private @Nullable Contents written;
    private Contents contents = new Contents(null, null, null);

    /** What the file must hold if the current start fails. Null unless {@link #beginStart} was called. */
    private @Nullable Contents beforeStart;

    private boolean hasStored;
    private boolean isSuspended;
    private boolean hasStartFailed;

    /** @param started the stable state of the last successful start */
    private record Contents(
            @Nullable BoundState newest,
            @Nullable BoundState started,
            @Nullable Attempt attempt) {}

    /** A start that has not succeeded, with the digest of its values. */
    private record Attempt(String digest, long pid) {
        static Attempt with(BoundState state) {
            byte[] values =
                    VerbatimJson.write(JsonNodeFactory.instance.arrayNode().addAll(state.fragments()));
            return new Attempt(
                    BoundState.digest(values), ProcessHandle.current().pid());
        }

        /** Another instance may share the file and still be starting. In a container, each start has the same process id. */
        boolean hasFailedLike(Attempt next) {
            return digest.equals(next.digest)
                    && (pid == next.pid || ProcessHandle.of(pid).isEmpty());
        }
    }

    /** @param subject identifies the binding across restarts of the program */
    public BindingCache(Optional<Path> directory, String subject) {
        this.file = directory
                .map(path -> path.toAbsolutePath()
                        .resolve("binding-" + BoundState.digest(subject.getBytes(StandardCharsets.UTF_8)) + ".json"))
                .orElse(null);
        this.subject = subject;
    }

    public Optional<BoundState> load() {
        lock.lock();
        try {
            if (file == null) {
                return Optional.empty();
            }
            try {
                JsonNode json = VerbatimJson.parse(Files.readAllBytes(file));
                if (json.path("format").asInt(0) == FORMAT
                        && json.path("fragments").isArray()) {
                    JsonNode attempt = json.path("attempt");
                    contents = new Contents(
                            decode(json),
                            json.has("started") ? decode(json.path("started")) : null,
                            attempt.isObject()
                                    ? new Attempt(
                                            attempt.path("digest").asString(""),
                                            attempt.path("pid").asLong(0))
                                    : null);
                    return Optional.ofNullable(contents.newest());
                }
                LOG.log(Level.WARNING, "ignoring " + file + ", which is damaged or was written by a later version");
            } catch (NoSuchFileException firstStart) {
                return Optional.empty();
            } catch (IOException unreadable) {
                LOG.log(Level.WARNING, "cannot read the cache " + file + ": " + unreadable);
            }
            return Optional.empty();
        } finally {
            lock.unlock();
        }
    }

    /**
     * Notes that the program is about to start.
     *
     * @param stable the state to start with, unless it belongs to a roll-out, which a failed start rejects
     * @return the state to start with instead, if the previous start has failed with these values
     */
    public Optional<BoundState> beginStart(Optional<BoundState> stable) {
        lock.lock();
        try {
            if (beforeStart != null) {
                return Optional.empty();
            }
            BoundState started = contents.started() == null ? contents.newest() : contents.started();
            contents = new Contents(contents.newest(), started, contents.attempt());
            beforeStart = contents;
            if (started == null || stable.isEmpty() || started.hasValuesOf(stable.get())) {
                return Optional.empty();
            }
            Attempt attempt = Attempt.with(stable.get());
            boolean hasFailed = contents.attempt() != null && contents.attempt().hasFailedLike(attempt);
            // The values may not have been the cause, so failing starts alternate between both states.
            beforeStart = new Contents(contents.newest(), started, hasFailed ? null : attempt);
            write(beforeStart);
            return hasFailed ? Optional.of(started) : Optional.empty();
        } finally {
            lock.unlock();
        }
    }

    /** The program has started with these stable values. */
    public void started(BoundState state) {
        lock.lock();
        try {
            BoundState newest = contents.newest();
            write(new Contents(newest == null || newest.revision() <= state.revision() ? state : newest, state, null));
        } finally {
            lock.unlock();
        }
    }

    /** Reverts the file to what it held when the start began, and leaves it at that. */
    public void startFailed() {
        lock.lock();
        try {
            if (beforeStart != null) {
                write(beforeStart);
                hasStartFailed = true;
            }
        } finally {
            lock.unlock();
        }
    }

    public void store(BoundState state) {
        lock.lock();
        try {
            write(new Contents(state, contents.started(), null));
        } finally {
            lock.unlock();
        }
    }

    /** Replaces the file atomically, so that a crash leaves either the old contents or the new ones. */
    private void write(Contents next) {
        if (hasStartFailed) {
            return;
        }
        contents = next;
        hasStored = true;
        if (file == null || isSuspended || next.equals(written)) {
            return;
        }
        try {
            if (next.newest() != null) {
                replace(file, VerbatimJson.write(encode(next.newest(), next.started(), next.attempt())));
            } else if (written != null) {
                Files.deleteIfExists(file);
            }
            written = next;
        } catch (IOException failure) {
            LOG.log(Level.WARNING, "cannot write the cache " + file + ": " + failure);
        }
    }

    /** Writes the file again after {@link #suspend}. */
    public void resume() {
        lock.lock();
        try {
            isSuspended = false;
            if (hasStored) {
                write(contents);
            }
        } finally {
            lock.unlock();
        }
    }

    /** Deletes the file, and writes none until {@link #resume}. */
    public void suspend() {
        lock.lock();
        try {
            isSuspended = true;
            written = null;
            try {
                if (file != null) {
                    Files.deleteIfExists(file);
                }
            } catch (IOException failure) {
                LOG.log(Level.WARNING, "cannot delete the cache " + file + ": " + failure);
            }
        } finally {
            lock.unlock();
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

    private JsonNode encode(BoundState newest, @Nullable BoundState started, @Nullable Attempt attempt) {
        ObjectNode json = encode(newest);
        if (started != null && !started.hasValuesOf(newest)) {
            json.set("started", encode(started));
        }
        if (attempt != null) {
            json.putObject("attempt").put("digest", attempt.digest()).put("pid", attempt.pid());
        }
        return json;
    }

    private ObjectNode encode(BoundState state) {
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
                .forEach(scope -> scopes.put(scope.getKey(), scope.getValue().asString("")));
        Set<String> secrets = new HashSet<>();
        json.path("secrets").forEach(secret -> secrets.add(secret.asString("")));
        return new BoundState(json.path("revision").asLong(0), fragments, scopes, secrets);
    }
}
