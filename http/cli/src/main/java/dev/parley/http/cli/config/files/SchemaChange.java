package dev.parley.http.cli.config.files;

import dev.parley.coordination.config.SchemaRules;
import dev.parley.coordination.config.edit.LayerDiff;
import dev.parley.store.view.ApplicationSchemas;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** A schema in a file that differs from the stored schema of its application or prefix. */
record SchemaChange(LayerDiff.Kind kind, String path, FileSet.Schema wanted) {
    static List<SchemaChange> between(Map<String, FileSet.Schema> files, StoredEntries stored) {
        List<SchemaChange> changes = new ArrayList<>();
        files.forEach((application, wanted) -> {
            String path = ApplicationSchemas.pathOf(application).toString();
            of(path, stored.below(path).get(""), wanted).ifPresent(changes::add);
        });
        return changes;
    }

    static Optional<SchemaChange> of(String path, @Nullable JsonNode stored, FileSet.Schema wanted) {
        return stored != null && JsonValues.same(SchemaRules.asWritten(stored, wanted.schema()), wanted.schema())
                ? Optional.empty()
                : Optional.of(
                        new SchemaChange(stored == null ? LayerDiff.Kind.ADD : LayerDiff.Kind.CHANGE, path, wanted));
    }
}
