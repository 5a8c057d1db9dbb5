package dev.parley.coordination.config.intent;

import com.google.common.base.Strings;
import dev.parley.coordination.config.change.ChangeRefusal;
import dev.parley.coordination.config.change.PastConfig;
import dev.parley.coordination.config.change.RefusedChange;
import dev.parley.coordination.config.edit.PlanWarning;
import dev.parley.coordination.config.layer.JsonEquality;
import dev.parley.coordination.config.layer.KeyOrder;
import dev.parley.coordination.config.read.StateSnapshot;
import dev.parley.coordination.json.StrictJson;
import dev.parley.store.command.ConfigCommand.ConfigChange;
import dev.parley.store.config.ArchivedHistory;
import dev.parley.store.config.ConfigHistoryItem;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.LayerPath;
import dev.parley.store.data.Limits;
import dev.parley.store.data.TypedPrefix;
import dev.parley.store.view.ClusterState;
import dev.parley.store.view.Rollout;
import dev.parley.store.view.Rollouts;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Reverts the readable entries of one release below a prefix, and keeps all later changes.
 *
 * @param isLiteral whether to accept a prefix that looks like a {@linkplain TypedPrefix slip}
 */
public record Undo(long revision, String prefix, boolean isLiteral) implements Intent {

    Draft draft(Planning planning) {
        List<Key> paths = releasedPaths(planning);
        var typed = new TypedPrefix(prefix);
        if (typed.isDoubtful() && !isLiteral) {
            planning.requireMeant(
                    typed, "/undo/prefix", paths.stream().map(Key::toString).toList());
        }
        var redactor = planning.context().redactor();
        var list = new ChangeList("Undoing revision " + revision);
        PastConfig.at(
                planning.read(),
                "/revision",
                revision,
                after -> PastConfig.at(planning.read(), "/revision", revision - 1, before -> {
                    for (Key path : paths) {
                        Optional<Bytes> current = planning.current(path);
                        Optional<Bytes> released = Planning.valueAt(after, path);
                        Optional<Bytes> earlier = Planning.valueAt(before, path);
                        // Every release that adds a name rewrites the order, which need not block this undo.
                        if (isSame(released, earlier)
                                || (LayerPath.isKeyOrder(path)
                                        && !isSame(current, released)
                                        && !KeyOrder.movesNames(earlier, released))) {
                            continue;
                        }
                        // The permission comes first, because the outcome of a comparison would test a guess of a
                        // withheld value.
                        ConfigChange revert = planning.restoration(before, path, redactor);
                        if (!isSame(current, earlier)) {
                            requireUnchanged(path, current, released);
                            list.add(revert);
                        }
                    }
                    return list;
                }));
        List<String> layers = paths.stream()
                .flatMap(path -> LayerPath.of(path).stream())
                .map(LayerPath::layer)
                .distinct()
                .toList();
        WinnerRestoration winners =
                PastConfig.at(planning.read(), "/revision", revision - 1, before -> new WinnerRestoration(
                                planning, before, Planning.range(prefix), true)
                        .examine(layers, list.toList(), Set.copyOf(paths)::contains));
        winners.rewrites().forEach(list::add);
        List<ConfigChange> changes = list.toList();
        List<PlanWarning> warnings = new ArrayList<>(RestoreWarnings.of(planning, changes, revision - 1));
        warnings.addAll(winners.tieWarnings());
        warnings.addAll(winners.reachWarnings());
        if (!planning.context().may(Planning.toRead(prefix))) {
            warnings.add(new PlanWarning(
                    PlanWarning.Type.PARTLY_READABLE,
                    "if the release also changed paths that you may not read, those keep their values"));
        }
        return new Draft(
                changes,
                guarded(
                        planning,
                        Stream.concat(paths.stream(), changes.stream().map(ConfigChange::path))
                                .distinct()
                                .toList()),
                "Undo revision " + revision,
                warnings,
                new Draft.Origin.Restore(revision - 1, Optional.empty()));
    }

