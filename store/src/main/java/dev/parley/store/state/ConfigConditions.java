package dev.parley.store.state;

import dev.parley.store.command.Command;
import dev.parley.store.command.ConfigCommand;
import dev.parley.store.command.Outcome;
import dev.parley.store.command.UnchangedSince;
import dev.parley.store.config.UnchangedCheck;
import dev.parley.store.data.Key;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.MapView;
import dev.parley.store.data.Version;
import dev.parley.store.view.ConfigProposal;
import java.util.List;
import java.util.Optional;

/**
 * What must hold for changes of the configuration to be committed. The state machine checks it when they are proposed and again at the
 * commit; a dry run checks it on a view.
 *
 * @param precondition on the only path
 * @param staged whether the changes begin a roll-out
 */
public record ConfigConditions(
        List<ConfigCommand.ConfigChange> changes,
        Command.Precondition precondition,
        Optional<UnchangedSince> unchanged,
        boolean staged) {
    static ConfigConditions of(ConfigProposal proposal) {
        return new ConfigConditions(
                proposal.changes(),
                proposal.precondition(),
                proposal.unchanged(),
                proposal.plan().isPresent());
    }

    /** Why the changes could not be committed after {@code revision}, which is the newest; empty if they could. */
    public Optional<Outcome> refusal(MapView view, long revision, String author, int formatLevel) {
        ConfigPaths paths = new ConfigPaths(view, revision, changes);
        // The stale revision comes first: a conflict that another change has caused calls for a new comparison, too.
        return unchanged
                .flatMap(condition -> UnchangedCheck.refusal(view, revision, condition))
                .or(paths::rolloutInTheWay)
                .or(() -> staged ? paths.rolloutLimit(author, formatLevel) : Optional.empty())
                .or(() -> pathConflict(paths))
                .or(() -> preconditionRefusal(view, revision));
    }

    private Optional<Outcome> pathConflict(ConfigPaths paths) {
        for (ConfigCommand.ConfigChange change : changes) {
            Optional<Key> other = change.json().isPresent() ? paths.inTheWayOf(change.path()) : Optional.empty();
            if (other.isPresent()) {
                return Optional.of(new Outcome.PathConflict(change.path(), other.get()));
            }
        }
        return Optional.empty();
    }

    private Optional<Outcome> preconditionRefusal(MapView view, long revision) {
        if (precondition.equals(Command.Precondition.NONE)) {
            return Optional.empty();
        }
        Key path = changes.getFirst().path();
        long modRevision = view.liveAt(Keyspace.CONFIG, path, revision)
                .map(Version.Live::modRevision)
                .orElse(0L);
        return KeyHandler.preconditionRefusal(path, modRevision, precondition);
    }
}
