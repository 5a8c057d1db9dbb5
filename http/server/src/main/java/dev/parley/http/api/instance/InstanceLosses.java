package dev.parley.http.api.instance;

import dev.parley.coordination.config.fleet.MissingInstances;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Remembers for a while whose live instances a node has dropped, and what those instances read. Thread-safe. */
final class InstanceLosses {
    /** Clients choose their applications and paths, so beyond this number a user's instances are assumed to read everything. */
    private static final int PREFIXES_MAX = 16;

    private record Loss(Set<String> prefixes, long untilNanos) {
        Loss and(Loss other) {
            Set<String> both = new HashSet<>(prefixes);
            both.addAll(other.prefixes);
            return new Loss(
                    both.size() > PREFIXES_MAX ? Set.of("") : both,
                    other.untilNanos - untilNanos > 0 ? other.untilNanos : untilNanos);
        }
    }

    private final Map<String, Loss> byUser = new HashMap<>();

    /** @param untilNanos when the instance would have counted as gone anyway */
    synchronized void add(String user, Set<String> prefixes, long nowNanos, long untilNanos) {
        expire(nowNanos);
        if (untilNanos - nowNanos > 0) {
            byUser.merge(user, new Loss(prefixes, untilNanos), Loss::and);
        }
    }

    synchronized List<MissingInstances> at(long nowNanos) {
        expire(nowNanos);
        return byUser.entrySet().stream()
                .map(loss -> new MissingInstances(
                        loss.getKey(), List.copyOf(loss.getValue().prefixes())))
                .toList();
    }

    private void expire(long nowNanos) {
        byUser.values().removeIf(loss -> nowNanos - loss.untilNanos() >= 0);
    }
}
