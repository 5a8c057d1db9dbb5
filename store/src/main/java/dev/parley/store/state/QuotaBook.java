package dev.parley.store.state;

import dev.parley.store.command.Outcome;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.StateMap;
import dev.parley.store.state.PendingChanges.Numbers;
import dev.parley.store.state.QuotaIndex.Entry;
import dev.parley.store.view.Quotas;
import dev.parley.store.view.Quotas.Amount;
import dev.parley.store.view.Quotas.Progress;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The usage of the quotas, as the commands of a batch find and change it. A batch reads only the quotas that contain its keys, and writes
 * each changed usage once, at its end.
 */
final class QuotaBook {
    private final StateMap map;
    private final QuotaIndex index;
    private final Map<Bytes, Amount> changedUsage = new TreeMap<>();

    QuotaBook(StateMap map, QuotaIndex index) {
        this.map = map;
        this.index = index;
    }

    QuotaIndex index() {
        return index;
    }

    boolean isEmpty() {
        return index.isEmpty();
    }

    boolean appliesTo(Key key) {
        return index.innermost(key.bytes()) != null;
    }

    private Amount used(Bytes prefix) {
        Amount changed = changedUsage.get(prefix);
        return changed != null ? changed : Quotas.used(map, prefix);
    }

    /** For the next command. */
    Growth begin() {
        return new Growth();
    }

    /** Writes down what changed. */
    void end() {
        changedUsage.forEach((prefix, used) -> Quotas.putUsed(map, prefix, used));
        changedUsage.clear();
    }

    /** What one command adds to quotas, and takes from them. Nothing counts before {@link #apply}. */
    final class Growth {
        private final Map<Progress, Amount> added = new LinkedHashMap<>();

        /** The command makes {@code after} of a key that was {@code before}. */
        void add(Key key, Numbers before, Numbers after) {
            Entry entry = index.innermost(key.bytes());
            if (entry == null) {
                return;
            }
            Amount more = new Amount(
                    (after.exists() ? 1 : 0) - (before.exists() ? 1 : 0), bytes(key, after) - bytes(key, before));
            for (; entry != null; entry = entry.outer()) {
                if (entry.counts(key.bytes())) {
                    added.merge(entry.progress(), more, Amount::plus);
                }
            }
        }

        private static long bytes(Key key, Numbers numbers) {
            return numbers.exists() ? (long) key.bytes().size() + numbers.valueBytes() : 0;
        }

        /** The refusal of a command that adds to what is used up. One that adds nothing passes, whatever is used. */
        Optional<Outcome> refusal(long revision) {
            for (Map.Entry<Progress, Amount> grown : added.entrySet()) {
                Progress quota = grown.getKey();
                Amount more = grown.getValue();
                if (quota.next().isPresent() || more.keys() <= 0 && more.bytes() <= 0) {
                    continue;
                }
                Bytes prefix = quota.prefix();
                Amount max = Quotas.max(map, prefix, revision);
                Amount used = used(prefix);
                if (more.keys() > 0 && more.keys() > max.keys() - used.keys()) {
                    return Optional.of(new Outcome.QuotaExceeded(prefix, "keys", max.keys(), used.keys()));
                }
                if (more.bytes() > 0 && more.bytes() > max.bytes() - used.bytes()) {
                    return Optional.of(new Outcome.QuotaExceeded(prefix, "bytes", max.bytes(), used.bytes()));
                }
            }
            return Optional.empty();
        }

        /** The command is done. */
        void apply() {
            added.forEach((quota, more) ->
                    changedUsage.put(quota.prefix(), used(quota.prefix()).plus(more)));
        }
    }
}
