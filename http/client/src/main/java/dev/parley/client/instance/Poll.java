package dev.parley.client.instance;

import dev.parley.client.failover.ClientRequest;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What one request of an instance says.
 *
 * @param version which the verdict is about; null before the first response
 * @param running the last version that the program ran well
 * @param reason why the version is {@code REJECTED}, or why the program is still {@code TRYING}; otherwise empty
 * @param waits whether the node may hold the request until something changes
 * @param isOrderly whether a program that is {@code LEAVING} is known not to have failed
 */
record Poll(
        Verdict verdict,
        @Nullable ConfigVersion version,
        @Nullable ConfigVersion running,
        String reason,
        Set<String> overrides,
        boolean waits,
        boolean isOrderly) {

    Poll(
            Verdict verdict,
            @Nullable ConfigVersion version,
            @Nullable ConfigVersion running,
            String reason,
            Set<String> overrides,
            boolean waits) {
        this(verdict, version, running, reason, overrides, waits, false);
    }

    enum Verdict {
        TRYING,
        HEALTHY,
        REJECTED,
        LEAVING
    }

    ClientRequest withEnding(ClientRequest request) {
        return isOrderly ? request.with("Parley-Ending", "orderly") : request;
    }

    /** Whether the verdict rests on a check that has just passed, and so must not be repeated later. */
    boolean needsFreshCheck() {
        return verdict == Verdict.HEALTHY && version != null && !version.isStable;
    }
}
