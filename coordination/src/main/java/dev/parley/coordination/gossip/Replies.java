package dev.parley.coordination.gossip;

import dev.parley.store.turns.Mutex;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/** The nodes that have replied to one request, which may include this node. Thread-safe. */
public final class Replies {
    private final Mutex lock = new Mutex();
    private final Set<String> nodes = new HashSet<>();

    public void add(String node) {
        lock.run(() -> {
            nodes.add(node);
            lock.signalAll();
        });
    }

    public int count() {
        return lock.get(nodes::size);
    }

    boolean has(String node) {
        return lock.get(() -> nodes.contains(node));
    }

    void remove(String node) {
        lock.run(() -> nodes.remove(node));
    }

    List<String> missing(Set<String> expected) {
        return lock.get(
                () -> expected.stream().filter(node -> !nodes.contains(node)).toList());
    }

    /** Waits for one more reply unless the replies so far suffice, and returns whether they suffice afterwards. */
    public boolean awaitNext(Predicate<Set<String>> suffice, Duration timeout) throws InterruptedException {
        return lock.get(() -> {
            if (suffice.test(nodes)) {
                return true;
            }
            lock.await(timeout);
            return suffice.test(nodes);
        });
    }
}
