package dev.parley.coordination.config.edit;

import dev.parley.coordination.config.layer.ConfigLayer;
import dev.parley.coordination.config.layer.KeyOrder;
import dev.parley.coordination.config.layer.PropertyNames;
import dev.parley.coordination.config.layer.Reordering;
import dev.parley.store.command.ConfigCommand.ConfigChange;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Gives a layer the order of a text that somebody has edited. The text showed the served order, so unlike with a file, moving a key is a
 * request to order its map even if no value changes.
 */
public final class EditedOrder {
    private EditedOrder() {}

    /**
     * Empty if the stored order stays.
     *
     * @param changes of the layer's values
     * @param paths of the text's values, relative to the layer. The text may show only a part of the layer
     */
    public static Optional<ConfigChange> of(ConfigLayer before, List<ConfigChange> changes, List<String> paths) {
        Map<String, Bytes> former = PromotedOrder.valuesByPath(before);
        Map<String, Bytes> values = PromotedOrder.valuesByPath(before.with(LayerEditor.editsOf(before, changes)));
        Map<String, String> pathsByName = new HashMap<>();
        values.keySet().forEach(path -> pathsByName.put(PropertyNames.of(path), path));
        List<String> shown = paths.stream()
                .map(path -> pathsByName.get(PropertyNames.of(path)))
                .filter(Objects::nonNull)
                .distinct()
                .toList();
        List<String> served = before.order().sorted(values.keySet());
        List<String> wanted = KeyOrder.rearranged(served, shown);
        List<String> changed = new ArrayList<>(shown);
        changed.removeIf(path -> Objects.equals(former.get(path), values.get(path)));
        Reordering.between(served, wanted).stream()
                .flatMap(EditedOrder::movedKeys)
                .forEach(changed::add);
        return new OrderComparison(
                        before.order(), former.keySet(), wanted, List.of(), changed, FileOrder.Extent.CHANGED)
                .newOrder()
                .map(order -> new ConfigChange(Key.of(before.prefix() + KeyOrder.ENTRY), Optional.of(order.json())));
    }

    /** For each key that has left its place, a path with that key's name. */
    private static Stream<String> movedKeys(Reordering map) {
        return IntStream.range(0, map.to().size())
                .filter(at -> !map.to().get(at).equals(map.from().get(at)))
                .mapToObj(map.to()::get)
                .map(key -> PropertyNames.escape(map.name().isEmpty() ? key : PropertyNames.join(map.name(), key)));
    }
}
