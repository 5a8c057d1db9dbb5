package dev.parley.store.state;

import dev.parley.store.command.HookCommand;
import dev.parley.store.command.HookScope;
import dev.parley.store.config.ConfigArchive;
import dev.parley.store.config.ConfigHistoryItem;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.MapView;
import dev.parley.store.data.RevisionRecord;
import dev.parley.store.data.ValuePaths;
import dev.parley.store.view.ClusterEvents;
import dev.parley.store.view.ConfigProposal;
import dev.parley.store.view.ConfigProposals;
import dev.parley.store.view.Hooks;
import dev.parley.store.view.Rollout;
import java.util.List;
import java.util.function.Predicate;

/** Commits the revisions of proposals and roll-outs, so that every change of the configuration is archived and announced to hooks. */
final class ConfigRevisions {
    private static final int PATHS_IN_EVENT_MAX = 20;

    private ConfigRevisions() {}

    static void commit(BatchContext run, String author, List<RevisionRecord.Change> changes) {
        RevisionRecord record = run.commit(author, changes);
        if (run.hasAppConfig()) {
            List<ConfigHistoryItem> items = ConfigHistoryItem.of(run.unkept(), record, KeyRange.ALL);
            ConfigArchive.open(run.map(), ConfigArchive.Retention.AGREED, record.revision() - 1)
                    .add(items);
            announce(run, record, items);
        }
    }

    static void tick(BatchContext run) {
        if (run.hasAppConfig()) {
            ConfigArchive.open(run.map(), ConfigArchive.Retention.AGREED, run.revision())
                    .expire();
        }
    }

    /** The cluster keeps only its last thousand events, so frequent changes are not listed there unless a hook asks for them. */
    private static void announce(BatchContext run, RevisionRecord record, List<ConfigHistoryItem> items) {
        List<Key> paths = items.stream()
                .filter(ConfigHistoryItem.Write.class::isInstance)
                .map(ConfigHistoryItem::path)
                .toList();
        Predicate<HookScope> touches = ConfigEvents.touching(paths);
        if (paths.isEmpty()
                || Hooks.all(run.unkept(), run.revision()).stream()
                        .noneMatch(hook -> hook.wants(HookCommand.CONFIG_CHANGED) && touches.test(hook.scope()))) {
            return;
        }
        ValuePaths changed = ConfigEvents.split(run, paths);
        ConfigEvents.add(
                run,
                HookCommand.CONFIG_CHANGED,
                touches,
                List.of(
                        new ClusterEvents.Field("revision", Long.toString(run.revision())),
                        ConfigEvents.count(changed),
                        ConfigEvents.paths(changed, PATHS_IN_EVENT_MAX)),
                ConfigEvents.keyOrder(changed, PATHS_IN_EVENT_MAX),
                new ClusterEvents.Field("author", record.author()),
                new ClusterEvents.Field("comment", commentOf(run.unkept(), record)));
    }

    /** Stable values change when a proposal commits or a roll-out finishes. */
    private static String commentOf(MapView view, RevisionRecord record) {
        return ConfigProposals.committed(view, record)
                .map(ConfigProposal::comment)
                .or(() -> record.changes().stream()
                        .filter(change -> change.keyspace() == Keyspace.CONFIG_ROLLOUT)
                        .flatMap(change -> view.liveAt(change.keyspace(), change.key(), record.revision()).stream())
                        .map(rollout -> Rollout.of(view, rollout).comment())
                        .findFirst())
                .orElse("");
    }
}
