package dev.parley.coordination.config.intent;

import dev.parley.coordination.config.change.Agreed;
import dev.parley.coordination.config.change.ChangeAttempts;
import dev.parley.coordination.config.change.ChangeContext;
import dev.parley.coordination.config.change.ChangeRefusal;
import dev.parley.coordination.config.change.ChangeResult;
import dev.parley.coordination.config.change.ComputedRelease;
import dev.parley.coordination.config.change.ConfigChanges;
import dev.parley.coordination.config.change.RefusedChange;
import dev.parley.coordination.config.change.Release;
import dev.parley.coordination.config.change.ReleaseTerms;
import dev.parley.coordination.config.edit.ChangeSource;
import dev.parley.coordination.config.read.StateSnapshot;
import dev.parley.store.access.AccessKind;
import dev.parley.store.access.Need;
import dev.parley.store.access.Verb;
import dev.parley.store.command.ConfigCommand.ConfigChange;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** Carries out one rollback, and can first abort the roll-outs within it. */
public final class RollbackRun {
    private final ConfigChanges changes;
    private final ChangeContext context;
    private final Rollback rollback;
    private final ReleaseTerms terms;
    private final RolloutAborts aborts;

    public RollbackRun(ConfigChanges changes, ChangeContext context, Rollback rollback, ReleaseTerms terms) {
        this.changes = changes;
        this.context = context;
        this.rollback = rollback;
        this.terms = terms.restoring(OptionalLong.of(rollback.revision())).from(ChangeSource.STORED);
        this.aborts = new RolloutAborts(context);
    }

    /** Works out a rollback that is to be reviewed instead of being carried out. */
    public static Release forReview(ChangeContext context, Rollback rollback, ReleaseTerms terms) {
        rollback.requirePermission(context);
        context.require(Need.of(Verb.READ, AccessKind.CONFIG, rollback.range()));
        List<ConfigChange> reverted;
        try (StateSnapshot read = context.readNewest()) {
            var planning = new Planning(context, read);
            rollback.requireMeant(planning, "/rollback");
            reverted = rollback.changes(planning);
        }
        if (reverted.isEmpty()) {
            throw RefusedChange.field(
                    "/rollback", "The configuration already matches that revision, so there is nothing to review.");
        }
        return terms.from(ChangeSource.STORED).release(context, reverted);
    }

    public ChangeResult<RolledBack> run(boolean abortsRollouts) {
        ChangeResult<RolledBack> result = ChangeResult.of(() -> {
            rollback.requirePermission(context);
            requireMeant();
            if (abortsRollouts) {
                aborts.abortWithin(rollback, terms.comment());
            }
            return revert();
        });
        return result instanceof ChangeResult.Refused<RolledBack>(ChangeRefusal refusal)
                        && !aborts.done().isEmpty()
                ? new ChangeResult.Refused<>(new ChangeRefusal.AfterAborts(refusal, aborts.done()))
                : result;
    }

    /** A repeated request gets its first answer, whatever its prefix matches by now. */
    private void requireMeant() {
        if (rollback.isDoubtful()) {
            try (StateSnapshot read = context.readNewest()) {
                if (!context.isRepeated(read)) {
                    rollback.requireMeant(new Planning(context, read), "");
                }
            }
        }
    }

    private RolledBack revert() {
        var ties = new RollbackTies(
                changes,
                context,
                rollback,
                terms.onlyIf(Optional.empty()),
                changes.nanos().getAsLong());
        var attempts = new ChangeAttempts(changes, context);
        var notes = new RollbackNotes(context, rollback, aborts);
        var release = new ComputedRelease(changes, attempts, rollback.target(), read -> {
            List<ConfigChange> reverted = rollback.changes(new Planning(context, read));
            notes.collect(read, reverted);
            return reverted.isEmpty() ? Optional.empty() : Optional.of(terms.release(context, reverted));
        });
        return switch (release.commit(terms.appliedBy())) {
            case ComputedRelease.Ending.Unchanged(long revision, boolean replayed) -> {
                RollbackNotes shown = replayed ? notes.ofReplay(attempts, List.of()) : notes;
                yield new RolledBack(
                        revision,
                        replayed,
                        Optional.empty(),
                        List.of(),
                        aborts.done(),
                        shown.rollouts(),
                        shown.warnings(),
                        Optional.empty());
            }
            case ComputedRelease.Ending.Released(Agreed agreed, List<ConfigChange> reverted) -> {
                RollbackNotes shown = agreed.replayed() ? notes.ofReplay(attempts, reverted) : notes;
                RollbackTies.Resolution resolution = ties.resolve(attempts, agreed);
                Agreed last = resolution.last();
                yield new RolledBack(
                        last.revision(),
                        last.replayed(),
                        Optional.of(last),
                        reverted,
                        aborts.done(),
                        shown.rollouts(),
                        shown.warnings(),
                        resolution.openTie());
            }
        };
    }
}
