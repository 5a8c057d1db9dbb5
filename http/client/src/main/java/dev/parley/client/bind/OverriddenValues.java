package dev.parley.client.bind;

import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.JsonNode;

/**
 * Finds the values that a stronger layer overrides in a way that only the bound type reveals, so that a node cannot leave them out. {@code
 * maxSize} overrides {@code max-size} in a record, but not among the keys of a map. A null removes a section only if that section is optional.
 */
public final class OverriddenValues {
    /** For each dotted name, the position of the strongest layer that defines it. */
    private final NavigableMap<String, Integer> ranks = new TreeMap<>();

    private final Map<String, Integer> nullRanks = new HashMap<>();
    private final Set<String> overridden = new HashSet<>();

    /**
     * @param layers the list of the form {@code as=layers}, weakest first
     * @param path the part of the configuration that is bound to the type
     */
    public OverriddenValues(JsonNode layers, String path, Class<?> type) {
        for (int rank = 0; rank < layers.size(); rank++) {
            for (Map.Entry<String, JsonNode> entry :
                    layers.get(rank).path("entries").properties()) {
                define(DottedNames.ofEntry(entry.getKey()), entry.getValue(), rank);
            }
        }
        findOverridden(DottedNames.nameOf(path), ValueBinder.MAPPER.constructType(type));
    }

    private void define(String name, JsonNode value, int rank) {
        value.properties().forEach(member -> define(DottedNames.join(name, member.getKey()), member.getValue(), rank));
        if (!value.isObject()) {
            ranks.put(name, rank);
        }
        if (value.isNull()) {
            nullRanks.put(name, rank);
        }
    }

    private void findOverridden(String bound, JavaType type) {
        var shaper = new TreeShaper(ValueBinder.MAPPER.deserializationConfig());
        Map<String, Map<String, Integer>> byTarget = new HashMap<>();
        ranksBelow(bound).forEach((name, rank) -> {
            TreeShaper.Target target = shaper.target(bound.isEmpty() ? name : name.substring(bound.length() + 1), type);
            byTarget.computeIfAbsent(target.name(), absent -> new HashMap<>()).put(name, rank);
            if (target.isOptionalSection() && nullRanks.containsKey(name)) {
                overrideWeaker(ranksBelow(name), nullRanks.get(name));
            }
        });
        byTarget.values().forEach(spellings -> overrideWeaker(spellings, Collections.max(spellings.values())));
    }

    private Map<String, Integer> ranksBelow(String section) {
        return section.isEmpty() ? ranks : ranks.subMap(section + '.', section + (char) ('.' + 1));
    }

    private void overrideWeaker(Map<String, Integer> candidates, int strongerRank) {
        candidates.forEach((name, rank) -> {
            if (rank < strongerRank) {
                overridden.add(name);
            }
        });
    }

    /** Removes the overridden values from the merged tree of the same layers. */
    public void removeFrom(JsonNode tree) {
        prune("", tree);
    }

    /** Returns whether nothing is left of the value. */
    private boolean prune(String name, JsonNode value) {
        if (!value.isObject()) {
            return overridden.contains(name);
        }
        return value.properties().removeIf(member -> prune(DottedNames.join(name, member.getKey()), member.getValue()))
                && value.isEmpty();
    }
}
