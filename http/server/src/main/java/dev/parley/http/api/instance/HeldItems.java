package dev.parley.http.api.instance;

import dev.parley.store.data.HolderAccount;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.function.Consumer;

/** Items in memory, each with a holder and a size, of which the largest holder's oldest one is evicted first. Not thread-safe. */
final class HeldItems<K, V> {
    record Item<K, V>(K key, V value, String holder, long size) {}

    private final long capacity;
    private final Consumer<Item<K, V>> evicted;
    private final Map<K, Item<K, V>> byKey = new HashMap<>();
    private final Map<String, SequencedSet<K>> byHolder = new HashMap<>();
    private final HolderAccount account = new HolderAccount();

    HeldItems(long capacity, Consumer<Item<K, V>> evicted) {
        this.capacity = capacity;
        this.evicted = evicted;
    }

    Optional<V> get(K key) {
        return Optional.ofNullable(byKey.get(key)).map(Item::value);
    }

    /** Adds or replaces an item, which becomes the newest of its holder. */
    void put(Item<K, V> item) {
        remove(item.key());
        byKey.put(item.key(), item);
        byHolder.computeIfAbsent(item.holder(), absent -> new LinkedHashSet<>()).add(item.key());
        account.add(item.holder(), item.size());
        while (account.total() > capacity) {
            remove(keysOf(account.largest().orElseThrow().user()).getFirst()).ifPresent(evicted);
        }
    }

    Optional<Item<K, V>> remove(K key) {
        Item<K, V> item = byKey.remove(key);
        if (item != null) {
            SequencedSet<K> own = keysOf(item.holder());
            own.remove(key);
            if (own.isEmpty()) {
                byHolder.remove(item.holder());
            }
            account.add(item.holder(), -item.size());
        }
        return Optional.ofNullable(item);
    }

    private SequencedSet<K> keysOf(String holder) {
        return Objects.requireNonNull(byHolder.get(holder));
    }

    /** A copy, in no particular order. */
    List<Item<K, V>> items() {
        return List.copyOf(byKey.values());
    }
}
