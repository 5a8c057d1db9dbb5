package dev.parley.http.api.plan;

import dev.parley.coordination.secret.SealedText;
import dev.parley.http.api.caller.Caller;
import dev.parley.http.api.read.OpenRead;
import dev.parley.http.appconfig.LayerNames;
import dev.parley.http.plan.PlanWarning;
import dev.parley.http.plan.ResultChecks;
import dev.parley.store.access.AccessKind;
import dev.parley.store.command.ConfigCommand.ConfigChange;
import dev.parley.store.data.Key;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.MapView;
import dev.parley.store.view.ClusterState;
import dev.parley.store.view.References;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Says what going back to a revision does not achieve. Only entries have versions that a release can restore. */
final class RestoreWarnings {
    private static final int APPLICATIONS_MAX = 20;

    private RestoreWarnings() {}

    static List<PlanWarning> of(Planning planning, List<ConfigChange> changes, long revision) {
        List<PlanWarning> warnings = new ArrayList<>();
        PlanWarning.about(
                        PlanWarning.Type.EARLIER_SECRET,
                        changes.stream()
                                .filter(change -> change.json()
                                        .filter(SealedText::occursIn)
                                        .isPresent())
                                .map(ConfigChange::path)
                                .filter(planning::mayRead)
                                .map(Key::toString)
                                .toList(),
                        list -> "the secret of revision " + revision + " returns in " + list
                                + "; check that it is still valid")
                .ifPresent(warnings::add);
        Set<String> revived = new TreeSet<>();
        Set<String> shrunk = new TreeSet<>();
        ResultChecks.byLayer(changes).forEach((layer, ofLayer) -> {
            if (planning.caller().may(Planning.toRead(layer))) {
                (planning.isEmpty(layer) ? revived : shrunk).add(LayerNames.applicationOf(layer));
            }
        });
        revived.stream()
                .limit(APPLICATIONS_MAX)
                .forEach(application -> warnings.addAll(notRestored(planning, application, revision)));
        PlanWarning.about(
                        PlanWarning.Type.NOT_RESTORED,
                        revived.stream().skip(APPLICATIONS_MAX).toList(),
                        list -> "only entries are restored; check the schemas, protections and roles of " + list)
                .ifPresent(warnings::add);
        Set<Key> deleted = changes.stream()
                .filter(change -> change.json().isEmpty())
                .map(ConfigChange::path)
                .collect(Collectors.toSet());
        shrunk.stream()
                .filter(application -> losesAllEntries(planning, application, deleted))
                .limit(APPLICATIONS_MAX)
                .forEach(application -> leftBehind(planning, application).ifPresent(warnings::add));
        return warnings;
    }

    private static List<PlanWarning> notRestored(Planning planning, String application, long revision) {
        MapView view = planning.read().view();
        if (revision < ClusterState.compactionRevision(view)) {
            return List.of(new PlanWarning(
                    PlanWarning.Type.NOT_RESTORED,
                    "only the entries of " + application + " are restored; check its schemas, protections, roles and"
                            + " users, whose history no longer reaches back to revision " + revision));
        }
        Set<References.Reference> lost = new LinkedHashSet<>(References.toApplication(view, revision, application));
        References.toApplication(view, planning.read().revision(), application).forEach(lost::remove);
        return lost.stream()
                .collect(Collectors.groupingBy(References.Reference::kind, TreeMap::new, Collectors.toList()))
                .values()
                .stream()
                .flatMap(ofKind -> PlanWarning.about(
                        PlanWarning.Type.NOT_RESTORED,
                        names(planning, ofKind),
                        list -> application + " does not get back " + list + "; only entries are restored")
                        .stream())
                .toList();
    }

    private static boolean losesAllEntries(Planning planning, String application, Set<Key> deleted) {
        List<Key> kept = new ArrayList<>(1);
        planning.read()
                .scan(
                        Keyspace.CONFIG,
                        Planning.range(application + "/"),
                        false,
                        (path, live) -> deleted.contains(path) || !kept.add(path));
        return kept.isEmpty() && planning.caller().may(Planning.toRead(application + "/"));
    }

    private static Optional<PlanWarning> leftBehind(Planning planning, String application) {
        OpenRead read = planning.read();
        return PlanWarning.about(
                PlanWarning.Type.LEFT_BEHIND,
                names(planning, References.toApplication(read.view(), read.revision(), application)),
                list -> application + " has no entries afterwards, but keeps " + list);
    }

    private static List<String> names(Planning planning, Collection<References.Reference> references) {
        return references.stream()
                .map(reference -> name(planning.caller(), reference))
                .distinct()
                .toList();
    }

    private static String name(Caller caller, References.Reference reference) {
        String name = reference.name();
        String prefix = caller.may(Planning.toRead(name)) ? name : "a prefix that you may not read";
        boolean seesAccess = caller.sees(AccessKind.ACCESS, name);
        return switch (reference.kind()) {
            case SCHEMA -> "the schema of " + prefix;
            case PROTECTION -> "the protection of " + prefix;
            case FREEZE -> "the freeze of " + prefix;
            case ROLE -> seesAccess ? "the permissions of the role " + name : "the permissions of its roles";
            case USER -> seesAccess ? "the access of the user " + name : "the access of its users";
        };
    }
}
