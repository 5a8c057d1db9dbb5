package dev.parley.http.etcd;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.http.message.HeapShare;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.MemoryBudget;
import dev.parley.store.data.Version;
import dev.parley.store.storage.StateView;
import dev.parley.store.watch.WatchCursor.Step;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SharedEventsTest {
    /** A class histogram shows this size for the objects of a cached revision with one event, without their byte arrays. */
    private static final int OBJECT_BYTES = 424;

    private final SharedEvents events = new SharedEvents();
    private final HeapShare.Part heap = new HeapShare(Long.MAX_VALUE).part();
    private int reads;

    /** In this view, every revision has written one byte to the requested key. */
    private final StateView view = (StateView) Proxy.newProxyInstance(
            getClass().getClassLoader(), new Class<?>[] {StateView.class}, (proxy, method, arguments) -> {
                reads++;
                return Optional.of(new Version.Live(1, (long) arguments[2], 1, 0, "", Bytes.wrap(new byte[1])));
            });

    private boolean comesFromCache(long revision) {
        int readsBefore = reads;
        events.measure(view, new Step.Changed(revision, List.of(Key.of("k"))), false, heap);
        return reads == readsBefore;
    }

    @Test
    void smallEventsStayWithinTheMemoryBudget() {
        long capacity = MemoryBudget.SHARED_WATCH_EVENTS.bytes() / OBJECT_BYTES;
        long lastRevision = 4 * capacity;
        for (long revision = 1; revision <= lastRevision; revision++) {
            comesFromCache(revision);
        }

        long cached = 0;
        while (comesFromCache(lastRevision - cached)) {
            cached++;
        }

        assertTrue(
                cached > capacity / 2 && cached <= capacity,
                cached + " revisions are cached, and " + capacity + " fit");
    }
}
