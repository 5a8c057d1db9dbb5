package dev.parley.coordination.gossip.channel;

import dev.parley.store.chat.Erasure;
import dev.parley.store.chat.PostKeys;
import dev.parley.store.data.Bytes;
import dev.parley.store.merkle.Sha256;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * The {@linkplain PostKeys idempotency keys} of a topic's messages. A busy topic drops a message within seconds, so its key stays until
 * the topic needs the memory. Not thread-safe.
 */
final class TopicKeys {
    /** The heap that one {@link Use} takes with its entries, roughly. */
    static final int BYTES_PER_KEY = 250;

    /** @param content a hash of the message's data */
    record Use(long key, long content, Publisher publisher, long sequence, long atMillis) {
        boolean isOf(ChannelMessage message) {
            return sequence == message.sequence() && publisher.equals(message.publisher());
        }
    }

    /** A client may reuse its key for days, so the uses are grouped by time, and a lookup visits two groups. */
    private record Slot(long key, long period) {
        static Slot of(long key, long atMillis) {
            return new Slot(key, PostKeys.periodOf(atMillis));
        }
    }

    private final Map<Slot, List<Use>> uses = new HashMap<>();

    /** The uses whose messages are gone, oldest first. */
    private final Deque<Use> dropped = new ArrayDeque<>();

    private long newestMillis;

    static long hash(Bytes data) {
        return ByteBuffer.wrap(Sha256.begin().digest(data.unsafeArray())).getLong();
    }

    void added(ChannelMessage message) {
        newestMillis = message.atMillis();
        if (message.hasKey()) {
            var use = new Use(
                    message.key(), hash(message.data()), message.publisher(), message.sequence(), message.atMillis());
            uses.computeIfAbsent(Slot.of(use.key(), use.atMillis()), absent -> new ArrayList<>(1))
                    .add(use);
        }
    }

    void dropped(ChannelMessage message) {
        if (message.hasKey()) {
            dropped.add(useOf(message));
        }
    }

    private Use useOf(ChannelMessage message) {
        return at(message.key(), message.atMillis()).stream()
                .filter(use -> use.isOf(message))
                .findFirst()
                .orElseThrow();
    }

    private List<Use> at(long key, long atMillis) {
        return uses.getOrDefault(Slot.of(key, atMillis), List.of());
    }

    /** The uses of a key within {@link PostKeys#WINDOW} of a time. */
    List<Use> near(long key, long atMillis) {
        long window = PostKeys.WINDOW.toMillis();
        List<Use> found = new ArrayList<>(at(key, atMillis - window));
        found.addAll(at(key, atMillis + window));
        found.removeIf(use -> !PostKeys.areWithinWindow(use.atMillis(), atMillis));
        return found;
    }

    /** The other messages that are the same post as a retained one. */
    List<Use> twinsOf(ChannelMessage message) {
        if (!message.hasKey()) {
            return List.of();
        }
        Use own = useOf(message);
        List<Use> twins = near(own.key(), own.atMillis());
        twins.removeIf(use -> use.equals(own) || use.content() != own.content());
        return twins;
    }

    /** The memory that is not counted with a retained message. */
    long droppedBytes() {
        return (long) dropped.size() * BYTES_PER_KEY;
    }

    /** Whether a key of a dropped message is too old for any retry. */
    boolean hasExpired() {
        return !dropped.isEmpty() && dropped.getFirst().atMillis() < newestMillis - PostKeys.WINDOW.toMillis();
    }

    void forgetOldest() {
        Use oldest = dropped.remove();
        uses.computeIfPresent(Slot.of(oldest.key(), oldest.atMillis()), (slot, all) -> {
            all.remove(oldest);
            return all.isEmpty() ? null : all;
        });
    }

    void erase(Erasure erasure) {
        Predicate<Use> isErased =
                use -> use.sequence() <= erasure.lastOf(use.publisher().author());
        dropped.removeIf(isErased);
        uses.values().forEach(all -> all.removeIf(isErased));
        uses.values().removeIf(List::isEmpty);
    }
}
