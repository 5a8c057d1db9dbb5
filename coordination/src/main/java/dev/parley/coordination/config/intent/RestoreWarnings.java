package dev.parley.coordination.config.intent;

import com.google.common.collect.Iterables;
import dev.parley.coordination.config.change.ChangeContext;
import dev.parley.coordination.config.change.PastConfig;
import dev.parley.coordination.config.change.RefusedChange;
import dev.parley.coordination.config.edit.PlanWarning;
import dev.parley.coordination.config.edit.ResultChecks;
import dev.parley.coordination.config.layer.LayerNames;
import dev.parley.coordination.config.read.StateSnapshot;
import dev.parley.coordination.secret.SealedText;
import dev.parley.store.access.AccessKind;
import dev.parley.store.access.Need;
import dev.parley.store.access.Verb;
import dev.parley.store.command.ConfigCommand.ConfigChange;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.MapView;
import dev.parley.store.view.ApplicationSchemas;
import dev.parley.store.view.ClusterState;
import dev.parley.store.view.References;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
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
        Map<String, Long> revived = new TreeMap<>();
        Set<String> shrunk = new TreeSet<>();
        ResultChecks.byLayer(changes).forEach((layer, ofLayer) -> {
            if (!planning.context().may(Planning.toRead(layer))) {
                return;
            }
            String application = LayerNames.applicationOf(layer);
            if (planning.isEmpty(layer)) {
                revived.merge(application, lastExistence(planning, ofLayer, revision), Math::max);
            } else {
                shrunk.add(application);
            }
        });
        for (Map.Entry<String, Long> each : Iterables.limit(revived.entrySet(), APPLICATIONS_MAX)) {
            List<Long> earlier = List.of(revision, each.getValue());
            missingEntries(planning, changes, each.getKey(), earlier).ifPresent(warnings::add);
            warnings.addAll(notRestored(planning, each.getKey(), earlier));
        }
        PlanWarning.about(
                        PlanWarning.Type.NOT_RESTORED,
                        revived.keySet().stream().skip(APPLICATIONS_MAX).toList(),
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

    /** The revision before the entries were deleted. By then, the application may have had a schema that the restored revision lacks. */
    private static long lastExistence(Planning planning, List<ConfigChange> restored, long revision) {
        StateSnapshot read = planning.read();
        return restored.stream()
                .flatMap(change -> read.view().at(Keyspace.CONFIG, change.path(), read.revision()).stream())
                .mapToLong(tombstone -> tombstone.modRevision() - 1)
                .reduce(revision, Math::max);
    }

    /** An environment depends on its application's schema and base layer, which lie outside of a rollback of that environment. */
    private static Optional<PlanWarning> missingEntries(
            Planning planning, List<ConfigChange> changes, String application, List<Long> earlier) {
        String base = LayerNames.prefix(application, LayerNames.BASE);
        Key schema = ApplicationSchemas.pathOf(application);
        List<String> missing = new ArrayList<>();
        lostSince(planning, changes, KeyRange.single(schema), earlier)
                .ifPresent(
                        revision -> missing.add("its schema (roll back " + schema + " to revision " + revision + ")"));
        lostSince(planning, changes, Planning.range(base), earlier)
                .ifPresent(revision ->
                        missing.add("its base layer (roll back " + base + " to revision " + revision + ")"));
        return PlanWarning.about(
                PlanWarning.Type.PARTLY_RESTORED, missing, list -> application + " does not get back " + list);
    }

    /** The first of the earlier revisions at which the range had entries, if it is empty now and stays so. */
    private static Optional<Long> lostSince(
            Planning planning, List<ConfigChange> changes, KeyRange range, List<Long> earlier) {
        if (!planning.context().may(Need.of(Verb.READ, AccessKind.CONFIG, range))
                || changes.stream().anyMatch(change -> range.contains(change.path()))
                || hasEntries(planning, range, planning.read().revision())) {
            return Optional.empty();
        }
        return earlier.stream()
                .filter(revision -> hasEntries(planning, range, revision))
                .findFirst();
    }

    private static boolean hasEntries(Planning planning, KeyRange range, long revision) {
        try {
            return PastConfig.at(planning.read(), "/revision", revision, past -> {
                List<Key> first = new ArrayList<>(1);
                past.scan(Keyspace.CONFIG, range, false, (path, live) -> !first.add(path));
                return !first.isEmpty();
            });
        } catch (RefusedChange compacted) {
            return false; // notRestored reports the missing history, which must not prevent the rollback
        }
    }

    private static List<PlanWarning> notRestored(Planning planning, String application, List<Long> earlier) {
        long revision = earlier.getFirst();
        MapView view = planning.read().view();
        if (revision < ClusterState.compactionRevision(view)) {
            return List.of(new PlanWarning(
                    PlanWarning.Type.NOT_RESTORED,
                    "only the entries of " + application + " are restored; check its schemas, protections, roles and"
                            + " users, whose history no longer reaches back to revision " + revision));
        }
        Set<References.Reference> lost = new LinkedHashSet<>();
        earlier.forEach(each -> lost.addAll(References.toApplication(view, each, application)));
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
        return kept.isEmpty() && planning.context().may(Planning.toRead(application + "/"));
    }

    private static Optional<PlanWarning> leftBehind(Planning planning, String application) {
        StateSnapshot read = planning.read();
        return PlanWarning.about(
                PlanWarning.Type.LEFT_BEHIND,
                names(planning, References.toApplication(read.view(), read.revision(), application)),
                list -> application + " has no entries afterwards, but keeps " + list);
    }

    private static List<String> names(Planning planning, Collection<References.Reference> references) {
        return references.stream()
                .map(reference -> name(planning.context(), reference))
                .distinct()
                .toList();
    }

    private static String name(ChangeContext context, References.Reference reference) {
        String name = reference.name();
        String prefix = context.may(Planning.toRead(name)) ? name : "a prefix that you may not read";
        boolean seesAccess = context.sees(AccessKind.ACCESS, name);
        return switch (reference.kind()) {
            case SCHEMA -> "the schema of " + prefix;
            case PROTECTION -> "the protection of " + prefix;
            case FREEZE -> "the freeze of " + prefix;
            case ROLE -> seesAccess ? "the permissions of the role " + name : "the permissions of its roles";
            case USER -> seesAccess ? "the access of the user " + name : "the access of its users";
        };
    }
}
