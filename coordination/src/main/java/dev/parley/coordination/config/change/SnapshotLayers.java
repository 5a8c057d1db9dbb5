package dev.parley.coordination.config.change;

import com.google.common.base.Utf8;
import dev.parley.coordination.config.layer.ConfigLayer;
import dev.parley.coordination.config.layer.LayerNames;
import dev.parley.coordination.config.layer.UnrepresentableConfig;
import dev.parley.coordination.config.read.LayerReader;
import dev.parley.coordination.config.read.StateSnapshot;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.LayerPath;
import dev.parley.store.view.ApplicationSchemas;
import dev.parley.store.view.ConfigEntry;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The stable layers and schemas of one snapshot. They are read when they are needed, and only the latest layers are kept. Not thread-safe.
 *
 * <p>A seek in the tables costs as much as reading dozens of entries, and it takes several seeks to list and read the layers of an
 * application one by one. A caller that needs all layers of each application can therefore have small applications read in a single scan.
 */
final class SnapshotLayers {
    private static final int CACHED_BYTES_MAX = 1 << 20;
    private static final int WHOLE_APPLICATION_BYTES_MAX = 256 << 10;

    private record Entry(String path, Bytes json, long revision) {}

    /** @param bytes the size of the paths and values, which exceeds the scan's limit if entries are missing */
    private record Scan(List<Entry> entries, long bytes) {}

    private record WholeApplication(Optional<Bytes> schema, Map<String, ConfigLayer> layers) {}

    private final StateSnapshot read;
    private final boolean readsWholeApplications;
    private final Map<String, Set<String>> profiles = new HashMap<>();
    private final Map<String, ConfigLayer> cache = new HashMap<>();
    private long cachedBytes;
    private Predicate<String> isRelevant = entry -> true;
    private String latestApplication = "";

    /** The content of {@link #latestApplication}; empty if it is too large. */
    private Optional<WholeApplication> latest = Optional.empty();

    /** @param readsWholeApplications whether the caller will ask for all layers of one application after another */
    SnapshotLayers(StateSnapshot read, boolean readsWholeApplications) {
        this.read = read;
        this.readsWholeApplications = readsWholeApplications;
    }

    /** Leaves the other entries out of all layers. The predicate gets an entry's path within its layer. */
    void restrictTo(Predicate<String> entries) {
        isRelevant = entries;
        cache.clear();
        latestApplication = "";
    }

    /** The profiles, including the base, for which the application has a layer. */
    Set<String> profilesOf(String application) {
        return profiles.computeIfAbsent(
                application, absent -> profilesAmong(ProposedLayers.list(read, range(application + "/"))));
    }

    private static Set<String> profilesAmong(Collection<String> prefixes) {
        return prefixes.stream().map(LayerNames::profileOf).collect(Collectors.toUnmodifiableSet());
    }

    Optional<Bytes> schemaOf(String application) {
        return whole(application).map(WholeApplication::schema).orElseGet(() -> read.get(
                        Keyspace.CONFIG, ApplicationSchemas.pathOf(application))
                .map(live -> ConfigEntry.of(live).json()));
    }

    /**
     * The entries are in the order of their last changes, which decides between two entries of one name.
     *
     * @throws UnrepresentableConfig if the layer is too large to be read
     */
    ConfigLayer layer(String prefix) {
        Optional<WholeApplication> application = readsWholeApplications && LayerNames.isLayer(prefix)
                ? whole(LayerNames.applicationOf(prefix))
                : Optional.empty();
        return application
                .map(found -> found.layers().getOrDefault(prefix, new ConfigLayer(prefix, Map.of())))
                .orElseGet(() -> singleLayer(prefix));
    }

    private ConfigLayer singleLayer(String prefix) {
        if (cachedBytes > CACHED_BYTES_MAX) {
            cache.clear();
            cachedBytes = 0;
        }
        return cache.computeIfAbsent(prefix, absent -> {
            Scan scan = scan(prefix, LayerReader.BYTES_MAX);
            cachedBytes += scan.bytes();
            requireReadable(scan.bytes());
            return toLayer(prefix, scan.entries());
        });
    }

    /** Every application needs the shared layers, so those stay in the cache of single layers. */
    private Optional<WholeApplication> whole(String application) {
        if (!readsWholeApplications || application.equals(LayerNames.SHARED)) {
            return Optional.empty();
        }
        if (!application.equals(latestApplication)) {
            Scan scan = scan(application + "/", WHOLE_APPLICATION_BYTES_MAX);
            latest = scan.bytes() > WHOLE_APPLICATION_BYTES_MAX
                    ? Optional.empty()
                    : Optional.of(toApplication(application, scan.entries()));
            latestApplication = application;
            latest.ifPresent(found ->
                    profiles.put(application, profilesAmong(found.layers().keySet())));
        }
        return latest;
    }

    /** @param entries in the order of their paths, so that those of a layer are adjacent */
    private WholeApplication toApplication(String application, List<Entry> entries) {
        String schemaPath = ApplicationSchemas.pathOf(application).toString();
        Optional<Bytes> schema = Optional.empty();
        Map<String, ConfigLayer> layers = new HashMap<>();
        for (int start = 0, end; start < entries.size(); start = end) {
            Entry first = entries.get(start);
            Optional<String> prefix = LayerPath.of(first.path()).map(LayerPath::layer);
            end = start + 1;
            if (prefix.isPresent()) {
                while (end < entries.size() && entries.get(end).path().startsWith(prefix.get())) {
                    end++;
                }
                layers.put(prefix.get(), toLayer(prefix.get(), entries.subList(start, end)));
            } else if (first.path().equals(schemaPath)) {
                schema = Optional.of(first.json());
            }
        }
        return new WholeApplication(schema, layers);
    }

    private ConfigLayer toLayer(String prefix, List<Entry> entries) {
        List<Entry> byAge = new ArrayList<>(entries);
        byAge.sort(Comparator.comparingLong(Entry::revision));
        Map<String, Bytes> values = LinkedHashMap.newLinkedHashMap(byAge.size());
        for (Entry entry : byAge) {
            String relative = entry.path().substring(prefix.length());
            if (isRelevant.test(relative)) {
                values.put(relative, entry.json());
            }
        }
        return new ConfigLayer(prefix, values);
    }

    private Scan scan(String prefix, int bytesMax) {
        List<Entry> entries = new ArrayList<>();
        long[] bytes = {0};
        read.scan(Keyspace.CONFIG, range(prefix), false, (path, live) -> {
            Bytes json = ConfigEntry.of(live).json();
            entries.add(new Entry(path.toString(), json, live.modRevision()));
            bytes[0] += path.bytes().size() + json.size();
            return bytes[0] <= bytesMax;
        });
        return new Scan(entries, bytes[0]);
    }

    /** The size of the layer's full paths and values. */
    static long storedBytes(ConfigLayer layer) {
        long[] bytes = {0};
        layer.entries()
                .forEach(
                        (entry, json) -> bytes[0] += layer.prefix().length() + Utf8.encodedLength(entry) + json.size());
        return bytes[0];
    }

    static void requireReadable(long bytes) {
        if (bytes > LayerReader.BYTES_MAX) {
            throw new UnrepresentableConfig("The layers exceed " + LayerReader.BYTES_MAX + " bytes in total.", true);
        }
    }

    private static KeyRange range(String prefix) {
        return KeyRange.prefix(Bytes.utf8(prefix));
    }
}
