package dev.parley.coordination.gossip.chat;

import dev.parley.store.chat.ChatEntry;
import dev.parley.store.chat.ChatHistory;
import dev.parley.store.chat.ChatMessage;
import dev.parley.store.chat.Erasure;
import dev.parley.store.data.MemoryBudget;
import dev.parley.store.memory.MemoryAccount;
import dev.parley.store.storage.FullDiskWait;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Owns what is on the disk: writes what waits as one group, and only then lets it happen. Has a thread of its own. */
final class HistoryWriter implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(HistoryWriter.class);
    private static final int WAITING_MAX = 4_096;
    private static final int GROUP_MAX = 1_000;
    private static final long LOOK_EVERY_MILLIS = 500;

    /** Messages and erasures, and what follows when they are on disk. */
    record Work(List<ChatMessage> messages, List<Erasure> erasures, Runnable durable) {
        Work(List<ChatMessage> messages, Runnable durable) {
            this(messages, List.of(), durable);
        }

        long bytes() {
            return messages.stream().mapToLong(ChatMessage::bytes).sum();
        }
    }

    private final ChatHistory history;
    private final ChatClock clock;
    private final Runnable maintain;
    private final BlockingQueue<Work> waiting = new ArrayBlockingQueue<>(WAITING_MAX);
    private final MemoryAccount memory = MemoryAccount.limitedTo(MemoryBudget.CHAT_WRITE_QUEUE.bytes());
    private final AtomicBoolean closed = new AtomicBoolean();
    private final AtomicBoolean letGo = new AtomicBoolean();
    private final Thread thread =
            Thread.ofPlatform().daemon().name("chat-history").unstarted(this::run);
    private volatile boolean isBroken;

    /** @param maintain after each group, and now and then */
    HistoryWriter(ChatHistory history, ChatClock clock, Runnable maintain) {
        this.history = history;
        this.clock = clock;
        this.maintain = maintain;
    }

    void start() {
        thread.start();
    }

    /** @return false when too much waits, or the disk failed */
    boolean offer(Work work) {
        if (closed.get() || isBroken || !memory.take(work.bytes())) {
            return false;
        }
        boolean queued = waiting.offer(work);
        if (!queued) {
            memory.release(work.bytes());
        }
        return queued;
    }

    /** Whether a failure has ended the writer until the next start. */
    boolean isBroken() {
        return isBroken;
    }

    /** Makes the owner maintain the history without waiting for work. With a full queue, it does not wait anyway. */
    void wake() {
        waiting.offer(new Work(List.of(), () -> {}));
    }

    boolean isIdle() {
        return waiting.isEmpty();
    }

    private void run() {
        List<Work> group = new ArrayList<>();
        try {
            while (!closed.get()) {
                Work first = waiting.poll(LOOK_EVERY_MILLIS, TimeUnit.MILLISECONDS);
                if (first != null) {
                    group.add(first);
                    waiting.drainTo(group, GROUP_MAX - 1);
                }
                write(group);
                group.clear();
                maintain.run();
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException failure) {
            if (!closed.get() || !FullDiskWait.isDiskFull(failure)) {
                LOG.atError()
                        .setCause(failure)
                        .log("could not write the chat history; this node no longer accepts chat messages");
            }
        } finally {
            if (closed.get()) {
                letGo();
            } else {
                isBroken = true;
            }
        }
    }

    /** Only when nobody writes any more: a read of a closed table would be taken for damage. */
    private void letGo() {
        if (letGo.compareAndSet(false, true)) {
            history.close();
        }
    }

    private void write(List<Work> group) {
        List<ChatEntry> entries = new ArrayList<>();
        group.forEach(work -> work.messages().forEach(message -> entries.add(new ChatEntry.Posted(message))));
        group.forEach(work -> work.erasures().forEach(erasure -> entries.add(new ChatEntry.Erased(erasure))));
        clock.reservation().ifPresent(stamp -> entries.add(new ChatEntry.Clock(stamp)));
        if (!entries.isEmpty()) {
            history.write(entries);
        }
        entries.forEach(entry -> {
            if (entry instanceof ChatEntry.Clock(long stamp)) {
                clock.reserved(stamp);
            }
        });
        group.forEach(work -> memory.release(work.bytes()));
        group.forEach(work -> work.durable().run());
    }

    /**
     * What waits is not written, and was not acknowledged. Until then what is there can be read, whatever failed. The files are
     * closed when it returns, unless the disk keeps the owner busy for longer than it waits: then the owner closes them.
     */
    @Override
    public void close() {
        closed.set(true);
        history.stopWaiting();
        wake();
        try {
            thread.join(5_000);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
        if (!thread.isAlive()) {
            letGo();
        }
    }
}
