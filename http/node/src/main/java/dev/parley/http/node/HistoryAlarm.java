package dev.parley.http.node;

import dev.parley.coordination.event.Event;
import dev.parley.coordination.event.EventLog;
import dev.parley.http.api.cluster.HistoryConflict;
import dev.parley.http.node.history.HistoryReport;
import dev.parley.store.turns.Mutex;
import dev.parley.store.view.ClusterEvents.Field;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Holds this node's current conflicts for its status and metrics, and reports each new conflict once. Thread-safe. */
final class HistoryAlarm {

    private static final Logger LOG = LoggerFactory.getLogger(HistoryAlarm.class);

    private final Mutex lock = new Mutex();
    private final EventLog events;
    private volatile List<HistoryConflict> conflicts = List.of();

    HistoryAlarm(EventLog events) {
        this.events = events;
    }

    List<HistoryConflict> conflicts() {
        return conflicts;
    }

    void update(HistoryReport own, List<HistoryReport> conflicting) {
        lock.run(() -> {
            List<String> known =
                    conflicts.stream().map(conflict -> conflict.remote().url()).toList();
            conflicts = conflicting.stream()
                    .map(other ->
                            new HistoryConflict(own.chain().commonRevision(other.chain()), sideOf(own), sideOf(other)))
                    .toList();
            for (HistoryConflict conflict : conflicts) {
                if (!known.contains(conflict.remote().url())) {
                    String what = conflict.local().node() + " and "
                            + conflict.remote().node() + " hold different histories after revision "
                            + conflict.commonRevision();
                    LOG.atError()
                            .addKeyValue("what", what)
                            .log("two nodes have conflicting histories; run parley doctor");
                    events.add(Event.INTEGRITY, "history_conflict", "", new Field("what", what));
                }
            }
        });
    }

    private static HistoryConflict.Side sideOf(HistoryReport report) {
        HistoryReport.Sender sender = report.sender();
        return new HistoryConflict.Side(
                sender.node(),
                sender.url(),
                sender.directory(),
                report.revision(),
                report.phase() == HistoryReport.Phase.JOINED);
    }
}
