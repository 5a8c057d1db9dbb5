package dev.parley.store.command;

import dev.parley.store.data.Bounds;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.LeaseId;
import dev.parley.store.data.Limits;
import java.time.Duration;
import java.util.List;

/**
 * Grants a lease as etcd does, see {@link Outcome.LeaseGranted}.
 *
 * @param lease its id, which may be negative; {@link LeaseId#NONE}: the cluster chooses one
 * @param ttl 1 s to {@link Limits#ETCD_LEASE_TTL_MAX}
 */
@StoredAs(112)
public record EtcdGrantLease(long lease, Duration ttl) implements Command.ClientCommand {
    public EtcdGrantLease {
        Bounds.ttl(ttl, Limits.ETCD_LEASE_TTL_MAX);
    }

    @Override
    public int sinceLevel() {
        return EntryCodec.LEVEL_OF_ETCD;
    }

    @Override
    public List<KeyRange> writes(Command.Found found) {
        return List.of();
    }
}
