package dev.parley.store.view;

import dev.parley.store.data.CountedLimit;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.MapView;
import dev.parley.store.data.SystemKeys;
import java.util.ArrayList;
import java.util.List;

/** The schemas of the configuration, read from any view. A schema holds for every path that starts with its prefix. */
public final class ConfigSchemas {
    private ConfigSchemas() {}

    /**
     * Has no text, because the texts of all schemas would not fit into memory together.
     *
     * @param revision at which it was put
     */
    public record Schema(Key prefix, long revision) {}

    /** The newest revision at which a schema was put or taken away; 0 when none ever was. */
    public static long revision(MapView view) {
        return SystemKeys.number(view, SystemKeys.SCHEMA_REVISION, 0);
    }

    /** All of them, in the order of their prefixes; at most {@link CountedLimit#SCHEMAS}. */
    public static List<Schema> all(MapView view, long revision) {
        if (revision(view) == 0) {
            return List.of();
        }
        List<Schema> schemas = new ArrayList<>();
        view.scan(
                Keyspace.CONFIG_SCHEMA,
                KeyRange.ALL,
                revision,
                false,
                (prefix, live) -> schemas.add(new Schema(prefix, live.modRevision())));
        return List.copyOf(schemas);
    }
}
