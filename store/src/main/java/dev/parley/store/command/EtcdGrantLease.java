package dev.parley.store.command;

import dev.parley.store.data.Bounds;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.LeaseId;
import dev.parley.store.data.Limits;
import dev.parley.store.data.RecordTail;
import dev.parley.store.data.Tagged;
import java.time.Duration;
import java.util.List;

/**
 * Grants a lease as etcd does, see {@link Outcome.LeaseGranted}.
 *
 * @param lease its id, which may be negative; {@link LeaseId#NONE}: the cluster chooses one
 * @param ttl 1 s to {@link Limits#ETCD_LEASE_TTL_MAX}
 * @param isUnowned whether the lease belongs to nobody instead of the user who asks, as the leases of an import do
 */
@StoredAs(112)
public record EtcdGrantLease(
        long lease,
        Duration ttl,

        @Tagged(tag = 1, level = EntryCodec.LEVEL_OF_UNOWNED_LEASES)
        boolean isUnowned) implements Command.ClientCommand {
    public EtcdGrantLease {
        Bounds.ttl(ttl, Limits.ETCD_LEASE_TTL_MAX);
    }

    public EtcdGrantLease(long lease, Duration ttl) {
        this(lease, ttl, false);
    }

    @Override
    public int sinceLevel() {
        return Math.max(EntryCodec.LEVEL_OF_ETCD, RecordTail.level(this));
    }

    @Override
    public List<KeyRange> writes(Command.Found found) {
        return List.of();
    }
}
