package dev.parley.http.api.watch;

import dev.parley.store.watch.WatchCursor.Step;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The newest messages of event streams as they were written, so that of a thousand who watch the same one reads the state and the
 * others copy. Nobody has to find anything here, and nobody waits for a reader: what is not here is read anew. Any thread.
 */
final class RecentMessages {
    static final int BYTES_MAX = 1 << 20;

    /** One that is larger is not worth the room of many. */
    static final int MESSAGES_BYTES_MAX = 16 << 10;

    /** @param form of the feed; @param from what it had read when it wrote them */
    private record Place(String form, long from) {}

    /**
     * @param upTo what the feed had read when they were written
     * @param last what it came upon behind them
     */
    record Messages(byte[] bytes, long upTo, Step last) {}

    /** Read without a lock: a thousand readers come at the same moment. */
    private final Map<Place, Messages> messages = new ConcurrentHashMap<>();

    private final Deque<Place> oldestFirst = new ArrayDeque<>();
    private long bytes;

    /** What those wrote next who had read up to {@code from}. */
    Optional<Messages> find(String form, long from) {
        return Optional.ofNullable(messages.get(new Place(form, from)));
    }

    synchronized void add(String form, long from, Messages written) {
        Place place = new Place(form, from);
        if (written.bytes().length > MESSAGES_BYTES_MAX || messages.putIfAbsent(place, written) != null) {
            return;
        }
        oldestFirst.add(place);
        bytes += written.bytes().length;
        while (bytes > BYTES_MAX) {
            bytes -= messages.remove(oldestFirst.remove()).bytes().length;
        }
    }
}
