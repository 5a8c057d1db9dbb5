package dev.parley.http.node;

import dev.parley.store.storage.StateView;
import dev.parley.store.view.ClusterState;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs each rise of the format level, which makes an upgrade final. Thread-safe. */
final class FormatLevelLog {
    private static final Logger LOG = LoggerFactory.getLogger(FormatLevelLog.class);

    /** 0 until the node has a state. */
    private final AtomicInteger highest = new AtomicInteger();

    void observe(StateView view) {
        if (view.position().applied().value() == 0) {
            return;
        }
        int level = ClusterState.formatLevel(view);
        int before = highest.getAndAccumulate(level, Math::max);
        if (before > 0 && level > before) {
            LOG.atInfo()
                    .addKeyValue("from", before)
                    .addKeyValue("to", level)
                    .log(
                            "the cluster's format level has risen; versions with a lower level can no longer read the data");
        }
    }
}
