package dev.parley.coordination.secret;

import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.storage.StateView;
import dev.parley.store.view.ConfigEntry;
import dev.parley.store.view.Rollouts;
import java.util.Optional;
import java.util.SortedSet;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * A configuration value with at least one secret, which clients can currently be given.
 *
 * @param isStaged whether the value belongs to an unfinished roll-out
 */
public record StoredSecret(Key path, Bytes json, long revision, boolean isStaged) {

    /** Visits the stable values and then the staged ones, each in the order of their paths. */
    public static void forEach(StateView view, KeyRange range, Consumer<StoredSecret> action) {
        forEach(view, range, path -> true, action);
    }

    /** Visits only the selected paths, and does not decode the values of the others. */
    public static void forEach(
            StateView view, KeyRange range, Predicate<Key> isSelected, Consumer<StoredSecret> action) {
        long newest = view.position().revision();
        view.scan(Keyspace.CONFIG, range, newest, false, (path, live) -> {
            if (!isSelected.test(path)) {
                return true;
            }
            Bytes json = ConfigEntry.of(live).json();
            if (SealedText.occursIn(json)) {
                action.accept(new StoredSecret(path, json, live.modRevision(), false));
            }
            return true;
        });
        view.scan(Keyspace.CONFIG_TRAIL, range, newest, false, (path, trail) -> {
            if (!isSelected.test(path)) {
                return true;
            }
            Rollouts.stagedValue(view, path, newest)
                    .filter(SealedText::occursIn)
                    .ifPresent(json -> action.accept(new StoredSecret(path, json, trail.modRevision(), true)));
            return true;
        });
    }

    public SortedSet<String> keyIds() {
        return SealedText.keyIds(json);
    }

    /** Why the keys cannot open this value; empty if they can. */
    public Optional<String> problem(SealingKeys keys) {
        try {
            keys.open(path.toString(), json);
            return Optional.empty();
        } catch (SealingFailure failure) {
            return Optional.of(failure.sentence());
        }
    }
}
