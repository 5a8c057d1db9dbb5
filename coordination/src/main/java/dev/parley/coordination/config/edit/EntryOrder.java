package dev.parley.coordination.config.edit;

import dev.parley.coordination.config.layer.ConfigLayer;
import dev.parley.coordination.config.layer.MergedConfig;
import dev.parley.coordination.config.layer.Precedence;
import dev.parley.store.data.Bytes;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;

/**
 * Finds the entries that a release must write again with their current values, so that the right spellings of a layer win. A release makes
 * its entries the newest ones, and orders them by their paths, so one release cannot reach every order.
 *
 * @param rewritten paths within the layer
 * @param unmet the precedences that do not hold even then
 */
public record EntryOrder(Set<String> rewritten, List<Precedence> unmet) {
    private static final Comparator<String> BY_PATH = Comparator.comparing(Bytes::utf8);

    /**
     * @param layer with the changes of the release; its other entries are in the order of their last changes
     * @param written the entries that the release writes anyway
     * @param wantedAge the revision at which each entry should count as changed
     * @param matters selects the precedences to restore
     */
    public static EntryOrder restore(
            ConfigLayer layer,
            Set<String> written,
            ToLongFunction<String> wantedAge,
            Predicate<Precedence> matters,
            Predicate<String> mayRewrite) {
        MergedConfig merged = MergedConfig.of(List.of(layer));
        if (!merged.dependsOnEntryOrder() && merged.rivalPaths().isEmpty()) {
            return new EntryOrder(Set.of(), List.of());
        }
        List<Precedence> wanted = Precedence.allIn(MergedConfig.of(List.of(sorted(layer, wantedAge)))).stream()
                .filter(matters)
                .toList();
        Map<String, Integer> positions = new HashMap<>();
        layer.entries().keySet().forEach(entry -> positions.put(entry, positions.size()));
        written.forEach(positions::remove);
        Comparator<String> order = Comparator.<String>comparingInt(
                        entry -> positions.getOrDefault(entry, Integer.MAX_VALUE))
                .thenComparing(BY_PATH);
        Predicate<Precedence> isUnmet =
                pair -> order.compare(pair.winner().entry(), pair.loser().entry()) < 0;

        Map<String, List<Precedence>> byLoser = wanted.stream()
                .collect(Collectors.groupingBy(pair -> pair.loser().entry()));
        Set<String> rewritten = new HashSet<>();
        Deque<Precedence> unchecked = new ArrayDeque<>(wanted);
        while (!unchecked.isEmpty()) {
            Precedence pair = unchecked.remove();
            String winner = pair.winner().entry();
            if (isUnmet.test(pair) && positions.containsKey(winner) && mayRewrite.test(winner)) {
                positions.remove(winner);
                rewritten.add(winner);
                // An object can win with one member and lose with another.
                unchecked.addAll(byLoser.getOrDefault(winner, List.of()));
            }
        }
        return new EntryOrder(rewritten, wanted.stream().filter(isUnmet).toList());
    }

    private static ConfigLayer sorted(ConfigLayer layer, ToLongFunction<String> age) {
        Map<String, Long> ages =
                layer.entries().keySet().stream().collect(Collectors.toMap(entry -> entry, age::applyAsLong));
        Map<String, Bytes> entries = new LinkedHashMap<>();
        layer.entries().entrySet().stream()
                .sorted(Map.Entry.comparingByKey(
                        Comparator.<String>comparingLong(entry -> Objects.requireNonNull(ages.get(entry)))
                                .thenComparing(BY_PATH)))
                .forEach(entry -> entries.put(entry.getKey(), entry.getValue()));
        return new ConfigLayer(layer.prefix(), entries);
    }
}
