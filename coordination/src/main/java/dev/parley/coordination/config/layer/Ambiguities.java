package dev.parley.coordination.config.layer;

import java.util.List;
import java.util.Set;

/** Finds the names that one layer defines twice. The newer entry wins, and a copy of the layer would not keep that order. */
public final class Ambiguities {
    private Ambiguities() {}

    /** As {@link #of}, for different names that give one environment variable different values. */
    public static List<String> ofVariables(ConfigLayer layer) {
        return variableRivals(layer).stream()
                .map(pair -> pair.winner().path() + " and " + pair.loser().path()
                        + " become the same environment variable, so a copy may end up with either value")
                .distinct()
                .toList();
    }

    /** Whether writing an entry again could change the value of a variable. */
    public static boolean hasRival(ConfigLayer layer, String entry) {
        return variableRivals(layer.relatedTo(List.of(entry))).stream()
                .anyMatch(pair -> pair.winner().entry().equals(entry)
                        || pair.loser().entry().equals(entry));
    }

    private static Set<Precedence> variableRivals(ConfigLayer layer) {
        try {
            return Precedence.ofVariablesIn(MergedConfig.of(List.of(layer)));
        } catch (UnrepresentableConfig tooLarge) {
            return Set.of();
        }
    }

    /** One lower-case sentence for each pair of entries. */
    public static List<String> of(ConfigLayer layer) {
        try {
            return MergedConfig.of(List.of(layer)).properties().stream()
                    .flatMap(
                            property -> property.hidden().stream()
                                    .map(
                                            other -> property.source().path() + " and " + other.path()
                                                    + " define the same name, so a copy may end up with either value; delete one of them"))
                    .toList();
        } catch (UnrepresentableConfig tooLarge) {
            // No application can read such a layer, so the order of its entries does not matter.
            return List.of();
        }
    }
}
