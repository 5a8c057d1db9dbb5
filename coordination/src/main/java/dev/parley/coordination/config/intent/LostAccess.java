package dev.parley.coordination.config.intent;

import dev.parley.coordination.config.edit.PlanWarning;
import dev.parley.coordination.config.layer.LayerNames;
import dev.parley.coordination.config.read.HistoryRedactor;
import dev.parley.coordination.config.read.StateSnapshot;
import dev.parley.store.access.AccessKind;
import dev.parley.store.access.Need;
import dev.parley.store.access.Rights;
import dev.parley.store.command.ConfigCommand.ConfigChange;
import dev.parley.store.data.LayerPath;
import dev.parley.store.view.Access;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the users whom a reviewed rename would lock out. Roles are not part of a review, and {@code parley service rename} can update them
 * only if the review's author may manage access.
 */
final class LostAccess {
    private LostAccess() {}

    static Optional<PlanWarning> warning(Planning planning, List<ConfigChange> changes) {
        List<LayerPath> deleted = new ArrayList<>();
        List<LayerPath> written = new ArrayList<>();
        changes.forEach(
                change -> LayerPath.of(change.path()).ifPresent((change.json().isEmpty() ? deleted : written)::add));
        if (!isRename(deleted, written)) {
            return Optional.empty();
        }
        String oldName = deleted.getFirst().application();
        String newName = written.getFirst().application();
        Set<String> profiles = deleted.stream().map(LayerPath::profile).collect(Collectors.toSet());
        StateSnapshot read = planning.read();
        List<String> users = Access.users(read.view(), read.revision()).stream()
                .map(Access.User::name)
                .filter(user -> {
                    Rights rights = Access.rights(read.view(), user, read.revision());
                    return profiles.stream()
                            .anyMatch(profile -> losesAccess(
                                    rights, LayerNames.prefix(oldName, profile), LayerNames.prefix(newName, profile)));
                })
                .map(user -> planning.context().sees(AccessKind.ACCESS, user) ? "the user " + user : "some users")
                .distinct()
                .toList();
        return PlanWarning.about(
                PlanWarning.Type.LOSES_ACCESS,
                users,
                list -> list + " may read " + oldName + " but not " + newName
                        + ", and will get 403 until an administrator"
                        + " updates the roles by running \"parley service rename " + oldName + " " + newName
                        + "\" after the change");
    }

    private static boolean isRename(List<LayerPath> deleted, List<LayerPath> written) {
        return !written.isEmpty()
                && deleted.stream().map(LayerPath::application).distinct().count() == 1
                && deleted.stream()
                        .map(path -> new LayerPath(written.getFirst().application(), path.profile(), path.entry()))
                        .allMatch(Set.copyOf(written)::contains);
    }

    private static boolean losesAccess(Rights rights, String oldLayer, String newLayer) {
        return Stream.<Function<String, Need>>of(Planning::toRead, HistoryRedactor::toOpen)
                .anyMatch(need -> rights.missing(need.apply(oldLayer)).isEmpty()
                        && !rights.missing(need.apply(newLayer)).isEmpty());
    }
}
