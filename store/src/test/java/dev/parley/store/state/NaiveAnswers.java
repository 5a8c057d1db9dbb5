package dev.parley.store.state;

import dev.parley.store.data.CountedLimit.Unit;
import dev.parley.store.data.Holding;
import dev.parley.store.data.Limits;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** The rules for one pool of remembered responses, in memory. A pool in which everything has the same holder is oldest first. */
final class NaiveAnswers {
    private record Response(String id, long ageMillis, int bytes) {}

    private final Map<String, Deque<Response>> byHolder = new TreeMap<>();
    private final Map<String, Long> bytes = new HashMap<>();
    private final Set<String> ids = new HashSet<>();

    boolean has(String id) {
        return ids.contains(id);
    }

    void add(String holder, String id, long ageMillis, int size) {
        long bytesMax = Math.max(Limits.REMEMBERED_ANSWERS_BYTES_MAX, used(Unit.BYTES) - size);
        long itemsMax = Math.max(Limits.REMEMBERED_ANSWERS_MAX, used(Unit.ITEMS) - 1);
        append(holder, new Response(id, ageMillis, size));
        evictAbove(Unit.BYTES, bytesMax);
        evictAbove(Unit.ITEMS, itemsMax);
    }

    /** Moves the responses of another pool into this one, regardless of the limits. */
    void takeOver(NaiveAnswers other) {
        other.byHolder.forEach((holder, responses) -> {
            while (!responses.isEmpty()) {
                append(holder, responses.getFirst());
                other.removeOldest(holder);
            }
        });
    }

    private void append(String holder, Response response) {
        byHolder.computeIfAbsent(holder, none -> new ArrayDeque<>()).add(response);
        bytes.merge(holder, (long) response.bytes(), Long::sum);
        ids.add(response.id());
    }

    private void evictAbove(Unit unit, long max) {
        while (used(unit) > max) {
            removeOldest(holdings(unit).getFirst().user());
        }
    }

    void expire(long ageMillis) {
        byHolder.forEach((holder, responses) -> {
            while (!responses.isEmpty()
                    && ageMillis - responses.getFirst().ageMillis() > Limits.REMEMBERED_FOR.toMillis()) {
                removeOldest(holder);
            }
        });
    }

    private void removeOldest(String holder) {
        Response oldest = byHolder.get(holder).removeFirst();
        bytes.merge(holder, (long) -oldest.bytes(), Long::sum);
        ids.remove(oldest.id());
    }

    long used(Unit unit) {
        return unit == Unit.ITEMS
                ? ids.size()
                : bytes.values().stream().mapToLong(Long::longValue).sum();
    }

    List<Holding> holdings(Unit unit) {
        return byHolder.entrySet().stream()
                .filter(entry -> !entry.getValue().isEmpty())
                .map(entry -> new Holding(
                        entry.getKey(), unit == Unit.ITEMS ? entry.getValue().size() : bytes.get(entry.getKey())))
                .sorted(Holding.LARGEST_FIRST)
                .toList();
    }
}
