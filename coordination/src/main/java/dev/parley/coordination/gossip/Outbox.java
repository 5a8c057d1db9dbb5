package dev.parley.coordination.gossip;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.EnumMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/** What waits to be sent on one connection. Takes nothing while there is none, and nothing beyond its bounds. Any thread. */
final class Outbox {
    /** Messages that leave one after the other, and count as one message of the given size. */
    private record Series(Iterator<byte[]> messages, int bytes) {}

    private final int messagesMax;
    private final int bytesMax;
    private final Map<Priority, Deque<Series>> waiting = new EnumMap<>(Priority.class);

    /** Not a monitor: the JVM wakes a virtual thread from a monitor by way of another thread, which would delay every read index. */
    private final ReentrantLock lock = new ReentrantLock();

    private final Condition changed = lock.newCondition();
    private boolean open;

    /** Whether the thread that sends is waiting in {@link #take}. */
    private boolean isWireFree;

    private boolean isWireLent;
    private int messages;
    private int bytes;

    Outbox(LinkType lane) {
        this(lane.messagesMax(), lane.bytesMax());
    }

    Outbox(int messagesMax, int bytesMax) {
        this.messagesMax = messagesMax;
        this.bytesMax = bytesMax;
    }

    void open() {
        lock.lock();
        try {
            open = true;
        } finally {
            lock.unlock();
        }
    }

    /** Forgets what waits, and wakes who waits for it. */
    void shut() {
        lock.lock();
        try {
            open = false;
            waiting.clear();
            messages = 0;
            bytes = 0;
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /** @return false when it was not taken */
    boolean offer(Priority priority, byte[] message) {
        return offer(priority, List.of(message).iterator(), message.length);
    }

    /**
     * Takes all of the messages or none. Each is produced only when its turn comes, so together they can be larger than the outbox.
     *
     * @param series has at least one message
     * @param size what the series takes of the heap while it waits
     */
    boolean offer(Priority priority, Iterator<byte[]> series, int size) {
        lock.lock();
        try {
            if (!open || messages == messagesMax || messages > 0 && bytes + size > bytesMax) {
                return false;
            }
            waiting.computeIfAbsent(priority, none -> new ArrayDeque<>()).add(new Series(series, size));
            messages++;
            bytes += size;
            changed.signalAll();
            return true;
        } finally {
            lock.unlock();
        }
    }

    /** Lets the caller send one message itself, if nothing waits and nothing is being sent. {@link #returnWire} must follow. */
    boolean borrowWire() {
        lock.lock();
        try {
            boolean granted = open && isWireFree && !isWireLent && messages == 0;
            isWireLent |= granted;
            return granted;
        } finally {
            lock.unlock();
        }
    }

    void returnWire() {
        lock.lock();
        try {
            isWireLent = false;
            if (messages > 0) {
                changed.signalAll();
            }
        } finally {
            lock.unlock();
        }
    }

    /** Waits for the most urgent message; empty when the outbox is shut. */
    Optional<byte[]> take() throws InterruptedException {
        lock.lock();
        try {
            isWireFree = true;
            while (open && (messages == 0 || isWireLent)) {
                changed.await();
            }
            isWireFree = false;
            for (Deque<Series> queue : waiting.values()) {
                Series first = queue.peek();
                if (first != null) {
                    byte[] message = first.messages().next();
                    if (!first.messages().hasNext()) {
                        queue.remove();
                        messages--;
                        bytes -= first.bytes();
                    }
                    return Optional.of(message);
                }
            }
            return Optional.empty();
        } finally {
            lock.unlock();
        }
    }
}
