package dev.parley.http.appconfig;

import com.google.common.collect.Sets;
import dev.parley.store.data.Bytes;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;

/**
 * What a change means for one profile of one application.
 *
 * @param values the values that differ, sorted by name
 * @param problems why the resulting configuration cannot be delivered
 * @param warnings about the clashes that the change introduces
 */
public record ProfileEffect(List<ValueChange> values, List<String> problems, List<String> warnings) {
    public static ProfileEffect between(MergedConfig before, MergedConfig after) {
        Map<String, Bytes> old = byName(before);
        Map<String, Bytes> proposed = byName(after);
        List<ValueChange> values = Sets.union(old.keySet(), proposed.keySet()).stream()
                .filter(name -> !Objects.equals(old.get(name), proposed.get(name)))
                .sorted()
                .map(name -> new ValueChange(name, old.get(name), proposed.get(name)))
                .toList();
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

    private static Map<String, Bytes> byName(MergedConfig config) {
        Map<String, Bytes> values =
                LinkedHashMap.newLinkedHashMap(config.properties().size());
        config.properties().forEach(property -> values.put(property.name(), property.json()));
        return values;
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
