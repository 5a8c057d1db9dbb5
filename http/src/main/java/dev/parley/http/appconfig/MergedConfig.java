package dev.parley.http.appconfig;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.parley.http.appconfig.Property.Source;
import dev.parley.http.message.JsonReader;
import dev.parley.store.data.Bytes;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The result of merging layers, in which each name has the value of the strongest layer that defines it.
 *
 * <p>Objects merge member by member. Lists never merge: a layer that defines {@code hosts} or any {@code hosts[n]} hides the whole list of
 * the weaker layers, because a shorter list must not inherit the tail of a longer one.
 */
public final class MergedConfig {
    private final Map<String, Property> byName = new TreeMap<>();

    /** For each list that is stored element by element, the names of its elements. They all belong to one layer. */
    private final Map<String, List<String>> elementsOfList = new HashMap<>();

    private final Map<String, Source> firstSpellings = new HashMap<>();
    private final ExpansionBudget budget = new ExpansionBudget();
    private boolean dependsOnEntryOrder;

    private MergedConfig() {}

    /**
     * @param layers weakest first
     * @throws UnrepresentableConfig when the objects of the layers have too many members
     */
    public static MergedConfig of(List<ConfigLayer> layers) {
        MergedConfig merged = new MergedConfig();
        for (ConfigLayer layer : layers) {
            layer.entries().forEach((entry, json) -> {
                Source source = new Source(layer.prefix(), entry, List.of());
                if (isObject(json)) {
                    merged.addMembers(PropertyNames.of(entry), JsonReader.stored(json), source);
                } else {
                    merged.add(PropertyNames.of(entry), json, source);
                }
            });
        }
        return merged;
    }

    /** Looks at the first character only, so that the common case of a scalar needs no parser. */
    private static boolean isObject(Bytes json) {
        int at = 0;
        while (at < json.size() - 1 && json.at(at) <= ' ') {
            at++;
        }
        return json.at(at) == '{';
    }

    private void addMembers(String name, JsonNode value, Source source) {
        if (!value.isObject() || value.isEmpty()) {
            add(name, Bytes.utf8(value.toString()), source);
            return;
        }
        budget.charge(name);
        for (Map.Entry<String, JsonNode> member : value.properties()) {
            addMembers(PropertyNames.join(name, member.getKey()), member.getValue(), source.member(member.getKey()));
        }
    }

    private void add(String name, Bytes json, Source source) {
        budget.charge(name);
        String list = PropertyNames.withoutIndex(name);
        boolean isElement = list.length() < name.length();
        List<Source> hidden = new ArrayList<>(0);
        List<String> elements = elementsOfList.get(list);
        if (elements != null && !(isElement && isOfLayer(elements.getFirst(), source.layer()))) {
            elementsOfList.remove(list);
            elements.forEach(element -> hide(byName.remove(element), source, hidden));
        }
        if (isElement) {
            hide(byName.remove(list), source, hidden);
            elementsOfList.computeIfAbsent(list, absent -> new ArrayList<>()).add(name);
        }
        Property former = byName.put(name, new Property(name, json, source, Collections.unmodifiableList(hidden)));
        if (former != null) {
            firstSpellings.putIfAbsent(name, former.source());
            hide(former, source, hidden);
        }
    }

    private boolean isOfLayer(String name, String layer) {
        Property property = byName.get(name);
        return property != null && property.source().layer().equals(layer);
    }

    private void hide(@Nullable Property former, Source by, List<Source> hidden) {
        if (former != null) {
            dependsOnEntryOrder |= former.source().layer().equals(by.layer());
            hidden.add(former.source());
            former.hidden().forEach(source -> budget.charge(source.entry()));
            hidden.addAll(former.hidden());
        }
    }

    /** Sorted by name. */
    public Collection<Property> properties() {
        return Collections.unmodifiableCollection(byName.values());
    }

    /** Whether two entries of one layer define the same name, so that the order of the layer's entries decided the result. */
    public boolean dependsOnEntryOrder() {
        return dependsOnEntryOrder;
    }

    /** The properties nested by their keys, each spelled as in the weakest layer that defines it. */
    public ConfigTree tree() {
        Map<List<String>, Bytes> values = new LinkedHashMap<>();
        for (Property property : byName.values()) {
            values.put(
                    firstSpellings
                            .getOrDefault(property.name(), property.source())
                            .keys(),
                    property.json());
        }
        return ConfigTree.of(values);
    }

    /**
     * The properties with their lists spelled out as {@code hosts[0].port}. A null, an empty list and an empty object become an empty
     * string, as they do in Spring.
     *
     * @throws UnrepresentableConfig when the lists have too many elements
     */
    public List<Scalar> scalars() {
        List<Scalar> scalars = new ArrayList<>(byName.size());
        ExpansionBudget elements = new ExpansionBudget();
        for (Property property : byName.values()) {
            spellOut(
                    property.name(),
                    JsonReader.stored(property.json()),
                    property.source().path(),
                    elements,
                    scalars);
        }
        return scalars;
    }

    private static void spellOut(String name, JsonNode value, String path, ExpansionBudget budget, List<Scalar> into) {
        budget.charge(name);
        if (value.isNull() || value.isContainerNode() && value.isEmpty()) {
            into.add(new Scalar(name, TextNode.valueOf(""), path));
        } else if (value.isArray()) {
            for (int i = 0; i < value.size(); i++) {
                spellOut(name + "[" + i + "]", value.get(i), path, budget, into);
            }
        } else if (value.isObject()) {
            for (Map.Entry<String, JsonNode> member : value.properties()) {
                spellOut(PropertyNames.join(name, member.getKey()), member.getValue(), path, budget, into);
            }
        } else {
            into.add(new Scalar(name, value, path));
        }
    }
}
