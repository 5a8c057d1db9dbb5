package dev.parley.store.state;

import dev.parley.store.command.HookCommand;
import dev.parley.store.command.LivenessCommand;
import dev.parley.store.config.ConfigArchive;
import dev.parley.store.config.ConfigHistoryItem;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.RevisionRecord;
import dev.parley.store.view.ClusterEvents;
import dev.parley.store.view.Hooks;
import java.util.List;
import java.util.stream.Collectors;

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
            announce(run, items);
        }
    }

    static void tick(BatchContext run) {
        if (run.hasAppConfig()) {
            ConfigArchive.open(run.map(), ConfigArchive.Retention.AGREED, run.revision())
                    .expire();
        }
    }

    /** The cluster keeps only its last thousand events, so frequent changes are not listed there unless a hook asks for them. */
    private static void announce(BatchContext run, List<ConfigHistoryItem> items) {
        List<Key> paths = items.stream()
                .filter(ConfigHistoryItem.Write.class::isInstance)
                .map(ConfigHistoryItem::path)
                .toList();
        if (paths.isEmpty()
                || Hooks.all(run.unkept(), run.revision()).stream()
                        .noneMatch(hook -> hook.wants(HookCommand.CONFIG_CHANGED))) {
            return;
        }
        String named =
                paths.stream().limit(PATHS_IN_EVENT_MAX).map(Key::toString).collect(Collectors.joining(" "));
        run.addEvent(
                HookCommand.CONFIG_CHANGED,
                "",
                LivenessCommand.Origin.NONE,
                new ClusterEvents.Field("revision", Long.toString(run.revision())),
                new ClusterEvents.Field("count", Integer.toString(paths.size())),
                new ClusterEvents.Field("paths", named));
    }
}
