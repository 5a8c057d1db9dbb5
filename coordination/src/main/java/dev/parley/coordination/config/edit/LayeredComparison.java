package dev.parley.coordination.config.edit;

import com.google.common.collect.Maps;
import dev.parley.coordination.config.layer.ConfigLayer;
import dev.parley.coordination.config.layer.LayerNames;
import dev.parley.coordination.config.layer.MergedConfig;
import dev.parley.coordination.config.layer.Scalar;
import dev.parley.coordination.config.layer.SpellingIndex;
import dev.parley.coordination.config.layer.UnrepresentableConfig;
import dev.parley.store.data.Bytes;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import tools.jackson.databind.JsonNode;

/**
 * Compares the files of one release with their layers. Properties and env files have only text, and Python and JavaScript take the text
 * {@code false} for true. The comparison of each layer therefore learns which names inherit a boolean, from the weaker layers as the release
 * leaves them. A weaker layer is read only if some new or changed text spells a boolean.
 */
public final class LayeredComparison {
    private final Map<String, WantedLayer> wanted = new HashMap<>();
    private final Function<String, Map<String, JsonNode>> stored;
    private final Predicate<String> mayRead;
    private final Map<WantedLayer, LayerDiff> diffs = new IdentityHashMap<>();
    private final Map<String, SpellingIndex<Scalar>> results = new HashMap<>();

    /**
     * @param stored returns the entries below a prefix by their relative paths
     * @param mayRead whether the caller may read a layer for which the release has no files
     */
    public LayeredComparison(
            List<WantedLayer> layers, Function<String, Map<String, JsonNode>> stored, Predicate<String> mayRead) {
        layers.forEach(layer -> wanted.put(layer.prefix(), layer));
        this.stored = stored;
        this.mayRead = mayRead;
    }

    /** @throws PlanRefusal if the files cannot be applied without losing a value that must stay, or do not fit into one release */
    public LayerDiff compare(WantedLayer layer) {
        LayerDiff diff = diffs.get(layer);
        if (diff == null) {
            diff = layer.compare(stored.apply(layer.prefix()), name -> inheritsBoolean(layer.prefix(), name));
            diffs.put(layer, diff);
        }
        return diff;
    }

    private boolean inheritsBoolean(String prefix, String name) {
        if (!LayerNames.isLayer(prefix)) {
            return false;
        }
        List<String> stack =
                LayerNames.prefixes(List.of(LayerNames.applicationOf(prefix)), List.of(LayerNames.profileOf(prefix)));
        for (String weaker : stack.subList(0, stack.indexOf(prefix)).reversed()) {
            Set<Scalar> spellings = resultOf(weaker).named(name);
            Optional<Scalar> inherited = spellings.stream()
                    .filter(scalar -> scalar.name().equals(name))
                    .findFirst()
                    .or(() -> spellings.stream().findFirst());
            if (inherited.isPresent()) {
                return inherited.get().value().isBoolean();
            }
        }
        return false;
    }

    private SpellingIndex<Scalar> resultOf(String prefix) {
        SpellingIndex<Scalar> result = results.get(prefix);
        if (result == null) {
            result = new SpellingIndex<>(scalarsAfterRelease(prefix), Scalar::name);
            results.put(prefix, result);
        }
        return result;
    }

    private List<Scalar> scalarsAfterRelease(String prefix) {
        WantedLayer files = wanted.get(prefix);
        if (files == null && !mayRead.test(prefix)) {
            return List.of();
        }
        try {
            var before = new ConfigLayer(
                    prefix, Maps.transformValues(stored.apply(prefix), value -> Bytes.utf8(value.toString())));
            return MergedConfig.of(List.of(
                            files == null ? before : before.with(compare(files).writes())))
                    .scalars();
        } catch (UnrepresentableConfig tooLarge) {
            // No application can read such a layer, so nothing inherits from it.
            return List.of();
        }
    }
}
