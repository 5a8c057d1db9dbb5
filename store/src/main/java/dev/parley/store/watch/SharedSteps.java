package dev.parley.store.watch;

import dev.parley.store.data.MapView;
import dev.parley.store.watch.WatchCursor.Position;
import dev.parley.store.watch.WatchCursor.Step;
import java.util.HashMap;
import java.util.Map;

/**
 * Advances many cursors through one state. Among cursors with the same watch and position, only the first reads the history, and the others
 * are handed its result. Not thread-safe.
 */
public final class SharedSteps {
    private record Start(Watch watch, Position position) {}

    private record Taken(Step step, Position after) {}

    private final MapView view;
    private final long newest;
    private final Map<Start, Taken> taken = new HashMap<>();

    /** @param newest the revision of the view */
    public SharedSteps(MapView view, long newest) {
        this.view = view;
        this.newest = newest;
    }

    /** Advances the cursor to its next change or as far as it can go, so the result is never {@link Step.Passed}. */
    public Step advance(WatchCursor cursor) {
        Taken result = taken.computeIfAbsent(new Start(cursor.watch(), cursor.position()), start -> read(cursor));
        cursor.moveTo(result.after());
        return result.step();
    }

    private Taken read(WatchCursor cursor) {
        Step step = cursor.step(view, newest);
        while (step instanceof Step.Passed) {
            step = cursor.step(view, newest);
        }
        return new Taken(step, cursor.position());
    }
}
