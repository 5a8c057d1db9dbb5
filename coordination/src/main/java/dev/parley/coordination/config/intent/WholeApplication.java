package dev.parley.coordination.config.intent;

import dev.parley.coordination.config.change.Flaw;
import dev.parley.coordination.config.change.ProposedLayers;
import dev.parley.coordination.config.change.RefusedChange;
import dev.parley.coordination.config.edit.LayerEditor;
import dev.parley.coordination.config.edit.PlanWarning;
import dev.parley.coordination.config.layer.Ambiguities;
import dev.parley.coordination.config.layer.LayerNames;
import dev.parley.store.command.ConfigCommand.ConfigChange;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.LayerPath;
import dev.parley.store.view.ConfigEntry;
import dev.parley.store.view.Rollout;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** Deletes or renames all entries of an application. */
final class WholeApplication {
    private WholeApplication() {}

    static Draft remove(Planning planning, Intent.Remove remove) {
        String application = usable(planning, remove.application(), "/remove/application");
        var changes = new ChangeList("Deleting " + application);
        planning.read()
                .scan(
                        Keyspace.CONFIG,
                        Planning.range(application + "/"),
                        false,
                        (path, live) -> changes.add(new ConfigChange(path, Optional.empty())));
        return new Draft(
                changes.toList(),
                List.of(application + "/"),
                "Delete the application " + application,
                List.of(),
                new Draft.Origin.Edit());
    }

    static Draft rename(Planning planning, Intent.Rename rename, SecretCopies secrets) {
        String application = usable(planning, rename.application(), "/rename/application");
        String newName = usable(planning, rename.newName(), "/rename/to");
        if (!planning.isEmpty(application + "/") && !planning.isEmpty(newName + "/")) {
            throw RefusedChange.of(
                    Flaw.NAME_TAKEN, "The service " + newName + " already exists, so choose another name.");
        }
        List<PlanWarning> warnings = checkAmbiguities(planning, application);
        UnaryOperator<String> renamed = path -> newName + path.substring(application.length());
        var changes = new ChangeList("Renaming " + application);
        planning.read().scan(Keyspace.CONFIG, Planning.range(application + "/"), false, (path, live) -> {
            Bytes json = ConfigEntry.of(live).json();
            Bytes moved = LayerPath.split(path)
                    .map(LayerPath::layer)
                    .map(layer -> secrets.move(planning, json, layer, renamed.apply(layer)))
                    .orElse(json);
            changes.add(new ConfigChange(LayerEditor.keyOf(renamed.apply(path.toString())), Optional.of(moved)));
            return rename.keepsOld() || changes.add(new ConfigChange(path, Optional.empty()));
        });
        return new Draft(
                changes.toList().stream()
                        .sorted(Comparator.comparing(ConfigChange::path))
                        .toList(),
                List.of(application + "/", newName + "/"),
                (rename.keepsOld() ? "Copy " : "Rename ") + application + " to " + newName,
                warnings,
                new Draft.Origin.Edit());
    }

    /** Returns the name if the caller may read the application, and if no roll-out is changing it. */
    private static String usable(Planning planning, String name, String field) {
        if (name.equals(LayerNames.SHARED)) {
            throw RefusedChange.field(
                    field, "The name " + name + " is reserved for the layers that all services share.");
        }
        planning.context().require(Planning.toRead(name + "/"));
        // A roll-out that only adds entries would not conflict with the release, and would bring the application back.
        for (Rollout rollout : RolloutList.underWay(planning.read())) {
            if (rollout.paths().stream().anyMatch(Planning.range(name + "/")::contains)) {
                throw RefusedChange.of(
                        Flaw.IN_ROLLOUT,
                        "The roll-out " + rollout.id() + " is changing " + name + ". Wait for it to end, or abort it.");
            }
        }
        return name;
    }

    /** A copy writes all entries in one release, and so loses the order of their changes. */
    private static List<PlanWarning> checkAmbiguities(Planning planning, String application) {
        List<String> rivals = new ArrayList<>();
        ProposedLayers layers = planning.storedLayers();
        for (String prefix : ProposedLayers.list(planning.read(), Planning.range(application + "/"))) {
            Ambiguities.of(layers.stored(prefix)).stream().findFirst().ifPresent(sentence -> {
                throw RefusedChange.of(Flaw.PATH_CONFLICT, "The entries " + sentence + ".");
            });
            Ambiguities.ofVariables(layers.stored(prefix)).stream().findFirst().ifPresent(rivals::add);
        }
        return PlanWarning.about(PlanWarning.Type.OTHER_SPELLING, rivals, list -> list).stream()
                .toList();
    }
}
