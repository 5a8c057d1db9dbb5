package dev.parley.http.api.config;

import dev.parley.coordination.config.ConfigProposer;
import dev.parley.coordination.config.queue.ChangedPaths;
import dev.parley.http.api.answer.Outcomes;
import dev.parley.http.api.read.OpenRead;
import dev.parley.http.message.Params;
import dev.parley.http.message.Problem;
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
import dev.parley.store.view.ConfigProposal;
import dev.parley.store.view.ConfigProposals;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** A release that the node derives from the present entries of a scope, such as a rollback. One instance serves one request. */
public final class ComputedRelease implements ChangeComputation {
    /** How the request ended, unless it was refused. */
    public sealed interface Ending {
        record Released(ConfigChanges.Agreed agreed, List<ConfigChange> changes) implements Ending {}

        /** The entries needed no change at this revision. */
        record Unchanged(long revision, boolean replayed) implements Ending {}
    }

    private final ConfigChanges changes;
    private final ChangeAttempts attempts;
    private final ConfigScope scope;
    private final Function<OpenRead, Optional<ConfigProposer.Request>> difference;
    private final ReleaseCheck check;
    private Optional<ConfigProposer.Request> latest = Optional.empty();
    private long comparedAt;

    /** @param difference computes the release from a snapshot, or returns empty if nothing needs to change */
    public ComputedRelease(
            ConfigChanges changes,
            ChangeAttempts attempts,
            ConfigScope scope,
            Function<OpenRead, Optional<ConfigProposer.Request>> difference) {
        this.changes = changes;
        this.attempts = attempts;
        this.scope = scope;
        this.difference = difference;
        this.check = new ReleaseCheck(changes, attempts, List.of());
    }

    /** @throws Problem if the release was not, or may not have been, committed */
    public Ending commit(Params params) {
        attempts.catchUp();
        ConfigProposer.Proposed proposed = attempts.run(this).orElse(null);
        if (proposed == null) {
            return new Ending.Unchanged(comparedAt, false);
        }
        if (proposed.agreement() instanceof ConfigProposer.Agreement.NotProposed(Result result)
                && Outcomes.first(result) instanceof Result.Decided(Outcome.Acknowledged kept, long revision)) {
            return new Ending.Unchanged(revision, Outcomes.isReplay(result));
        }
        ConfigChanges.Agreed agreed;
        try {
            Command asked = latest.map(ConfigProposer.Request::command).orElseGet(ConfigCommand.KeepConfig::new);
            agreed = ConfigChanges.requireCommitted(attempts.request(), asked, proposed);
        } catch (Problem refusal) {
            throw latest.map(change -> check.explained(refusal, change)).orElse(refusal);
        }
        return new Ending.Released(
                changes.awaitApplied(attempts, agreed, ConfigResource.appliedBy(params)),
                agreed.replayed() ? proposedBefore(agreed.committed().proposal()) : check.checked());
    }

    /** An ended proposal keeps only its paths. */
    private List<ConfigChange> proposedBefore(ConfigProposal ended) {
        try (OpenRead read = attempts.read()) {
            return ConfigProposals.asProposed(read.view(), ended.id())
                    .orElse(ended)
                    .changes();
        }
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
        try (OpenRead read = attempts.read()) {
            comparedAt = read.revision();
            latest = difference.apply(read);
            latest.ifPresent(
                    change -> ConfigChanges.requireRights(attempts.request().caller(), Verb.WRITE, change));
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
