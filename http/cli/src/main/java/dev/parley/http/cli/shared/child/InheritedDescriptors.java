package dev.parley.http.cli.shared.child;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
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

    private InheritedDescriptors() {}

    static boolean exist() {
        return !LISTED.isEmpty();
    }

    /** Starts the builder's command with the builder's environment, and returns the id of the process. */
    static long spawn(ProcessBuilder builder) throws IOException {
        Charset charset = ChildProcess.environmentCharset();
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment words = stringArray(
                    arena,
                    command(builder).stream()
                            .map(word -> word.getBytes(charset))
                            .toList());
            MemorySegment variables = stringArray(arena, variables(builder.environment(), charset));
            MemorySegment pid = arena.allocate(JAVA_INT);
            long actions = arena.allocate(STRUCT_BYTES, ADDRESS.byteAlignment()).address();
            long attributes =
                    arena.allocate(STRUCT_BYTES, ADDRESS.byteAlignment()).address();
            CLibrary.call("posix_spawn_file_actions_init", actions);
            CLibrary.call("posix_spawnattr_init", attributes);
            try {
                closeOwnDescriptors(actions);
                // The mask in new attributes is empty, whereas the threads of a JVM block SIGQUIT.
                CLibrary.call("posix_spawnattr_setflags", attributes, POSIX_SPAWN_SETSIGMASK);
                long program = words.get(ADDRESS, 0).address();
                int error = CLibrary.call(
                        "posix_spawnp",
                        pid.address(),
                        program,
                        actions,
                        attributes,
                        words.address(),
                        variables.address());
                if (error != 0) {
                    throw new IOException("posix_spawn failed with errno " + error);
                }
                return pid.get(JAVA_INT, 0);
            } finally {
                CLibrary.call("posix_spawnattr_destroy", attributes);
                CLibrary.call("posix_spawn_file_actions_destroy", actions);
            }
        }
    }

    /** Reaps the process, and gives its exit code as {@link Process#exitValue} would. */
    static CompletableFuture<Integer> onExit(long pid) {
        return CompletableFuture.supplyAsync(
                () -> waitFor(pid), Thread.ofPlatform().daemon().name("reaper")::start);
    }

    private static int waitFor(long pid) {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment result = arena.allocate(JAVA_INT);
            while (CLibrary.call("waitpid", pid, result.address(), 0) != pid) {
                if (ProcessHandle.of(pid).isEmpty()) {
                    throw new IllegalStateException("the exit code of process " + pid + " was lost");
                }
            }
            int status = result.get(JAVA_INT, 0);
            int signal = status & 0x7f;
            return signal == 0 ? (status >> 8) & 0xff : PosixSignals.SIGNALLED + signal;
        }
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
    private static void closeOwnDescriptors(long actions) throws IOException {
        List<String> inherited = List.of(LISTED.split(","));
        try (Stream<Path> open = Files.list(Path.of("/proc/self/fd"))) {
            int highest = open.mapToInt(link -> Integer.parseInt(link.toFile().getName()))
                    .max()
                    .orElseThrow();
            for (int descriptor = 3; descriptor <= highest + DESCRIPTOR_MARGIN; descriptor++) {
                if (!inherited.contains(Integer.toString(descriptor))) {
                    CLibrary.call("posix_spawn_file_actions_addclose", actions, descriptor);
                }
            }
        }
    }

    /** A null-terminated array of pointers to null-terminated strings. */
    private static MemorySegment stringArray(Arena arena, List<byte[]> strings) {
        MemorySegment array = arena.allocate(ADDRESS, strings.size() + 1L);
        for (int index = 0; index < strings.size(); index++) {
            byte[] string = strings.get(index);
            array.setAtIndex(ADDRESS, index, arena.allocateFrom(JAVA_BYTE, Arrays.copyOf(string, string.length + 1)));
        }
        return array;
    }
}
