package dev.parley.coordination.config.layer;

import dev.parley.store.data.Bytes;
import java.util.ArrayList;
import java.util.List;

/**
 * One named value of a merged configuration.
 *
 * @param json a scalar, a whole list or an empty object
 * @param source where the value is stored
 * @param hidden the sources that this value overrides, strongest first
 */
public record Property(String name, Bytes json, Source source, List<Source> hidden) {
    /**
     * A place in a layer that defines a name.
     *
     * @param entry the path of the entry, relative to the layer
     * @param members the keys that lead to the value inside the entry, if the entry is an object
     * @param rank the position of the layer in the merge; a higher rank is stronger
     */
    public record Source(String layer, String entry, List<String> members, int rank) {
        /** The full path of the entry. */
        public String path() {
            return layer + entry;
        }

        /** How this source spells the name: the keys from the layer down to the value. */
        List<String> keys() {
            List<String> keys = new ArrayList<>(PropertyNames.keys(entry));
            keys.addAll(members);
            return keys;
        }

        /** The full path of the value, which continues into the entry if the entry is an object. */
        String location() {
            return members.isEmpty() ? path() : path() + "/" + String.join("/", members);
        }

        /** Whether a single key spells the whole name, as in a properties or env file. */
        boolean isSingleKey() {
            return members.isEmpty() && entry.indexOf('/') < 0;
        }

        Source member(String key) {
            List<String> deeper = new ArrayList<>(members);
            deeper.add(key);
            return new Source(layer, entry, List.copyOf(deeper), rank);
        }
    }
}
