package dev.parley.http.api.watch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.coordination.FixedView;
import dev.parley.http.server.FixedReplica;
import dev.parley.store.replica.Replica;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Queue;
import org.junit.jupiter.api.Test;

class PositionCheckTest {
    private final WatchedReplica replica = new WatchedReplica(new FixedReplica(
            any -> new Replica.Result.Unknown(), new Replica.Reading.Ready(FixedView.ofPuts("k", 1, 0), 0)));
    private final Queue<Runnable> timer = new ArrayDeque<>();
    private long nanos;
    private boolean isWatched = true;
    private final PositionCheck check = new PositionCheck(replica, () -> nanos, () -> isWatched, timer::add);

    private void pass(int seconds) {
        for (int second = 0; second < seconds; second++) {
            for (int due = timer.size(); due > 0; due--) {
                timer.remove().run();
            }
            nanos += Duration.ofSeconds(1).toNanos();
        }
    }

    @Test
    void onlyAnUnbrokenOutageSinceTheStartOfAWatchCounts() {
        var early = check.begin(false);
        assertEquals(20, early.left().toSeconds());
        replica.isCutOff = true;
        pass(19);
        assertEquals(1, early.left().toSeconds());
        replica.isCutOff = false;
        pass(100);
        replica.isCutOff = true;
        pass(15);
        var late = check.begin(false);
        pass(5);
        assertEquals(Duration.ZERO, early.left());
        assertEquals(15, late.left().toSeconds());
    }

    @Test
    void allWatchersShareTheReadsWhichEndWithTheLastWatcher() {
        for (int round = 1; round <= 2; round++) {
            isWatched = true;
            for (int watcher = 0; watcher < 1_000; watcher++) {
                assertTrue(check.begin(false).left().isPositive());
            }
            pass(5);
            isWatched = false;
            pass(5);
            assertEquals(5 * round, replica.linearizableReads.get());
        }
        assertEquals(0, replica.openViews.get());
    }
}
