package dev.parley.coordination.config.edit;

import dev.parley.coordination.config.layer.ConfigLayer;
import dev.parley.coordination.config.layer.LayerNames;
import dev.parley.coordination.config.layer.StoredLayers;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.LayerPath;
import dev.parley.store.data.MapView;
import dev.parley.store.data.Version;
import dev.parley.store.view.ConfigEntry;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Predicate;

/**
 * The only view of the stored configuration from which warnings and slips are derived. Whatever the caller may not read looks empty, and so does
 * whatever lies beyond the limits of one check. Not thread-safe.
 */
public final class ReadableLayers {
    /** Why a check has not seen everything that it needed. */
    public enum Gap {
        PERMISSION,
        LIMIT;

        public String text() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** @param isComplete false if the range has more layers than one listing may visit */
    record Listing(List<String> prefixes, boolean isComplete) {}

    private static final int LAYER_BYTES_MAX = 8 << 20;

    /** On average, which lets a check read a few large layers or many small ones. */
    private static final int BYTES_PER_READ = 256 << 10;

    private final BiConsumer<KeyRange, MapView.Visitor> scan;
    private final Predicate<KeyRange> mayRead;
    private final Map<String, Integer> sizes = new HashMap<>();
    private final Map<Map.Entry<String, Integer>, Listing> listings = new HashMap<>();
    private final Set<String> consulted = new TreeSet<>();
    private Optional<Gap> gap = Optional.empty();
    private long readsLeft;
    private long bytesLeft;

    /** @param scan visits the entries of a range in the order of their paths */
    public ReadableLayers(BiConsumer<KeyRange, MapView.Visitor> scan, Predicate<KeyRange> mayRead) {
        this.scan = scan;
        this.mayRead = mayRead;
    }

    /** Raises the limit by this many reads of a layer or an entry. */
    void allow(int reads) {
        readsLeft += reads;
        bytesLeft += (long) reads * BYTES_PER_READ;
    }

    public void note(Gap why) {
        if (gap.isEmpty() || why == Gap.PERMISSION) {
            gap = Optional.of(why);
        }
    }

    public Optional<Gap> gap() {
        return gap;
    }

    /** The prefixes for a condition {@code unchanged} that covers the layers that were read. The caller may read them all. */
    public List<String> consulted() {
        List<String> covering = LayerNames.covering(List.copyOf(consulted));
        if (covering.stream().allMatch(this::mayRead)) {
            return covering;
        }
        note(Gap.PERMISSION);
        return List.of();
    }

    boolean mayRead(String prefix) {
        return mayRead.test(range(prefix));
    }

    /**
     * The selected entries of a layer, oldest first. Empty if the layer cannot be read.
     *
     * @param isSelected gets an entry's path within its layer
     */
    Optional<ConfigLayer> layer(String prefix, Predicate<String> isSelected) {
        if (!mayConsult(prefix)) {
            return Optional.empty();
        }
        List<Map.Entry<String, Version.Live>> selected = new ArrayList<>();
        long floor = Math.max(0, bytesLeft - LAYER_BYTES_MAX);
        int[] size = {0};
        scan.accept(range(prefix), (path, live) -> {
            if (LayerPath.isKeyOrder(path)) {
                return true;
            }
            String entry = path.toString().substring(prefix.length());
            if (isSelected.test(entry)) {
                selected.add(Map.entry(entry, live));
            }
            size[0]++;
            bytesLeft -= path.bytes().size() + live.value().size();
            return bytesLeft >= floor;
        });
        sizes.put(prefix, size[0]);
        if (bytesLeft < floor) {
            note(Gap.LIMIT);
            return Optional.empty();
        }
        selected.sort(Comparator.comparingLong(entry -> entry.getValue().modRevision()));
        Map<String, Bytes> entries = new LinkedHashMap<>();
        selected.forEach(entry ->
                entries.put(entry.getKey(), ConfigEntry.of(entry.getValue()).json()));
        return Optional.of(new ConfigLayer(prefix, entries));
    }

    /** The number of all entries of a layer that {@link #layer} has returned. */
    int sizeOf(String prefix) {
        return sizes.getOrDefault(prefix, 0);
    }

    boolean isKnownEmpty(String prefix) {
        return sizes.getOrDefault(prefix, -1) == 0;
    }

    boolean hasEntries(String prefix) {
        Integer size = sizes.get(prefix);
        return size != null
                ? size > 0
                : mayConsult(prefix) && first(range(prefix)).isPresent();
    }

    Optional<Bytes> valueAt(String path) {
        if (Key.ruleBrokenBy(Bytes.utf8(path)).isPresent()) {
            return Optional.empty();
        }
        KeyRange range = KeyRange.single(Key.of(path));
        return mayRead.test(range) && takeRead()
                ? first(range).map(live -> ConfigEntry.of(live).json())
                : Optional.empty();
    }

    /**
     * Lists the layers below a prefix, including those that the caller may not read.
     *
     * @param seeksMax one seek finds one layer, or one entry outside of layers
     */
    Listing listAll(String prefix, int seeksMax) {
        return listings.computeIfAbsent(Map.entry(prefix, seeksMax), absent -> seek(prefix, seeksMax));
    }

    private Listing seek(String prefix, int seeksMax) {
        int[] seeks = {0};
        if (!takeRead()) {
            return new Listing(List.of(), false);
        }
        Optional<List<String>> layers =
                StoredLayers.list(prefix.isEmpty() ? KeyRange.ALL : range(prefix), (part, visitor) -> {
                    if (seeks[0]++ < seeksMax) {
                        scan.accept(part, visitor);
                    }
                });
        return new Listing(layers.orElse(List.of()), layers.isPresent() && seeks[0] <= seeksMax);
    }

    /** As {@link #listAll}, with only the layers that the caller may read. */
    Listing list(String prefix, int seeksMax) {
        Listing all = listAll(prefix, seeksMax);
        return new Listing(all.prefixes().stream().filter(this::mayRead).toList(), all.isComplete());
    }

    /** As in the read of a service, a layer without entries needs no permission. */
    private boolean mayConsult(String prefix) {
        if (!takeRead()) {
            return false;
        }
        if (mayRead(prefix)) {
            consulted.add(prefix);
            return true;
        }
        first(range(prefix)).ifPresent(hidden -> note(Gap.PERMISSION));
        return false;
    }

    private boolean takeRead() {
        if (readsLeft <= 0) {
            note(Gap.LIMIT);
            return false;
        }
        readsLeft--;
        return true;
    }

    boolean isExhausted() {
        return readsLeft <= 0;
    }

    private Optional<Version.Live> first(KeyRange range) {
        List<Version.Live> first = new ArrayList<>(1);
        scan.accept(range, (path, live) -> !first.add(live));
        return first.stream().findFirst();
    }

    private static KeyRange range(String prefix) {
        return KeyRange.prefix(Bytes.utf8(prefix));
    }
}
