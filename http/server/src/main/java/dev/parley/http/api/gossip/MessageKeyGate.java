package dev.parley.http.api.gossip;

import dev.parley.http.message.Problem;
import dev.parley.http.message.ProblemType;
import dev.parley.store.chat.PostKeys;
import dev.parley.store.command.EntryCodec;
import dev.parley.store.replica.Replica;
import dev.parley.store.storage.DamagedTables;
import dev.parley.store.view.ClusterState;
import java.util.Optional;

/**
 * Gives a message its {@linkplain PostKeys key} once all members can read one. Below that format level, the key of a post is ignored, as it
 * is on the older nodes. Thread-safe.
 */
public final class MessageKeyGate {
    /** The agreed level never falls. */
    private volatile boolean isOpen;

    /** @throws Problem if the post has a key, and this node does not know the format level yet */
    long keyOf(Optional<String> idempotencyKey, Replica replica, String authenticatedUser, String user) {
        return idempotencyKey.isPresent() && isOpen(replica)
                ? PostKeys.of(authenticatedUser, user, idempotencyKey.get())
                : PostKeys.NONE;
    }

    private boolean isOpen(Replica replica) {
        if (isOpen) {
            return true;
        }
        int level = levelOf(replica);
        if (level < EntryCodec.LOWEST_SERVED_LEVEL) {
            throw Problem.of(
                    ProblemType.NOT_READY,
                    "This node cannot honor an idempotency key before it has the cluster's state, and has not stored the message."
                            + " Send the message to another node.");
        }
        if (level >= EntryCodec.LEVEL_OF_SAFE_DEFAULTS) {
            isOpen = true;
        }
        return isOpen;
    }

    private static int levelOf(Replica replica) {
        try {
            return replica.view()
                    .map(view -> {
                        try (view) {
                            return ClusterState.formatLevel(view);
                        }
                    })
                    .orElse(0);
        } catch (DamagedTables reported) {
            return 0;
        }
    }

    /** @param field the header or the field of a frame that has the key */
    static Problem reused(String field) {
        return Problem.of(
                ProblemType.IDEMPOTENCY_KEY_REUSED,
                field,
                "This idempotency key was already used for a different message. Use a new key for each message.");
    }
}
