package dev.parley.coordination.config.layer;

import dev.parley.store.data.Bytes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;

/**
 * What a change means for one profile of one application.
 *
 * @param values the values that differ, sorted by name, and then the {@linkplain Reordering reordered maps}
 * @param problems why the resulting configuration cannot be delivered
 * @param warnings about the clashes that the change introduces
 */
public record ProfileEffect(List<ValueChange> values, List<String> problems, List<String> warnings) {
    public static ProfileEffect between(MergedConfig before, MergedConfig after) {
        List<ValueChange> values = differences(before, after);
        DeliveryCheck delivery = DeliveryCheck.of(after);
        Set<String> warnings = new LinkedHashSet<>(delivery.warnings());
        if (!warnings.isEmpty()) {
            DeliveryCheck.of(before).warnings().forEach(warnings::remove);
        }
        return new ProfileEffect(values, delivery.problems(), List.copyOf(warnings));
    }

    public static ProfileEffect undeliverable(String problem) {
        return new ProfileEffect(List.of(), List.of(problem), List.of());
    }

    private static List<ValueChange> differences(MergedConfig before, MergedConfig after) {
        Map<String, Bytes> old = HashMap.newHashMap(before.properties().size());
        before.properties().forEach(property -> old.put(property.name(), property.json()));
        List<ValueChange> values = new ArrayList<>();
        for (Property property : after.properties()) {
            Bytes former = old.remove(property.name());
            if (!Objects.equals(former, property.json())) {
                values.add(new ValueChange(property.name(), former, property.json()));
            }
        }
        old.forEach((name, former) -> values.add(new ValueChange(name, former, null)));
        values.sort(Comparator.comparing(ValueChange::name));
        Reordering.between(before, after).forEach(map -> values.add(map.asValueChange()));
        return List.copyOf(values);
    }

    public List<String> added() {
        return names(value -> value.before() == null);
    }

    public List<String> changed() {
        return names(value -> value.before() != null && value.after() != null);
    }

    public List<String> removed() {
        return names(value -> value.after() == null);
    }

    private List<String> names(Predicate<ValueChange> selected) {
        return values.stream().filter(selected).map(ValueChange::name).toList();
    }

    public int differences() {
        return values.size();
    }

    public boolean isEmpty() {
        return differences() == 0 && problems.isEmpty() && warnings.isEmpty();
    }
}
