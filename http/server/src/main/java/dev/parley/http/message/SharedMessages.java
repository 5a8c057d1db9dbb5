package dev.parley.http.message;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * The large messages that streams are sending at the moment. However many streams send a message, it is in memory once, and counts once
 * toward the {@link HeapShare}, until the last of them has finished. Thread-safe.
 */
public final class SharedMessages<M> {
    /** A stream's use of a message. @param release must be run once, when the message has been sent or dropped */
    public record Use<M>(M message, Runnable release) {}

    private record Counted<M>(M message, HeapShare.Part memory, int users) {
        Counted<M> plus(int more) {
            return new Counted<>(message, memory, users + more);
        }
    }

    private final Map<Object, Counted<M>> inUse = new ConcurrentHashMap<>();

    public Optional<M> find(Object key) {
        return Optional.ofNullable(inUse.get(key)).map(Counted::message);
    }

    /**
     * Takes all the memory for sending a message, or none, so that streams never wait for each other in a cycle.
     *
     * @param key equal for equal messages
     * @param ownBytes what the stream needs besides the message, such as its buffer
     * @param make is called only if there is memory, and no other stream has the message
     * @return empty if the stream has to {@linkplain StreamMemory#await wait}
     */
    public Optional<Use<M>> use(Object key, long messageBytes, long ownBytes, Supplier<M> make, StreamMemory stream) {
        Counted<M> counted = inUse.computeIfPresent(key, (same, known) -> known.plus(1));
        if (!stream.take(counted == null ? messageBytes + ownBytes : ownBytes)) {
            if (counted != null) {
                leave(key);
            }
            return Optional.empty();
        }
        HeapShare.Part heap = stream.heap();
        M message = counted == null ? add(key, messageBytes, ownBytes, make, heap) : counted.message();
        return Optional.of(new Use<>(message, () -> {
            leave(key);
            heap.release(ownBytes);
        }));
    }

    /** Moves the message's bytes from the stream's part to one that can outlive the stream. */
    private M add(Object key, long messageBytes, long ownBytes, Supplier<M> make, HeapShare.Part heap) {
        M message;
        try {
            message = make.get();
        } catch (RuntimeException failure) {
            heap.release(ownBytes);
            throw failure;
        } finally {
            heap.release(messageBytes);
        }
        HeapShare.Part memory = heap.share().part();
        memory.takeUnchecked(messageBytes);
        return inUse.merge(key, new Counted<>(message, memory, 1), (first, duplicate) -> {
                    duplicate.memory().close();
                    return first.plus(1);
                })
                .message();
    }

    private void leave(Object key) {
        inUse.computeIfPresent(key, (same, counted) -> {
            if (counted.users() > 1) {
                return counted.plus(-1);
            }
            counted.memory().close();
            return null;
        });
    }
}
