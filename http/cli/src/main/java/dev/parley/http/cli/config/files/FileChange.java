package dev.parley.http.cli.config.files;

import dev.parley.coordination.config.edit.LayerDiff;
import dev.parley.http.cli.config.files.format.ScalarNames;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/**
 * What one file changes in one layer.
 *
 * @param scalars the new and changed ones. The elements that a changed list already had are not among them
 * @param hasEffect whether the file adds, changes, deletes or reorders anything
 */
record FileChange(String prefix, ConfigFile file, List<Named> scalars, boolean hasEffect) {
    record Named(String name, JsonNode value) {
        private String identity() {
            return ScalarNames.withoutIndexes(name) + "=" + value;
        }
    }

    /** One change for each file of the layer, even if the file changes nothing. */
    static List<FileChange> allOf(FileDiff diff) {
        Set<String> former = new HashSet<>();
        diff.items().forEach(item -> item.from()
                .ifPresent(from -> ScalarNames.forEach(
                        item.path(), from, (name, value) -> former.add(new Named(name, value).identity()))));
        Map<String, List<Named>> byFile = new HashMap<>();
        diff.items().forEach(item -> item.to().ifPresent(to -> {
            List<Named> scalars = byFile.computeIfAbsent(to.file().name(), absent -> new ArrayList<>());
            ScalarNames.forEach(item.path(), to.value(), (name, value) -> {
                var scalar = new Named(name, value);
                if (!former.contains(scalar.identity())) {
                    scalars.add(scalar);
                }
            });
        }));
        boolean deletesOrReorders = !diff.diff().reorderings().isEmpty()
                || diff.items().stream().anyMatch(item -> item.kind() == LayerDiff.Kind.DELETE);
        return diff.files().sources().stream()
                .map(file -> new FileChange(
                        diff.files().prefix(),
                        file,
                        byFile.getOrDefault(file.name(), List.of()),
                        deletesOrReorders || byFile.containsKey(file.name())))
                .toList();
    }
}
