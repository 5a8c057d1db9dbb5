package dev.parley.http.cli.config.files;

import com.google.common.base.Suppliers;
import dev.parley.http.cli.shared.terminal.CommandFailure;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import tools.jackson.databind.JsonNode;

/** Reads the stored entries for a plan. */
final class StoredEntries {
    /** From this number of prefixes on, one read of the whole configuration is faster than one read for each prefix. */
    private static final int MANY_PREFIXES = 50;

    private final Function<String, JsonNode> read;
    private final Predicate<String> mayRead;
    private final Supplier<Optional<NavigableMap<String, JsonNode>>> all;
    private final Map<String, NavigableMap<String, JsonNode>> byPrefix = new HashMap<>();

    /** @param read returns the entries with a prefix, always at the same revision */
    StoredEntries(Function<String, JsonNode> read, Predicate<String> mayRead, int expectedPrefixes) {
        this.mayRead = mayRead;
        this.read = read;
        this.all = expectedPrefixes < MANY_PREFIXES ? Optional::empty : Suppliers.memoize(this::tryToReadAll);
    }

    private Optional<NavigableMap<String, JsonNode>> tryToReadAll() {
        try {
            return mayRead.test("") ? Optional.of(sorted(read.apply(""))) : Optional.empty();
        } catch (CommandFailure failure) {
            // The user may not read everything, or the configuration is too large for one response.
            if (failure.status() == 403 || failure.status() == 422) {
                return Optional.empty();
            }
            throw failure;
        }
    }

    private static NavigableMap<String, JsonNode> sorted(JsonNode entries) {
        NavigableMap<String, JsonNode> sorted = new TreeMap<>();
        entries.forEachEntry(sorted::put);
        return sorted;
    }

    boolean mayRead(String prefix) {
        return all.get().isPresent() || mayRead.test(prefix);
    }

    /** Whether the entry exists and the user may read it. */
    boolean isVisible(String path) {
        try {
            return mayRead(path) && below(path).containsKey("");
        } catch (CommandFailure failure) {
            if (failure.status() == 403) {
                return false;
            }
            throw failure;
        }
    }

    /** The entries by their path relative to the prefix. */
    Map<String, JsonNode> below(String prefix) {
        Map<String, JsonNode> entries = new HashMap<>();
        for (Map.Entry<String, JsonNode> entry : all.get()
                .orElseGet(() -> byPrefix.computeIfAbsent(prefix, absent -> sorted(read.apply(prefix))))
                .tailMap(prefix)
                .entrySet()) {
            if (!entry.getKey().startsWith(prefix)) {
                break;
            }
            entries.put(entry.getKey().substring(prefix.length()), entry.getValue());
        }
        return entries;
    }
}
