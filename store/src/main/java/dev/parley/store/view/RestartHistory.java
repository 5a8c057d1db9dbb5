package dev.parley.store.view;

import dev.parley.store.data.BinaryReader;
import dev.parley.store.data.BinaryWriter;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.MapView;
import dev.parley.store.data.StateMap;
import dev.parley.store.data.SystemKeys;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * The recent restarts of each instance, which let its restart limit outlast a move to another node.
 *
 * <p>A placement that has restarted has one cell with the {@linkplain ClusterClock#ageMillis cluster's age} at each restart, oldest first.
 * The cell outlives its placement until the next placement of the process inherits it, so a process never has more cells than it once had
 * instances.
 */
public final class RestartHistory {
    private RestartHistory() {}

    /** How long ago the instance and its predecessors restarted, oldest first. */
    public static List<Duration> of(MapView view, Processes.Placement placement) {
        long now = age(view);
        return ages(view, cell(placement)).stream()
                .map(then -> Duration.ofMillis(Math.max(0, now - then)))
                .toList();
    }

    /** Records restarts that have just happened, and keeps only the newest {@code limit}. */
    public static void add(StateMap map, Processes.Placement placement, int count, int limit) {
        List<Long> ages = new ArrayList<>(ages(map, cell(placement)));
        ages.addAll(Collections.nCopies(Math.min(count, limit), age(map)));
        List<Long> kept = ages.subList(Math.max(0, ages.size() - limit), ages.size());
        BinaryWriter out = new BinaryWriter(64).i32(kept.size());
        kept.forEach(out::i64);
        map.putCell(cell(placement), out.toBytes());
    }

    /** Gives a new placement the restarts of a former one. @param others the process's remaining placements */
    public static void inherit(StateMap map, Processes.Placement placement, List<Processes.Placement> others) {
        List<Bytes> orphans = cells(map, placement.name());
        others.forEach(other -> orphans.remove(cell(other)));
        if (!orphans.isEmpty()) {
            map.putCell(cell(placement), map.cell(orphans.getFirst()).orElseThrow());
            map.removeCell(orphans.getFirst());
        }
    }

    public static void clear(StateMap map, Processes.Placement placement) {
        if (map.cell(cell(placement)).isPresent()) {
            map.removeCell(cell(placement));
        }
    }

    public static void clear(StateMap map, String process) {
        cells(map, process).forEach(map::removeCell);
    }

    private static long age(MapView view) {
        return ClusterClock.ageMillis(view, ClusterState.timeMillis(view));
    }

    private static List<Long> ages(MapView view, Bytes cell) {
        return view.cell(cell)
                .map(BinaryReader::new)
                .map(in -> in.list(Integer.MAX_VALUE, in::i64))
                .orElse(List.of());
    }

    private static List<Bytes> cells(MapView view, String process) {
        List<Bytes> names = new ArrayList<>();
        view.cells(SystemKeys.restarts(process), (name, content) -> names.add(name));
        return names;
    }

    private static Bytes cell(Processes.Placement placement) {
        return SystemKeys.restarts(placement.name(), placement.token());
    }
}
