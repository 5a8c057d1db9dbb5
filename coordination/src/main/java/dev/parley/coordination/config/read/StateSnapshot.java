package dev.parley.coordination.config.read;

import dev.parley.store.config.ArchivedConfig;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.MapView;
import dev.parley.store.data.ReadThrough;
import dev.parley.store.data.Version;
import dev.parley.store.rollout.ClientMap;
import dev.parley.store.storage.StateView;
import dev.parley.store.view.ClusterState;
import java.util.Optional;

/** The state at one revision. Whoever opens it closes it. The server's reads extend it with the headers of their responses. */
public class StateSnapshot implements AutoCloseable {
    private final StateView view;

    /** Where {@link #get} and {@link #scan} read; the view itself unless the revision is compacted. */
    private final MapView entries;

    private final long revision;

    public StateSnapshot(StateView view) {
        this(view, view, view.position().revision());
    }

    protected StateSnapshot(StateView view, MapView entries, long revision) {
        this.view = view;
        this.entries = entries;
        this.revision = revision;
    }

    /** This state at an earlier revision. Closing one closes both. */
    public StateSnapshot at(long earlier) {
        return at(earlier, view);
    }

    /** As {@link #at(long)}, with the entries read from another source. */
    public StateSnapshot at(long earlier, MapView source) {
        return new StateSnapshot(view, source, earlier);
    }

    /** The source of the configuration at an earlier revision. The archive throws {@link ArchivedConfig.VersionGone} for a gap. */
    public final MapView configAt(long earlier) {
        return earlier >= ClusterState.compactionRevision(view) ? view : new ArchivedConfig(view, revision);
    }

    /** Whether this snapshot is at an earlier revision than the newest one of its state. */
    public final boolean isHistorical() {
        return revision < view.position().revision();
    }

    public final boolean isFromArchive() {
        return isHistorical() && revision < ClusterState.compactionRevision(view);
    }

    public final long revision() {
        return revision;
    }

    public final Optional<Version.Live> get(Keyspace keyspace, Key key) {
        return entries.liveAt(keyspace, key, revision);
    }

    public final void scan(Keyspace keyspace, KeyRange range, boolean reverse, MapView.Visitor visitor) {
        if (!range.isEmpty()) {
            entries.scan(keyspace, range, revision, reverse, visitor);
        }
    }

    public final StateView view() {
        return view;
    }

    protected final MapView entries() {
        return entries;
    }

    /** The state with only the stable values, whether or not the view is a client's. */
    static MapView withoutClient(StateView state) {
        return state instanceof ReadThrough view && view.source() instanceof ClientMap client ? client.source() : state;
    }

    @Override
    public final void close() {
        view.close();
    }
}
