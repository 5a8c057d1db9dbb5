package dev.parley.http.node.security;

import dev.parley.http.node.config.NodeConfig;
import dev.parley.http.node.runtime.StopSignal;
import dev.parley.store.replica.Replica;
import dev.parley.store.storage.StateView;
import dev.parley.store.view.Access;
import java.time.Duration;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reminds the operator of a node that other machines reach without TLS or without rights. */
public record Exposure(NodeConfig config, Replica replica) {
    private static final Logger LOG = LoggerFactory.getLogger(Exposure.class);
    private static final Duration REMINDED_EVERY = Duration.ofHours(1);

    /** A protection that is missing. */
    enum Lack {
        TLS(
                "this node accepts unencrypted connections, so values, tokens and passwords can be read"
                        + " on the network",
                "create certificates for --tls.directory with parley cert create, then set --tls.mode"
                        + " require (in a running cluster, go through accept and prefer first)"),
        RIGHTS(
                "access control is not enforced, so anyone who can reach this node can read and write" + " everything",
                "create an administrator with parley admin, then run parley access enforce");

        private final String danger;
        private final String mend;

        Lack(String danger, String mend) {
            this.danger = danger;
            this.mend = mend;
        }
    }

    /** Whether something is missing, and nobody has said that this is meant. */
    public boolean isThere() {
        return !lacks().isEmpty();
    }

    private Set<Lack> lacks() {
        Optional<StateView> newest = hasState() ? replica.view() : Optional.empty();
        if (newest.isEmpty()) {
            return Set.of(); // there is nothing to be had yet
        }
        try (StateView view = newest.get()) {
            return lacks(config, Access.state(view).mode());
        }
    }

    static Set<Lack> lacks(NodeConfig config, Access.Mode rights) {
        Set<Lack> lacks = EnumSet.noneOf(Lack.class);
        if (config.http().allowPlaintext() || config.isForThisMachine()) {
            return lacks;
        }
        if (config.tls().map(tls -> tls.mode().takesPlainText()).orElse(true)) {
            lacks.add(Lack.TLS);
        }
        if (rights != Access.Mode.ENFORCE) {
            lacks.add(Lack.RIGHTS);
        }
        return lacks;
    }

    /** Says it as soon as there is something to read, and every hour, until the node stops. */
    public void remind(StopSignal pause) {
        while (!hasState()) {
            if (!pause.of(Duration.ofSeconds(1))) {
                return;
            }
        }
        do {
            for (Lack lack : lacks()) {
                LOG.atWarn()
                        .addKeyValue("address", config.http().address())
                        .addKeyValue(
                                "mend",
                                lack.mend + "; alternatively, serve only this machine with --address 127.0.0.1, or"
                                        + " set --http.allow-plaintext true if the network is trusted")
                        .log(lack.danger);
            }
        } while (pause.of(REMINDED_EVERY));
    }

    /** The tables of a node that is still joining are empty, and would suggest that access control is off. */
    private boolean hasState() {
        return replica.status().staleReady();
    }
}
