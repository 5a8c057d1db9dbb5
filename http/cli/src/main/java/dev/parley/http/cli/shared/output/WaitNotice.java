package dev.parley.http.cli.shared.output;

import dev.parley.http.cli.shared.terminal.StreamKind;
import dev.parley.http.cli.shared.terminal.Terminal;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Tells the user what a command is waiting for, once the wait has lasted two seconds. The notice is one line on standard error, and it is
 * printed only to a terminal, so the output that a script reads never depends on how long something took.
 */
public final class WaitNotice implements AutoCloseable {
    public static final Duration DELAY = Duration.ofSeconds(2);

    private boolean isOver;

    private WaitNotice() {}

    /**
     * Begins a wait, which lasts until {@link #close}.
     *
     * @param subject completes the sentence "waiting for …"
     */
    public static WaitNotice start(Terminal terminal, String subject) {
        return start(terminal, () -> subject);
    }

    /** For a subject that becomes more precise during the wait. */
    public static WaitNotice start(Terminal terminal, Supplier<String> subject) {
        var notice = new WaitNotice();
        if (terminal.errKind() == StreamKind.TERMINAL) {
            Thread.ofPlatform().daemon().name("wait-notice").start(() -> notice.printAfterDelay(terminal, subject));
        }
        return notice;
    }

    /** For a wait that is not worth a notice. */
    public static WaitNotice none() {
        return new WaitNotice();
    }

    private synchronized void printAfterDelay(Terminal terminal, Supplier<String> subject) {
        long deadline = System.nanoTime() + DELAY.toNanos();
        try {
            for (long left = DELAY.toNanos(); !isOver && left > 0; left = deadline - System.nanoTime()) {
                TimeUnit.NANOSECONDS.timedWait(this, left);
            }
        } catch (InterruptedException stopped) {
            return;
        }
        if (!isOver) {
            // A progress line may occupy the current line; it is drawn again below the notice.
            String clear = Colors.canMove(terminal.environment()) ? ProgressLine.CLEAR : "";
            terminal.rawErr().print(clear);
            terminal.err().println("parley: waiting for " + subject.get());
        }
    }

    /** Ends the wait. Nothing is printed after this method has returned. */
    @Override
    public synchronized void close() {
        isOver = true;
        notifyAll();
    }
}
