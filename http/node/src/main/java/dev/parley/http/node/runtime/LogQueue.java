package dev.parley.http.node.runtime;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongFunction;

/**
 * Passes log lines to the one thread that writes them, so that no other thread waits for a stalled disk or a full pipe. Thread-safe.
 *
 * <p>The queue is bounded in bytes. It drops the lines that do not fit, and writes their number at the place where they are missing.
 * Logback's own asynchronous appender is bounded only in the number of lines, and does not count what it drops.
 */
public final class LogQueue implements AutoCloseable {
    private final long bytesMax;
    private final Consumer<byte[]> output;
    private final LongFunction<byte[]> gapNotice;
    private final Runnable afterLastLine;

    // Guarded by this. The first line stays in the queue until it has been written.
    private final Deque<byte[]> lines = new ArrayDeque<>();
    private long bytes;
    private long accepted;
    private long written;
    private long dropped;
    private long droppedSinceNotice;
    private boolean closed;

    private LogQueue(long bytesMax, Consumer<byte[]> output, LongFunction<byte[]> gapNotice, Runnable afterLastLine) {
        this.bytesMax = bytesMax;
        this.output = output;
        this.gapNotice = gapNotice;
        this.afterLastLine = afterLastLine;
    }

    /**
     * @param output writes a line, and may block
     * @param gapNotice makes the line that reports a number of dropped lines
     * @param afterLastLine runs on the writing thread once the queue is closed and empty
     */
    public static LogQueue start(
            long bytesMax, Consumer<byte[]> output, LongFunction<byte[]> gapNotice, Runnable afterLastLine) {
        var queue = new LogQueue(bytesMax, output, gapNotice, afterLastLine);
        Thread.ofPlatform().daemon().name("log-writer").start(queue::writeLines);
        return queue;
    }

    /** Never waits for the output. An empty queue accepts a line of any length. */
    public synchronized void add(byte[] line) {
        if (closed || (!lines.isEmpty() && bytes + line.length > bytesMax)) {
            dropped++;
            droppedSinceNotice++;
            return;
        }
        reportGap();
        append(line);
    }

    private void reportGap() {
        if (droppedSinceNotice > 0) {
            append(gapNotice.apply(droppedSinceNotice));
            droppedSinceNotice = 0;
        }
    }

    private void append(byte[] line) {
        lines.add(line);
        bytes += line.length;
        accepted++;
        notifyAll();
    }

    public synchronized long dropped() {
        return dropped;
    }

    /** Waits until the lines that were added so far have been written, or until the timeout has passed. */
    public synchronized void flush(Duration timeout) {
        long target = accepted;
        long deadline = System.nanoTime() + timeout.toNanos();
        try {
            while (written < target && deadline - System.nanoTime() > 0) {
                TimeUnit.NANOSECONDS.timedWait(this, deadline - System.nanoTime());
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private void writeLines() {
        try {
            while (awaitLine()) {
                output.accept(firstLine());
                removeFirstLine();
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        } finally {
            afterLastLine.run();
        }
    }

    private synchronized boolean awaitLine() throws InterruptedException {
        while (lines.isEmpty() && !closed) {
            wait();
        }
        return !lines.isEmpty();
    }

    private synchronized byte[] firstLine() {
        return lines.element();
    }

    private synchronized void removeFirstLine() {
        bytes -= lines.remove().length;
        written++;
        if (lines.isEmpty()) {
            reportGap();
        }
        notifyAll();
    }

    /** Accepts no further lines. The writing thread ends when it has written the others. */
    @Override
    public synchronized void close() {
        closed = true;
        notifyAll();
    }
}
