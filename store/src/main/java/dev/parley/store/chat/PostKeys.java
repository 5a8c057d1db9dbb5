package dev.parley.store.chat;

import dev.parley.store.data.BinaryWriter;
import dev.parley.store.merkle.Sha256;
import java.nio.ByteBuffer;
import java.time.Duration;

/**
 * The idempotency keys of messages in chat rooms and channels.
 *
 * <p>A node that already has a message with a post's key stores nothing. But a retry can reach a node before the first attempt does, and
 * gossip cannot withdraw a message. Both messages are then stored and replicated as usual, and a reader gets only one of these
 * <i>twins</i>. Messages are twins if they have the same key and content, and were posted within the {@link #WINDOW}. Messages with
 * different content are never hidden, because each of them was acknowledged.
 */
public final class PostKeys {
    /** The key of a message that was posted without one. */
    public static final long NONE = 0;

    public static final Duration WINDOW = Duration.ofMinutes(10);

    private PostKeys() {}

    /**
     * The key that a message carries. It is stored, so the formula must not change.
     *
     * @param authenticatedUser empty without credentials
     * @param user the name under which the message is posted; empty in a channel
     */
    public static long of(String authenticatedUser, String user, String idempotencyKey) {
        var parts = new BinaryWriter(128).text(authenticatedUser).text(user).text(idempotencyKey);
        long key = ByteBuffer.wrap(Sha256.begin().digest(parts.toBytes().unsafeArray()))
                .getLong();
        return key == NONE ? 1 : key;
    }

    /** Indexes group keys by this number. A period is twice the window, so the window on both sides of any time touches exactly two. */
    public static long periodOf(long atMillis) {
        return Math.floorDiv(atMillis, 2 * WINDOW.toMillis());
    }

    public static boolean areWithinWindow(long oneMillis, long otherMillis) {
        return Math.abs(oneMillis - otherMillis) <= WINDOW.toMillis();
    }
}
