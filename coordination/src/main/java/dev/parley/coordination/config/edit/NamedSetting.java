package dev.parley.coordination.config.edit;

import dev.parley.coordination.config.layer.Property;
import dev.parley.coordination.config.layer.PropertyNames;
import dev.parley.coordination.json.StrictJson;
import dev.parley.coordination.secret.SealedText;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * What is always replaced as a whole: one value, or all elements of a list that is stored element by element.
 *
 * @param parts never empty
 */
record NamedSetting(String name, List<Property> parts) {
    /** Groups merged properties into settings, by name. The keys of a map such as {@code pages[404]} are settings of their own. */
    static SortedMap<String, NamedSetting> of(Collection<Property> properties) {
        SortedMap<String, NamedSetting> settings = new TreeMap<>();
        properties.stream()
                .collect(Collectors.groupingBy(property -> PropertyNames.withoutIndex(property.name())))
                .forEach((name, parts) -> {
                    var whole = new NamedSetting(name, parts);
                    if (whole.isIndexed()
                            && PropertyNames.areMapKeys(
                                    parts.stream().map(Property::name).toList())) {
                        parts.forEach(part -> settings.put(part.name(), single(part)));
                    } else {
                        settings.put(name, whole);
                    }
                });
        return settings;
    }

    static NamedSetting single(Property property) {
        return new NamedSetting(property.name(), List.of(property));
    }

    boolean isIndexed() {
        return !parts.getFirst().name().equals(name);
    }

    boolean isList() {
        return isIndexed() || value().isArray();
    }

    boolean isSecret() {
        return parts.stream().anyMatch(part -> SealedText.occursIn(part.json()));
    }

    /** The strongest layer that supplies a part. */
    String layer() {
        return strongestSource().layer();
    }

    int rank() {
        return strongestSource().rank();
    }

    private Property.Source strongestSource() {
        return parts.stream()
                .map(Property::source)
                .max(Comparator.comparingInt(Property.Source::rank))
                .orElseThrow();
    }

    /** The path of the setting within its layer. */
    String path() {
        String path = pathOf(parts.getFirst());
        return isIndexed() ? PropertyNames.withoutIndex(path) : path;
    }

    /** A list that is stored element by element becomes an object with keys such as {@code [0]}. */
    JsonNode value() {
        if (!isIndexed()) {
            return StrictJson.stored(parts.getFirst().json());
        }
        ObjectNode elements = JsonNodeFactory.instance.objectNode();
        parts.forEach(part -> elements.set(part.name().substring(name.length()), StrictJson.stored(part.json())));
        return elements;
    }

    /** The path of a value within its layer, which continues into the entry if the entry is an object. */
    static String pathOf(Property property) {
        return property.source().entry()
                + property.source().members().stream()
                        .map(key -> "/" + PropertyNames.escape(key))
                        .collect(Collectors.joining());
    }
}
