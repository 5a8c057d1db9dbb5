package dev.parley.coordination.config.edit;

import com.google.common.base.Splitter;
import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import dev.parley.coordination.config.layer.ConfigLayer;
import dev.parley.coordination.config.layer.MergedConfig;
import dev.parley.coordination.config.layer.Property;
import dev.parley.coordination.config.layer.PropertyNames;
import dev.parley.store.command.ConfigCommand.ConfigChange;
import dev.parley.store.data.Bytes;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * A new value for a name as a service sees it, such as {@code db.pool}. A layer can store that name as the entry {@code db/pool}, as the
 * entry {@code db.pool}, as a member of the entry {@code db}, or in another spelling.
 *
 * @param value empty to delete the name
 * @param path within the layer, to use if the name is new there
 */
public record ValueAssignment(String name, Optional<Bytes> value, Optional<String> path) {
    /** Dots between brackets belong to their key. */
    private static final Splitter KEYS = Splitter.onPattern("\\.(?![^\\[]*])");

    /**
     * The changes that carry out the assignments of one layer.
     *
     * @param inherited the values of the weaker layers. Only their exact names override them for every reader.
     * @throws PlanRefusal if a name is a section, or if two spellings would get different values
     */
    public static List<ConfigChange> changes(
            ConfigLayer layer, Collection<Property> inherited, List<ValueAssignment> assignments) {
        // Deletions come first, because they can make room for a new name.
        var deletions = new LayerEditor(layer);
        assignments.stream().filter(each -> each.value.isEmpty()).forEach(each -> deletions.delete(each.name));
        SortedMap<String, JsonNode> edits = deletions.edits();

        ConfigLayer remaining = layer.with(edits);
        var editor = new LayerEditor(remaining);
        var values = new LayerValues(remaining);
        Set<String> assigned = assignments.stream().map(ValueAssignment::name).collect(Collectors.toSet());
        Function<String, Set<String>> spared =
                name -> Sets.union(values.separateFrom(name), Sets.difference(assigned, Set.of(name)));
        Map<String, Property> weaker = Maps.uniqueIndex(inherited, Property::name);
        for (ValueAssignment each : assignments) {
            each.value.ifPresent(json -> each.write(editor, json, weaker.get(each.name), spared));
        }
        edits.putAll(editor.edits());
        SpellingConflicts.requireNone(layer, edits);
        return LayerEditor.changesOf(layer.prefix(), edits);
    }

    private void write(
            LayerEditor editor, Bytes json, @Nullable Property overridden, Function<String, Set<String>> spared) {
        String nested = path.orElseGet(() -> overridden != null
                ? NamedSetting.pathOf(overridden)
                : KEYS.splitToStream(name).map(PropertyNames::escape).collect(Collectors.joining("/")));
        String flat = PropertyNames.escape(name);
        try {
            editor.assign(settingAt(nested, json), overridden != null, spared.apply(name));
        } catch (PlanRefusal occupied) {
            // No entry can lie below another, but log.level can be stored beside log.
            editor.assign(settingAt(flat, json), overridden != null, spared.apply(name));
        }
        if (MergedConfig.isObject(json)) {
            editor.follow(new ConfigLayer("", Map.of(flat, json)), spared);
        }
    }

    private NamedSetting settingAt(String entry, Bytes json) {
        return NamedSetting.single(new Property(name, json, new Property.Source("", entry, List.of(), 0), List.of()));
    }
}
