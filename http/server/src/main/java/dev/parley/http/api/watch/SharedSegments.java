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

    private final SharedMessages<EventSegment> inUse = new SharedMessages<>();

    /** Fast clients are served one after the other. Weak values let them share the rendering without keeping anything alive. */
    private final Cache<Object, EventSegment> byId =
            CacheBuilder.newBuilder().weakValues().maximumSize(IDS_MAX).build();

    Optional<EventSegment> find(Object id) {
        return Optional.ofNullable(byId.getIfPresent(id));
    }

    void remember(Object id, EventSegment segment) {
        byId.put(id, segment);
    }

    /** As {@link SharedMessages#use}. */
    Optional<SharedMessages.Use<EventSegment>> use(EventSegment segment, long ownBytes, StreamMemory memory) {
        return inUse.use(segment, segment.json.length, ownBytes, () -> segment, memory);
    }
}
