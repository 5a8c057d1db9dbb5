package dev.parley.coordination.config.intent;

import com.google.common.collect.Maps;
import dev.parley.coordination.config.edit.FileOrder;
import dev.parley.coordination.config.edit.LayerDiff;
import dev.parley.coordination.config.edit.LayerEditor;
import dev.parley.coordination.config.edit.LayeredComparison;
import dev.parley.coordination.config.edit.ResultChecks;
import dev.parley.coordination.config.edit.SpellingConflicts;
import dev.parley.coordination.config.edit.WantedLayer;
import dev.parley.coordination.config.layer.ConfigLayer;
import dev.parley.coordination.config.layer.KeyOrder;
import dev.parley.coordination.config.layer.LayerNames;
import dev.parley.coordination.json.StrictJson;
import dev.parley.store.command.ConfigCommand.ConfigChange;
import java.util.List;

/** Makes the stored values match files that the client has parsed. */
public record ApplyFiles(List<WantedLayer> layers) implements Intent {

    Draft draft(Planning planning) {
        var changes = new ChangeList("Applying the files");
        List<WantedLayer> wanted = wanted(planning);
        LayeredComparison comparison = comparison(planning, wanted);
        wanted.forEach(layer -> LayerEditor.changesOf(
                        layer.prefix(), compare(planning, comparison, layer).writes())
                .forEach(changes::add));
        return new Draft(
                changes.toList(),
                LayerNames.covering(layers.stream().map(WantedLayer::prefix).toList()),
                "",
                List.of(),
                new Draft.Origin.Edit());
    }

    private List<WantedLayer> wanted(Planning planning) {
        return planning.keepsOrders()
                ? layers
                : layers.stream().map(layer -> layer.inOrder(FileOrder.UNKNOWN)).toList();
    }

    private static LayeredComparison comparison(Planning planning, List<WantedLayer> wanted) {
        return new LayeredComparison(
                wanted,
                prefix -> {
                    planning.context().require(Planning.toRead(prefix));
                    return Maps.transformValues(planning.layer(prefix).stored(), StrictJson::stored);
                },
                prefix -> planning.context().may(Planning.toRead(prefix)));
    }

    private static LayerDiff compare(Planning planning, LayeredComparison comparison, WantedLayer layer) {
        LayerDiff diff = comparison.compare(layer);
        if (diff.writes().containsKey(KeyOrder.ENTRY)
                && !layer.order().isRequested()
                && (planning.isOrderInRollout(layer.prefix())
                        || planning.mayWriteOnlyValues(
                                layer.prefix(), diff.writes().keySet()))) {
            diff = comparison.compare(layer.inOrder(new FileOrder(layer.order().paths(), FileOrder.Extent.NONE)));
        }
        if (!LayerNames.isLayer(layer.prefix()) && !layer.isVerbatim()) {
            // Below any other prefix, the comparison does not see the names that services get.
            ResultChecks.byLayer(LayerEditor.changesOf(layer.prefix(), diff.writes()))
                    .forEach((prefix, changes) -> requireNoConflict(planning, prefix, changes));
        }
        return diff;
    }

    private static void requireNoConflict(Planning planning, String prefix, List<ConfigChange> changes) {
        if (planning.context().may(Planning.toRead(prefix))) {
            ConfigLayer layer = planning.layer(prefix);
            SpellingConflicts.requireNone(layer, LayerEditor.editsOf(layer, changes));
        } else {
            EditEntries.requireNoHiddenSpelling(planning, prefix, changes);
        }
    }

    /** The differences of each layer, in the order of the layers. They are not checked, so a client can show them even if they are invalid. */
    List<LayerDiff> differences(Planning planning) {
        List<WantedLayer> wanted = wanted(planning);
        LayeredComparison comparison = comparison(planning, wanted);
        return wanted.stream()
                .map(layer -> compare(planning, comparison, layer))
                .toList();
    }
}
