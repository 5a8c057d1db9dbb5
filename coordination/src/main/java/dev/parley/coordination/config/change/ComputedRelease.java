package dev.parley.coordination.config.change;

import dev.parley.coordination.config.ConfigProposer;
import dev.parley.coordination.config.ConfigProposer.AppliedBy;
import dev.parley.coordination.config.queue.ChangedPaths;
import dev.parley.coordination.config.read.StateSnapshot;
import dev.parley.store.access.Verb;
import dev.parley.store.command.Command;
import dev.parley.store.command.ComputedChange;
import dev.parley.store.command.ConfigCommand;
import dev.parley.store.command.ConfigCommand.ConfigChange;
import dev.parley.store.command.ConfigScope;
import dev.parley.store.command.Outcome;
import dev.parley.store.config.ChangeFootprint;
import dev.parley.store.data.MapView;
import dev.parley.store.replica.Replica.Result;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** A release that the node derives from the present entries of a scope, such as a rollback. One instance serves one request. */
public final class ComputedRelease implements ChangeComputation {
    /** How the request ended, unless it was refused. */
    public sealed interface Ending {
        record Released(Agreed agreed, List<ConfigChange> changes) implements Ending {}

        /** The entries needed no change at this revision. */
        record Unchanged(long revision, boolean replayed) implements Ending {}
    }

    private final ConfigChanges changes;
    private final ChangeAttempts attempts;
    private final ConfigScope scope;
    private final Function<StateSnapshot, Optional<Release>> difference;
    private final ReleaseCheck check;
    private Optional<Release> latest = Optional.empty();
    private long comparedAt;

    /** @param difference computes the release from a snapshot, or returns empty if nothing needs to change */
    public ComputedRelease(
            ConfigChanges changes,
            ChangeAttempts attempts,
            ConfigScope scope,
            Function<StateSnapshot, Optional<Release>> difference) {
        this.changes = changes;
        this.attempts = attempts;
        this.scope = scope;
        this.difference = difference;
        this.check = new ReleaseCheck(changes, attempts);
    }

    /** @throws RefusedChange if the release was not, or may not have been, committed */
    public Ending commit(AppliedBy appliedBy) {
        attempts.catchUp();
        ConfigProposer.Proposed proposed = attempts.run(this).orElse(null);
        if (proposed == null) {
            return new Ending.Unchanged(comparedAt, false);
        }
        Command keep = new ConfigCommand.KeepConfig();
        if (proposed.agreement() instanceof ConfigProposer.Agreement.NotProposed(Result result)) {
            var submitted = new Submitted(keep, result);
            if (submitted.first().orElse(null) instanceof Result.Decided(Outcome.Acknowledged kept, long revision)) {
                return new Ending.Unchanged(revision, submitted.isReplay());
            }
        }
        Agreed agreed = latest.isPresent()
                ? check.requireCommitted(latest.get(), proposed)
                : ConfigChanges.requireCommitted(attempts.context(), keep, proposed);
        return new Ending.Released(
                changes.awaitApplied(attempts, agreed, appliedBy),
                agreed.replayed() ? attempts.proposedBefore(agreed.committed().proposal()) : check.checked());
    }

    @Override
    public ChangeFootprint footprint(MapView view) {
        return ChangeFootprint.ofScope(scope);
    }

    @Override
    public ChangedPaths paths() {
        return ChangedPaths.of(scope);
    }

    @Override
    public Optional<Command> compute() {
        try (StateSnapshot read = attempts.read()) {
            comparedAt = read.revision();
            latest = difference.apply(read);
            latest.ifPresent(change -> ConfigChanges.requireRights(attempts.context(), Verb.WRITE, change.request()));
            Optional<Command> command = latest.map(change -> check.command(read, change));
            // If the key were not recorded, a repetition of the request would revert a later change.
            return command.or(() -> attempts.hasIdempotencyKey()
                            ? Optional.of(new ConfigCommand.KeepConfig())
                            : Optional.empty())
                    .map(computed ->
                            new ComputedChange.ComparedWith(scope, comparedAt, (Command.ClientCommand) computed));
        }
    }

    @Override
    public List<ConfigChange> retained() {
        return check.checked();
    }
}
