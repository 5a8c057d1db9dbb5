package dev.parley.store.state;

import dev.parley.store.command.Command.Precondition;
import dev.parley.store.command.Outcome;
import dev.parley.store.command.QuotaCommand;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.CountedLimit;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.Limits;
import dev.parley.store.data.RevisionRecord.Change;
import dev.parley.store.data.SystemKeys;
import dev.parley.store.data.Version;
import dev.parley.store.data.Version.Live;
import dev.parley.store.state.PendingChanges.Numbers;
import dev.parley.store.view.Quotas;
import dev.parley.store.view.Quotas.Amount;
import dev.parley.store.view.Quotas.Progress;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Makes and deletes quotas, and counts what is there already. There may be millions of keys, so one command counts at most {@link
 * Limits#KEYS_COUNTED_MAX}, in their order, and the leader asks for the next ones. What is written in the meantime counts at once if it
 * stands before the place where counting goes on, and with the others if it stands behind.
 */
final class QuotaHandler {
    private QuotaHandler() {}

    static Outcome decide(BatchContext run, String author, QuotaCommand command, Precondition precondition) {
        Key key = Quotas.keyOf(command.prefix());
        long former = run.map()
                .liveAt(Keyspace.QUOTA, key, run.revision())
                .map(Live::modRevision)
                .orElse(0L);
        return KeyHandler.preconditionRefusal(key, former, precondition).orElseGet(() -> switch (command) {
            case QuotaCommand.PutQuota put -> put(run, author, key, put, former == 0);
            case QuotaCommand.DeleteQuota delete ->
                former == 0 ? new Outcome.QuotaUnknown(delete.prefix()) : delete(run, author, key, delete.prefix());
        });
    }

    private static Outcome put(BatchContext run, String author, Key key, QuotaCommand.PutQuota put, boolean isNew) {
        List<Progress> all = Quotas.progress(run.map());
        Optional<Outcome> full = isNew ? run.limitRefusal(CountedLimit.QUOTAS) : Optional.empty();
        if (full.isPresent()) {
            return full.get();
        }
        run.put(Keyspace.QUOTA, key, "", Quotas.encode(put));
        run.commit(author, List.of(new Change(Keyspace.QUOTA, key)));
        if (isNew) {
            run.addToShare(CountedLimit.QUOTAS, key, author);
            List<Progress> more = new ArrayList<>(all);
            more.add(new Progress(put.prefix(), Optional.of(put.prefix())));
            more.sort(Comparator.comparing(Progress::prefix));
            countOn(run, more, put.prefix());
        }
        return new Outcome.QuotaStored(run.revision(), isNew);
    }

    private static Outcome delete(BatchContext run, String author, Key key, Bytes prefix) {
        run.endQuotas();
        List<Progress> others = new ArrayList<>(Quotas.progress(run.map()));
        others.removeIf(one -> one.prefix().equals(prefix));
        Quotas.putProgress(run.map(), others);
        run.map().removeCell(SystemKeys.quota(prefix));
        run.removeFromShare(CountedLimit.QUOTAS, key);
        run.map().put(Keyspace.QUOTA, key, new Version.Tombstone(run.nextRevision()));
        run.commit(author, List.of(new Change(Keyspace.QUOTA, key)));
        return new Outcome.Acknowledged();
    }

    /** Goes on counting for the first quota that needs it. The caller has checked that the epoch is current. */
    static Outcome count(BatchContext run) {
        List<Progress> all = Quotas.progress(run.map());
        for (Progress one : all) {
            if (one.next().isPresent()) {
                countOn(run, all, one.prefix());
                return new Outcome.Acknowledged();
            }
        }
        return new Outcome.Superseded("all quotas are counted");
    }

    /** @param all with the quota that is to be counted */
    private static void countOn(BatchContext run, List<Progress> all, Bytes prefix) {
        run.endQuotas();
        List<Progress> after = new ArrayList<>(all);
        after.replaceAll(one -> one.prefix().equals(prefix) ? countOn(run, one) : one);
        Quotas.putProgress(run.map(), after);
    }

    private static Progress countOn(BatchContext run, Progress from) {
        KeyRange rest = new KeyRange(
                from.next().orElseThrow(), KeyRange.prefix(from.prefix()).end());
        long[] counted = {0, 0};
        int[] left = {Limits.KEYS_COUNTED_MAX};
        Key[] last = new Key[1];
        run.unkept().scan(Keyspace.KV, rest, run.revision(), false, (key, live) -> {
            counted[0]++;
            counted[1] += key.bytes().size() + live.value().size();
            last[0] = key;
            left[0] -= Numbers.of(live).weight();
            return left[0] > 0;
        });
        Amount more = new Amount(counted[0], counted[1]);
        Quotas.putUsed(
                run.map(), from.prefix(), Quotas.used(run.map(), from.prefix()).plus(more));
        return new Progress(
                from.prefix(),
                left[0] > 0 ? Optional.empty() : KeyRange.single(last[0]).end());
    }
}
