package dev.parley.store.config;

import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.MapView;

/** Finds values that were written after a node checked the values against a new schema. */
public final class NewerValues {

    private NewerValues() {}

    /** Whether a stable value, or a value in a roll-out, to which the schema of a prefix can apply was written after {@code since}. */
    public static boolean underSchema(MapView view, long revision, Key prefix, long since) {
        KeyRange range = new SchemaScope(prefix).range();
        return inRange(view, revision, Keyspace.CONFIG, range, since)
                || inRange(view, revision, Keyspace.CONFIG_TRAIL, range, since);
    }

    /** Whether a live key in the range was written after {@code since}. */
    public static boolean inRange(MapView view, long revision, Keyspace keyspace, KeyRange range, long since) {
        boolean[] isNewer = {false};
        view.scan(keyspace, range, revision, false, (path, live) -> {
            isNewer[0] = live.modRevision() > since;
            return !isNewer[0];
        });
        return isNewer[0];
    }
}
