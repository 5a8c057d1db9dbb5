package dev.parley.store.view;

import dev.parley.store.command.ConfigCommand.ConfigChange;
import dev.parley.store.command.Outcome;
import dev.parley.store.data.BinaryReader;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.MapView;
import dev.parley.store.data.ProfilePaths;
import dev.parley.store.data.StateMap;
import dev.parley.store.data.SystemKeys;
import dev.parley.store.rollout.Target;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Keeps two changes that are each valid from committing an invalid application together.
 *
 * <p>The schema of a whole application is the configuration entry {@code <application>/_schema}. The proposing node checks the merged layers
 * against it at some revision. The state machine knows no JSON, so it only ensures that nothing which that check has read changes before the
 * commit. For this purpose it records the revision of each application's last change. The start of a roll-out counts as a change, and its
 * revert does not, because a check covers both the old and the new values of a running roll-out.
 *
 * <p>The effect of a review is kept true in the same way. It depends on the stable values, so from format level 13 on a roll-out that
 * finishes counts as a change too.
 */
public final class ApplicationSchemas {
    /** The application whose layers every application inherits. */
    public static final String SHARED = Target.SHARED;

    /** The proposing node responds to this refusal by checking and proposing again. */
    public static final Outcome.Superseded CHECK_OUTDATED =
            new Outcome.Superseded("the layers of an application changed while they were checked against its schema");

    private static final String SUFFIX = "/" + ProfilePaths.SCHEMA;
    private static final Pattern IN_APPLICATION =
            Pattern.compile("([A-Za-z0-9][A-Za-z0-9._-]{0,127})/(?:_schema\\z|[^/]+/)");

    private ApplicationSchemas() {}

    public static Key pathOf(String application) {
        return Key.of(application + SUFFIX);
    }

    /** The application whose schema is stored at the path; empty for any other path. */
    public static Optional<String> describedBy(Key path) {
        return applicationOf(path).filter(application -> path.equals(pathOf(application)));
    }

    /** The application to whose layers or schema the path belongs. */
    public static Optional<String> applicationOf(Key path) {
        Matcher matcher = IN_APPLICATION.matcher(path.toString());
        return matcher.lookingAt() ? Optional.of(matcher.group(1)) : Optional.empty();
    }

    /** The applications whose own layers or schemas are among the changes, sorted. */
    public static Set<String> touchedBy(List<ConfigChange> changes) {
        Set<String> applications = new TreeSet<>();
        changes.forEach(change -> applicationOf(change.path()).ifPresent(applications::add));
        return applications;
    }

    /** The applications whose schemas are among the changes. */
    public static List<String> redefinedBy(List<ConfigChange> changes) {
        return changes.stream()
                .flatMap(change -> describedBy(change.path()).stream())
                .toList();
    }

    /** The applications that must be checked before the changes are proposed, sorted. */
    public static Set<String> toCheck(MapView view, List<ConfigChange> changes) {
        Set<String> touched = touchedBy(changes);
        Set<String> applications = new TreeSet<>(redefinedBy(changes));
        if (touched.contains(SHARED)) {
            view.cells(SystemKeys.APPLICATION_SCHEMAS, (name, application) -> {
                applications.add(application.utf8());
                return true;
            });
        } else {
            touched.stream()
                    .filter(application ->
                            view.cell(SystemKeys.applicationSchema(application)).isPresent())
                    .forEach(applications::add);
        }
        return applications;
    }

    /** Whether the changes need a check, and a check at this revision says nothing about the present state. */
    public static boolean isOutdated(MapView view, List<ConfigChange> changes, long checkedRevision) {
        return toCheck(view, changes).stream().anyMatch(application -> hasChanged(view, application, checkedRevision));
    }

    /** Whether a layer that the application reads has changed after the revision. */
    public static boolean hasChanged(MapView view, String application, long revision) {
        return Math.max(lastChange(view, SHARED), lastChange(view, application)) > revision;
    }

    /** Whether any application that reads a layer of the changes has changed after the revision, whether or not it has a schema. */
    public static boolean haveReadersChanged(MapView view, List<ConfigChange> changes, long revision) {
        Set<String> touched = touchedBy(changes);
        if (!touched.contains(SHARED)) {
            return touched.stream().anyMatch(application -> hasChanged(view, application, revision));
        }
        boolean[] isChanged = {false};
        view.cells(SystemKeys.applicationChange(""), (name, content) -> {
            isChanged[0] = new BinaryReader(content).i64() > revision;
            return !isChanged[0];
        });
        return isChanged[0];
    }

    /** The applications that have changed after the revision. */
    public static List<String> changedAfter(MapView view, long revision) {
        Bytes prefix = SystemKeys.applicationChange("");
        List<String> applications = new ArrayList<>();
        view.cells(prefix, (name, content) -> {
            if (new BinaryReader(content).i64() > revision) {
                applications.add(name.utf8().substring(prefix.utf8().length()));
            }
            return true;
        });
        return applications;
    }

    /** Records that a roll-out of the paths has finished. */
    public static void recordFinish(StateMap map, List<Key> paths, long revision) {
        paths.stream()
                .flatMap(path -> applicationOf(path).stream())
                .distinct()
                .forEach(application -> SystemKeys.putNumber(map, SystemKeys.applicationChange(application), revision));
    }

    private static long lastChange(MapView view, String application) {
        return SystemKeys.number(view, SystemKeys.applicationChange(application), 0);
    }

    /**
     * Records a commit. An entry that was named {@code _schema} before this format level is not recorded, and so remains an ordinary value.
     *
     * @param staged whether the changes begin a roll-out, during which a deleted schema still applies
     */
    public static void recordCommit(StateMap map, List<ConfigChange> changes, boolean staged, long revision) {
        touchedBy(changes)
                .forEach(application -> SystemKeys.putNumber(map, SystemKeys.applicationChange(application), revision));
        for (ConfigChange change : changes) {
            describedBy(change.path()).ifPresent(application -> {
                if (change.json().isPresent()) {
                    map.putCell(SystemKeys.applicationSchema(application), Bytes.utf8(application));
                } else if (!staged) {
                    map.removeCell(SystemKeys.applicationSchema(application));
                }
            });
        }
    }
}
