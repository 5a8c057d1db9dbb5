package dev.parley.http.appconfig;

import com.google.common.collect.MapDifference;
import com.google.common.collect.Maps;
import dev.parley.store.data.Bytes;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * What a change means for one profile of one application. It holds names, never values.
 *
 * @param problems why the resulting configuration cannot be delivered
 * @param warnings about the clashes that the change introduces
 */
public record ProfileEffect(
        List<String> added, List<String> changed, List<String> removed, List<String> problems, List<String> warnings) {
    public static ProfileEffect between(MergedConfig before, MergedConfig after) {
        MapDifference<String, Bytes> difference = Maps.difference(values(before), values(after));
        DeliveryCheck delivery = DeliveryCheck.of(after);
        Set<String> warnings = new LinkedHashSet<>(delivery.warnings());
        if (!warnings.isEmpty()) {
            DeliveryCheck.of(before).warnings().forEach(warnings::remove);
        }
        return new ProfileEffect(
                List.copyOf(difference.entriesOnlyOnRight().keySet()),
                List.copyOf(difference.entriesDiffering().keySet()),
                List.copyOf(difference.entriesOnlyOnLeft().keySet()),
                delivery.problems(),
                List.copyOf(warnings));
    }

    public static ProfileEffect undeliverable(String problem) {
        return new ProfileEffect(List.of(), List.of(), List.of(), List.of(problem), List.of());
    }

    private static Map<String, Bytes> values(MergedConfig config) {
        Map<String, Bytes> values =
                LinkedHashMap.newLinkedHashMap(config.properties().size());
        config.properties().forEach(property -> values.put(property.name(), property.json()));
        return values;
    }

    public int differences() {
        return added.size() + changed.size() + removed.size();
    }

    public boolean isEmpty() {
        return differences() == 0 && problems.isEmpty() && warnings.isEmpty();
    }
}
