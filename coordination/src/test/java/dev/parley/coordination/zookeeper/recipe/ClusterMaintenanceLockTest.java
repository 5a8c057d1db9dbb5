package dev.parley.coordination.zookeeper.recipe;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.coordination.TestConnections;
import dev.parley.coordination.TestServers;
import dev.parley.coordination.zookeeper.connection.EnsembleConnection;
import dev.parley.coordination.zookeeper.connection.SessionListener;
import dev.parley.coordination.zookeeper.server.EmbeddedConfig;
import dev.parley.coordination.zookeeper.server.EmbeddedZooKeeper;
import dev.parley.store.table.MaintenanceLock.Permit;
import dev.parley.store.table.MaintenanceLock.State;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
final class ClusterMaintenanceLockTest {
    private static final Duration LIMIT = Duration.ofSeconds(20);
    private static final Duration LONG = Duration.ofMinutes(1);

    @TempDir
    Path directory;

    private EmbeddedConfig config;
    private EmbeddedZooKeeper server;
    private EnsembleConnection first;
    private EnsembleConnection second;
    private ClusterMaintenanceLock one;
    private ClusterMaintenanceLock two;
    private final List<Permit> permits = new ArrayList<>();

    @BeforeEach
    void start() {
        server = TestServers.startSingle(directory);
        config = TestServers.single(directory).withClientPort(server.clientPort());
        first = TestConnections.open(server.connectString());
        second = TestConnections.open(server.connectString());
        one = new ClusterMaintenanceLock(first, System::nanoTime);
        two = new ClusterMaintenanceLock(second, System::nanoTime);
    }

    @AfterEach
    void stop() {
        permits.forEach(Permit::close);
        first.close();
        second.close();
        server.close();
    }

    private Permit given(CompletableFuture<Optional<Permit>> asked) {
        await().atMost(LIMIT).until(asked::isDone);
        permits.add(asked.join().orElseThrow());
        return permits.getLast();
    }

    /** The mutex itself can be released only by the thread that acquired it. */
    @Test
    void aTurnThatEndsOnAnotherThreadGoesToTheNext() throws InterruptedException {
        Permit mine = given(one.acquire("scrub", LONG));
        assertEquals(State.HELD, mine.state());
        var waiting = two.acquire("scrub", LONG);
        assertTrue(given(two.acquire("backup", LONG)).state() == State.HELD, "another duty waited");
        assertEquals(
                Optional.empty(), two.acquire("scrub", Duration.ofMillis(50)).join());
        assertFalse(waiting.isDone());
        Thread.ofVirtual().start(mine::close).join();
        assertEquals(State.HELD, given(waiting).state());
    }

    /** A node may also not take its own turn twice, as the mutex would let the same thread do. */
    @Test
    void theSameNodeWaitsForItself() {
        given(one.acquire("scrub", LONG));
        assertEquals(
                Optional.empty(), one.acquire("scrub", Duration.ofMillis(50)).join());
    }

    /** The mutex itself goes on saying that it is held. */
    @Test
    void whoeverLosesItsSessionIsToldAndTheNextBegins() {
        Permit mine = given(one.acquire("scrub", LONG));
        var waiting = two.acquire("scrub", LONG);
        TestConnections.expire(first);
        await().atMost(LIMIT).until(() -> mine.state() == State.LOST);
        assertEquals(State.HELD, given(waiting).state());
        mine.close();
        assertEquals(
                Optional.empty(), one.acquire("scrub", Duration.ofMillis(50)).join(), "ended somebody else's");
    }

    @Test
    void aTurnIsSuspendedWhileNobodyAnswersAndBackInTheSameSession() {
        Permit mine = given(new ClusterMaintenanceLock(first, () -> 0).acquire("scrub", LONG));
        server.close();
        await().atMost(LIMIT).until(() -> mine.state() == State.SUSPENDED);
        server = TestServers.start(config, false);
        await().atMost(LIMIT).until(() -> mine.state() == State.HELD);
    }

    @Test
    void aTurnIsLostWhenNobodyAnsweredForTooLong() {
        var clock = new AtomicLong();
        Permit mine = given(new ClusterMaintenanceLock(first, clock::get).acquire("scrub", LONG));
        server.close();
        await().atMost(LIMIT).until(() -> mine.state() == State.SUSPENDED);
        clock.addAndGet(first.sessionTimeout().toNanos());
        assertEquals(State.LOST, mine.state());
    }

    /** A turn asks for the time-out with its own lock held, which the connection needs to tell the turn something. */
    @Test
    void aConnectionAnswersWhileItTellsItsListeners() {
        var answer = new CompletableFuture<Duration>();
        first.addListener(new SessionListener() {
            @Override
            public void connected(ZooKeeper handle, long session) {
                answer.complete(CompletableFuture.supplyAsync(first::sessionTimeout)
                        .completeOnTimeout(Duration.ZERO, 5, TimeUnit.SECONDS)
                        .join());
            }

            @Override
            public void disconnected() {}
        });
        assertEquals(first.sessionTimeout(), answer.join());
    }

    @Test
    void withNobodyToAskItIsAnybodysTurn() {
        server.close();
        await().atMost(LIMIT).until(() -> !first.isConnected());
        assertSame(Permit.FREE, given(one.acquire("scrub", LONG)));
    }
}
