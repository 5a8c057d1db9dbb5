package dev.parley.coordination.config.read;

import dev.parley.coordination.config.layer.LayerNames;
import dev.parley.store.access.Need;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.LayerPath;
import dev.parley.store.data.ProfilePaths;
import dev.parley.store.view.Protections;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The layers that a person is shown. Unlike a program, a person gets the readable ones even if there are others. */
public final class LayerOverview {
    /**
     * @param readable weakest first
     * @param hidden those that have values, and that the caller may not read
     */
    public record Sources(List<Bytes> readable, List<String> hidden) {}

    private final StateSnapshot read;
    private final Predicate<Need> may;

    public LayerOverview(StateSnapshot read, Predicate<Need> may) {
        this.read = read;
        this.may = may;
    }

    /**
     * The readable layers of one application or of all, in order.
     *
     * @param below lists the layers that begin with a prefix
     */
    public Stream<String> layers(Optional<String> application, Function<String, Stream<String>> below) {
        return application
                .map(name -> layersOf(name, below))
                .orElseGet(() -> below.apply(""))
                .filter(this::mayRead)
                .distinct()
                .sorted();
    }

    /** Returns the application's own layers and the shared ones. A profile with only shared values also gets an empty layer of its own. */
    private Stream<String> layersOf(String application, Function<String, Stream<String>> below) {
        Stream<String> inherited = below.apply(LayerNames.SHARED + "/")
                .filter(this::mayRead)
                .flatMap(layer -> Stream.of(layer, LayerNames.prefix(application, LayerNames.profileOf(layer))));
        return Stream.concat(below.apply(application + "/"), inherited);
    }

    /** The layers that an application's values come from. */
    public Sources sources(String application, List<String> profiles) {
        List<Bytes> readable = new ArrayList<>();
        List<String> hidden = new ArrayList<>();
        for (String layer : LayerNames.prefixes(List.of(application), profiles)) {
            if (mayRead(layer)) {
                readable.add(Bytes.utf8(layer));
            } else if (!isEmpty(layer)) {
                hidden.add(layer);
            }
        }
        return new Sources(readable, hidden);
    }

    public boolean isEmpty(String layer) {
        boolean[] isEmpty = {true};
        read.scan(Keyspace.CONFIG, range(layer), false, (path, entry) -> isEmpty[0] = LayerPath.isKeyOrder(path));
        return isEmpty[0];
    }

    /** Whether one of the restrictions covers at least a part of the layer. */
    public static boolean restricts(List<? extends Protections.Restriction> restrictions, String layer) {
        KeyRange paths = range(layer);
        return restrictions.stream()
                .map(Protections.Restriction::scope)
                .anyMatch(scope -> scope.isProfile()
                        ? ProfilePaths.feeds(scope.name(), paths)
                        : scope.enclosingRange().overlaps(paths));
    }

    private boolean mayRead(String layer) {
        return may.test(LayerAccess.toRead(layer));
    }

    private static KeyRange range(String prefix) {
        return KeyRange.prefix(Bytes.utf8(prefix));
    }
}
