package dev.parley.http.node.ensemble;

import dev.parley.coordination.zookeeper.server.MembershipStore;
import dev.parley.http.node.directory.NodeIdentity;
import java.util.Optional;

/** Keeps the membership that ZooKeeper agreed on in {@code identity/ensemble}. Thread-safe. */
public final class StoredVoters implements MembershipStore {

    private final NodeIdentity identity;
    private StoredEnsemble ensemble;

    StoredVoters(NodeIdentity identity, StoredEnsemble ensemble) {
        this.identity = identity;
        this.ensemble = ensemble;
    }

    @Override
    public synchronized Optional<Agreement> load() {
        return ensemble.membership();
    }

    @Override
    public synchronized void save(Agreement state) {
        StoredEnsemble next = ensemble.with(Optional.of(state));
        identity.rememberEnsemble(next.text());
        ensemble = next;
    }

    /** Writes the current state, unless the file already has it. */
    public synchronized void flush() {
        identity.rememberEnsemble(ensemble.text());
    }
}
