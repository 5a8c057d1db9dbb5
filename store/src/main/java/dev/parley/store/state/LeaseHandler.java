package dev.parley.store.state;

import dev.parley.store.command.Command.LeaseChoice;
import dev.parley.store.command.EtcdGrantLease;
import dev.parley.store.command.LeaderCommand;
import dev.parley.store.command.LeaderCommand.CheckpointLeases;
import dev.parley.store.command.LeaderCommand.CheckpointLeases.Remaining;
import dev.parley.store.command.LeaseCommand;
import dev.parley.store.command.Outcome;
import dev.parley.store.data.CountedLimit;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.LeaseId;
import dev.parley.store.view.Leases;
import dev.parley.store.view.Leases.Lease;
import java.util.Optional;

/**
 * Grants, keepalives and ends of leases. A grant and an end make a revision each, with or without keys, because they
 * change {@link Keyspace#LEASE}; a keepalive and a checkpoint make none.
 */
final class LeaseHandler {
    private LeaseHandler() {}

    /** Why a key cannot be given this lease, whatever the key. */
    static Optional<Outcome> choiceRefusal(BatchContext run, LeaseChoice choice) {
        return switch (choice) {
            case LeaseChoice.None none -> Optional.empty();
            case LeaseChoice.Existing existing ->
                Leases.find(run.map(), existing.lease()).isPresent()
                        ? Optional.empty()
                        : Optional.of(new Outcome.LeaseNotFound(existing.lease()));
            case LeaseChoice.Own own -> grantRefusal(run);
        };
    }

    private static Optional<Outcome> grantRefusal(BatchContext run) {
        return run.limitRefusal(CountedLimit.LEASES);
    }

    static Outcome grant(BatchContext run, String author, LeaseCommand.GrantLease grant) {
        return grantRefusal(run).orElseGet(() -> {
            PendingChanges pending = new PendingChanges(run);
            long lease = pending.grant(grant.ttl(), false);
            pending.commit(author);
            return new Outcome.LeaseGranted(lease, grant.ttl());
        });
    }

    static Outcome grant(BatchContext run, String author, EtcdGrantLease grant) {
        if (Leases.find(run.map(), grant.lease()).isPresent()) {
            return new Outcome.LeaseExists(grant.lease());
        }
        // A lease without an owner counts toward nobody's share, so it gets no room in the reserve.
        String owner = grant.isUnowned() ? "" : run.user();
        return run.limitRefusal(CountedLimit.LEASES, 1, owner).orElseGet(() -> {
            PendingChanges pending = new PendingChanges(run);
            Lease granted = grant.lease() == LeaseId.NONE
                    ? Lease.granted(Leases.newId(run.map(), run.nextRevision()), grant.ttl(), false)
                    : Lease.granted(grant.lease(), grant.ttl(), false).countedFrom(run.index());
            long lease = pending.grant(granted, owner);
            pending.commit(author);
            return new Outcome.LeaseGranted(lease, grant.ttl());
        });
    }

    static Outcome keepAlive(BatchContext run, LeaseCommand.KeepLeaseAlive keep) {
        Optional<Lease> lease = Leases.find(run.map(), keep.lease()).map(Lease::keptAlive);
        lease.ifPresent(kept -> Leases.put(run.map(), kept));
        return lease.<Outcome>map(kept -> new Outcome.LeaseKept(kept.id(), kept.ttl(), kept.keepalives()))
                .orElseGet(() -> new Outcome.LeaseUnknown(keep.lease()));
    }

    static Outcome revoke(BatchContext run, String author, LeaseCommand.RevokeLease revoke) {
        return Leases.find(run.map(), revoke.lease()).isPresent()
                ? end(run, author, revoke.lease())
                : new Outcome.LeaseUnknown(revoke.lease());
    }

    static Outcome expire(BatchContext run, String author, LeaderCommand.ExpireLease expire) {
        Optional<Lease> lease = Leases.find(run.map(), expire.lease());
        if (lease.isEmpty()) {
            return new Outcome.LeaseUnknown(expire.lease());
        }
        return lease.get().keepalives() == expire.keepalives()
                ? end(run, author, expire.lease())
                : new Outcome.Superseded("lease " + expire.lease() + " was kept alive "
                        + lease.get().keepalives() + " times, not " + expire.keepalives());
    }

    private static Outcome end(BatchContext run, String author, long lease) {
        PendingChanges pending = new PendingChanges(run);
        int keys = pending.end(lease);
        return new Outcome.LeaseEnded(pending.commit(author), keys);
    }

    /** Each remaining time stands for itself: one that a keepalive overtook is passed over. */
    static Outcome checkpoint(BatchContext run, CheckpointLeases checkpoint) {
        for (Remaining remaining : checkpoint.remaining()) {
            Leases.find(run.map(), remaining.lease())
                    .filter(lease -> lease.keepalives() == remaining.keepalives())
                    .ifPresent(lease -> Leases.put(run.map(), lease.withLeft(remaining.left())));
        }
        return new Outcome.Acknowledged();
    }
}
