package dev.parley.coordination.config.layer;

import com.google.common.base.Suppliers;
import com.google.common.collect.Maps;
import dev.parley.coordination.config.layer.Property.Source;
import dev.parley.coordination.json.StrictJson;
import dev.parley.store.config.Spellings;
import dev.parley.store.data.Bytes;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.StringNode;

/**
 * The result of merging layers, in which each name has the value of the strongest layer that defines it.
 *
 * <p>Objects merge member by member. Lists never merge: a layer that defines {@code hosts} or any {@code hosts[n]} hides the whole list of
 * the weaker layers, because a shorter list must not inherit the tail of a longer one. Numbers that are {@linkplain
 * PropertyNames#areMapKeys the keys of a map} merge like other members.
 */
public final class MergedConfig {

    private final Map<String, Property> byName = new TreeMap<>();

    /** For each list that is stored element by element, the names of its elements. */
    private final Map<String, Set<String>> elementsOfList = new HashMap<>();

    private final Map<String, Source> firstSpellings = new HashMap<>();

    /** All definitions, including the overridden ones, which can still have removed a section of a weaker layer. */
    private final List<Property> definitions = new ArrayList<>();

    private final ExpansionBudget budget = new ExpansionBudget();
    private boolean dependsOnEntryOrder;
    private boolean extendsNumberedMap;

    private final Naming naming;
    private final List<KeyOrder> orders = new ArrayList<>();

    /** Only rendering needs the order, and most merges are made for checks. */
    private final Supplier<MergedOrder> order = Suppliers.memoize(this::mergeOrders);

    /** How the keys of an entry become names. */
    private enum Naming {
        PARLEY,
        /** Omits empty maps, and {@linkplain NumberKeys#join brackets} the keys that Spring would misread. */
        SPRING;

        String of(String entry) {
            return this == PARLEY
                    ? PropertyNames.of(entry)
                    : PropertyNames.keys(entry).stream().reduce(this::join).orElseThrow();
        }

        String join(String parent, String key) {
            return this == PARLEY ? PropertyNames.join(parent, key) : NumberKeys.join(parent, key);
        }

        boolean omits(JsonNode value) {
            return this == SPRING && value.isObject() && value.isEmpty();
        }
    }

    private MergedConfig(Naming naming) {
        this.naming = naming;
    }

    /**
     * @param layers weakest first
     * @throws UnrepresentableConfig when the objects of the layers have too many members
     */
    public static MergedConfig of(List<ConfigLayer> layers) {
        return of(layers, Naming.PARLEY);
    }

    /** As {@link #of}, with the {@link #scalars} that Spring Boot would get from the files behind the layers. */
    public static MergedConfig forSpring(List<ConfigLayer> layers) {
        return of(layers, Naming.SPRING);
    }

    private static MergedConfig of(List<ConfigLayer> layers, Naming naming) {
        MergedConfig merged = new MergedConfig(naming);
        for (int rank = 0; rank < layers.size(); rank++) {
            merged.addLayer(layers.get(rank), rank);
        }
        return merged;
    }

    private void addLayer(ConfigLayer layer, int rank) {
        orders.add(layer.order());
        int first = definitions.size();
        layer.entries().forEach((entry, json) -> {
            Source source = new Source(layer.prefix(), entry, List.of(), rank);
            if (isObject(json)) {
                defineMembers(naming.of(entry), StrictJson.stored(json), source);
            } else {
                define(naming.of(entry), json, source);
            }
        });
        List<Property> added = definitions.subList(first, definitions.size());
        Set<String> extended = mapsExtendedBy(added);
        extendsNumberedMap |= !extended.isEmpty();
        added.forEach(property -> add(property.name(), property.json(), property.source(), extended));
    }

