package dev.parley.http.api.config;

import dev.parley.coordination.config.ConfigProposer;
import dev.parley.http.api.caller.Caller;
import dev.parley.http.api.read.OpenRead;
import dev.parley.http.message.JsonWriter;
import dev.parley.store.access.AccessKind;
import dev.parley.store.access.Need;
import dev.parley.store.access.Verb;
import dev.parley.store.command.ConfigCommand;
import dev.parley.store.command.Outcome;
import dev.parley.store.config.ProtectionCheck;
import dev.parley.store.data.Key;
import dev.parley.store.view.ApplicationSchemas;
import dev.parley.store.view.CommandNeeds;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Writes the member {@code obstacles} of a dry run: why the caller could not make the change now, although the change is valid. */
final class ChangeObstacles {
    private ChangeObstacles() {}

    static void write(JsonWriter json, Caller caller, OpenRead read, ConfigProposer.Request change) {
        List<Key> paths =
                change.changes().stream().map(ConfigCommand.ConfigChange::path).toList();
        ProtectionCheck check = ProtectionCheck.ofPaths(read.view(), read.revision(), paths);
        json.name("obstacles").array();
        firstForbidden(caller, paths, change).ifPresent(path -> write(json, "permission-denied", path));
        if (check.freezeRefusal().orElse(null) instanceof Outcome.Frozen frozen) {
            write(json, "frozen", frozen.path());
        }
        if (check.approvalRefusal(caller.user(), 0).orElse(null) instanceof Outcome.NeedsReview review) {
            write(json, "needs-review", review.path());
        }
        if (check.planRefusal(change.plan()).orElse(null) instanceof Outcome.NeedsRollout rollout) {
            write(json, "needs-rollout", rollout.path());
        }
        json.endArray();
    }

    private static Optional<Key> firstForbidden(Caller caller, List<Key> paths, ConfigProposer.Request change) {
        return Stream.concat(
                        paths.stream().filter(path -> !caller.may(Need.of(Verb.WRITE, AccessKind.CONFIG, path))),
                        ApplicationSchemas.redefinedBy(change.changes()).stream()
                                .filter(application -> !caller.may(CommandNeeds.ofApplicationSchema(application)))
                                .map(ApplicationSchemas::pathOf))
                .findFirst();
    }

    private static void write(JsonWriter json, String type, Key path) {
        json.object().name("type").text(type).name("path").text(path.toString()).end();
    }
}
