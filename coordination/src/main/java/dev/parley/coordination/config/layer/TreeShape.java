package dev.parley.coordination.config.layer;

import dev.parley.store.data.Bytes;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides which properties the nested forms contain. A key of a tree is either a value or a section, so where layers disagree, the stronger
 * layer decides and the definition of the weaker layer is left out. An empty object counts as a section.
 */
final class TreeShape {
    private static final Pattern NULL = Pattern.compile("\\s*null\\s*");
    private static final Bytes EMPTY_OBJECT = Bytes.utf8("{}");

    /** The strongest definitions that use a key as a value and as a section. */
    private static final class Uses {
        final Map<String, Uses> members = new HashMap<>();

        @Nullable
        Property asValue;

        @Nullable
        Property asSection;

        Uses member(String key) {
            return members.computeIfAbsent(key, absent -> new Uses());
        }
    }

    private final Uses root = new Uses();
    private final Function<Property, List<String>> spelling;
    private final Map<String, Property> nulls = new HashMap<>();
    private final Map<List<String>, Property> visible = new LinkedHashMap<>();
    private final List<Clash> clashes = new ArrayList<>();
    private final List<String> displacedNames = new ArrayList<>();

    /**
     * @param definitions of all layers, weakest first
     * @param merged the definitions that no other definition of the same name overrides, sorted by name
     */
    TreeShape(List<Property> definitions, Collection<Property> merged, Function<Property, List<String>> spelling) {
        this.spelling = spelling;
        definitions.stream().filter(TreeShape::isNull).forEach(property -> nulls.put(property.name(), property));
        definitions.forEach(this::recordUses);
        for (Property property : merged) {
            List<String> keys = keys(property);
            strongerConflict(property, keys)
                    .ifPresentOrElse(stronger -> leaveOut(property, stronger), () -> visible.put(keys, property));
        }
    }

    private void leaveOut(Property property, Property stronger) {
        clashes.add(new Clash(Clash.Kind.SHAPE, stronger.source(), property.source()));
        if (!isNull(property) && !isNull(stronger)) {
            displacedNames.add(property.name());
        }
    }

    /** The names that the tree lacks although neither side of their conflict is a null. */
    List<String> displacedNames() {
        return displacedNames;
    }

    private static boolean isNull(Property property) {
        int first = property.json().at(0);
        return (first == 'n' || first <= ' ')
                && NULL.matcher(property.json().utf8()).matches();
    }

    /** The key {@code proxy.host} of a properties file belongs to the section {@code proxy} if another layer leaves that section empty. */
    private List<String> keys(Property property) {
        List<String> keys = spelling.apply(property);
        if (keys.size() > 1 || nulls.isEmpty()) {
            return keys;
        }
        String name = property.name();
        for (int dot = name.indexOf('.'); dot >= 0; dot = name.indexOf('.', dot + 1)) {
            Property section = nulls.get(name.substring(0, dot));
            if (section != null
                    && section.source().rank() != property.source().rank()
                    && !name.startsWith("[", dot + 1)) {
                return Stream.concat(spelling.apply(section).stream(), Stream.of(name.substring(dot + 1)))
                        .toList();
            }
        }
        return keys;
    }

    private void recordUses(Property property) {
        Uses uses = root;
        for (String key : keys(property)) {
            uses.asSection = property;
            uses = uses.member(key);
        }
        if (!property.json().equals(EMPTY_OBJECT)) {
            uses.asValue = property;
        }
    }

    private Optional<Property> strongerConflict(Property property, List<String> keys) {
        Uses uses = root;
        for (String key : keys) {
            Optional<Property> value = ifStronger(uses.asValue, property);
            if (value.isPresent()) {
                return value;
            }
            uses = uses.member(key);
        }
        return property.json().equals(EMPTY_OBJECT) ? Optional.empty() : ifStronger(uses.asSection, property);
    }

    private static Optional<Property> ifStronger(@Nullable Property other, Property property) {
        return Optional.ofNullable(other)
                .filter(found -> found.source().rank() > property.source().rank());
    }

    /** The properties of the tree by the keys that lead to them. */
    Map<List<String>, Property> visible() {
        return visible;
    }

    boolean dropsOrMovesProperties() {
        return !clashes.isEmpty()
                || (!nulls.isEmpty()
                        && visible.entrySet().stream()
                                .anyMatch(placed -> !placed.getKey().equals(spelling.apply(placed.getValue()))));
    }

    ConfigTree tree(MergedOrder order) {
        return treeOf(visible, order);
    }

    private static ConfigTree treeOf(Map<List<String>, Property> properties, MergedOrder order) {
        var tree = new ConfigTree();
        properties.forEach((keys, property) -> tree.add(keys, property.json(), order.placeOf(property.name())));
        return tree;
    }

    /** See {@link MergedConfig#treeForBinding}. */
    ConfigTree treeWithBothShapes(Collection<Property> merged, MergedOrder order) {
        Map<List<String>, Property> values = new LinkedHashMap<>();
        for (Property property : merged) {
            List<String> keys = keys(property);
            if (!isNull(property) || !hasStrongerSection(property, keys)) {
                values.put(keys, property);
            }
        }
        return treeOf(values, order);
    }

    private boolean hasStrongerSection(Property property, List<String> keys) {
        Uses uses = root;
        for (String key : keys) {
            uses = uses.member(key);
        }
        return ifStronger(uses.asSection, property).isPresent();
    }

    List<Clash> clashes() {
        return clashes;
    }
}
