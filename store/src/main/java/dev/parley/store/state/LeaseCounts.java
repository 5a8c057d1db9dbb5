package dev.parley.store.state;

import dev.parley.store.command.EntryCodec;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.SystemKeys;
import dev.parley.store.view.Holdings;
import dev.parley.store.view.Ownership;
import java.util.Map;
import java.util.TreeMap;

/** Keeps {@link Holdings#LEASES} in step with the owners of the leases where these change without a grant or a revocation. */
final class LeaseCounts {
    private LeaseCounts() {}

    /** The leases of a deleted user live on under the retired name. */
    static void retire(BatchContext run, String user) {
        long held = Holdings.LEASES.of(run.map(), user);
        Holdings.LEASES.add(run.map(), user, -held);
        if (run.formatLevel() >= EntryCodec.LEVEL_OF_SHARES) {
            Holdings.LEASES.add(run.map(), Ownership.retired(user), held);
        }
        if (held > 0 && retiresWithoutRewrite(run)) {
            Ownership.retireLeases(run.map(), user, run.nextRevision());
        }
    }

    /** Whether the counts tell who has leases, so that the deletion of a user need not visit the leases. */
    static boolean retiresWithoutRewrite(BatchContext run) {
        return run.formatLevel() >= EntryCodec.LEVEL_OF_BOUNDED_WORK
                && run.map().cell(SystemKeys.LEASES_COUNTED).isPresent();
    }

    static boolean mayHaveLeases(BatchContext run, String user) {
        return !retiresWithoutRewrite(run) || Holdings.LEASES.ofName(run.map(), user) > 0;
    }

    /** Counts all leases once, because the former levels have left out the oldest ones and those of deleted users. */
    static void tick(BatchContext run) {
        if (run.formatLevel() < EntryCodec.LEVEL_OF_SHARES
                || run.map().cell(SystemKeys.LEASES_COUNTED).isPresent()) {
            return;
        }
        Map<String, Long> counts = new TreeMap<>();
        run.unkept().cells(SystemKeys.LEASE_OWNERS, (name, owner) -> {
            counts.merge(owner.utf8(), 1L, Long::sum);
            return true;
        });
        Holdings.LEASES.clear(run.map());
        counts.forEach((owner, count) -> Holdings.LEASES.add(run.map(), owner, count));
        run.map().putCell(SystemKeys.LEASES_COUNTED, Bytes.EMPTY);
    }
}
