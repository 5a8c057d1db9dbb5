package dev.parley.coordination.config.intent;

import dev.parley.coordination.config.change.Agreed;
import dev.parley.coordination.config.change.ChangeAttempts;
import dev.parley.coordination.config.change.ChangeContext;
import dev.parley.coordination.config.change.ComputedRelease;
import dev.parley.coordination.config.change.ConfigChanges;
import dev.parley.coordination.config.change.RefusedChange;
import dev.parley.coordination.config.change.ReleaseTerms;
import dev.parley.coordination.config.read.StateSnapshot;
import dev.parley.store.view.ClusterState;
import java.time.Duration;
import java.util.Optional;

/**
 * Completes a rollback that had to write two spellings of a name. Within one release the last path wins, so if the other spelling won at the
 * restored revision, a further release writes only that one again.
 *
 * @param terms of the further releases
 */
record RollbackTies(
        ConfigChanges changes, ChangeContext context, Rollback rollback, ReleaseTerms terms, long startNanos) {
    /** More than one is needed only if a winner loses to a third entry. */
    private static final int RELEASES_MAX = 4;

    record Resolution(Agreed last, Optional<RolledBack.OpenTie> openTie) {}

    /** The values are already restored, so a failure is no refusal. */
    Resolution resolve(ChangeAttempts first, Agreed restored) {
        Agreed last = restored;
        try {
            for (int step = 1; hasLeftTie(first, last.revision()); step++) {
                if (step > RELEASES_MAX) {
                    return new Resolution(last, Optional.of(new RolledBack.OpenTie(Optional.empty())));
                }
                if (!(rewriteWinners(contextOf(step)) instanceof ComputedRelease.Ending.Released released)) {
                    break;
                }
                last = released.agreed();
            }
        } catch (RefusedChange failure) {
            return new Resolution(last, Optional.of(new RolledBack.OpenTie(Optional.of(failure.refusal()))));
        }
        return new Resolution(last, Optional.empty());
    }

    /** Looks at the release's own revision, so that a repeated request takes the same steps, and finds them remembered. */
    private boolean hasLeftTie(ChangeAttempts attempts, long revision) {
        try (StateSnapshot read = attempts.read()) {
            return revision >= ClusterState.compactionRevision(read.view())
                    && !rollback.winners(new Planning(context, read.at(revision)))
                            .isEmpty();
        }
    }

    /** The steps share the request's timeout, and each has an idempotency key of its own. */
    private ChangeContext contextOf(int step) {
        Duration left = context.timeout().minusNanos(changes.nanos().getAsLong() - startNanos);
        return context.ofStep(step, left.isNegative() ? Duration.ZERO : left);
    }

    private ComputedRelease.Ending rewriteWinners(ChangeContext ofStep) {
        var release = new ComputedRelease(
                changes, new ChangeAttempts(changes, ofStep), rollback.target(), read -> Optional.of(
                                rollback.winners(new Planning(context, read)))
                        .filter(winners -> !winners.isEmpty())
                        .map(winners -> terms.release(context, winners)));
        return release.commit(terms.appliedBy());
    }
}
