package dev.parley.http.node.security;

import dev.parley.coordination.zookeeper.connection.DerivedPassword;
import dev.parley.coordination.zookeeper.connection.EnsembleConnection;
import dev.parley.http.node.runtime.StopSignal;
import dev.parley.store.replica.Replica;
import java.time.Duration;

/** Moves a cluster on an external ensemble to the {@link DerivedPassword} once the node is ready, and so no older member remains. */
public record PasswordMigration(EnsembleConnection connection, Replica replica) {

    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(1);

    public void run(StopSignal stop) {
        while (stop.of(CHECK_INTERVAL)) {
            if (replica.status().ready() && DerivedPassword.migrate(connection)) {
                return;
            }
        }
    }
}
