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
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** Finds the values whose type a change alters. That is a slip if the value {@linkplain SpelledTypes only spells} the former type. */
final class TypeChanges {
    private final ChangeSource source;
    private final Slips slips;
    private final Findings changes = new Findings();

    TypeChanges(ChangeSource source, Slips slips) {
        this.source = source;
        this.slips = slips;
    }

    /** @param inherited the values of the weaker layers after the change, by name */
    void checkWithin(ChangedLayer layer, Map<String, Bytes> inherited) {
        Map<String, Bytes> before = layer.formerValues();
        Map<String, Bytes> after = layer.newValues();
        var written = new NameSet(layer.written().stream().map(Property::name));
        var formerNames = new NameSet(before.keySet().stream());
        var newNames = new NameSet(after.keySet().stream());
        Set<Bytes> keptNumbers = numbersThatReplaceNumbers(layer);
        for (String name : Sets.union(before.keySet(), after.keySet())) {
            Bytes former = before.get(name);
            Bytes present = after.get(name);
            if (Objects.equals(former, present)) {
                continue;
            }
            ValueType from = former != null ? ValueType.of(former) : shapeOf(name, formerNames, newNames);
            ValueType to = present != null ? ValueType.of(present) : shapeOf(name, newNames, formerNames);
            boolean returnsToInherited = to == ValueType.BOOLEAN && isOf(ValueType.BOOLEAN, inherited.get(name));
            // A deletion can uncover an older entry of the name, whose type the change does not choose.
            boolean isWritten = present != null
                    ? written.contains(name)
                    : written.hasElementsOf(name) || written.hasMembersOf(name);
            if (returnsToInherited || !isWritten) {
                continue;
            }
            if (former == null || present == null) {
                add(layer.prefix() + name, from, to);
            } else if (from == ValueType.LIST && to == ValueType.LIST) {
                checkElements(layer.prefix() + name, former, present);
            } else if (from != to) {
                Bytes weaker = inherited.get(name);
                boolean hasPrecedent = keptNumbers.contains(present)
                        || (from != ValueType.BOOLEAN && weaker != null && ValueType.of(weaker) == to);
                if (hasPrecedent
                        || !addSlip(layer.prefix() + name, StrictJson.stored(former), StrictJson.stored(present))) {
                    add(layer.prefix() + name, from, to);
                }
            }
        }
    }

    /** Such a number also goes to the other spellings of its name, even if they were text. */
    private static Set<Bytes> numbersThatReplaceNumbers(ChangedLayer layer) {
        return layer.written().stream()
                .filter(property -> isOf(ValueType.NUMBER, layer.formerValues().get(property.name()))
                        && isOf(ValueType.NUMBER, property.json()))
                .map(Property::json)
                .collect(Collectors.toSet());
    }

    /** Returns whether the value is a slip. */
    private boolean addSlip(String place, JsonNode former, JsonNode value) {
        Optional<String> cause = SpelledTypes.slip(former, value, source);
        cause.ifPresent(text ->
                slips.add(Slip.Kind.SPELLED_TYPE, place, "The new value of " + place + " " + text, Optional.empty()));
        return cause.isPresent();
    }

    /** A name without a value of its own is a list or a section only if its elements or members take the place of such a value. */
    private static ValueType shapeOf(String name, NameSet names, NameSet other) {
        if (names.hasElementsOf(name) && !other.hasElementsOf(name)) {
            return ValueType.LIST;
        }
        return names.hasMembersOf(name) && !other.hasMembersOf(name) ? ValueType.SECTION : ValueType.NONE;
    }

    /** Positions identify the elements of a list only if it keeps its length, and if the values have not moved. */
    private void checkElements(String list, Bytes former, Bytes present) {
        List<Scalar> before = Scalar.allIn("", StrictJson.stored(former));
        List<Scalar> after = Scalar.allIn("", StrictJson.stored(present));
        if (before.size() != after.size()) {
            return;
        }
        int[] differing = IntStream.range(0, before.size())
                .filter(i -> !before.get(i).equals(after.get(i)))
                .toArray();
        Set<JsonNode> formerValues = before.stream().map(Scalar::value).collect(Collectors.toSet());
        for (int i : differing) {
            Scalar from = before.get(i);
            Scalar to = after.get(i);
            boolean mayHaveMoved = differing.length > 1 && formerValues.contains(to.value());
            // A scalar shows a null as empty text.
            if (mayHaveMoved
                    || !from.name().equals(to.name())
                    || from.text().isEmpty()
                    || to.text().isEmpty()) {
                continue;
            }
            if (!addSlip(list + to.name(), from.value(), to.value()) && differing.length == 1) {
                add(list + to.name(), ValueType.of(from.value()), ValueType.of(to.value()));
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
            Bytes weaker = inherited.get(property.name());
            if (property.source().layer().equals(layer.prefix())
                    && layer.changed().contains(property.source().entry())
                    && (former == null || ValueType.of(former) == ValueType.NONE)
                    && weaker != null) {
                checkOverride(layer.prefix() + property.name(), weaker, property.json());
            }
        }
    }

    private void checkOverride(String place, Bytes inherited, Bytes json) {
        ValueType from = ValueType.of(inherited);
        ValueType to = ValueType.of(json);
        // The text of a properties file takes an inherited type only if that is a boolean.
        boolean mayBeUntyped = source == ChangeSource.FILES && to == ValueType.TEXT && from != ValueType.BOOLEAN;
        if (!from.conflictsWith(to)
                || mayBeUntyped
                || addSlip(place, StrictJson.stored(inherited), StrictJson.stored(json))) {
            return;
        }
        if (from == ValueType.BOOLEAN) {
            changes.add(place, " from an inherited boolean to " + to.phrase());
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

    private static boolean isOf(ValueType type, @Nullable Bytes json) {
        return json != null && ValueType.of(json) == type;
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
