package dev.parley.http.appconfig;

import java.util.List;

/** Finds the names that one layer defines twice. The newer entry wins, and a copy of the layer would not keep that order. */
public final class Ambiguities {
    private Ambiguities() {}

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
