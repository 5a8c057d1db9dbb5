package dev.parley.http.cli.shared.child;

import dev.parley.coordination.process.guard.ProcessGroup;
import dev.parley.http.cli.shared.terminal.StreamKind;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Leaves the keys of a terminal to a program in the process group of this JVM. Thread-safe.
 *
 * <p>Sharing the group lets the program read the terminal, even as part of a pipeline or a script. However, the terminal signals the whole
 * group, so this JVM must not react to any key by itself:
 *
 * <ul>
 *   <li>Ctrl-C must be told from a SIGINT for this JVM alone, which still asks it to stop the program. Java does not reveal a signal's
 *       sender, so an idle shell in the group serves as a <em>witness</em>: it dies only of a SIGINT that the program has received too.
 *   <li>Ctrl-Z suspends this JVM only once it has suspended the program, which may also ignore the key or suspend itself. Only
 *       {@code /proc} shows that, so the key suspends this JVM at once on other systems.
 *   <li>Ctrl-\ does not make this JVM print its threads.
 * </ul>
 */
final class SharedTerminal implements AutoCloseable {
    /** How far apart this JVM and the witness may be in reacting to one key on a busy machine. */
    private static final Duration REACTION_TIME = Duration.ofSeconds(1);

    private final Optional<PosixSignals> jobControl;
    private @Nullable Process witness = startWitness();
    private @Nullable Long ctrlCAt;
    private @Nullable ProcessHandle program;
    private boolean isClosed;

    /** The program must be started afterwards, so that the witness sees every key that the program does. */
    SharedTerminal() {
        // A script's background job shares the terminal too, but no shell would resume this JVM along with it.
        jobControl = ProcessStat.IS_AVAILABLE && StreamKind.of(0) == StreamKind.TERMINAL
                ? Optional.of(new PosixSignals(List.of("TSTP", "CHLD"), signal -> suspendWithProgram()))
                : Optional.empty();
        // Linking to C takes long enough to delay a short program.
        Thread.ofPlatform().daemon().name("mute-quit").start(PosixSignals::muteQuit);
    }

    synchronized void setProgram(long pid) {
        program = ProcessHandle.of(pid).orElse(null);
    }

    /** Whether the SIGINT that this JVM has just received has reached the program too. Takes up to a second if it has not. */
    boolean isCtrlC() {
        long receivedAt = System.nanoTime();
        synchronized (this) {
            if (isClosed) {
                return false;
            }
            // A key that quickly follows another may find no witness.
            boolean isRepeated = ctrlCAt != null && receivedAt - ctrlCAt < REACTION_TIME.toNanos();
            if (hasWitnessDied(isRepeated ? Duration.ZERO : REACTION_TIME)) {
                witness = startWitness();
            } else if (!isRepeated) {
                return false;
            }
            ctrlCAt = System.nanoTime();
            return true;
        }
    }

    synchronized Optional<Duration> sinceCtrlC() {
        return Optional.ofNullable(ctrlCAt).map(at -> Duration.ofNanos(System.nanoTime() - at));
    }

    private boolean hasWitnessDied(Duration timeout) {
        try {
            return witness == null || witness.waitFor(timeout.toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** The witness reads from a pipe, and so ends with this JVM. */
    private static @Nullable Process startWitness() {
        var builder = new ProcessBuilder("/bin/sh", "-c", "trap '' HUP QUIT TERM TSTP; read -r never");
        builder.environment().clear();
        try {
            return builder.redirectOutput(Redirect.DISCARD)
                    .redirectError(Redirect.DISCARD)
                    .start();
        } catch (IOException notStarted) {
            // The next SIGINT counts as Ctrl-C, which errs on the side of leaving the program alive.
            return null;
        }
    }

    /** The user's shell watches only this JVM. It takes the terminal back when the JVM stops, and later resumes the whole group. */
    private synchronized void suspendWithProgram() {
        boolean isProgramSuspended = Optional.ofNullable(program)
                .flatMap(ProcessStat::of)
                .filter(ProcessStat::isSuspended)
                .isPresent();
        if (isProgramSuspended && !isClosed) {
            new ProcessGroup(ProcessHandle.current().pid(), "", Optional.empty()).signalLeader("STOP");
        }
    }

    /** From now on, Ctrl-C and Ctrl-Z are meant for this JVM. */
    @Override
    public synchronized void close() {
        isClosed = true;
        jobControl.ifPresent(PosixSignals::close);
        if (witness != null) {
            witness.destroyForcibly();
        }
    }
}
