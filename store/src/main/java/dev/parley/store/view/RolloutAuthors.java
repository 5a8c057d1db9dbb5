package dev.parley.store.view;

import dev.parley.store.data.Bytes;
import dev.parley.store.data.MapView;
import dev.parley.store.data.StateMap;
import dev.parley.store.data.SystemKeys;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * An index of the authors of the listed roll-outs, from format level 23. The paths of one roll-out can take a megabyte, so without the
 * index every new roll-out would read up to 200 MB to find the largest holder.
 */
public final class RolloutAuthors {
    private RolloutAuthors() {}

    /** The author of each listed roll-out by its id. Reads the roll-outs themselves while the index is incomplete. */
    public static SortedMap<Long, String> all(MapView view, long revision) {
        SortedMap<Long, String> authors = indexed(view);
        if (authors.size() < SystemKeys.number(view, SystemKeys.ROLLOUT_COUNT, 0)) {
            Rollouts.visit(view, revision, rollout -> {
                authors.putIfAbsent(rollout.id(), rollout.author());
                return true;
            });
        }
        return authors;
    }

    private static SortedMap<Long, String> indexed(MapView view) {
        SortedMap<Long, String> authors = new TreeMap<>();
        view.cells(SystemKeys.ROLLOUT_AUTHORS, (name, author) -> {
            authors.put(SystemKeys.numberOf(SystemKeys.ROLLOUT_AUTHORS, name), author.utf8());
            return true;
        });
        return authors;
    }

    /**
     * Adds a roll-out that is not counted yet, and the first time also those from before the upgrade.
     *
     * @param uncached the same state as {@code map}, read without keeping it in memory
     */
    public static void add(StateMap map, MapView uncached, long revision, Rollout rollout) {
        SortedMap<Long, String> missing = all(uncached, revision);
        missing.keySet().removeAll(indexed(uncached).keySet());
        missing.put(rollout.id(), rollout.author());
        missing.forEach((id, author) -> map.putCell(SystemKeys.rolloutAuthor(id), Bytes.utf8(author)));
    }

    /** Follows a change of the author, if the roll-out is in the index. */
    public static void update(StateMap map, Rollout rollout) {
        Bytes cell = SystemKeys.rolloutAuthor(rollout.id());
        if (map.cell(cell).isPresent()) {
            map.putCell(cell, Bytes.utf8(rollout.author()));
        }
    }

    public static void remove(StateMap map, long id) {
        map.removeCell(SystemKeys.rolloutAuthor(id));
    }
}
