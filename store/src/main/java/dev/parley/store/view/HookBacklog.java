package dev.parley.store.view;

import dev.parley.store.access.AccessKind;
import dev.parley.store.data.BinaryReader;
import dev.parley.store.data.BinaryWriter;
import dev.parley.store.data.Holding;
import dev.parley.store.data.Limits;
import dev.parley.store.data.MapView;
import dev.parley.store.data.StateMap;
import dev.parley.store.data.SystemKeys;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The events that have left the cluster's list before a hook received them. An event stays in its cell for as long as any backlog refers
 * to it, so hooks share one copy. Backlogs exist from format level 23 on.
 *
 * @param entries oldest first
 */
public record HookBacklog(List<Entry> entries) {
    private static final int BYTES_PER_EVENT = 1 << 10;

    /** @param weight a large event counts as several, one for each KiB, so that one limit bounds both the number and the bytes */
    public record Entry(long sequence, int weight) {
        public static Entry of(ClusterEvents.ClusterEvent event) {
            return new Entry(event.sequence(), Math.ceilDiv(ClusterEvents.storedBytes(event), BYTES_PER_EVENT));
        }
    }

    public HookBacklog {
        entries = List.copyOf(entries);
    }

    public static HookBacklog of(MapView view, String hook) {
        return view.cell(SystemKeys.hookBacklog(hook))
                .map(BinaryReader::new)
                .map(in -> new HookBacklog(in.list(Limits.HOOK_BACKLOG_MAX, () -> new Entry(in.i64(), in.i32()))))
                .orElseGet(() -> new HookBacklog(List.of()));
    }

    /** The weight of the backlogs of each user's hooks. */
    static List<Holding> holdings(MapView view, long revision) {
        Map<String, Long> byOwner = new HashMap<>();
        for (Hooks.Hook hook : Hooks.all(view, revision)) {
            long weight = of(view, hook.id()).weight();
            if (weight > 0) {
                byOwner.merge(Access.ownerOf(view, AccessKind.HOOK, hook.id()).orElse(""), weight, Long::sum);
            }
        }
        return byOwner.entrySet().stream()
                .map(own -> new Holding(own.getKey(), own.getValue()))
                .toList();
    }

    public long weight() {
        return entries.stream().mapToLong(Entry::weight).sum();
    }

    public void store(StateMap map, String hook) {
        if (entries.isEmpty()) {
            map.removeCell(SystemKeys.hookBacklog(hook));
            return;
        }
        BinaryWriter out = new BinaryWriter(4 + 12 * entries.size()).i32(entries.size());
        entries.forEach(entry -> out.i64(entry.sequence()).i32(entry.weight()));
        map.putCell(SystemKeys.hookBacklog(hook), out.toBytes());
    }
}
