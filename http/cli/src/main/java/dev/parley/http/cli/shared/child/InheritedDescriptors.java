package dev.parley.http.cli.shared.child;

import static dev.parley.http.cli.shared.child.CLibrary.address;

import java.io.IOException;
import java.lang.ref.Reference;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/**
 * Starts a program with the caller's file descriptors above 2, which socket activation and a shell's {@code <(…)} rely on.
 * {@link ProcessBuilder} always closes them, so this class calls {@code posix_spawn} itself. Linking to C costs time and memory, and is only
 * done if there are such descriptors.
 */
final class InheritedDescriptors {
    /** The launcher lists the descriptors in this property, because the JVM cannot tell them from its own. */
    private static final String LISTED = System.getProperty("parley.descriptors", "");

    private static final int POSIX_SPAWN_SETSIGMASK = 8;

    /** More than any C library needs for the opaque structures of {@code posix_spawn}. */
    private static final int STRUCT_BYTES = 1024;

    /** Covers the descriptors that other threads open during the start. */
    private static final int DESCRIPTOR_MARGIN = 64;

    private final CLibrary libc;

    InheritedDescriptors() throws IOException {
        libc = new CLibrary();
    }

    static boolean exist() {
        return !LISTED.isEmpty();
    }

    /** Starts the builder's command with the builder's environment, and returns the id of the process. */
    long spawn(ProcessBuilder builder) throws IOException {
        Charset charset = ChildProcess.environmentCharset();
        ByteBuffer words = stringArray(
                command(builder).stream().map(word -> word.getBytes(charset)).toList());
        ByteBuffer variables = stringArray(variables(builder.environment(), charset));
        ByteBuffer pid = allocate(Integer.BYTES);
        ByteBuffer actions = allocate(STRUCT_BYTES);
        ByteBuffer attributes = allocate(STRUCT_BYTES);
        libc.call("posix_spawn_file_actions_init", address(actions));
        libc.call("posix_spawnattr_init", address(attributes));
        try {
            closeOwnDescriptors(address(actions));
            // The mask in new attributes is empty, whereas the threads of a JVM block SIGQUIT.
            libc.call("posix_spawnattr_setflags", address(attributes), POSIX_SPAWN_SETSIGMASK);
            int error = libc.call(
                    "posix_spawnp",
                    address(pid),
                    words.getLong(0),
                    address(actions),
                    address(attributes),
                    address(words),
                    address(variables));
            if (error != 0) {
                throw new IOException("posix_spawn failed with errno " + error);
            }
            return pid.getInt(0);
        } finally {
            libc.call("posix_spawnattr_destroy", address(attributes));
            libc.call("posix_spawn_file_actions_destroy", address(actions));
            Reference.reachabilityFence(List.of(words, variables, actions, attributes));
        }
    }

    /** Reaps the process, and gives its exit code as {@link Process#exitValue} would. */
    CompletableFuture<Integer> onExit(long pid) {
        return CompletableFuture.supplyAsync(
                () -> waitFor(pid), Thread.ofPlatform().daemon().name("reaper")::start);
    }

    private int waitFor(long pid) {
        ByteBuffer status = allocate(Integer.BYTES);
        while (libc.call("waitpid", pid, address(status), 0) != pid) {
            if (ProcessHandle.of(pid).isEmpty()) {
                throw new IllegalStateException("the exit code of process " + pid + " was lost");
            }
        }
        int signal = status.getInt(0) & 0x7f;
        return signal == 0 ? (status.getInt(0) >> 8) & 0xff : PosixSignals.SIGNALLED + signal;
    }

    /** A program accepts systemd's sockets only if LISTEN_PID is its own id, which is not known before the process exists. */
    private static List<String> command(ProcessBuilder builder) {
        List<String> words = new ArrayList<>(builder.command());
        if (Long.toString(ProcessHandle.current().pid())
                .equals(builder.environment().get("LISTEN_PID"))) {
            words.addAll(0, List.of("bash", "-c", "unset LISTEN_PIDFDID; LISTEN_PID=$$ exec \"$@\"", "bash"));
        }
        return words;
    }

    /** Inherited variables keep their original bytes, which may not be valid in the charset. */
    private static List<byte[]> variables(Map<String, String> environment, Charset charset) throws IOException {
        Map<String, byte[]> inherited = new HashMap<>();
        for (String entry : Files.readString(Path.of("/proc/self/environ"), StandardCharsets.ISO_8859_1)
                .split("\0", -1)) {
            byte[] bytes = entry.getBytes(StandardCharsets.ISO_8859_1);
            inherited.put(new String(bytes, charset), bytes);
        }
        return environment.entrySet().stream()
                .map(variable -> variable.getKey() + "=" + variable.getValue())
                .map(entry -> inherited.getOrDefault(entry, entry.getBytes(charset)))
                .toList();
    }

    /** The JVM does not mark its files and sockets close-on-exec. Closing a descriptor that is not open does no harm. */
    private void closeOwnDescriptors(long actions) throws IOException {
        List<String> inherited = List.of(LISTED.split(","));
        try (Stream<Path> open = Files.list(Path.of("/proc/self/fd"))) {
            int highest = open.mapToInt(link -> Integer.parseInt(link.toFile().getName()))
                    .max()
                    .orElseThrow();
            for (int descriptor = 3; descriptor <= highest + DESCRIPTOR_MARGIN; descriptor++) {
                if (!inherited.contains(Integer.toString(descriptor))) {
                    libc.call("posix_spawn_file_actions_addclose", actions, descriptor);
                }
            }
        }
    }

    /** A null-terminated array of pointers, followed by the null-terminated strings that they point to. */
    private static ByteBuffer stringArray(List<byte[]> strings) {
        int offset = (strings.size() + 1) * Long.BYTES;
        ByteBuffer array = allocate(
                offset + strings.stream().mapToInt(string -> string.length + 1).sum());
        long base = address(array);
        for (byte[] string : strings) {
            array.putLong(base + offset).put(offset, string);
            offset += string.length + 1;
        }
        return array.rewind();
    }

    private static ByteBuffer allocate(int bytes) {
        return ByteBuffer.allocateDirect(bytes).order(ByteOrder.nativeOrder());
    }
}
