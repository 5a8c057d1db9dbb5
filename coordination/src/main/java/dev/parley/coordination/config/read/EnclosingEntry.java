package dev.parley.coordination.config.read;

import dev.parley.coordination.json.StrictJson;
import dev.parley.store.access.AccessKind;
import dev.parley.store.access.Need;
import dev.parley.store.access.Verb;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.MapView;
import dev.parley.store.storage.StateView;
import dev.parley.store.view.ConfigEntry;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * An object or a list that is stored above a path, as {@code db} is above {@code db/pool} and {@code db/}. No entry can exist below it, so a
 * watch of that path would miss every change of the member that it seems to name.
 */
public record EnclosingEntry(Key path) {
    /** @param watched a path or a prefix; entries that the caller may not read are ignored */
    public static Optional<EnclosingEntry> of(StateView state, Bytes watched, Predicate<Need> may) {
        // Looking through a client's view would record that client as a reader of a running roll-out.
        MapView stable = StateSnapshot.withoutClient(state);
        for (int end = 1; end < watched.size(); end++) {
            if (watched.at(end) == '/') {
                Optional<Key> found = Optional.of(Bytes.copyOf(watched.unsafeArray(), 0, end))
                        .filter(above -> Key.ruleBrokenBy(above).isEmpty())
                        .map(Key::new)
                        .filter(above -> may.test(Need.of(Verb.READ, AccessKind.CONFIG, above)))
                        .filter(above ->
                                hasMembers(stable, above, state.position().revision()));
                if (found.isPresent()) {
                    return found.map(EnclosingEntry::new);
                }
            }
        }
        return Optional.empty();
    }

    private static boolean hasMembers(MapView state, Key path, long revision) {
        return state.liveAt(Keyspace.CONFIG, path, revision)
                .filter(live -> StrictJson.stored(ConfigEntry.of(live).json()).isContainer())
                .isPresent();
    }

    public String explanation() {
        return path + " is stored as one entry, so a watch of anything below it sees no change. Watch " + path
                + " instead.";
    }
}
