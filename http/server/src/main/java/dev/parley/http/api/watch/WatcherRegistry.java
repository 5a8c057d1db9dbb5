package dev.parley.http.api.watch;

import dev.parley.http.api.caller.Caller;
import dev.parley.http.api.caller.UserLimit;
import dev.parley.http.api.poll.WatchedRange;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;

/** Those who watch through this node. As many as there are connections. Any thread. */
public final class WatcherRegistry {
    enum Kind {
        SSE("sse"),
        LONG_POLL("long-poll"),
        WEBSOCKET("websocket");

        private final String text;

        Kind(String text) {
            this.text = text;
        }

        String text() {
            return text;
        }
    }

    /** @param sinceMillis wall clock, for people */
    record Entry(long id, Kind kind, WatchedRange range, long sinceMillis) {}

    private final Map<Long, Watcher> open = new ConcurrentHashMap<>();
    private final Set<Runnable> ends = ConcurrentHashMap.newKeySet();
    private final AtomicLong ids = new AtomicLong();
    private final RecentMessages recent = new RecentMessages();
    private final SharedSegments segments = new SharedSegments();
    private final BooleanSupplier stopping;

    public WatcherRegistry(BooleanSupplier stopping) {
        this.stopping = stopping;
    }

    RecentMessages recent() {
        return recent;
    }

    SharedSegments segments() {
        return segments;
    }

    boolean hasWatchers() {
        return !open.isEmpty() && !isStopping();
    }

    public boolean isStopping() {
        return stopping.getAsBoolean();
    }

    /** The caller closes it. */
    Watcher open(Caller caller, Kind kind, WatchedRange range, WatchFeed feed, long nowMillis) {
        return open(caller, kind, range, feed, nowMillis, () -> false);
    }

    /**
     * @param over ends this one; wake it after
     * @throws dev.parley.http.message.Problem when the user watches as much as there may be
     */
    Watcher open(Caller caller, Kind kind, WatchedRange range, WatchFeed feed, long nowMillis, BooleanSupplier over) {
        Runnable giveBack = caller.take(UserLimit.WATCHES);
        Entry entry = new Entry(ids.incrementAndGet(), kind, range, nowMillis);
        Watcher watcher = new Watcher(entry, feed, () -> stopping.getAsBoolean() || over.getAsBoolean(), closed -> {
            open.remove(entry.id());
            giveBack.run();
        });
        open.put(entry.id(), watcher);
        return watcher;
    }

    /** Lets those who wait see that the node stops. */
    public void wakeAll() {
        open.values().forEach(Watcher::wake);
        ends.forEach(Runnable::run);
    }

    /** Has {@code end} run when the node stops, or at once when it does already; until the caller runs what this returns. */
    public Runnable whenStopping(Runnable end) {
        ends.add(end);
        if (isStopping()) {
            end.run();
        }
        return () -> ends.remove(end);
    }

    /** Oldest first. */
    public List<Watcher> list() {
        return open.values().stream()
                .sorted(Comparator.comparing(watcher -> watcher.entry().id()))
                .toList();
    }
}
