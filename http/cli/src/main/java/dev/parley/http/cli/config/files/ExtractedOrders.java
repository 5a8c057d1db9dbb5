package dev.parley.http.cli.config.files;

import dev.parley.coordination.config.edit.EntryPaths;
import dev.parley.coordination.config.layer.KeyOrder;
import dev.parley.coordination.config.layer.LayerNames;
import dev.parley.coordination.config.layer.PropertyNames;
import dev.parley.store.data.LayerPath;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Restores the orders in a file of {@code parley extract} that spans layers, as one for {@code --to shop/} does. The order of a file's own
 * keys counts only if its prefix is a layer, so such a file has each layer's {@link KeyOrder} as a key.
 */
final class ExtractedOrders {
    private static final String ESCAPED_ENTRY = PropertyNames.escape(KeyOrder.ENTRY);

    private ExtractedOrders() {}

    /**
     * Moves each order from the values of the files to an entry of its layer.
     *
     * @param keepsOrder whether the cluster can store the order of the layer with this prefix
     */
    static FileSet separated(FileSet files, Predicate<String> keepsOrder) {
        List<FileLayer> layers = new ArrayList<>(files.layers());
        for (FileLayer outer : files.layers()) {
            if (LayerNames.isLayer(outer.prefix())) {
                continue;
            }
            outer.values().forEach((path, order) -> LayerPath.of(outer.prefix() + path)
                    .filter(parts -> parts.entry().equals(ESCAPED_ENTRY))
                    .ifPresent(parts -> {
                        outer.remove(EntryPaths.setting(path));
                        if (keepsOrder.test(parts.layer())) {
                            layers.add(FileLayer.verbatim(
                                    parts.layer(), order.file().name(), Map.of(KeyOrder.ENTRY, order.value())));
                        }
                    }));
        }
        return new FileSet(layers, files.schemas(), files.skipped());
    }
}
