package dev.parley.coordination.config.read;

import dev.parley.coordination.config.layer.ConfigLayer;
import dev.parley.coordination.config.layer.LayerNames;
import dev.parley.coordination.config.layer.MergedConfig;
import dev.parley.coordination.config.layer.Property;
import dev.parley.coordination.config.layer.PropertyNames;
import dev.parley.coordination.config.layer.UnrepresentableConfig;
import dev.parley.store.access.Need;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.LayerPath;
import dev.parley.store.view.ConfigEntry;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * One search for the names of values. Only letters and digits are compared, and their case is ignored, so {@code DB_POOL} finds {@code
 * db.pool}. Each word must occur in the value's name or in the application's, and at least one in the value's. Values are never compared.
 */
public final class NameSearch {
    /** How many bytes of entries and names one search examines. That is enough for about 200,000 ordinary values. */
    private static final long BYTES_MAX = 32 << 20;

    private static final int BYTES_PER_ENTRY = 100;
    private static final int HEAP_PER_PARSED_BYTE = 16;

    public record Match(boolean isExact, String name, String application) {
        static final Comparator<Match> BEST_FIRST = Comparator.comparing((Match match) -> !match.isExact())
                .thenComparingInt(match -> match.name().length())
                .thenComparing(Match::name)
                .thenComparing(Match::application);
    }

    private final LongConsumer reserveHeap;
    private final LongConsumer releaseHeap;
    private final List<String> words;
    private final int limit;
    private final NavigableMap<Match, Set<String>> profilesByMatch = new TreeMap<>(Match.BEST_FIRST);
    private long examinedBytes;
    private boolean isTruncated;

    public NameSearch(String text, int limit, LongConsumer reserveHeap, LongConsumer releaseHeap) {
        this.reserveHeap = reserveHeap;
        this.releaseHeap = releaseHeap;
        this.words = wordsOf(text);
        this.limit = limit;
    }

    private static List<String> wordsOf(String text) {
        return Stream.of(text.split("\\s+"))
                .map(NameSearch::normalize)
                .filter(word -> !word.isEmpty())
                .distinct()
                .toList();
    }

    private static String normalize(String name) {
        StringBuilder letters = new StringBuilder(name.length());
        for (int i = 0; i < name.length(); i = name.offsetByCodePoints(i, 1)) {
            if (Character.isLetterOrDigit(name.codePointAt(i))) {
                letters.appendCodePoint(Character.toLowerCase(name.codePointAt(i)));
            }
        }
        return letters.toString();
    }

    /** Skips unreadable layers. Begins with the applications that a word names, so that naming one helps when there is too much to examine. */
    public void examine(StateSnapshot read, List<String> layers, Predicate<Need> may) {
        layers.stream()
                .filter(layer -> may.test(LayerAccess.toRead(layer)))
                .sorted(Comparator.comparingInt(layer -> wordsNotIn(layer).size()))
                .forEachOrdered(layer -> examine(read, layer));
    }

    private List<String> wordsNotIn(String layer) {
        String application = normalize(LayerNames.applicationOf(layer));
        return words.stream().filter(word -> !application.contains(word)).toList();
    }

    private void examine(StateSnapshot read, String layer) {
        List<String> required = wordsNotIn(layer);
        read.scan(Keyspace.CONFIG, KeyRange.prefix(Bytes.utf8(layer)), false, (path, entry) -> {
            if (examinedBytes > BYTES_MAX) {
                isTruncated = true;
                return false;
            }
            if (LayerPath.isKeyOrder(path)) {
                return true;
            }
            Bytes json = ConfigEntry.of(entry).json();
            examinedBytes += BYTES_PER_ENTRY + json.size();
            for (String name : namesIn(layer, path.toString().substring(layer.length()), json)) {
                examinedBytes += name.length();
                String normalized = normalize(name);
                if (isMatch(normalized, required)) {
                    add(new Match(words.contains(normalized), name, LayerNames.applicationOf(layer)), layer);
                }
            }
            return true;
        });
    }

    private boolean isMatch(String name, List<String> required) {
        for (String word : required) {
            if (!name.contains(word)) {
                return false;
            }
        }
        return words.isEmpty() || words.stream().anyMatch(name::contains);
    }

    /** An entry whose value is an object has one name for each member. */
    private List<String> namesIn(String layer, String entry, Bytes json) {
        if (!MergedConfig.isObject(json)) {
            return List.of(PropertyNames.of(entry));
        }
        long heap = (long) HEAP_PER_PARSED_BYTE * json.size();
        reserveHeap.accept(heap);
        try {
            return MergedConfig.of(List.of(new ConfigLayer(layer, Map.of(entry, json)))).properties().stream()
                    .map(Property::name)
                    .toList();
        } catch (UnrepresentableConfig tooManyMembers) {
            examinedBytes += BYTES_MAX / 4; // about what the expansion has cost
            isTruncated = true;
            return List.of();
        } finally {
            releaseHeap.accept(heap);
        }
    }

    private void add(Match match, String layer) {
        profilesByMatch.computeIfAbsent(match, absent -> new TreeSet<>()).add(LayerNames.profileOf(layer));
        if (profilesByMatch.size() > limit) {
            profilesByMatch.pollLastEntry();
            isTruncated = true;
        }
    }

    /** The best matches first, each with the profiles whose layers define the name. */
    public Map<Match, Set<String>> matches() {
        return profilesByMatch;
    }

    /** Whether there may be further matches. */
    public boolean isTruncated() {
        return isTruncated;
    }
}
