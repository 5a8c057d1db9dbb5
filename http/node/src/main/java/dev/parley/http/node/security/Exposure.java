package dev.parley.http.node.security;

import dev.parley.http.node.config.NodeConfig;
import dev.parley.store.replica.Replica;
import dev.parley.store.storage.StateView;
import dev.parley.store.view.Access;
import java.util.Optional;

/** Whether a node refuses clients on other machines, because it lacks TLS or enforced access control. */
public record Exposure(NodeConfig config, Replica replica) {
    public boolean isThere() {
        // The tables of a node that is still joining are empty, and would suggest that access control is off.
        Optional<StateView> newest = replica.status().staleReady() ? replica.view() : Optional.empty();
        if (newest.isEmpty()) {
            return false;
        }
        try (StateView view = newest.get()) {
            return isThere(config, Access.state(view).mode());
        }
    }

    static boolean isThere(NodeConfig config, Access.Mode mode) {
        boolean takesPlainText =
                config.tls().map(tls -> tls.mode().takesPlainText()).orElse(true);
        return config.restrictsOtherMachines() && (takesPlainText || mode != Access.Mode.ENFORCE);
    }
}
