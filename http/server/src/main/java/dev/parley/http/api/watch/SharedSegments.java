package dev.parley.http.api.watch;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import dev.parley.http.message.SharedMessages;
import dev.parley.http.message.StreamMemory;
import java.util.Optional;

/**
 * The large segments that a node's watchers are sending. Watchers share the memory of equal segments, even if each had to render its own,
 * as named clients do. Thread-safe.
 */
final class SharedSegments {
    private static final int IDS_MAX = 64;
    private static final int NEWEST_BYTES_MAX = 8 << 20;

    private final SharedMessages<EventSegment> inUse = new SharedMessages<>();

    /** Finds the segments that are still in memory, and keeps none of them alive. */
    private final Cache<Object, EventSegment> byId =
            CacheBuilder.newBuilder().weakValues().maximumSize(IDS_MAX).build();

    /** Fast clients are served one after the other, so the newest segments stay until the collector needs their memory. */
    private final Cache<Object, EventSegment> newest = CacheBuilder.newBuilder()
            .softValues()
            .concurrencyLevel(1)
            .maximumWeight(NEWEST_BYTES_MAX)
            .weigher((Object id, EventSegment segment) -> Math.max(segment.json.length, NEWEST_BYTES_MAX / IDS_MAX))
            .build();

    Optional<EventSegment> find(Object id) {
        return Optional.ofNullable(byId.getIfPresent(id));
    }

    void remember(Object id, EventSegment segment) {
        EventSegment original = inUse.find(segment).orElse(segment);
        byId.put(id, original);
        newest.put(id, original);
    }

    /** As {@link SharedMessages#use}. */
    Optional<SharedMessages.Use<EventSegment>> use(EventSegment segment, long ownBytes, StreamMemory memory) {
        return inUse.use(segment, segment.json.length, ownBytes, () -> segment, memory);
    }
}
