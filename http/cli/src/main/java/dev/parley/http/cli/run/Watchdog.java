package dev.parley.http.cli.run;

import dev.parley.coordination.process.guard.ProcessGroup;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * Kills a child and its descendants if this JVM dies before it has closed the watchdog.
 *
 * <p>The watchdog holds the reading end of a pipe from this JVM. The kernel closes the pipe when the JVM dies, even by SIGKILL. The {@link
 * dev.parley.coordination.process.guard.Guard} of a node does the same, but it is a second JVM, which would double the memory that a
 * command needs; the watchdog is a shell.
 */
public final class Watchdog implements AutoCloseable {
    /**
     * The variable that marks the descendants of {@code parley lock}. It differs from {@link ProcessGroup#MARK}, so that they keep the mark
     * of an outer supervisor, and it does not begin with {@code PARLEY_}, because a node refuses unknown variables of that kind.
     */
    public static final String LOCK_MARK = "_PARLEY_LOCK";

    /**
     * Reads the id of the child, then one more line that dismisses it. The search for the mark finds processes outside the child's group,
     * and a child whose id the JVM had no time to send. The group of each marked process is killed too, since its members may have lost the
     * mark. The search is repeated because a process may fork before it is killed.
     */
    private static final String SCRIPT = """
            trap '' HUP INT QUIT TERM TSTP
            read -r child && read -r dismissed && exit
            if [ -n "$child" ]; then kill -s KILL -- "-$child" "$child"; else sleep 1; fi
            for round in 1 2 3; do
              for file in $(grep -lzxF "$1" /proc/[0-9]*/environ); do
                file=${file%/environ}
                kill -s KILL -- "-${file#/proc/}" "${file#/proc/}"
              done
            done
            """;

    private final Process shell;
    private boolean watching;

    private Watchdog(List<String> shellCommand, String variable, String mark) throws IOException {
        List<String> words = new ArrayList<>(shellCommand);
        words.addAll(List.of("-c", SCRIPT, "parley-watchdog", variable + "=" + mark));
        var builder = new ProcessBuilder(words).redirectOutput(Redirect.DISCARD).redirectError(Redirect.DISCARD);
        // With the mark of an outer supervisor, the watchdog would be killed together with this JVM.
        builder.environment().remove(ProcessGroup.MARK);
        builder.environment().remove(LOCK_MARK);
        shell = builder.start();
    }

    /** For a child in a session of its own, which has the mark in {@link ProcessGroup#MARK}. */
    static Watchdog ofProcessGroup(String mark) throws IOException {
        return new Watchdog(List.of("setsid", "sh"), ProcessGroup.MARK, mark);
    }

    /**
     * For a child that shares the process group and the terminal of this JVM, and has the mark in {@link #LOCK_MARK}. Without Linux's
     * {@code /proc}, the watchdog finds only the child itself.
     */
    public static Watchdog ofLockHolder(String mark) throws IOException {
        return new Watchdog(List.of("/bin/sh"), LOCK_MARK, mark);
    }

    public void watch(Process child) {
        watching = true;
        send(Long.toString(child.pid()));
    }

    /** Ends the watchdog without killing anything else. */
    @Override
    public void close() {
        if (watching) {
            send("dismissed");
        } else {
            shell.destroyForcibly();
        }
    }

    private void send(String line) {
        try {
            OutputStream pipe = shell.getOutputStream();
            pipe.write((line + "\n").getBytes(StandardCharsets.US_ASCII));
            pipe.flush();
        } catch (IOException killed) {
            // The child runs on without a watchdog, and the command still ends it.
        }
    }
}
