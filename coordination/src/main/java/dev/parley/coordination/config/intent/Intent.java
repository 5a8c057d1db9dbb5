package dev.parley.coordination.config.intent;

import dev.parley.store.command.ConfigCommand.ConfigChange;
import java.util.List;

/** What a user wants to change, before the node has worked out the entries. */
public sealed interface Intent
        permits Intent.Entries,
                SetEntry,
                EditEntries,
                AssignValues,
                ApplyFiles,
                Promote,
                Undo,
                Rollback,
                Intent.Rename,
                Intent.Remove {
    /** Changes exactly these entries. */
    record Entries(List<ConfigChange> changes) implements Intent {}

    /** @param keepsOld makes the rename a copy */
    record Rename(String application, String newName, boolean keepsOld) implements Intent {}

    record Remove(String application) implements Intent {}
}
