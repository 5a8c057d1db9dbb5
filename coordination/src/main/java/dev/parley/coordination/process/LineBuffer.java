package dev.parley.coordination.process;

import dev.parley.coordination.process.ProcessHost.LogLine;
import dev.parley.store.memory.MemoryAccount;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Lines of one process that wait for their reader. A full buffer gives up its oldest lines, because the last ones say why a
 * program ended. The reader gets a remark in place of the lines that were given up. Any thread; adding never blocks.
 */
public final class LineBuffer {
    private static final long NOTHING = Long.MIN_VALUE;

    /** What a line takes besides its text. */
    private static final int LINE_BYTES = 80;

    private final ReentrantLock lock = new ReentrantLock();
    private final Condition added = lock.newCondition();
    private final Deque<LogLine> lines = new ArrayDeque<>();
    private final int linesMax;
    private final int charsMax;
    private final MemoryAccount memory;
    private long accounted;
    private int chars;
    private boolean gaveUp;
    private long taken = NOTHING;

    /**
     * @param linesMax lines that wait at most; 1 or more
     * @param charsMax characters of their texts together, at most; a single line may have more
     * @param memory shared with other buffers; when it is exhausted, this buffer drops old lines to make room for new ones
     */
    public LineBuffer(int linesMax, int charsMax, MemoryAccount memory) {
        this.memory = memory;
        this.linesMax = linesMax;
        this.charsMax = charsMax;
    }

    /** @param line its number is above those of all lines before it */
    public void add(LogLine line) {
        lock.lock();
        try {
            if (taken == NOTHING) {
                taken = line.number() - 1;
            }
            lines.addLast(line);
            chars += line.text().length();
            while (lines.size() > 1 && (lines.size() > linesMax || chars > charsMax || !isAccountedFor())) {
                chars -= lines.removeFirst().text().length();
                gaveUp = true;
            }
            added.signal();
        } finally {
            lock.unlock();
        }
    }

    private boolean isAccountedFor() {
        long missing = 2L * chars + (long) LINE_BYTES * lines.size() - accounted;
        if (missing > 0 && !memory.take(missing)) {
            return false;
        }
        accounted += Math.max(0, missing);
        return true;
    }

    /** Takes all lines that wait, oldest first. */
    public List<LogLine> take() {
        lock.lock();
        try {
            List<LogLine> all = new ArrayList<>(lines.size() + 1);
            if (gaveUp) {
                all.add(gap(taken, lines.getFirst()));
            }
            all.addAll(lines);
            if (!lines.isEmpty()) {
                taken = lines.getLast().number();
            }
            lines.clear();
            memory.release(accounted);
            accounted = 0;
            chars = 0;
            gaveUp = false;
            return all;
        } finally {
            lock.unlock();
        }
    }

    /** As {@link #take}, after waiting for a line; empty when none came in time. */
    public List<LogLine> take(Duration within) throws InterruptedException {
        lock.lock();
        try {
            for (long left = within.toNanos(); lines.isEmpty() && left > 0; ) {
                left = added.awaitNanos(left);
            }
            return take();
        } finally {
            lock.unlock();
        }
    }

    /** The remark has the number of the last line that is missing, so the numbers around it stay as they are. */
    private static LogLine gap(long taken, LogLine next) {
        long missing = next.number() - 1 - taken;
        return new LogLine(
                next.number() - 1,
                next.atMillis(),
                "parley",
                (missing == 1 ? "1 line is" : missing + " lines are")
                        + " missing here because the process wrote output too quickly");
    }
}
