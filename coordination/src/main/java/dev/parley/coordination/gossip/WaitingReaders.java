package dev.parley.coordination.gossip;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CountDownLatch;

/**
 * The readers that wait for a message, by channel or room, so that a message wakes only its own readers. The topic need not exist.
 * Thread-safe.
 *
 * <p>Each reader has its own latch, because every timeout of a shared latch or condition scans all of its waiters.
 */
public final class WaitingReaders {
    private final Map<String, Set<CountDownLatch>> byTopic = new HashMap<>();

    /** Returns a latch that opens at the topic's next message. The caller must {@link #remove} it. */
    public synchronized CountDownLatch add(String topic) {
        CountDownLatch reader = new CountDownLatch(1);
        byTopic.computeIfAbsent(topic, absent -> new HashSet<>()).add(reader);
        return reader;
    }

    public synchronized void remove(String topic, CountDownLatch reader) {
        Set<CountDownLatch> readers = byTopic.get(topic);
        if (readers != null && readers.remove(reader) && readers.isEmpty()) {
            byTopic.remove(topic);
        }
    }

    public void wake(String topic) {
        Set<CountDownLatch> readers;
        synchronized (this) {
            readers = byTopic.remove(topic);
        }
        if (readers != null) {
            readers.forEach(CountDownLatch::countDown);
        }
    }

    public synchronized void wakeAll() {
        Set.copyOf(byTopic.keySet()).forEach(this::wake);
    }
}
