package dev.parley.http.cli.shared.output;

import dev.parley.http.cli.shared.terminal.StreamKind;
import dev.parley.http.cli.shared.terminal.Terminal;
import dev.parley.store.data.ControlCharacters;
import dev.parley.store.data.Texts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Tells how far work is that takes more than a second: in one line on standard error, which is written anew. When that is no terminal, or
 * one that cannot do it, nobody is told. Any thread.
 */
public final class ProgressLine implements AutoCloseable {
    private static final long FIRST_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long EVERY_MILLIS = 200;
    static final String CLEAR = "\r\u001b[K";
    private static final int COLUMNS = 80;

    private final Terminal terminal;
    private final boolean isShown;
    private Optional<Work> work = Optional.empty();
    private boolean isClear = true;
    private boolean isClosed;

    /** @param done how much, in the unit; -1 when that cannot be told */
    private record Work(String doing, ProgressText.Unit unit, LongSupplier total, LongSupplier done, long beganNanos) {}

    public ProgressLine(Terminal terminal) {
        this.terminal = terminal;
        isShown = terminal.errKind() == StreamKind.TERMINAL && Colors.canMove(terminal.environment());
        if (isShown) {
            Thread.ofPlatform().daemon().name("show-progress").start(this::showAgainAndAgain);
        }
    }

    public boolean isShown() {
        return isShown;
    }

    /** Begins with work that moves bytes. @param total 0 when nobody knows */
    public void bytes(String doing, long total, LongSupplier done) {
        begin(doing, ProgressText.Unit.BYTES, () -> total, done);
    }

    /** Begins with work on keys. @param total 0 when nobody knows */
    public void keys(String doing, LongSupplier total, LongSupplier done) {
        begin(doing, ProgressText.Unit.KEYS, total, done);
    }

    /** Begins with work that takes a given time. @param total zero when nobody knows */
    public void time(String doing, Duration total) {
        long began = System.nanoTime();
        begin(doing, ProgressText.Unit.SECONDS, total::toSeconds, () -> (System.nanoTime() - began) / 1_000_000_000);
    }

    /** Begins with work that reads files. @param total bytes; 0 when nobody knows */
    public void reading(String doing, long total) {
        long before = bytesRead();
        bytes(doing, total, () -> total == 0 || before < 0 ? -1 : bytesRead() - before);
    }

    /** How much this process has read from files, as Linux counts it. What is mapped into memory does not count. */
    private static long bytesRead() {
        try {
            return Files.readAllLines(Path.of("/proc/self/io")).stream()
                    .filter(line -> line.startsWith("rchar: "))
                    .mapToLong(line -> Long.parseLong(line.substring(7)))
                    .findFirst()
                    .orElse(-1);
        } catch (IOException unknown) {
            return -1;
        }
    }

    /** The size of a file that is being written. */
    public static LongSupplier sizeOf(Path file) {
        return () -> file.toFile().length();
    }

    private synchronized void begin(String doing, ProgressText.Unit unit, LongSupplier total, LongSupplier done) {
        work = Optional.of(new Work(doing, unit, total, done, System.nanoTime()));
    }

    /** Prints a line that stays. */
    public synchronized void say(String line) {
        clear();
        terminal.err().println(line);
    }

    /** Shows this at once, until there is something newer. */
    public synchronized void show(String text) {
        if (isShown && !isClosed) {
            work = Optional.empty();
            write(text);
        }
    }

    private synchronized void showAgainAndAgain() {
        try {
            while (!isClosed) {
                work.filter(now -> System.nanoTime() - now.beganNanos() >= FIRST_NANOS)
                        .ifPresent(now -> write(ProgressText.of(
                                now.doing(),
                                now.unit(),
                                now.done().getAsLong(),
                                now.total().getAsLong(),
                                System.nanoTime() - now.beganNanos())));
                wait(EVERY_MILLIS);
            }
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
    }

    /** A line that is too long would go on in the next one, which cannot be cleared. */
    private void write(String text) {
        String columns = terminal.environment().getOrDefault("COLUMNS", "");
        int width = columns.matches("[1-9]\\d{1,3}") ? Integer.parseInt(columns) : COLUMNS;
        terminal.rawErr().print(CLEAR + Texts.beginning(ControlCharacters.escape(text), width - 1));
        terminal.err().flush();
        isClear = false;
    }

    private void clear() {
        if (!isClear) {
            terminal.rawErr().print(CLEAR);
            terminal.err().flush();
            isClear = true;
        }
    }

    /** Shows nothing more, so that the result can be printed. */
    public synchronized void end() {
        isClosed = true;
        notifyAll();
        clear();
    }

    @Override
    public void close() {
        end();
    }
}
