package dev.parley.coordination.config.layer;

import com.google.common.collect.Maps;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import tools.jackson.databind.JsonNode;

/**
 * The entries below one prefix.
 *
 * @param prefix including its final slash
 * @param entries JSON values by their path relative to the prefix. If two entries have the same name, the later one in iteration order wins
 * @param order is stored as an entry too, but is not among the {@code entries}, because it is no value
 */
public record ConfigLayer(String prefix, Map<String, Bytes> entries, KeyOrder order) {
    public ConfigLayer {
        if (entries.containsKey(KeyOrder.ENTRY) && LayerNames.isLayer(prefix)) {
            entries = new LinkedHashMap<>(entries);
            order = new KeyOrder(Objects.requireNonNull(entries.remove(KeyOrder.ENTRY)));
        }
        entries = Collections.unmodifiableMap(entries);
    }

    /** @param stored the entries, which may include that of the order */
    public ConfigLayer(String prefix, Map<String, Bytes> stored) {
        this(prefix, stored, KeyOrder.NONE);
    }

    /** A modifiable copy of the entries, including that of the order. */
    public Map<String, Bytes> stored() {
        Map<String, Bytes> stored = new LinkedHashMap<>(entries);
        if (!order.isEmpty()) {
            stored.put(KeyOrder.ENTRY, order.json());
        }
        return stored;
    }

    /** @param path of an entry of this layer */
    public String entryOf(Key path) {
        return path.toString().substring(prefix.length());
    }

    public ConfigLayer only(Predicate<String> isSelected) {
        return new ConfigLayer(prefix, new LinkedHashMap<>(Maps.filterKeys(entries, isSelected::test)), order);
    }

    /** This layer with only the entries that are {@linkplain RelatedEntries related} to the given ones. */
    public ConfigLayer relatedTo(Collection<String> changed) {
        return entries.isEmpty() ? this : only(new RelatedEntries(changed)::includes);
    }

    /** @param edits the new values of entries; a missing node stands for a deletion */
    public ConfigLayer with(Map<String, JsonNode> edits) {
        Map<String, Bytes> result = stored();
        edits.forEach((entry, value) -> {
            result.remove(entry);
            if (!value.isMissingNode()) {
                result.put(entry, Bytes.utf8(value.toString()));
            }
        });
        return new ConfigLayer(prefix, result);
    }
}
