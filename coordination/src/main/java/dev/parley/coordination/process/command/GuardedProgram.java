package dev.parley.coordination.process.command;

import dev.parley.coordination.process.InstanceExit;
import dev.parley.coordination.process.Kind.LogSink;
import dev.parley.coordination.process.RunningProcess;
import dev.parley.coordination.process.guard.Guard;
import dev.parley.coordination.process.guard.ProcessGroup;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

/** A program as its guard shows it. Whatever becomes of the guard, nothing of the program is left when it has exited. */
final class GuardedProgram implements RunningProcess {
    static final int LINE_CHARS_MAX = 8_192;
    private static final Duration GUARD_KILLS_WITHIN = Duration.ofMillis(700);
    private static final Duration LAST_WORDS = Duration.ofSeconds(1);
    private static final int SIGNALLED = 128;
    private static final int SIGNALS = 64;

    private final Process guard;
    private final ProcessGroup remains;
    private final LogSink output;
    private final CompletableFuture<InstanceExit> exit = new CompletableFuture<>();
    private Duration patience;

    /**
     * @param remains by its mark everything of this run, should the guard itself be gone
     * @param patience that the guard was started with
     */
    GuardedProgram(Process guard, ProcessGroup remains, Duration patience, LogSink output) {
        this.patience = patience;
        this.guard = guard;
        this.remains = remains;
        this.output = output;
    }

    void begin() {
        Thread reader = Thread.ofPlatform()
                .daemon()
                .name("process-program-" + guard.pid())
                .start(this::read);
        guard.onExit().thenAcceptAsync(gone -> ended(reader), work -> Thread.ofPlatform()
                .daemon()
                .name("process-end-" + guard.pid())
                .start(work));
    }

    private void ended(Thread reader) {
        remains.kill();
        try {
            reader.join(LAST_WORDS);
        } catch (InterruptedException nobodyDoesThat) {
            Thread.currentThread().interrupt();
        }
        exit.complete(meaning(guard.exitValue()));
    }

    private static InstanceExit meaning(int status) {
        if (status == 0) {
            return new InstanceExit.Finished();
        }
        boolean signalled = status > SIGNALLED && status <= SIGNALLED + SIGNALS;
        return new InstanceExit.Failed(
                signalled ? "terminated by signal " + (status - SIGNALLED) : "exit status " + status);
    }

    private void read() {
        try (var reader = new BufferedReader(new InputStreamReader(guard.getInputStream(), StandardCharsets.UTF_8))) {
            readLines(reader, line -> output.line("out", line));
        } catch (IOException gone) {
            // Its end is told by its exit.
        }
    }

    /** A line that is too long becomes several, none of which ends inside a character. Lines may end as on Windows. */
    static void readLines(Reader reader, Consumer<String> lines) throws IOException {
        var line = new StringBuilder();
        for (int next = reader.read(); next >= 0; next = reader.read()) {
            boolean beginsPair = Character.isHighSurrogate((char) next);
            if (next != '\n' && line.length() + (beginsPair ? 2 : 1) > LINE_CHARS_MAX) {
                lines.accept(line.toString());
                line.setLength(0);
            }
            if (next == '\n') {
                boolean isOfWindows = !line.isEmpty() && line.charAt(line.length() - 1) == '\r';
                lines.accept(line.substring(0, line.length() - (isOfWindows ? 1 : 0)));
                line.setLength(0);
            } else {
                line.append((char) next);
            }
        }
        if (!line.isEmpty()) {
            lines.accept(line.toString());
        }
    }

    /** The node's heartbeat. One thread. @param now how long the next one may stay away */
    void beat(Duration now) {
        if (now.equals(patience)) {
            tell(String.valueOf((char) Guard.HEARTBEAT));
        } else {
            patience = now;
            tell((char) Guard.PATIENCE + Long.toString(now.toMillis()) + "\n");
        }
    }

    /** Never waits in earnest: the pipe holds thousands of bytes. */
    private void tell(String what) {
        try {
            guard.getOutputStream().write(what.getBytes(StandardCharsets.US_ASCII));
            guard.getOutputStream().flush();
        } catch (IOException gone) {
            // Its end is told by its exit.
        }
    }

    @Override
    public CompletionStage<InstanceExit> exit() {
        return exit.minimalCompletionStage();
    }

    @Override
    public Optional<byte[]> stop(Duration within) {
        tell(String.valueOf((char) Guard.STOP));
        try {
            exit.get(within.toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException givenUp) {
            Thread.currentThread().interrupt();
        } catch (TimeoutException | ExecutionException goesOn) {
            // The answer tells.
        }
        return Optional.empty();
    }

    @Override
    public void kill() {
        tell(String.valueOf((char) Guard.KILL));
        exit.copy()
                .orTimeout(GUARD_KILLS_WITHIN.toMillis(), TimeUnit.MILLISECONDS)
                .exceptionally(late -> {
                    guard.destroyForcibly();
                    return new InstanceExit.Failed("the guard process did not terminate the program");
                });
    }
}
