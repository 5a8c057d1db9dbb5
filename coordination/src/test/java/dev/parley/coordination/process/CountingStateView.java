package dev.parley.coordination.process;

import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.MapView;
import dev.parley.store.data.ReadThrough;
import dev.parley.store.storage.StateStore;
import dev.parley.store.storage.StateView;
import java.util.UUID;

/** Counts the lookups and scans that reach a view, and the keys that the scans visit. */
final class CountingStateView implements StateView, ReadThrough {
    private final StateView view;
    int calls;
    int scannedKeys;

    CountingStateView(SteppedCluster cluster) {
        this.view = cluster.view().orElseThrow();
    }

    @Override
    public MapView source() {
        calls++;
        return view;
    }

    @Override
    public void scan(Keyspace keyspace, KeyRange range, long revision, boolean reverse, Visitor visitor) {
        source().scan(keyspace, range, revision, reverse, (key, live) -> {
            scannedKeys++;
            return visitor.visit(key, live);
        });
    }

    @Override
    public StateStore.Position position() {
        return view.position();
    }

    @Override
    public UUID store() {
        return view.store();
    }

    @Override
    public void close() {
        view.close();
    }
}
