package dev.parley.coordination.config.edit;

import dev.parley.coordination.config.layer.Reordering;
import dev.parley.coordination.secret.SealedText;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import tools.jackson.databind.JsonNode;

/**
 * What has to change below one prefix so that it matches the files. All paths are relative to the prefix.
 *
 * @param items the values that differ, sorted by path. A value may be a member of an entry.
 * @param writes the entries that change. A missing node stands for a deletion.
 * @param reorderings the maps whose stored keys get another order
 * @param unordered the names of the maps that will not be served in the order of the files
 */
public record LayerDiff(
        List<Item> items, SortedMap<String, JsonNode> writes, List<Reordering> reorderings, List<String> unordered) {
    public enum Kind {
        ADD,
        CHANGE,
        DELETE,
        /** The files lack the value, and it stays. */
        KEEP
    }

    public record Item(Kind kind, String path, Optional<JsonNode> from, Optional<FileValue> to) {
        /** Whether the value stays only because the files do not prune. */
        public boolean isPrunable() {
            return kind == Kind.KEEP && from.filter(SealedText::occursIn).isEmpty();
        }
    }
}
