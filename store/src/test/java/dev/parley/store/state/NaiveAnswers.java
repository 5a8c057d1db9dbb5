package dev.parley.store.state;

import dev.parley.store.data.CountedLimit;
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
        byHolder.computeIfAbsent(holder, none -> new ArrayDeque<>()).add(new Response(id, ageMillis, size));
        bytes.merge(holder, (long) size, Long::sum);
        ids.add(id);
        for (var limit : List.of(CountedLimit.REMEMBERED_RESPONSE_BYTES, CountedLimit.REMEMBERED_RESPONSES)) {
            while (used(limit.unit()) > limit.max()) {
                removeOldest(holdings(limit.unit()).getFirst().user());
            }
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
