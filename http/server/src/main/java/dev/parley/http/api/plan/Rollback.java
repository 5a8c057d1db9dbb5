package dev.parley.http.api.plan;

import dev.parley.coordination.config.edit.PlanWarning;
import dev.parley.coordination.config.edit.ResultChecks;
import dev.parley.http.api.config.ConfigReads;
import dev.parley.http.api.secret.HistoryRedactor;
import dev.parley.http.message.JsonObject;
import dev.parley.http.message.Numbers;
import dev.parley.http.message.PathKeys;
import dev.parley.http.message.Problem;
import dev.parley.store.access.AccessKind;
import dev.parley.store.access.Need;
import dev.parley.store.access.Verb;
import dev.parley.store.command.ConfigCommand.ConfigChange;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.LayerPath;
import dev.parley.store.view.ConfigEntry;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** @param scope a path, or a prefix if {@code range} is one */
record Rollback(String scope, KeyRange range, long revision) {
    static final List<String> FIELDS = List.of("path", "prefix", "revision");

    /** @param body whose unknown fields the caller has refused */
    static Rollback read(JsonObject body) {
        if (body.has("path") == body.has("prefix")) {
            throw Problem.field(body.pointer("path"), "Specify either path or prefix, but not both.");
        }
        String scope = body.requiredText(body.has("path") ? "path" : "prefix");
        KeyRange range = body.has("path")
                ? KeyRange.single(PathKeys.ofField(body.pointer("path"), scope))
                : KeyRange.prefix(PathKeys.prefixOfField(body.pointer("prefix"), scope));
        long revision = body.number("revision", 1, Numbers.MAX).orElseThrow(() -> body.missing("revision"));
        return new Rollback(scope, range, revision);
    }

    Draft draft(Planning planning) {
        planning.caller().require(Need.of(Verb.READ, AccessKind.CONFIG, range));
        List<ConfigChange> changes = changes(planning);
        return new Draft(
                changes,
                planning.caller().may(Planning.toRead(scope)) ? List.of(scope) : List.of(),
                "Roll back to revision " + revision,
                Stream.concat(
                                warnings(planning, changes).stream(),
                                restoration(planning, changes, false).tieWarnings().stream())
                        .toList(),
                new Draft.Origin.Restore(revision, Optional.of(range)));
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
        planning.read().scan(Keyspace.CONFIG, range, false, (path, live) -> {
            // If the scope is only a part of a layer, the newer rival may lie outside of it.
            LayerPath.of(path)
                    .map(LayerPath::layer)
                    .filter(layer -> live.modRevision() > revision || layer.length() < scope.length())
                    .ifPresent(layers::add);
            return true;
        });
        return ConfigReads.at(planning.read(), "/revision", revision, past -> new WinnerRestoration(
                        planning, past, range, keepsLaterChanges)
                .examine(layers, changes, range::contains));
    }

    /** A mistyped path changes nothing, and in an incident that must not pass for a repair. */
    private List<PlanWarning> valueWarnings(Planning planning, List<ConfigChange> changes) {
        if (!changes.isEmpty() || !planning.caller().may(Planning.toRead(scope))) {
            return RestoreWarnings.of(planning, changes, revision);
        }
        if (range.onlyKey().isPresent() && !planning.isEmpty(scope + "/")) {
            return List.of(new PlanWarning(
                    PlanWarning.Type.MISSING_SLASH,
                    scope + " is not an entry; to roll back the entries below it, use the prefix " + scope + "/"));
        }
        boolean isUnknown =
                range.onlyKey().map(path -> planning.current(path).isEmpty()).orElseGet(() -> planning.isEmpty(scope));
        return isUnknown && rollouts(planning).aborted().isEmpty()
                ? List.of(new PlanWarning(
                        PlanWarning.Type.UNKNOWN_PATH,
                        "nothing is stored at \"" + scope + "\", now or at revision " + revision
                                + "; check its spelling"))
                : List.of();
    }

    RolloutList rollouts(Planning planning) {
        return RolloutList.of(planning, List.of(scope), Optional.of(range));
    }

    /** The caller's permissions for the range are not checked. */
    List<ConfigChange> changes(Planning planning) {
        var redactor = new HistoryRedactor(planning.caller());
        var changes = new ChangeList("The rollback of \"" + scope + "\"");
        return ConfigReads.at(planning.read(), "/revision", revision, past -> {
            past.scan(Keyspace.CONFIG, range, false, (path, live) -> {
                boolean isUnchanged = planning.current(path)
                        .equals(Optional.of(ConfigEntry.of(live).json()));
                return isUnchanged || changes.add(planning.restoration(past, path, redactor));
            });
            planning.read()
                    .scan(
                            Keyspace.CONFIG,
                            range,
                            false,
                            (path, live) -> past.get(Keyspace.CONFIG, path).isPresent()
                                    || changes.add(new ConfigChange(path, Optional.empty())));
            restoration(planning, changes.toList(), false).rewrites().forEach(changes::add);
            return changes.toList();
        });
    }
}
