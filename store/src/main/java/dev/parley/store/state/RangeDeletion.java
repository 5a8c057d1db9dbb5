package dev.parley.store.state;

import dev.parley.store.command.Outcome;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.LeaseId;
import dev.parley.store.data.Limits;
import dev.parley.store.data.RevisionRecord.Change;
import dev.parley.store.proof.HashingStateMap.Deletion;
import dev.parley.store.state.PendingChanges.Numbers;
import java.util.List;
import java.util.Optional;

/**
 * The first keys of a range, as many as one command may delete, when none of them is in a lease. It does what {@link
 * PendingChanges} would, but each key passes once: a range may have millions.
 *
 * @param growth what the quotas of the keys lose
 * @param more whether it leaves some
 */
record RangeDeletion(BatchContext run, KeyRange range, Deletion deletion, QuotaBook.Growth growth, boolean more) {
    /** A scan passes a few deleted keys faster than it looks up an empty range, and a queue would leave one such range for each job. */
    private static final int REPORTED_KEYS_MIN = 64;

    /** Empty when one of the keys is in a lease. */
    static Optional<RangeDeletion> of(BatchContext run, KeyRange range) {
        Deletion deletion = run.beginDeletion();
        QuotaBook.Growth growth = run.quotas().begin();
        if (range.isEmpty()) {
            return Optional.of(new RangeDeletion(run, range, deletion, growth, false));
        }
        int[] left = {Limits.KEYS_PER_COMMAND_MAX};
        boolean[] leased = {false};
        run.unkept().scan(Keyspace.KV, range, run.revision(), false, (key, live) -> {
            Numbers numbers = Numbers.of(live);
            left[0] -= numbers.weight();
            leased[0] = live.lease() != LeaseId.NONE;
            if (left[0] < 0 || leased[0]) {
                return false;
            }
            deletion.add(Keyspace.KV, key, live);
            growth.add(key, numbers, Numbers.OF_MISSING);
            return true;
        });
        return leased[0] ? Optional.empty() : Optional.of(new RangeDeletion(run, range, deletion, growth, left[0] < 0));
    }

    /** @param partial whether it may leave some */
    Outcome commit(String author, boolean partial) {
        if (more && !partial) {
            return new Outcome.RangeTooLarge(Limits.KEYS_PER_COMMAND_MAX);
        }
        List<Change> changes = deletion.changes();
        if (!changes.isEmpty()) {
            growth.apply();
            run.commit(author, deletion);
        }
        if (changes.size() >= REPORTED_KEYS_MIN) {
            run.map().emptied(Keyspace.KV, emptied(changes.getLast().key()), run.revision());
        }
        return more
                ? new Outcome.DeletedSome(run.revision(), changes.size())
                : new Outcome.Deleted(run.revision(), changes.size());
    }

    private KeyRange emptied(Key last) {
        return more ? new KeyRange(range.start(), KeyRange.single(last).end()) : range;
    }
}
