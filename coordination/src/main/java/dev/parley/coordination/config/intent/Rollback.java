package dev.parley.coordination.config.intent;

import dev.parley.coordination.config.change.ChangeContext;
import dev.parley.coordination.config.change.PastConfig;
import dev.parley.coordination.config.edit.PlanWarning;
import dev.parley.coordination.config.edit.ResultChecks;
import dev.parley.store.access.AccessKind;
import dev.parley.store.access.Need;
import dev.parley.store.access.Verb;
import dev.parley.store.command.ConfigCommand.ConfigChange;
import dev.parley.store.command.ConfigScope;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.LayerPath;
import dev.parley.store.data.MapView;
import dev.parley.store.data.TypedPrefix;
import dev.parley.store.view.ConfigEntry;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Gives a path or a prefix the values of an earlier revision.
 *
 * @param isLiteral whether to accept a target that looks like a {@linkplain TypedPrefix slip}
 */
public record Rollback(ConfigScope target, long revision, boolean isLiteral) implements Intent {
    /** The path or the prefix. */
    public String scope() {
        return target.text().utf8();
    }

    KeyRange range() {
        return target.range();
    }

    /** Whoever can read the range may learn which paths differ, and so needs to write only those, as in any release. */
    void requirePermission(ChangeContext context) {
        if (!context.may(Need.of(Verb.READ, AccessKind.CONFIG, range()))) {
            context.require(Need.of(Verb.WRITE, AccessKind.CONFIG, range()));
        }
    }

    /** Whether {@link #requireMeant} can refuse the target, so that a snapshot is worth its cost. */
    boolean isDoubtful() {
        var typed = new TypedPrefix(scope());
        return !isLiteral && (target.isPrefix() ? typed.isDoubtful() : typed.endsWithStar());
    }

    /**
     * Refuses a target that selects other paths than were meant, now or at the revision. A caller who may not read them is not told.
     *
     * @param pointer to the rollback in its request
     */
    void requireMeant(Planning planning, String pointer) {
        if (!isDoubtful() || !planning.context().may(Need.of(Verb.READ, AccessKind.CONFIG, range()))) {
            return;
        }
        var typed = new TypedPrefix(scope());
        Set<String> names = new HashSet<>();
        MapView.Visitor collect = (path, live) -> {
            names.add(typed.upToNextSlash(path.toString()));
            return true;
        };
        planning.read().scan(Keyspace.CONFIG, range(), false, collect);
        PastConfig.at(planning.read(), "/revision", revision, past -> {
            past.scan(Keyspace.CONFIG, range(), false, collect);
            return names;
        });
        planning.requireMeant(typed, pointer + (target.isPrefix() ? "/prefix" : "/path"), names);
    }

    Draft draft(Planning planning) {
        planning.context().require(Need.of(Verb.READ, AccessKind.CONFIG, range()));
        requireMeant(planning, "/rollback");
        List<ConfigChange> changes = changes(planning);
        return new Draft(
                changes,
                planning.context().may(Planning.toRead(scope())) ? List.of(scope()) : List.of(),
                "Roll back to revision " + revision,
                Stream.concat(
                                warnings(planning, changes).stream(),
                                restoration(planning, changes, false).tieWarnings().stream())
                        .toList(),
                new Draft.Origin.Restore(revision, Optional.of(range())));
    }

    /** Does not mention the ties that {@link RollbackTies} resolves. */
    List<PlanWarning> warnings(Planning planning, List<ConfigChange> changes) {
        return Stream.concat(
                        valueWarnings(planning, changes).stream(),
                        restoration(planning, changes, false).reachWarnings().stream())
                .toList();
    }

    /** Once the values are restored, the changes that make the revision's spellings win. They override no change that was made meanwhile. */
    List<ConfigChange> winners(Planning planning) {
        return restoration(planning, List.of(), true).rewrites();
    }

    private WinnerRestoration restoration(Planning planning, List<ConfigChange> changes, boolean keepsLaterChanges) {
        Set<String> layers = new TreeSet<>(ResultChecks.byLayer(changes).keySet());
        planning.read().scan(Keyspace.CONFIG, range(), false, (path, live) -> {
            // If the scope is only a part of a layer, the newer rival may lie outside of it.
            LayerPath.of(path)
                    .map(LayerPath::layer)
                    .filter(layer -> live.modRevision() > revision || layer.length() < scope().length())
                    .ifPresent(layers::add);
            return true;
        });
        return PastConfig.at(planning.read(), "/revision", revision, past -> new WinnerRestoration(
                        planning, past, range(), keepsLaterChanges)
                .examine(layers, changes, range()::contains));
    }

    /** A mistyped path changes nothing, and in an incident that must not pass for a repair. */
    private List<PlanWarning> valueWarnings(Planning planning, List<ConfigChange> changes) {
        if (!changes.isEmpty() || !planning.context().may(Planning.toRead(scope()))) {
            return RestoreWarnings.of(planning, changes, revision);
        }
        if (range().onlyKey().isPresent() && !planning.isEmpty(scope() + "/")) {
            return List.of(new PlanWarning(
                    PlanWarning.Type.MISSING_SLASH,
                    scope() + " is not an entry; to roll back the entries below it, use the prefix " + scope() + "/"));
        }
        boolean isUnknown = range().onlyKey()
                .map(path -> planning.current(path).isEmpty())
                .orElseGet(() -> planning.isEmpty(scope()));
        return isUnknown && rollouts(planning).aborted().isEmpty()
                ? List.of(new PlanWarning(
                        PlanWarning.Type.UNKNOWN_PATH,
                        "nothing is stored at \"" + scope() + "\", now or at revision " + revision
                                + "; check its spelling"))
                : List.of();
    }

    RolloutList rollouts(Planning planning) {
        return RolloutList.of(planning, List.of(scope()), Optional.of(range()));
    }

    /** The caller's permissions for the range are not checked. */
    List<ConfigChange> changes(Planning planning) {
        var redactor = planning.context().redactor();
        var changes = new ChangeList("The rollback of \"" + scope() + "\"");
        return PastConfig.at(planning.read(), "/revision", revision, past -> {
            past.scan(Keyspace.CONFIG, range(), false, (path, live) -> {
                boolean isUnchanged = planning.current(path)
                        .equals(Optional.of(ConfigEntry.of(live).json()));
                return isUnchanged || changes.add(planning.restoration(past, path, redactor));
            });
            planning.read()
                    .scan(
                            Keyspace.CONFIG,
                            range(),
                            false,
                            (path, live) -> past.get(Keyspace.CONFIG, path).isPresent()
                                    || changes.add(new ConfigChange(path, Optional.empty())));
            restoration(planning, changes.toList(), false).rewrites().forEach(changes::add);
            return changes.toList();
        });
    }
}
