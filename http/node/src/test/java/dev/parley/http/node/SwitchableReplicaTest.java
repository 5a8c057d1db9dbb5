package dev.parley.http.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.coordination.FixedView;
import dev.parley.http.server.FixedReplica;
import dev.parley.http.server.HttpReply;
import dev.parley.http.server.MeteredReplica;
import dev.parley.http.server.TestServer;
import dev.parley.store.command.Command;
import dev.parley.store.command.Submission;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.replica.Replica;
import dev.parley.store.replica.SingleNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class SwitchableReplicaTest {
    private static final Duration PATIENCE = Duration.ofSeconds(20);
    private static final KeyRange WATCHED = KeyRange.single(Key.of("watched"));

    private final SwitchableReplica replica = new SwitchableReplica(System::nanoTime);
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();

    @AfterEach
    void end() {
        threads.shutdownNow();
    }

    private CompletableFuture<Boolean> awaitChange() {
        return CompletableFuture.supplyAsync(() -> replica.awaitChange(Keyspace.KV, WATCHED, 0, PATIENCE), threads);
    }

    private static Replica withoutZooKeeper() {
        return new FixedReplica(
                submission -> new Replica.Result.NotApplied(Replica.Refusal.NO_QUORUM),
                new Replica.Reading.Ready(FixedView.ofPuts("watched", 3, 0), 0));
    }

    @Test
    void aWaitLastsItsTimeThoughNothingCanChangeYet() {
        replica.read("zookeeper", withoutZooKeeper());
        long start = System.nanoTime();

        assertFalse(replica.awaitChange(Keyspace.KV, WATCHED, 3, Duration.ofMillis(200)));

        assertTrue(System.nanoTime() - start >= Duration.ofMillis(200).toNanos());
    }

    @Test
    void whoeverWaitedBeforeTheNodeJoinedIsToldOfTheFirstChange() throws Exception {
        CompletableFuture<Boolean> changed = awaitChange();
        replica.read("zookeeper", withoutZooKeeper());
        try (SingleNode node = SingleNode.start()) {
            replica.open(node.replica());
            var put = new Command.Put(
                    Key.of("watched"), Bytes.utf8("1"), "", new Command.LeaseChoice.None(), Command.Precondition.NONE);
            node.replica().submit(Submission.of(put), PATIENCE);

            assertTrue(changed.get());
        }
    }

    @Test
    void aWaitCanBeCanceledInAnyStage() {
        Supplier<Replica.Registration> wait =
                () -> replica.awaitFirstChange(Keyspace.KV, WATCHED, 0, Duration.ofHours(1), change -> {});
        wait.get().cancel();
        Replica.Registration early = wait.get();
        replica.read("zookeeper", withoutZooKeeper());
        try (SingleNode node = SingleNode.start()) {
            MeteredReplica metered = new MeteredReplica(node.replica());
            replica.open(metered);
            Replica.Registration late = wait.get();
            assertEquals(2, metered.waiting(Keyspace.KV));

            early.cancel();
            late.cancel();
            assertEquals(0, metered.waiting(Keyspace.KV));
        }
    }

    @Test
    void anInterruptedWaitLeavesTheReplica() {
        try (SingleNode node = SingleNode.start()) {
            MeteredReplica metered = new MeteredReplica(node.replica());
            replica.open(metered);

            Thread.currentThread().interrupt(); // which is how the watch of a WebSocket is closed
            assertFalse(replica.awaitChange(Keyspace.KV, WATCHED, 0, Duration.ofHours(1)));

            assertTrue(Thread.interrupted());
            assertEquals(0, metered.waiting(Keyspace.KV));
        }
    }

    /** They once looked again and again, and took every thread that serves requests. */
    @Test
    @Tag("slow")
    void waitingLongPollsLeaveRoomForOtherRequestsWhileZooKeeperIsOutOfReach() throws Exception {
        replica.read("zookeeper", withoutZooKeeper());
        try (TestServer server = TestServer.listen(replica, List.of(), Set.of())) {
            List<CompletableFuture<HttpReply>> polls = new ArrayList<>();
            for (int i = 0; i < 4 * Runtime.getRuntime().availableProcessors(); i++) {
                polls.add(CompletableFuture.supplyAsync(
                        () -> server.get("/v1/kv/watched?consistency=stale", "Prefer: wait=60", "If-None-Match: \"3\""),
                        threads));
            }
            for (int i = 0; i < 20; i++) {
                assertEquals(200, server.get("/livez").status());
            }
            assertTrue(polls.stream().noneMatch(CompletableFuture::isDone), "they still wait");
            assertEquals(
                    304,
                    server.get("/v1/kv/watched?consistency=stale", "Prefer: wait=1", "If-None-Match: \"3\"")
                            .status());
        }
    }
}
