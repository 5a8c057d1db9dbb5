package dev.parley.coordination.config.read;

import dev.parley.store.access.AccessKind;
import dev.parley.store.access.Need;
import dev.parley.store.access.Verb;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.LayerPath;
import java.util.function.Predicate;

/** What a watch of the configuration shows. */
public final class WatchedConfig {
    private WatchedConfig() {}

    /** Clients build their values from a prefix's entries, so only a watch of exactly its path gets the order of a layer. */
    public static boolean includes(KeyRange watched, Key path) {
        return !LayerPath.isKeyOrder(path) || watched.onlyKey().isPresent();
    }

    /**
     * Whether the {@link HistoryRedactor} may withhold values. A watch that only sees values as they become current reveals no history, so
     * it can share its messages.
     *
     * @param mayThroughout tests a permission that the caller must keep for as long as the watch lasts
     */
    public static boolean needsRedaction(KeyRange watched, boolean showsEarlierValues, Predicate<Need> mayThroughout) {
        return showsEarlierValues && !mayThroughout.test(Need.of(Verb.READ, AccessKind.SECRET, watched));
    }
}
