package dev.parley.coordination.config.layer;

import dev.parley.coordination.config.DocumentSchema;
import dev.parley.coordination.config.SchemaOutline;
import dev.parley.coordination.json.StrictJson;
import dev.parley.store.data.Bytes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * A merged configuration as a tree with the {@linkplain SchemaKeys keys of its schema}. If a key has several spellings, some reader gets each
 * of them, so there are as many documents as it takes for every spelling to appear in one.
 */
final class SchemaDocument {
    private static final int SPELLINGS_MAX = 16;
    private static final int DEPTH_MAX = 128;

    /** A stored value, and the place at which the schema expects it. */
    record Value(SchemaKeys place, Bytes json, Property.Source source) {}

    private record Leaf(List<String> keys, JsonNode value, Property.Source source) {}

    private final Map<String, SchemaDocument> children = new LinkedHashMap<>();
    private @Nullable JsonNode value;

    /** The first source that was placed at or below this node. */
    private Property.@Nullable Source source;

    private SchemaDocument() {}

    /** @throws UnrepresentableConfig if the configuration is too large or too deep, or if a key has too many spellings */
    static List<SchemaDocument> allOf(MergedConfig config, SchemaOutline outline) {
        List<Leaf> leaves = leaves(config, outline);
        List<SchemaDocument> documents = new ArrayList<>();
        List<Leaf> unplaced = leaves;
        do {
            if (documents.size() == SPELLINGS_MAX) {
                throw new UnrepresentableConfig(
                        unplaced.getFirst().source().path() + " is spelled in more than " + SPELLINGS_MAX
                                + " different ways.",
                        false);
            }
            SchemaDocument document = new SchemaDocument();
            List<Leaf> displaced = new ArrayList<>();
            for (Leaf leaf : unplaced) {
                if (!document.place(leaf) && !DocumentSchema.isPlaceholder(leaf.value())) {
                    displaced.add(leaf);
                }
            }
            if (!documents.isEmpty()) {
                leaves.forEach(document::place);
            }
            documents.add(document);
            unplaced = displaced;
        } while (!unplaced.isEmpty());
        return documents;
    }

    /**
     * The document with all the values; empty if two of them compete for a place, or if they exceed a limit.
     *
     * @param values strongest first
     */
    static Optional<SchemaDocument> withoutConflict(List<Value> values) {
        List<Leaf> leaves = new ArrayList<>(values.size());
        var budget = new ExpansionBudget();
        try {
            values.forEach(
                    each -> collect(each.place(), StrictJson.stored(each.json()), each.source(), budget, leaves));
        } catch (UnrepresentableConfig tooLarge) {
            return Optional.empty();
        }
        var document = new SchemaDocument();
        return leaves.stream().allMatch(document::place) ? Optional.of(document) : Optional.empty();
    }

    /** Strongest first. */
    private static List<Leaf> leaves(MergedConfig config, SchemaOutline outline) {
        List<Leaf> leaves = new ArrayList<>();
        ExpansionBudget budget = new ExpansionBudget();
        config.shape().visible().forEach((keys, property) -> {
            SchemaKeys place = new SchemaKeys(List.of(), outline);
            for (String key : keys) {
                place = requireShallow(place.resolve(key), property.source());
            }
            collect(place, StrictJson.stored(property.json()), property.source(), budget, leaves);
        });
        leaves.sort(Comparator.comparingInt(leaf -> -leaf.source().rank()));
        return leaves;
    }

    private static SchemaKeys requireShallow(SchemaKeys place, Property.Source source) {
        if (place.keys().size() > DEPTH_MAX) {
            throw new UnrepresentableConfig(
                    source.path() + " is nested more than " + DEPTH_MAX + " levels deep.", true);
        }
        return place;
    }

    private static void collect(
            SchemaKeys place, JsonNode value, Property.Source source, ExpansionBudget budget, List<Leaf> leaves) {
        budget.charge(String.join(".", requireShallow(place, source).keys()));
        if (value.isEmpty()) {
            leaves.add(new Leaf(
                    place.keys(), source.isSingleKey() ? place.outline().typed(value) : value, source));
        } else if (value.isArray()) {
            for (int i = 0; i < value.size(); i++) {
                collect(place.element(i), value.get(i), source, budget, leaves);
            }
        } else {
            value.properties()
                    .forEach(member ->
                            collect(place.resolve(member.getKey()), member.getValue(), source, budget, leaves));
        }
    }

    /** Returns false if another value already has the place, or a place above or below it. */
    private boolean place(Leaf leaf) {
        SchemaDocument node = this;
        for (String key : leaf.keys()) {
            if (node.value != null) {
                return false;
            }
            node = node.children.computeIfAbsent(key, absent -> new SchemaDocument());
            if (node.source == null) {
                node.source = leaf.source();
            }
        }
        if (node.value != null || !node.children.isEmpty()) {
            return false;
        }
        node.value = leaf.value().isObject() ? null : leaf.value();
        return true;
    }

    JsonNode json() {
        if (value != null) {
            return value;
        }
        ArrayNode array = JsonNodeFactory.instance.arrayNode();
        if (!children.isEmpty()
                && IntStream.range(0, children.size()).allMatch(i -> children.containsKey("[" + i + "]"))) {
            for (int i = 0; i < children.size(); i++) {
                array.add(Objects.requireNonNull(children.get("[" + i + "]")).json());
            }
            return array;
        }
        ObjectNode object = JsonNodeFactory.instance.objectNode();
        children.forEach((key, child) -> object.set(key, child.json()));
        return object;
    }

    /** Where the value with these keys is stored; empty if there is no such value. */
    Optional<Property.Source> sourceOf(List<String> keys) {
        return keys.isEmpty()
                ? Optional.ofNullable(source)
                : Optional.ofNullable(children.get(keys.getFirst()))
                        .flatMap(child -> child.sourceOf(keys.subList(1, keys.size())));
    }
}
