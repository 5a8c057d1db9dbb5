package dev.parley.coordination.config.change;

import dev.parley.coordination.config.edit.Slip;
import dev.parley.coordination.config.read.StateSnapshot;
import dev.parley.coordination.secret.SealingKeys;
import dev.parley.store.command.ConfigCommand.ConfigChange;
import dev.parley.store.config.ChangeFootprint;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Refuses a change that its author probably did not mean. Every release, roll-out, rollback, plan, dry run and new review passes through
 * {@link #check}, after its permissions and before its schemas.
 *
 * <p>A write is checked on the snapshot whose revision its command names, and again if it is overtaken. The result stays true until the
 * commit only as far as {@code CommitGuard} watches what the check has read, see {@link ChangeFootprint}, or as far as
 * {@link Inspection#guardedRequest} and {@link Inspection#guardingNames} make it a condition of the proposal.
 */
public final class Doubts {
    private static final Logger LOG = LoggerFactory.getLogger(Doubts.class);

    private Doubts() {}

    /** @throws RefusedChange for the first doubt that the context does not allow */
    static void check(ChangeContext context, StateSnapshot read, Inspection inspection, SealingKeys keys) {
        Release release = inspection.release();
        unlessAllowed(context, Doubt.INEFFECTIVE_RULE, () -> NewSchemas.check(context, read, release));
        unlessAllowed(context, Doubt.WOULD_UNSEAL, () -> UnsealGuard.check(read, release.changes()));
        for (Slip slip : inspection.slips()) {
            Doubt doubt = doubtAbout(slip);
            if (!context.allowed().contains(doubt)) {
                throw new RefusedChange(new ChangeRefusal.Doubtful(doubt, slip.path(), slip.detail(), slip.meant()));
            }
        }
        unlessAllowed(context, Doubt.PLAIN_PASSWORD, () -> PasswordGuard.check(context, read, release, keys));
    }

    private static Doubt doubtAbout(Slip slip) {
        return switch (slip.kind()) {
            case LIST_ELEMENT -> Doubt.LIST_ELEMENT;
            case SPELLED_TYPE -> Doubt.SPELLED_TYPE;
            case STRAY_PATH, NEW_LAYER -> Doubt.STRAY_PATH;
            case OTHER_SPELLING -> Doubt.OTHER_SPELLING;
        };
    }

    /**
     * Runs the check for one doubt. Changes that are no release, such as a schema or a freeze, call this after their permissions.
     *
     * @param check throws {@link RefusedChange#doubtful}; if it is denied a permission or memory, or has a bug, the change passes
     */
    public static void unlessAllowed(ChangeContext context, Doubt doubt, Runnable check) {
        if (context.allowed().contains(doubt)) {
            return;
        }
        try {
            check.run();
        } catch (RefusedChange refused) {
            if (!(refused.refusal() instanceof ChangeRefusal.Denied)) {
                throw refused;
            }
        } catch (RuntimeException bug) {
            LOG.error("The check for {} failed, so the change was not checked for it", doubt.text(), bug);
        }
    }

    /** As {@link #check}, for a request that makes no attempts. If it is repeated, it gets its first response even if it is doubtful by now. */
    static void checkUnlessRepeated(
            ChangeContext context, StateSnapshot read, Inspection inspection, SealingKeys keys) {
        if (!context.isRepeated(read)) {
            check(context, read, inspection, keys);
        }
    }

    /** Checks a review before its approval. Its author has already answered for the state of the checked revision. */
    public static void checkReviewed(StateSnapshot read, List<ConfigChange> changes, long checkedRevision) {
        UnsealGuard.checkReviewed(read, changes, checkedRevision);
    }
}