    private static boolean isSame(Optional<Bytes> left, Optional<Bytes> right) {
        return left.equals(right)
                || (left.isPresent()
                        && right.isPresent()
                        && JsonEquality.same(left.get(), right.get())
                        && JsonEquality.sameOrderInLists(
                                StrictJson.stored(left.get()), StrictJson.stored(right.get())));
    }

    private void requireUnchanged(Key path, Optional<Bytes> current, Optional<Bytes> released) {
        if (!isSame(current, released)) {
            throw new RefusedChange(new ChangeRefusal.ChangedAgain(
                    path,
                    "The entry " + path + " was changed again after revision " + revision
                            + ". Undo the later release first, or roll the entry back to revision "
                            + (revision - 1) + "."));
        }
    }

    /** A release can name only so many prefixes, so a large one is guarded by its layers, or else by the prefix of all its paths. */
    private static List<String> guarded(Planning planning, List<Key> paths) {
        List<String> entries = paths.stream().map(Key::toString).toList();
        List<String> layers = entries.stream()
                .map(path -> LayerPath.split(path).map(LayerPath::layer).orElse(path))
                .distinct()
                .toList();
        return Stream.of(
                        entries,
                        layers,
                        entries.stream().reduce(Strings::commonPrefix).stream().toList())
                .filter(prefixes -> prefixes.size() <= Limits.UNCHANGED_PREFIXES_MAX)
                .findFirst()
                .orElseThrow()
                .stream()
                .filter(guard -> planning.context().may(Planning.toRead(guard)))
                .toList();
    }

    private List<Key> releasedPaths(Planning planning) {
        if (revision > planning.read().revision()) {
            throw new RefusedChange(new ChangeRefusal.RevisionAhead(
                    "/undo/revision", planning.read().revision()));
        }
        List<ConfigHistoryItem> items = items(planning.read()).stream()
                .filter(item -> planning.mayRead(item.path()))
                .toList();
        if (items.isEmpty()) {
            throw refusal(
                    planning,
                    revision,
                    rollout -> "The number " + revision + " is the id of a roll-out, " + fateOf(rollout),
                    "Revision " + revision + " changed no entry" + (prefix.isEmpty() ? "" : " below " + prefix)
                            + " that you may read.");
        }
        if (items.getFirst() instanceof ConfigHistoryItem.RolloutStep step) {
            String subject = "Revision " + revision + " is a step of roll-out " + step.rollout();
            throw refusal(
                    planning,
                    step.rollout(),
                    rollout -> subject + ", " + fateOf(rollout),
                    subject + ". Undo the revision at which the roll-out finished.");
        }
        return items.stream().map(ConfigHistoryItem::path).toList();
    }

    private List<ConfigHistoryItem> items(StateSnapshot read) {
        KeyRange range = Planning.range(prefix);
        if (revision >= ClusterState.compactionRevision(read.view())) {
            return read.view()
                    .revision(revision)
                    .map(record -> ConfigHistoryItem.of(read.view(), record, range))
                    .orElse(List.of());
        }
        List<ConfigHistoryItem> items = new ArrayList<>();
        ArchivedHistory.visit(read.view(), range, revision + 1, newest -> {
            newest.stream().filter(item -> item.revision() == revision).forEach(items::add);
            return false;
        });
        return items;
    }

    /** Describes the roll-out with this id if the caller may read it, so that a client can offer the way to revert it. */
    private static RefusedChange refusal(
            Planning planning, long id, Function<Rollout, String> detail, String otherwise) {
        String field = "/undo/revision";
        return Rollouts.find(planning.read().view(), id)
                .filter(rollout -> rollout.paths().stream().allMatch(planning::mayRead))
                .map(rollout ->
                        new RefusedChange(new ChangeRefusal.NamesRollout(field, detail.apply(rollout), rollout)))
                .orElseGet(() -> RefusedChange.field(field, otherwise));
    }

    private static String fateOf(Rollout rollout) {
        return switch (rollout.state()) {
            case FINISHED -> "which finished in revision " + rollout.revision() + ".";
            case RUNNING, PAUSED -> "which is still under way.";
            case STOPPED, ABORTED -> "which has already been reverted.";
        };
    }
}
