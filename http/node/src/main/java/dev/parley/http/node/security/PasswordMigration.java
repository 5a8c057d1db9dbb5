package dev.parley.http.node.security;

import dev.parley.coordination.zookeeper.connection.DerivedPassword;
import dev.parley.coordination.zookeeper.connection.EnsembleConnection;
import dev.parley.http.node.runtime.StopSignal;
import dev.parley.store.command.EntryCodec;
import dev.parley.store.replica.Replica;
import dev.parley.store.storage.StateView;
import dev.parley.store.view.ClusterState;
import java.time.Duration;
import java.util.Optional;

/** Moves a cluster on an external ensemble to the {@link DerivedPassword} once its last node is upgraded. */
public record PasswordMigration(EnsembleConnection connection, Replica replica) {

    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(1);

    public void run(StopSignal stop) {
        while (stop.of(CHECK_INTERVAL)) {
            if (replica.status().ready() && areAllUpgraded() && DerivedPassword.migrate(connection)) {
                return;
            }
        }
    }

    private boolean areAllUpgraded() {
        Optional<StateView> newest = replica.view();
        if (newest.isEmpty()) {
            return false;
        }
        try (StateView view = newest.get()) {
            return ClusterState.formatLevel(view) >= EntryCodec.LEVEL_OF_DERIVED_PASSWORD;
        }
    }
}
