package dev.parley.coordination.config.change;

import dev.parley.coordination.config.ConfigProposer;
import dev.parley.coordination.config.edit.ChangeSource;
import dev.parley.store.command.Command.Precondition;
import dev.parley.store.command.ConfigCommand.ConfigChange;
import dev.parley.store.data.Key;
import java.util.List;

/**
 * Changes that fit into one proposal, with everything that is needed to check and to commit them. {@link ReleaseTerms#release} makes one.
 *
 * @param untried the names of the targets that the requester accepts without a canary
 */
public record Release(ConfigProposer.Request request, ChangeSource source, List<String> untried) {
    public List<ConfigChange> changes() {
        return request.changes();
    }

    /** Whether the release restores or moves values that were accepted before, as an undo or a rename does. */
    public boolean bringsBack() {
        return source == ChangeSource.STORED;
    }

    public List<Key> paths() {
        return request.paths();
    }

    Release with(List<ConfigChange> changes, Precondition precondition) {
        var changed = new ConfigProposer.Request(
                changes,
                request.quorum(),
                request.appliedBy(),
                precondition,
                request.comment(),
                request.timeout(),
                request.plan(),
                request.unchanged(),
                request.restores());
        return new Release(changed, source, untried);
    }
}