    /** The maps with numeric keys that the weaker layers have, and that the properties add to. */
    private Set<String> mapsExtendedBy(List<Property> added) {
        Map<String, List<String>> numbered = new HashMap<>();
        for (Property property : added) {
            String list = PropertyNames.withoutIndex(property.name());
            Set<String> weaker = elementsOfList.get(list);
            if (weaker != null && !list.equals(property.name())) {
                numbered.computeIfAbsent(list, absent -> new ArrayList<>(weaker))
                        .add(property.name());
            }
        }
        numbered.values().removeIf(names -> !PropertyNames.areMapKeys(names));
        return new HashSet<>(numbered.keySet());
    }

    /** Looks at the first character only, so that the common case of a scalar needs no parser. */
    public static boolean isObject(Bytes json) {
        int at = 0;
        while (at < json.size() - 1 && json.at(at) <= ' ') {
            at++;
        }
        return json.at(at) == '{';
    }

    private void defineMembers(String name, JsonNode value, Source source) {
        if (naming.omits(value)) {
            return;
        }
        if (!value.isObject() || value.isEmpty()) {
            define(name, Bytes.utf8(value.toString()), source);
            return;
        }
        budget.charge(name);
        for (Map.Entry<String, JsonNode> member : value.properties()) {
            defineMembers(naming.join(name, member.getKey()), member.getValue(), source.member(member.getKey()));
        }
    }

    private void define(String name, Bytes json, Source source) {
        budget.charge(name);
        definitions.add(new Property(name, json, source, List.of()));
    }

