package dev.parley.coordination.config.read;

import dev.parley.coordination.config.layer.ConfigLayer;
import dev.parley.coordination.config.layer.KeyOrder;
import dev.parley.coordination.config.layer.MergedConfig;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.LayerPath;
import dev.parley.store.data.MapView;
import dev.parley.store.view.ConfigEntry;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongConsumer;

/** Reads prefixes of the configuration from one snapshot, up to a limit on their total size. */
public final class LayerReader {
    public static final int BYTES_MAX = 8 << 20;

    /** Roughly how much heap a stored byte takes while it is parsed, merged and rendered. */
    private static final int HEAP_PER_BYTE = 20;

    /** What a merged value takes besides its name and its JSON. */
    private static final int PROPERTY_BYTES = 256;

    /** An order is only parsed into names, and takes this much less heap than values of its size. */
    private static final int ORDER_SHARE = 4;

    /** Names are limited separately, so a merge stops growing at about this size. */
    private static final int HEAP_BYTES_MAX = 48 << 20;

    /**
     * @param layers those that have entries, weakest first
     * @param rivals as {@link MergedConfig#rivalPaths}
     */
    public record Merged(List<ConfigLayer> layers, MergedConfig config, Set<String> rivals) {
        /** An estimate. The members of an object repeat its name, so the names can be much larger than what is stored. */
        public long heapBytes() {
            long stored = layers.stream()
                    .flatMap(layer -> layer.entries().entrySet().stream())
                    .mapToLong(
                            entry -> entry.getKey().length() + entry.getValue().size())
                    .sum();
            stored += layers.stream()
                            .mapToLong(layer -> layer.order().json().size())
                            .sum()
                    / ORDER_SHARE;
            long names = config.properties().stream()
                    .mapToLong(property -> PROPERTY_BYTES + 2L * property.name().length())
                    .sum();
            return stored * HEAP_PER_BYTE + names;
        }
    }

    /** The selected entries exceed {@link #BYTES_MAX}. */
    public static final class TooLarge extends RuntimeException {
        private static final long serialVersionUID = 1;

        private TooLarge() {
            super(null, null, false, false);
        }
    }

    private record Entry(String path, Bytes json, long revision) {}

    private final StateSnapshot read;
    private long bytes;

    private LayerReader(StateSnapshot read) {
        this.read = read;
    }

    /**
     * The entries of a range in the order of their paths, without the layers' {@linkplain KeyOrder orders}.
     *
     * @param skipped how many leading bytes of each path to leave out
     */
    public static Map<String, Bytes> entries(StateSnapshot read, KeyRange range, int skipped) {
        return toMap(new LayerReader(read).scan(range, skipped, false));
    }

    /**
     * Merges the layers. When two entries of a layer have one name or become one variable, the entry that was changed last wins, and within
     * one release the last path. In all other cases the entries stay in the order of their paths, so that equal contents give an equal digest
     * regardless of how they came about.
     *
     * @param reserveHeap is asked for the bytes that the merge will take, and throws if the node has too many large reads under way
     */
    public static Merged merge(StateSnapshot read, List<Bytes> prefixes, LongConsumer reserveHeap) {
        LayerReader reader = new LayerReader(read);
        Map<String, List<Entry>> stored = new LinkedHashMap<>();
        for (Bytes prefix : prefixes) {
            List<Entry> entries = reader.scan(KeyRange.prefix(prefix), prefix.size(), true);
            if (entries.stream().anyMatch(entry -> !entry.path().equals(KeyOrder.ENTRY))) {
                stored.put(prefix.utf8(), entries);
            }
        }
        reserveHeap.accept(heapToMerge(reader.bytes));
        Merged byPath = merge(stored);
        boolean sortsAll = byPath.config().dependsOnEntryOrder();
        if (!sortsAll && byPath.rivals().isEmpty()) {
            return byPath;
        }
        stored.forEach((prefix, entries) -> {
            Map<String, Long> settled = reader.settledRollouts(prefix);
            entries.sort(Comparator.comparingLong(
                    entry -> sortsAll || byPath.rivals().contains(prefix + entry.path())
                            ? settled.getOrDefault(entry.path(), entry.revision())
                            : 0));
        });
        return merge(stored);
    }

    /**
     * The revisions of the stable values that a client has in a layer after roll-outs. A client's own revision says when a roll-out reached it
     * or was reverted. Sorting by that would give former canaries another winner than the other instances.
     */
    private Map<String, Long> settledRollouts(String prefix) {
        Map<String, Long> revisions = new HashMap<>();
        if (!read.isFromArchive()) {
            MapView stable = StateSnapshot.withoutClient(read.view());
            read.scan(Keyspace.CONFIG_TRAIL, KeyRange.prefix(Bytes.utf8(prefix)), false, (path, trail) -> {
                Optional<Long> seen = read.get(Keyspace.CONFIG, path)
                        .map(live -> ConfigEntry.of(live).proposal());
                stable.liveAt(Keyspace.CONFIG, path, read.revision())
                        .filter(live ->
                                seen.equals(Optional.of(ConfigEntry.of(live).proposal())))
                        .ifPresent(
                                live -> revisions.put(path.toString().substring(prefix.length()), live.modRevision()));
                return true;
            });
        }
        return revisions;
    }

    public static long heapToMerge(long storedBytes) {
        return Math.min(storedBytes * HEAP_PER_BYTE, HEAP_BYTES_MAX);
    }

    private static Merged merge(Map<String, List<Entry>> stored) {
        List<ConfigLayer> layers = new ArrayList<>();
        stored.forEach((prefix, entries) -> layers.add(new ConfigLayer(prefix, toMap(entries))));
        MergedConfig config = MergedConfig.of(layers);
        return new Merged(layers, config, config.rivalPaths());
    }

    private static Map<String, Bytes> toMap(List<Entry> entries) {
        Map<String, Bytes> byPath = LinkedHashMap.newLinkedHashMap(entries.size());
        entries.forEach(entry -> byPath.put(entry.path(), entry.json()));
        return byPath;
    }

    private List<Entry> scan(KeyRange range, int skipped, boolean withOrders) {
        List<Entry> entries = new ArrayList<>();
        read.scan(Keyspace.CONFIG, range, false, (key, live) -> {
            if (LayerPath.isKeyOrder(key) && !(withOrders && key.bytes().size() == skipped + KeyOrder.ENTRY.length())) {
                return true;
            }
            Bytes path = key.bytes();
            Bytes json = ConfigEntry.of(live).json();
            String relative = new String(path.unsafeArray(), skipped, path.size() - skipped, StandardCharsets.UTF_8);
            entries.add(new Entry(relative, json, live.modRevision()));
            bytes += path.size() + json.size();
            return bytes <= BYTES_MAX;
        });
        if (bytes > BYTES_MAX) {
            throw new TooLarge();
        }
        return entries;
    }
}
