package dev.parley.http.cli.config;

import dev.parley.http.cli.config.files.PlanReport;
import dev.parley.http.cli.shared.client.AskingCommand;
import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.store.data.LayerPath;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/**
 * Detects a mistyped path by comparing it with the rest of its layer. The console and the plans show the entry {@code db/pool} as
 * {@code db.pool}, so people often type that spelling.
 *
 * @param entry the path relative to the layer
 */
record PathHints(String layer, String entry, JsonNode entries) {
    /** Empty if the path is not in a layer, or if the layer cannot be read. A missing hint must not fail a command. */
    static Optional<PathHints> read(AskingCommand command, String path) {
        try {
            return LayerPath.split(path)
                    .map(parts -> new PathHints(parts.layer(), parts.entry(), Sealing.entries(command, parts.layer())));
        } catch (CommandFailure unreadable) {
            return Optional.empty();
        }
    }

    private Optional<String> otherSpelling() {
        return Sealing.overlapping(entries, entry).map(other -> PlanReport.shown(layer + other));
    }

    /** Explains where the value is, for a path that has no entry. */
    Optional<String> storedElsewhere() {
        return otherSpelling()
                .map(other ->
                        "nothing is stored at " + layer + entry + ", but the entry " + other + " defines that name");
    }
}
