package dev.parley.coordination.config.change;

import dev.parley.coordination.config.read.StateSnapshot;
import dev.parley.store.command.ConfigCommand.ConfigChange;
import dev.parley.store.config.ChangeFootprint;
import java.util.List;

/**
 * Refuses a change that its author probably did not mean. Every release, roll-out, rollback, plan, dry run and new review passes through
 * {@link #check}, after its permissions and before its schemas.
 *
 * <p>A write is checked on the snapshot whose revision its command names, and again if it is overtaken. The result stays true until the
 * commit only as far as {@code CommitGuard} watches what the check has read, see {@link ChangeFootprint}.
 */
public final class Doubts {
    private Doubts() {}

    /** @throws RefusedChange for the first doubt that the context does not allow */
    static void check(ChangeContext context, StateSnapshot read, Release release) {
        if (!context.allowed().contains(Doubt.WOULD_UNSEAL)) {
            UnsealGuard.check(read, release.changes());
        }
    }

    /** As {@link #check}, for a request that makes no attempts. If it is repeated, it gets its first response even if it is doubtful by now. */
    static void checkUnlessRepeated(ChangeContext context, StateSnapshot read, Release release) {
        if (!context.isRepeated(read)) {
            check(context, read, release);
        }
    }

    /** Checks a review before its approval. Its author has already answered for the state of the checked revision. */
    public static void checkReviewed(StateSnapshot read, List<ConfigChange> changes, long checkedRevision) {
        UnsealGuard.checkReviewed(read, changes, checkedRevision);
    }
}
