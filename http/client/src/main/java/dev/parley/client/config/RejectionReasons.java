package dev.parley.client.config;

import dev.parley.client.bind.UnbindableValue;
import java.util.HashSet;
import java.util.Locale;
import java.util.Set;

/**
 * Words the reason of a rejection so that it reveals none of the secrets that this client has opened, including earlier ones.
 *
 * <p>Exceptions often quote only a part of a value, or quote it in another letter case. Replacing whole secrets would miss those, so a
 * message is withheld entirely if it shares a few consecutive characters with a secret.
 */
public final class RejectionReasons {
    private static final int REASON_CHARS_MAX = 1_000;
    private static final int SHARED_CHARS = 4;

    /** Bounds the memory. Beyond it, every message is withheld. */
    private static final int PIECES_MAX = 100_000;

    /** Every run of {@link #SHARED_CHARS} characters in a secret, and shorter secrets whole, in lower case. */
    private final Set<String> pieces = new HashSet<>();

    public synchronized void protect(Set<String> secrets) {
        for (String secret : secrets) {
            String text = secret.strip().toLowerCase(Locale.ROOT);
            int length = Math.min(text.length(), SHARED_CHARS);
            for (int i = 0; length > 0 && i + length <= text.length() && pieces.size() < PIECES_MAX; i++) {
                pieces.add(text.substring(i, i + length));
            }
        }
    }

    /** Whether an exception may be logged with its causes, which {@link #of} does not check. */
    public synchronized boolean hasNoSecrets() {
        return pieces.isEmpty();
    }

    public synchronized String of(Throwable refusal) {
        String message = refusal.getMessage() == null ? refusal.toString() : refusal.getMessage();
        String reason = message.substring(0, Math.min(message.length(), REASON_CHARS_MAX));
        return refusal instanceof UnbindableValue || !mayRevealSecret(reason)
                ? reason
                : refusal.getClass().getName() + " (the message is withheld because it may contain a secret)";
    }

    private boolean mayRevealSecret(String reason) {
        String text = reason.toLowerCase(Locale.ROOT);
        for (int start = 0; start < text.length(); start++) {
            for (int end = start + 1; end <= Math.min(text.length(), start + SHARED_CHARS); end++) {
                if (pieces.contains(text.substring(start, end))) {
                    return true;
                }
            }
        }
        return pieces.size() >= PIECES_MAX;
    }
}
