package dev.parley.coordination.gossip;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/** What waits to be sent on one connection. Takes nothing while there is none, and nothing beyond its bounds. Any thread. */
final class Outbox {
    private final int messagesMax;
    private final int bytesMax;
    private final Map<Priority, Deque<byte[]>> waiting = new EnumMap<>(Priority.class);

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
        lock.lock();
        try {
            if (!open || messages == messagesMax || messages > 0 && bytes + message.length > bytesMax) {
                return false;
            }
            waiting.computeIfAbsent(priority, none -> new ArrayDeque<>()).add(message);
            messages++;
            bytes += message.length;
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
            for (Deque<byte[]> queue : waiting.values()) {
                byte[] first = queue.poll();
                if (first != null) {
                    messages--;
                    bytes -= first.length;
                    return Optional.of(first);
                }
            }
            return Optional.empty();
        } finally {
            lock.unlock();
        }
    }
}
