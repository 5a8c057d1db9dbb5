package dev.parley.coordination.config.intent;

import dev.parley.coordination.config.change.Flaw;
import dev.parley.coordination.config.change.RefusedChange;
import dev.parley.store.command.ConfigCommand.ConfigChange;
import dev.parley.store.data.Key;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.Version;
import java.util.List;
import java.util.Optional;

/** Stores a value at the given path, and gives the layer's other spellings of its name the same value. */
public record SetEntry(ConfigChange change, Optional<Long> ifRevision) implements Intent {

    Draft draft(Planning planning) {
        Draft draft = new EditEntries(List.of(change)).draft(planning);
        if (draft.changes().size() > 1) {
            requireRevision(planning, draft.changes().getFirst().path());
        }
        return draft;
    }

    /** A release of several entries takes no conditional headers, so its {@code unchanged} keeps this condition true. */
    private void requireRevision(Planning planning, Key path) {
        long actual = planning.read()
                .get(Keyspace.CONFIG, path)
                .map(Version.Live::modRevision)
                .orElse(0L);
        if (ifRevision.filter(expected -> expected != actual).isPresent()) {
            throw RefusedChange.of(
                    Flaw.PRECONDITION_FAILED,
                    actual == 0
                            ? "The entry " + path + " does not exist."
                            : "The entry " + path + " was last modified at revision " + actual + ".");
        }
    }
}
