package dev.parley.store.state;

import dev.parley.store.command.EntryCodec;
import dev.parley.store.command.HookScope;
import dev.parley.store.command.LivenessCommand;
import dev.parley.store.data.Key;
import dev.parley.store.data.ValuePaths;
import dev.parley.store.view.ClusterEvents.Field;
import dev.parley.store.view.Hooks;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Adds events about the configuration, and addresses them to the hooks whose scope they touch. */
final class ConfigEvents {
    private ConfigEvents() {}

    static Predicate<HookScope> touching(List<Key> paths) {
        return scope -> paths.stream().anyMatch(scope::covers);
    }

    /** Returns the first paths as the field of an event. */
    static Field paths(ValuePaths paths, int countMax) {
        return new Field("paths", first(paths.values(), countMax));
    }

    static Field count(ValuePaths paths) {
        return new Field("count", Integer.toString(paths.values().size()));
    }

    /** Returns the first layers whose order of keys changes, as a detail of an event. */
    static Field keyOrder(ValuePaths paths, int countMax) {
        return new Field("key_order", first(paths.orderedLayers(), countMax));
    }

    private static String first(List<String> paths, int countMax) {
        return paths.stream().limit(countMax).collect(Collectors.joining(" "));
    }

    /** Older nodes take every path for a value, and must store the same event. */
    static ValuePaths split(BatchContext run, List<Key> paths) {
        return run.formatLevel() >= EntryCodec.LEVEL_OF_INTENDED_CONFIG
                ? ValuePaths.ofKeys(paths)
                : new ValuePaths(paths.stream().map(Key::toString).toList(), List.of());
    }

    /** @param details are omitted if they are empty, and also below format level 11, where older nodes must store the same event */
    static void add(BatchContext run, String name, Predicate<HookScope> touches, List<Field> fields, Field... details) {
        List<Field> data = new ArrayList<>(fields);
        if (run.formatLevel() >= EntryCodec.LEVEL_OF_TEAMS) {
            String inScope = Hooks.all(run.unkept(), run.revision()).stream()
                    .filter(hook -> hook.scope().isLimited() && touches.test(hook.scope()))
                    .map(Hooks.Hook::id)
                    .collect(Collectors.joining(" "));
            Stream.concat(Stream.of(details), Stream.of(new Field(Hooks.IN_SCOPE_FIELD, inScope)))
                    .filter(field -> !field.value().isEmpty())
                    .forEach(data::add);
        }
        run.addEvent(name, "", LivenessCommand.Origin.NONE, data.toArray(Field[]::new));
    }
}
