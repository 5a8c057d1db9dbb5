package dev.parley.http.etcd;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import dev.parley.store.command.RangeRead;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Remembers how many keys ranges had at a revision, which never changes. So a client that reads a large range page by page has it
 * counted only once. Any thread.
 */
final class KnownCounts {
    /** Counting fewer takes no time worth saving. */
    private static final long WORTH_KEEPING = 1_000;

    private final Cache<Place, Long> counts =
            CacheBuilder.newBuilder().maximumSize(1_000).build();

    private record Place(KeyRange range, long revision) {}

    OptionalLong at(KeyRange range, long revision) {
        return Optional.ofNullable(counts.getIfPresent(new Place(range, revision)))
                .map(OptionalLong::of)
                .orElseGet(OptionalLong::empty);
    }

    /** @param revision at which it was read */
    void learn(RangeRead read, long revision, RangeRead.Found found) {
        if (found.count() < WORTH_KEEPING) {
            return;
        }
        counts.put(new Place(read.range(), revision), found.count());
        if (found.more() && read.isPage()) {
            Key last = found.items().getLast().key();
            long behind = found.count() - found.items().size();
            counts.put(new Place(read.range().behind(last), revision), behind);
        }
    }
}
