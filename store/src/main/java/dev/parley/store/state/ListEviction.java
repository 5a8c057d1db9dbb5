package dev.parley.store.state;

import dev.parley.store.data.HolderAccount;
import dev.parley.store.view.Ownership;
import java.util.List;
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
        var account = new HolderAccount();
        oldestFirst.forEach(item -> account.add(name.apply(item), 1));
        long most = account.largest().orElseThrow().amount();
        return oldestFirst.stream()
                .filter(item -> account.of(name.apply(item)) == most)
                .findFirst()
                .orElseThrow();
    }
}
