package dev.parley.http.api.access;

import dev.parley.store.access.Permission;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/** What this node would have refused, had rights been enforced. Bounded: of more kinds of refusals only the first are told. Any thread. */
final class ObservedRefusals {
    private static final int KINDS_MAX = 1_000;

    /** @param user empty when nobody said who asked */
    record Refusal(String user, String missing, long times) {}

    private record Kind(String user, String missing) {}

    private final Map<Kind, AtomicLong> times = new ConcurrentHashMap<>();

    void add(String user, Permission missing) {
        Kind kind = new Kind(user, missing.toString());
        if (times.size() < KINDS_MAX || times.containsKey(kind)) {
            times.computeIfAbsent(kind, first -> new AtomicLong()).incrementAndGet();
        }
    }

    /** The most frequent first. */
    List<Refusal> all() {
        return times.entrySet().stream()
                .map(entry -> new Refusal(
                        entry.getKey().user(),
                        entry.getKey().missing(),
                        entry.getValue().get()))
                .sorted((one, other) -> Long.compare(other.times(), one.times()))
                .toList();
    }

    void clear() {
        times.clear();
    }
}
