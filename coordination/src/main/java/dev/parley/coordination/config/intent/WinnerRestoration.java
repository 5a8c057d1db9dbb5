package dev.parley.coordination.config.intent;

import dev.parley.coordination.config.change.ProposedLayers;
import dev.parley.coordination.config.edit.EntryOrder;
import dev.parley.coordination.config.edit.PlanWarning;
import dev.parley.coordination.config.edit.ResultChecks;
import dev.parley.coordination.config.layer.ConfigLayer;
import dev.parley.coordination.config.layer.JsonEquality;
import dev.parley.coordination.config.layer.Precedence;
import dev.parley.coordination.config.layer.UnrepresentableConfig;
import dev.parley.coordination.config.read.StateSnapshot;
import dev.parley.store.access.AccessKind;
import dev.parley.store.access.Need;
import dev.parley.store.access.Verb;
import dev.parley.store.command.ConfigCommand.ConfigChange;
import dev.parley.store.config.ArchivedConfig;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.Version;
import dev.parley.store.view.ConfigEntry;
import dev.parley.store.view.Rollouts;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * Makes the spellings win again that won at an earlier revision. Restoring the values is not enough, because the entry that was changed last
 * wins. Not thread-safe.
 */
final class WinnerRestoration {
    private final Planning planning;
    private final StateSnapshot past;
    private final KeyRange range;
    private final boolean keepsLaterChanges;
    private final List<ConfigChange> rewrites = new ArrayList<>();
    private final Set<String> tied = new TreeSet<>();
    private final Set<String> outOfReach = new TreeSet<>();

    /**
     * @param range outside of which nothing is written
     * @param keepsLaterChanges whether an entry that keeps a newer value should win over the restored ones
     */
    WinnerRestoration(Planning planning, StateSnapshot past, KeyRange range, boolean keepsLaterChanges) {
        this.planning = planning;
        this.past = planning.context().redactor().redact(past);
        this.range = range;
        this.keepsLaterChanges = keepsLaterChanges;
    }

    /**
     * @param changes that restore the values
     * @param isSubject selects the entries whose wins and losses are restored
     */
    WinnerRestoration examine(Collection<String> layers, List<ConfigChange> changes, Predicate<Key> isSubject) {
        Map<String, List<ConfigChange>> byLayer = ResultChecks.byLayer(changes);
        for (String prefix : layers) {
            try {
                examineLayer(prefix, byLayer.getOrDefault(prefix, List.of()), isSubject);
            } catch (UnrepresentableConfig tooLarge) {
                // The changes may be what makes the layer readable again.
            }
        }
        return this;
    }

    private void examineLayer(String prefix, List<ConfigChange> changes, Predicate<Key> isSubject) {
        // Whether two entries are rivals depends on their values, so hidden ones would let the caller test guesses.
        ConfigLayer stored = planning.storedLayers()
                .stored(prefix)
                .only(entry -> isSubject.test(Key.of(prefix + entry)) || planning.mayRead(Key.of(prefix + entry)));
        Map<String, Bytes> entries = new LinkedHashMap<>(stored.entries());
        Set<String> written = new HashSet<>();
        for (ConfigChange change : changes) {
            String entry = stored.entryOf(change.path());
            written.add(entry);
            change.json().ifPresentOrElse(json -> entries.put(entry, json), () -> entries.remove(entry));
        }
        var layer = new ConfigLayer(prefix, entries);
        Predicate<String> isRestored = entry -> written.contains(entry) || hasPastValue(Key.of(prefix + entry));
        Predicate<String> mayRewrite = entry -> isRestored.test(entry) && mayWrite(Key.of(prefix + entry));
        long heap = ProposedLayers.heapToMerge(List.of(layer));
        planning.context().reserve(heap);
        try {
            EntryOrder order = EntryOrder.restore(
                    layer,
                    written,
                    entry -> wantedAge(Key.of(prefix + entry), isRestored.test(entry)),
                    pair -> isSubject.test(Key.of(pair.winner().path()))
                            || isSubject.test(Key.of(pair.loser().path())),
                    mayRewrite);
            order.rewritten().stream()
                    .map(entry -> Key.of(prefix + entry))
                    .sorted()
                    .forEach(path -> rewrites.add(new ConfigChange(path, Planning.valueAt(past, path))));
            order.unmet().stream()
                    .map(Precedence::winner)
                    .forEach(winner -> (mayRewrite.test(winner.entry()) ? tied : outOfReach).add(winner.path()));
        } finally {
            planning.context().release(heap);
        }
    }

    private long wantedAge(Key path, boolean isRestored) {
        Optional<Version.Live> version =
                keepsLaterChanges && !isRestored ? planning.read().get(Keyspace.CONFIG, path) : pastVersion(path);
        return version.map(Version.Live::modRevision).orElse(0L);
    }

    private boolean hasPastValue(Key path) {
        return pastVersion(path)
                .flatMap(live -> planning.current(path)
                        .filter(json ->
                                JsonEquality.same(json, ConfigEntry.of(live).json())))
                .isPresent();
    }

    private Optional<Version.Live> pastVersion(Key path) {
        try {
            return past.get(Keyspace.CONFIG, path);
        } catch (ArchivedConfig.VersionGone gone) {
            // A neighbour with a shorter history must not prevent the rollback.
            return Optional.empty();
        }
    }

    private boolean mayWrite(Key path) {
        StateSnapshot read = planning.read();
        return range.contains(path)
                && planning.context().may(Need.of(Verb.WRITE, AccessKind.CONFIG, path))
                && Rollouts.trail(read.view(), path, read.revision()).running().isEmpty();
    }

    /** The changes to add to the release. They alter no value. */
    List<ConfigChange> rewrites() {
        return rewrites;
    }

    /** Names the winners that the release writes together with a rival whose path comes later. */
    List<PlanWarning> tieWarnings() {
        return warnings(
                tied,
                list -> list + " needs a second release to win over its other spelling again. An immediate"
                        + " parley config rollback makes that release itself; otherwise, repeat this change");
    }

    List<PlanWarning> reachWarnings() {
        return warnings(
                outOfReach,
                list -> "the release does not make " + list
                        + " win over its other spelling again; set the entry again to make it win");
    }

    private List<PlanWarning> warnings(Set<String> winners, UnaryOperator<String> sentence) {
        return PlanWarning.about(
                        PlanWarning.Type.PARTLY_RESTORED,
                        winners.stream()
                                .filter(path -> planning.mayRead(Key.of(path)))
                                .toList(),
                        sentence)
                .stream()
                .toList();
    }
}
