package dev.parley.store.state;

import dev.parley.store.data.Bytes;
import dev.parley.store.view.Quotas.Progress;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** All quotas by their prefixes, so that a write is compared only with the quotas that contain its key. Immutable. */
final class QuotaIndex {
    /** @param outer the quota with the longest prefix that encloses this quota's prefix */
    record Entry(Progress progress, @Nullable Entry outer) {
        Bytes prefix() {
            return progress.prefix();
        }

        /** Whether the initial count has passed this key. If it has not, the count will find the key later. */
        boolean counts(Bytes key) {
            return progress.next().isEmpty() || key.compareTo(progress.next().get()) < 0;
        }
    }

    private final NavigableMap<Bytes, Entry> byPrefix = new TreeMap<>();

    /** @param quotas in the order of their prefixes */
    QuotaIndex(List<Progress> quotas) {
        for (Progress quota : quotas) {
            byPrefix.put(quota.prefix(), new Entry(quota, innermost(quota.prefix())));
        }
    }

    boolean isEmpty() {
        return byPrefix.isEmpty();
    }

    /** The quota with the longest prefix that the key begins with. */
    @Nullable
    Entry innermost(Bytes key) {
        // Every prefix of the key is also a prefix of the key's nearest predecessor.
        Map.Entry<Bytes, Entry> nearest = byPrefix.floorEntry(key);
        Entry found = nearest == null ? null : nearest.getValue();
        while (found != null && !key.startsWith(found.prefix())) {
            found = found.outer();
        }
        return found;
    }
}
