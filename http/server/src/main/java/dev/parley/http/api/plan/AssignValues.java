package dev.parley.http.api.plan;

import dev.parley.coordination.config.edit.ValueAssignment;
import dev.parley.coordination.config.layer.ConfigLayer;
import dev.parley.coordination.config.layer.LayerNames;
import dev.parley.coordination.config.layer.MergedConfig;
import dev.parley.coordination.config.layer.Property;
import dev.parley.coordination.config.layer.PropertyNames;
import dev.parley.http.message.JsonObject;
import dev.parley.http.message.Problem;
import dev.parley.store.command.ConfigCommand.ConfigChange;
import dev.parley.store.data.Limits;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** Sets and deletes values by the names that services see, wherever their layers store them. */
record AssignValues(SortedMap<String, List<ValueAssignment>> byLayer) {
    static AssignValues read(JsonObject body) {
        SortedMap<String, List<ValueAssignment>> byLayer = new TreeMap<>();
        Set<String> seen = new HashSet<>();
        for (JsonObject item : body.only(List.of("values")).objects("values", Limits.CHANGES_PER_PROPOSAL_MAX)) {
            String layer = item.only(List.of("layer", "name", "value", "delete", "path"))
                    .requiredText("layer");
            String name = item.requiredText("name");
            if (!LayerNames.isLayer(layer)) {
                throw Problem.field(item.pointer("layer"), "layer must have the form <service>/<environment>/.");
            }
            ApplyFiles.requireBounded(item.pointer("name"), name);
            if (name.isEmpty() || !seen.add(layer + name)) {
                throw Problem.field(item.pointer("name"), "name must not be empty, or occur twice for one layer.");
            }
            if (item.text("path")
                    .filter(path -> !PropertyNames.of(path).equals(name))
                    .isPresent()) {
                throw Problem.field(item.pointer("path"), "path must spell the name, as db/pool spells db.pool.");
            }
            if (item.flag("delete") == item.has("value")) {
                throw Problem.field(item.pointer(), "Specify either value or delete, but not both.");
            }
            byLayer.computeIfAbsent(layer, absent -> new ArrayList<>())
                    .add(new ValueAssignment(name, item.json("value"), item.text("path")));
        }
        return new AssignValues(byLayer);
    }

    Draft draft(Planning planning) {
        var changes = new ChangeList("The change");
        List<String> guarded = new ArrayList<>();
        byLayer.forEach((prefix, assignments) -> {
            boolean mayRead = planning.caller().may(Planning.toRead(prefix));
            if (assignments.stream().anyMatch(assignment -> assignment.value().isEmpty())) {
                planning.caller().require(Planning.toRead(prefix));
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
                                !other.equals(prefix) && planning.caller().may(Planning.toRead(other)))
                        .map(planning::layer)
                        .toList();
        return MergedConfig.of(weaker).properties();
    }
}
