package dev.parley.coordination.config.intent;

import com.google.common.collect.Sets;
import dev.parley.coordination.config.change.Doubt;
import dev.parley.coordination.config.change.RefusedChange;
import dev.parley.coordination.config.edit.CompletedChanges;
import dev.parley.coordination.config.edit.EditedOrder;
import dev.parley.coordination.config.edit.LayerEditor;
import dev.parley.coordination.config.edit.PlanWarning;
import dev.parley.coordination.config.edit.ResultChecks;
import dev.parley.coordination.config.edit.SpellingConflicts;
import dev.parley.coordination.config.layer.ConfigLayer;
import dev.parley.coordination.config.layer.UnrepresentableConfig;
import dev.parley.store.access.AccessKind;
import dev.parley.store.access.Need;
import dev.parley.store.access.Verb;
import dev.parley.store.command.ConfigCommand.ConfigChange;
import dev.parley.store.data.LayerPath;
import dev.parley.store.data.ValuePaths;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Makes the given changes, {@linkplain CompletedChanges completed} with the lists of their elements and with their other spellings.
 *
 * @param order the paths of values in their {@linkplain EditedOrder wanted order}; empty if the stored order stays
 */
public record EditEntries(List<ConfigChange> changes, List<String> order) implements Intent {
    public EditEntries(List<ConfigChange> changes) {
        this(changes, List.of());
    }

    Draft draft(Planning planning) {
        Set<ConfigChange> completed = new LinkedHashSet<>(changes);
        List<ConfigChange> followers = new ArrayList<>();
        Set<String> guarded = new LinkedHashSet<>();
        ResultChecks.byLayer(changes).forEach((prefix, ofLayer) -> {
            List<ConfigChange> all = completed(
                    planning, prefix, ofLayer, !planning.context().allowed().contains(Doubt.OTHER_SPELLING));
            if (!all.equals(ofLayer)) {
                completed.removeAll(
                        Sets.difference(Set.copyOf(ofLayer), Set.copyOf(all)).immutableCopy());
                completed.addAll(all);
                followers.addAll(
                        all.subList(completed(planning, prefix, ofLayer, false).size(), all.size()));
                guarded.add(prefix);
            }
        });
        for (ConfigChange ordered : orders(planning, List.copyOf(completed))) {
            completed.add(ordered);
            guarded.add(LayerPath.of(ordered.path()).orElseThrow().layer());
        }
        String original = changes.size() == 1 ? changes.getFirst().path().toString() : "an edited entry";
        Optional<PlanWarning> warning = PlanWarning.about(
                PlanWarning.Type.OTHER_SPELLING,
                followers.stream().map(follower -> follower.path().toString()).toList(),
                list -> "the change also applies to " + list + ", which defines the same name as " + original);
        return new Draft(
                List.copyOf(completed),
                List.copyOf(guarded),
                "",
                warning.stream().toList(),
                new Draft.Origin.Edit());
    }

    private List<ConfigChange> orders(Planning planning, List<ConfigChange> completed) {
        if (order.isEmpty() || !planning.keepsOrders()) {
            return List.of();
        }
        Map<String, List<String>> wanted = new TreeMap<>();
        order.forEach(path -> LayerPath.of(path)
                .ifPresent(parts -> wanted.computeIfAbsent(parts.layer(), absent -> new ArrayList<>())
                        .add(parts.entry())));
        // A release may change a path only once.
        ValuePaths.ofKeys(completed.stream().map(ConfigChange::path).toList())
                .orderedLayers()
                .forEach(wanted::remove);
        Map<String, List<ConfigChange>> byLayer = ResultChecks.byLayer(completed);
        List<ConfigChange> orders = new ArrayList<>();
        wanted.forEach((prefix, paths) -> {
            planning.context().require(Planning.toRead(prefix));
            ConfigLayer layer = planning.layer(prefix);
            List<ConfigChange> ofLayer = byLayer.getOrDefault(prefix, List.of());
            if (!planning.leavesOrder(layer, ofLayer)) {
                EditedOrder.of(layer, ofLayer, paths).ifPresent(orders::add);
            }
        });
        return orders;
    }

    /** The other spellings cannot follow in a layer that the caller may not read, because the release would show their entries. */
    static void requireNoHiddenSpelling(Planning planning, String prefix, List<ConfigChange> ofLayer) {
        if (!ofLayer.stream()
                .allMatch(change -> planning.context().may(Need.of(Verb.WRITE, AccessKind.CONFIG, change.path())))) {
            return; // The change will be refused anyway, and its caller must learn nothing about the layer.
        }
        ConfigLayer layer = planning.layer(prefix);
        try {
            if (SpellingConflicts.arePossible(layer, LayerEditor.editsOf(layer, ofLayer))) {
                planning.context().require(Planning.toRead(prefix));
            }
        } catch (RefusedChange forbidden) {
            throw forbidden.explained(detail -> "The layer " + prefix
                    + " has another spelling of a changed name, which must get the same value. " + detail);
        }
    }

    private static List<ConfigChange> completed(
            Planning planning, String prefix, List<ConfigChange> ofLayer, boolean withSpellings) {
        try {
            if (planning.context().may(Planning.toRead(prefix))) {
                return CompletedChanges.ofLayer(planning.layer(prefix), ofLayer, withSpellings);
            }
            if (withSpellings) {
                requireNoHiddenSpelling(planning, prefix, ofLayer);
            }
            return ofLayer;
        } catch (UnrepresentableConfig tooLarge) {
            // The change may be what makes the layer readable again.
            return ofLayer;
        }
    }
}
