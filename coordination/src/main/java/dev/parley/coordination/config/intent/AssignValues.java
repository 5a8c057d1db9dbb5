package dev.parley.coordination.config.intent;

import dev.parley.coordination.config.edit.ValueAssignment;
import dev.parley.coordination.config.layer.ConfigLayer;
import dev.parley.coordination.config.layer.LayerNames;
import dev.parley.coordination.config.layer.MergedConfig;
import dev.parley.coordination.config.layer.Property;
import dev.parley.store.command.ConfigCommand.ConfigChange;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;

/** Sets and deletes values by the names that services see, wherever their layers store them. */
public record AssignValues(SortedMap<String, List<ValueAssignment>> byLayer) implements Intent {

    Draft draft(Planning planning) {
        var changes = new ChangeList("The change");
        List<String> guarded = new ArrayList<>();
        byLayer.forEach((prefix, assignments) -> {
            boolean mayRead = planning.context().may(Planning.toRead(prefix));
            if (assignments.stream().anyMatch(assignment -> assignment.value().isEmpty())) {
                planning.context().require(Planning.toRead(prefix));
            }
            ConfigLayer visible = mayRead ? planning.layer(prefix) : new ConfigLayer(prefix, Map.of());
            List<ConfigChange> ofLayer = ValueAssignment.changes(visible, inherited(planning, prefix), assignments);
            ofLayer.forEach(changes::add);
            if (mayRead) {
                guarded.add(prefix);
            } else {
                EditEntries.requireNoHiddenSpelling(planning, prefix, ofLayer);
            }
        });
        return new Draft(changes.toList(), LayerNames.covering(guarded), "", List.of(), new Draft.Origin.Edit());
    }

    private static Collection<Property> inherited(Planning planning, String prefix) {
        List<ConfigLayer> weaker =
                LayerNames.prefixes(List.of(LayerNames.applicationOf(prefix)), List.of(LayerNames.profileOf(prefix)))
                        .stream()
                        .filter(other ->
                                !other.equals(prefix) && planning.context().may(Planning.toRead(other)))
                        .map(planning::layer)
                        .toList();
        return MergedConfig.of(weaker).properties();
    }
}
