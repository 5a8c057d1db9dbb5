package dev.parley.coordination.config.layer;

import com.google.common.collect.Maps;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Predicate;
import tools.jackson.databind.JsonNode;

/**
 * The entries below one prefix.
 *
 * @param prefix including its final slash
 * @param entries JSON values by their path relative to the prefix. If two entries have the same name, the later one in iteration order wins
 */
public record ConfigLayer(String prefix, Map<String, Bytes> entries) {
    public ConfigLayer {
        entries = Collections.unmodifiableMap(entries);
    }

    /** @param path of an entry of this layer */
    public String entryOf(Key path) {
        return path.toString().substring(prefix.length());
    }

    public ConfigLayer only(Predicate<String> isSelected) {
        return new ConfigLayer(prefix, new LinkedHashMap<>(Maps.filterKeys(entries, isSelected::test)));
    }

    /** This layer with only the entries that are {@linkplain RelatedEntries related} to the given ones. */
    public ConfigLayer relatedTo(Collection<String> changed) {
        return entries.isEmpty() ? this : only(new RelatedEntries(changed)::includes);
    }

    /** @param edits the new values of entries; a missing node stands for a deletion */
    public ConfigLayer with(Map<String, JsonNode> edits) {
        Map<String, Bytes> result = new LinkedHashMap<>(entries);
        edits.forEach((entry, value) -> {
            result.remove(entry);
            if (!value.isMissingNode()) {
                result.put(entry, Bytes.utf8(value.toString()));
            }
        });
        return new ConfigLayer(prefix, result);
    }
}
