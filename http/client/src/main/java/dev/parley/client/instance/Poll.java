package dev.parley.client.instance;

import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What one request of an instance says.
 *
 * @param version which the verdict is about; null before the first response
 * @param running the last version that the program ran well
 * @param reason empty unless the verdict is {@code REJECTED}
 * @param waits whether the node may hold the request until something changes
 */
record Poll(
        Verdict verdict,
        @Nullable ConfigVersion version,
        @Nullable ConfigVersion running,
        String reason,
        Set<String> overrides,
        boolean waits) {

    enum Verdict {
        TRYING,
        HEALTHY,
        REJECTED,
        LEAVING
    }

    /** Whether the verdict rests on a check that has just passed, and so must not be repeated later. */
    boolean needsFreshCheck() {
        return verdict == Verdict.HEALTHY && version != null && !version.isStable;
    }
}
