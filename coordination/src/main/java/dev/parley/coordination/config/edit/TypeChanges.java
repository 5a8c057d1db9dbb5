package dev.parley.coordination.config.edit;

import com.google.common.collect.Sets;
import dev.parley.coordination.config.layer.MergedConfig;
import dev.parley.coordination.config.layer.Property;
import dev.parley.coordination.config.layer.Scalar;
import dev.parley.coordination.json.StrictJson;
import dev.parley.store.data.Bytes;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Finds the values whose type a change alters: within their layer, or against an inherited boolean. */
final class TypeChanges {
    private final Findings changes = new Findings();

    /** @param inherited the values of the weaker layers after the change, by name */
    void checkWithin(ChangedLayer layer, Map<String, Bytes> inherited) {
        Map<String, Bytes> before = layer.formerValues();
        Map<String, Bytes> after = layer.newValues();
        var written = new NameSet(layer.written().stream().map(Property::name));
        var formerNames = new NameSet(before.keySet().stream());
        var newNames = new NameSet(after.keySet().stream());
        for (String name : Sets.union(before.keySet(), after.keySet())) {
            Bytes former = before.get(name);
            Bytes present = after.get(name);
            if (Objects.equals(former, present)) {
                continue;
            }
            ValueType from = former != null ? ValueType.of(former) : shapeOf(name, formerNames, newNames);
            ValueType to = present != null ? ValueType.of(present) : shapeOf(name, newNames, formerNames);
            boolean returnsToInherited = to == ValueType.BOOLEAN && isBoolean(inherited.get(name));
            // A deletion can uncover an older entry of the name, whose type the change does not choose.
            boolean isWritten = present != null
                    ? written.contains(name)
                    : written.hasElementsOf(name) || written.hasMembersOf(name);
            if (returnsToInherited || !isWritten) {
                continue;
            }
            add(layer.prefix() + name, from, to);
            if (former != null && present != null && from == ValueType.LIST && to == ValueType.LIST) {
                checkElement(layer.prefix(), name, former, present);
            }
        }
    }

    /** A name without a value of its own is a list or a section only if its elements or members take the place of such a value. */
    private static ValueType shapeOf(String name, NameSet names, NameSet other) {
        if (names.hasElementsOf(name) && !other.hasElementsOf(name)) {
            return ValueType.LIST;
        }
        return names.hasMembersOf(name) && !other.hasMembersOf(name) ? ValueType.SECTION : ValueType.NONE;
    }

    /** Positions identify the elements of a list only if a single one differs. Otherwise the elements may have moved. */
    private void checkElement(String prefix, String name, Bytes former, Bytes present) {
        List<Scalar> before = Scalar.allIn("", StrictJson.stored(former));
        List<Scalar> after = Scalar.allIn("", StrictJson.stored(present));
        if (before.size() != after.size()) {
            return;
        }
        int[] differing = IntStream.range(0, before.size())
                .filter(i -> !before.get(i).equals(after.get(i)))
                .toArray();
        if (differing.length == 1) {
            Scalar from = before.get(differing[0]);
            Scalar to = after.get(differing[0]);
            // A scalar shows a null as empty text.
            if (from.name().equals(to.name())
                    && !from.text().isEmpty()
                    && !to.text().isEmpty()) {
                add(prefix + name + to.name(), ValueType.of(from.value()), ValueType.of(to.value()));
            }
        }
    }

    /**
     * @param inherited the values of the weaker layers after the change, by name
     * @param result what a service gets after the change
     */
    void checkInherited(ChangedLayer layer, Map<String, Bytes> inherited, MergedConfig result) {
        for (Property property : result.properties()) {
            Bytes former = layer.formerValues().get(property.name());
            if (property.source().layer().equals(layer.prefix())
                    && layer.changed().contains(property.source().entry())
                    && (former == null || ValueType.of(former) == ValueType.NONE)
                    && isBoolean(inherited.get(property.name()))) {
                ValueType type = ValueType.of(property.json());
                if (type.conflictsWith(ValueType.BOOLEAN)) {
                    changes.add(layer.prefix() + property.name(), " from an inherited boolean to " + type.phrase());
                }
            }
        }
    }

    /** @param definitions of a service's layers, weakest first */
    static Map<String, Bytes> inheritedBy(int rank, List<Property> definitions) {
        Map<String, Bytes> values = new HashMap<>();
        definitions.stream()
                .filter(property -> property.source().rank() < rank)
                .forEach(property -> values.put(property.name(), property.json()));
        return values;
    }

    private static boolean isBoolean(@Nullable Bytes json) {
        return json != null && ValueType.of(json) == ValueType.BOOLEAN;
    }

    private void add(String place, ValueType from, ValueType to) {
        if (from.conflictsWith(to)) {
            changes.add(place, " from " + from.phrase() + " to " + to.phrase());
        }
    }

    Optional<PlanWarning> warning() {
        return changes.warning(PlanWarning.Type.CHANGES_TYPE, list -> "the change alters the type of " + list);
    }
}
