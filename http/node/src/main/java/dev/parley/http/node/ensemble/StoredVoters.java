package dev.parley.http.node.ensemble;

import dev.parley.coordination.zookeeper.server.MembershipStore;
import dev.parley.http.node.directory.NodeIdentity;
import dev.parley.store.turns.Mutex;
import java.util.Optional;

/** Keeps the membership that ZooKeeper agreed on in {@code identity/ensemble}. Thread-safe. */
public final class StoredVoters implements MembershipStore {

    private final Mutex lock = new Mutex();
    private final NodeIdentity identity;
    private StoredEnsemble ensemble;

    StoredVoters(NodeIdentity identity, StoredEnsemble ensemble) {
        this.identity = identity;
        this.ensemble = ensemble;
    }

    @Override
    public Optional<Agreement> load() {
        return lock.get(() -> ensemble.membership());
    }

    @Override
    public void save(Agreement state) {
        lock.run(() -> {
            StoredEnsemble next = ensemble.with(Optional.of(state));
            identity.rememberEnsemble(next.text());
            ensemble = next;
        });
    }

    /** Writes the current state, unless the file already has it. */
    public void flush() {
        lock.run(() -> identity.rememberEnsemble(ensemble.text()));
    }
}
