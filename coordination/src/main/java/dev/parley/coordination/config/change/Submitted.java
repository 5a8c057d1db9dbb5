package dev.parley.coordination.config.change;

import dev.parley.coordination.config.ConfigProposer;
import dev.parley.store.command.Command;
import dev.parley.store.command.Outcome;
import dev.parley.store.replica.Replica;
import java.util.Optional;

/** What became of a command that needs no vote. The state machine may have refused it. */
public record Submitted(Command command, Replica.Result result) {
    /** The outcome, which for a repeated request is that of its first copy; empty if there is none, or if it is unknown. */
    public Optional<Replica.Result.Decided> first() {
        return switch (result) {
            case Replica.Result.Decided(Outcome.Replayed(long revision, Outcome first), long now) ->
                Optional.of(new Replica.Result.Decided(first, revision));
            case Replica.Result.Decided decided -> Optional.of(decided);
            default -> Optional.empty();
        };
    }

    public boolean isReplay() {
        return result instanceof Replica.Result.Decided(Outcome.Replayed again, long now);
    }

    /** For a result that is no success. */
    public ChangeRefusal.NotCommitted asRefusal() {
        return new ChangeRefusal.NotCommitted(
                command, new ConfigProposer.Proposed(new ConfigProposer.Agreement.NotProposed(result), false));
    }
}
