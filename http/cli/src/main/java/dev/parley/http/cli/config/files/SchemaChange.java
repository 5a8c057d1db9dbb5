package dev.parley.http.cli.config.files;

import com.fasterxml.jackson.databind.JsonNode;
import dev.parley.store.view.ApplicationSchemas;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** A schema file that differs from the stored schema of its application. */
record SchemaChange(LayerDiff.Kind kind, String path, FileSet.Schema wanted) {
    static List<SchemaChange> between(Map<String, FileSet.Schema> files, StoredEntries stored) {
        List<SchemaChange> changes = new ArrayList<>();
        files.forEach((application, wanted) -> {
            String path = ApplicationSchemas.pathOf(application).toString();
            JsonNode former = stored.below(path).get("");
            if (former == null || !JsonValues.same(former, wanted.schema())) {
                changes.add(
                        new SchemaChange(former == null ? LayerDiff.Kind.ADD : LayerDiff.Kind.CHANGE, path, wanted));
            }
        });
        return changes;
    }
}
