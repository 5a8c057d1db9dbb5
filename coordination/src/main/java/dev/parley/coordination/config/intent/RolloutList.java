package dev.parley.coordination.config.intent;

import dev.parley.coordination.config.layer.LayerNames;
import dev.parley.coordination.config.read.StateSnapshot;
import dev.parley.store.access.AccessKind;
import dev.parley.store.access.Need;
import dev.parley.store.access.Verb;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.view.Rollout;
import dev.parley.store.view.Rollouts;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The roll-outs under way that change what a plan is about, or a layer from which it inherits.
 *
 * @param aborted those that a rollback aborts, because they lie wholly in its range and the caller may steer them
 */
public record RolloutList(List<Rollout> aborted, List<Rollout> kept) {

    static List<Rollout> underWay(StateSnapshot read) {
        return Rollouts.underWay(read.view()).stream()
                .map(id -> Rollouts.find(read.view(), id).orElseThrow())
                .toList();
    }

    /** @param rolledBack the range of a rollback */
    static RolloutList of(Planning planning, List<String> paths, Optional<KeyRange> rolledBack) {
        Set<List<String>> places = paths.stream().map(RolloutList::placeOf).collect(Collectors.toSet());
        List<Rollout> aborted = new ArrayList<>();
        List<Rollout> kept = new ArrayList<>();
        for (Rollout rollout : underWay(planning.read())) {
            Predicate<Key> isRolledBack =
                    path -> rolledBack.filter(range -> range.contains(path)).isPresent();
            if (rollout.paths().stream().allMatch(isRolledBack.and(path -> mayWrite(planning, path)))) {
                aborted.add(rollout);
            } else if (rollout.paths().stream()
                    .filter(path -> planning.mayRead(path) || mayWrite(planning, path))
                    .anyMatch(isRolledBack.or(path -> reaches(placeOf(path.toString()), places)))) {
                kept.add(rollout);
            }
        }
        return new RolloutList(aborted, kept);
    }

    private static boolean mayWrite(Planning planning, Key path) {
        return planning.context().may(Need.of(Verb.WRITE, AccessKind.CONFIG, path));
    }

    /** The application and the profile of a path or prefix, as far as it has them. */
    private static List<String> placeOf(String path) {
        List<String> segments = List.of(path.split("/", 3));
        return segments.subList(0, segments.size() - 1);
    }

    /** Whether one of the places reads the layer. */
    private static boolean reaches(List<String> layer, Set<List<String>> places) {
        return layer.size() == 2
                && places.stream()
                        .anyMatch(place -> !place.isEmpty()
                                && List.of(place.getFirst(), LayerNames.SHARED).contains(layer.getFirst())
                                && (place.size() == 1
                                        || List.of(place.getLast(), LayerNames.BASE)
                                                .contains(layer.getLast())));
    }

    public List<Rollout> all() {
        return Stream.concat(aborted.stream(), kept.stream()).toList();
    }

    Set<Long> abortedIds() {
        return aborted.stream().map(Rollout::id).collect(Collectors.toSet());
    }
}
