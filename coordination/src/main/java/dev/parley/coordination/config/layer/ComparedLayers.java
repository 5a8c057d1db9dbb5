package dev.parley.coordination.config.layer;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * The layers of one profile before and after a change. Both lists have the same prefixes, weakest first. A layer that is the same instance in
 * both is examined only once.
 */
public record ComparedLayers(List<ConfigLayer> before, List<ConfigLayer> after) {
    /**
     * Leaves out the entries that cannot influence the {@link ProfileEffect}, because their names are neither changed nor {@linkplain
     * ContestedNames contested}. Those are usually almost all, so the remaining layers are much quicker to merge.
     *
     * @param changed the paths within their layers that the change writes or deletes
     */
    public ComparedLayers narrowed(Collection<String> changed) {
        if (changed.contains(KeyOrder.ENTRY)) {
            return this;
        }
        List<ConfigLayer> all = new ArrayList<>(before);
        IntStream.range(0, after.size())
                .filter(this::isChanged)
                .mapToObj(after::get)
                .forEach(all::add);
        Optional<Set<String>> contested = ContestedNames.inLayers(all);
        if (contested.isEmpty()) {
            return this;
        }
        Set<String> names = new HashSet<>(contested.get());
        changed.forEach(entry -> names.add(PropertyNames.of(entry)));
        List<ConfigLayer> narrowBefore = new ArrayList<>();
        List<ConfigLayer> narrowAfter = new ArrayList<>();
        for (int rank = 0; rank < before.size(); rank++) {
            ConfigLayer former = only(before.get(rank), names);
            narrowBefore.add(former);
            narrowAfter.add(isChanged(rank) ? only(after.get(rank), names) : former);
        }
        return new ComparedLayers(narrowBefore, narrowAfter);
    }

    /** Writing the same value again changes only the order of the entries, which {@code equals} ignores. */
    @SuppressWarnings("ReferenceEquality")
    private boolean isChanged(int rank) {
        return before.get(rank) != after.get(rank);
    }

    private static ConfigLayer only(ConfigLayer layer, Set<String> names) {
        return layer.only(entry -> names.contains(PropertyNames.of(entry)));
    }
}
