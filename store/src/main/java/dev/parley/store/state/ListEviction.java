package dev.parley.store.state;

import dev.parley.store.view.Ownership;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Chooses what a full list gives up, for the lists that are short enough to be read whole, such as the closed reviews. */
final class ListEviction {
    private ListEviction() {}

    /**
     * The oldest item of the largest holder. Among equal holders the oldest item goes, so that a list with many authors still moves on.
     *
     * @param oldestFirst must not be empty
     */
    static <T> T oldestOfLargestHolder(List<T> oldestFirst, Function<T, String> holder) {
        Function<T, String> name = holder.andThen(Ownership::nameOf);
        Map<String, Integer> counts = new HashMap<>();
        oldestFirst.forEach(item -> counts.merge(name.apply(item), 1, Integer::sum));
        Integer most = Collections.max(counts.values());
        return oldestFirst.stream()
                .filter(item -> most.equals(counts.get(name.apply(item))))
                .findFirst()
                .orElseThrow();
    }
}
