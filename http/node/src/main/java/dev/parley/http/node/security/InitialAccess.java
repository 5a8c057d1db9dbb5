package dev.parley.http.node.security;

import dev.parley.http.api.access.TokenSecret;
import dev.parley.http.message.JsonWriter;
import dev.parley.http.node.runtime.StopSignal;
import dev.parley.store.command.AccessCommand;
import dev.parley.store.command.Submission;
import dev.parley.store.replica.Replica;
import dev.parley.store.storage.StateView;
import dev.parley.store.view.Access;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;

/** Carries out {@code access.initial-admin-file}: a cluster serves no request before access control is enforced. */
public final class InitialAccess {
    private static final String USER = "admin";
    private static final Duration SUBMIT_TIMEOUT = Duration.ofSeconds(2);
    private static final Duration RETRY_INTERVAL = Duration.ofMillis(100);

    private final Replica replica;
    private final Submission submission;

    /** @param replica the local replica, which requests do not reach yet */
    public InitialAccess(Replica replica, TokenSecret token, String cluster, String node) {
        byte[] origin =
                new JsonWriter(64).object().name("node").text(node).end().toBytes();
        this.replica = replica;
        this.submission = Submission.of(new AccessCommand.Initialize(USER, token.id(), token.hash(cluster)))
                .by(Submission.OPERATOR)
                .from(new String(origin, StandardCharsets.UTF_8));
    }

    /** A node with an empty directory cannot tell a new cluster from an existing one until it has caught up. */
    public boolean isPending() {
        Optional<StateView> newest = replica.view();
        if (newest.isEmpty()) {
            return true;
        }
        try (StateView view = newest.get()) {
            return !Access.state(view).isConfigured();
        }
    }

    /**
     * Returns when access control is configured, by this node or in any other way.
     *
     * @return false if the node stops first
     */
    public boolean establish(StopSignal stop) {
        while (isPending()) {
            if (replica.status().ready()) {
                replica.submit(submission, SUBMIT_TIMEOUT);
            }
            if (isPending() && !stop.of(RETRY_INTERVAL)) {
                return false;
            }
        }
        return true;
    }
}