    /** @param extended the lists and maps to which the current layer adds elements without replacing the existing ones */
    private void add(String name, Bytes json, Source source, Set<String> extended) {
        String list = PropertyNames.withoutIndex(name);
        boolean isElement = list.length() < name.length();
        List<Source> hidden = new ArrayList<>(0);
        Set<String> elements = elementsOfList.get(list);
        if (elements != null && !(isElement && extended.contains(list))) {
            elementsOfList.remove(list);
            elements.forEach(element -> hide(byName.remove(element), source, hidden));
        }
        if (isElement) {
            hide(byName.remove(list), source, hidden);
            elementsOfList
                    .computeIfAbsent(list, absent -> new LinkedHashSet<>())
                    .add(name);
            extended.add(list);
        }
        Property former = byName.put(name, new Property(name, json, source, Collections.unmodifiableList(hidden)));
        if (former != null) {
            firstSpellings.putIfAbsent(name, former.source());
            hide(former, source, hidden);
        }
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

    /**
     * Puts values into the {@linkplain MergedOrder order in which they are served}.
     *
     * @param values sorted by name, as the other methods return them
     */
    public <T> List<T> inOrder(Collection<T> values, Function<T, String> name) {
        return order.get().arrange(values, name);
    }

    /** The orders of the layers, weakest first. */
    public List<KeyOrder> orders() {
        return Collections.unmodifiableList(orders);
    }

    private MergedOrder mergeOrders() {
        return new MergedOrder(
                orders,
                definitions,
                property -> naming == Naming.PARLEY || property.name().indexOf('[') < 0
                        ? property.name()
                        : property.source().keys().stream()
                                .reduce(PropertyNames::join)
                                .orElseThrow());
    }

    /** This configuration without the other names. */
    MergedConfig only(Set<String> names) {
        var part = new MergedConfig(naming);
        part.byName.putAll(Maps.filterKeys(byName, names::contains));
        part.firstSpellings.putAll(firstSpellings);
        definitions.stream().filter(property -> names.contains(property.name())).forEach(part.definitions::add);
        return part;
    }

    /** Every definition in the layers, including the overridden ones, weakest first. */
    public List<Property> definitions() {
        return Collections.unmodifiableList(definitions);
    }

    /** Whether two entries of one layer define the same name, so that the order of the layer's entries decided the result. */
    public boolean dependsOnEntryOrder() {
        return dependsOnEntryOrder;
    }

    /** The full paths of the entries whose order within their layer may {@linkplain VariableRivals decide a variable}. */
    public Set<String> rivalPaths() {
        return definitions.stream()
                .collect(Collectors.groupingBy(property -> property.source().rank()))
                .values()
                .stream()
                .flatMap(layer -> VariableRivals.pathsAmong(layer).stream())
                .collect(Collectors.toSet());
    }

    /**
     * Whether a release below format level 10 may render another body from the same layers. Names that share a variable do not count, because
     * those releases refuse to render them.
     */
    public boolean differsFromFormerReleases() {
        Set<String> settings =
                byName.keySet().stream().map(PropertyNames::withoutIndex).collect(Collectors.toSet());
        return extendsNumberedMap
                || settings.stream().map(Spellings::relaxed).distinct().count() < settings.size()
                || settings.stream()
                        .anyMatch(name -> ConfigVariables.isKeptInFile(name) && !name.equals(Spellings.variable(name)))
                || shape().dropsOrMovesProperties();
    }

    /** The properties nested by their keys, each spelled as in the weakest layer that defines it. */
    public ConfigTree tree() {
        return shape().tree(order.get());
    }

    /**
     * The tree for a reader whose types say whether a key is a value or a section. It keeps {@code org.shop} beside {@code org}, and leaves
     * out only a null that a stronger layer has turned into a section.
     */
    public ConfigTree treeForBinding() {
        return shape().treeWithBothShapes(byName.values(), order.get());
    }

    /** The names that the {@link #tree} lacks because a stronger layer gives their keys another shape. */
    public List<String> displacedNames() {
        return shape().displacedNames();
    }

    TreeShape shape() {
        return new TreeShape(definitions, byName.values(), this::spelling);
    }

    /** The keys that lead to a property in the weakest layer that defines it. */
    List<String> spelling(Property property) {
        return firstSpellings.getOrDefault(property.name(), property.source()).keys();
    }

    /**
     * The properties with their lists spelled out as {@code hosts[0].port}. A null, an empty list and an empty object become an empty
     * string.
     *
     * @throws UnrepresentableConfig when the lists have too many elements
     */
    public List<Scalar> scalars() {
        return lines().stream().map(ConfigLine::scalar).toList();
    }

    /** The {@link #scalars}, in which all spellings of one Spring property have the value of the strongest layer. */
    public List<Scalar> relaxedScalars() {
        return new RelaxedProperties(lines()).scalars();
    }

    /** The {@link #scalars} with their sources. */
    List<ConfigLine> lines() {
        List<ConfigLine> lines = linesOf(byName.values(), naming);
        return naming == Naming.SPRING ? NumberKeys.merged(lines) : lines;
    }

    static List<ConfigLine> linesOf(Collection<Property> properties) {
        return linesOf(properties, Naming.PARLEY);
    }

    private static List<ConfigLine> linesOf(Collection<Property> properties, Naming naming) {
        List<ConfigLine> lines = new ArrayList<>(properties.size());
        ExpansionBudget elements = new ExpansionBudget();
        for (Property property : properties) {
            spellOut(property.name(), StrictJson.stored(property.json()), property.source(), naming, elements, lines);
        }
        return lines;
    }

    private static void spellOut(
            String name, JsonNode value, Source source, Naming naming, ExpansionBudget budget, List<ConfigLine> into) {
        budget.charge(name);
        if (naming.omits(value)) {
            return;
        }
        if (value.isNull() || value.isContainer() && value.isEmpty()) {
            into.add(new ConfigLine(name, StringNode.valueOf(""), source));
        } else if (value.isArray()) {
            for (int i = 0; i < value.size(); i++) {
                int before = into.size();
                spellOut(name + "[" + i + "]", value.get(i), source, naming, budget, into);
                if (into.size() == before) {
                    // Spring refuses a list with a gap, so an element that consists of empty maps stays.
                    spellOut(name + "[" + i + "]", value.get(i), source, Naming.PARLEY, budget, into);
                }
            }
        } else if (value.isObject()) {
            for (Map.Entry<String, JsonNode> member : value.properties()) {
                spellOut(naming.join(name, member.getKey()), member.getValue(), source, naming, budget, into);
            }
        } else {
            into.add(new ConfigLine(name, value, source));
        }
    }
}
