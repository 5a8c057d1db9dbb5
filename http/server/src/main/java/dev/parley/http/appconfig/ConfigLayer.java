package dev.parley.http.appconfig;

import dev.parley.store.data.Bytes;
import java.util.Collections;
import java.util.Map;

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
}
