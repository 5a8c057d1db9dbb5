package dev.parley.http.node;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.coordination.TestConnections;
import dev.parley.coordination.TestServers;
import dev.parley.coordination.health.LoopSupervisor;
import dev.parley.coordination.zookeeper.recipe.LeaderHint;
import dev.parley.store.command.LeaseCommand;
import dev.parley.store.command.Submission;
import dev.parley.store.replica.SingleNode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
final class LeaderCandidateTest {
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    @TempDir
    Path directory;

    @Test
    @DisplayName("a leader whose apply stands still gives the office up, though its session lives")
    @SuppressWarnings("try") // the office is open for as long as the block lasts, that is all
    void whoStandsStillLeadsNoMore() {
        var parts = new LoopSupervisor(System::nanoTime);
        var standsStill = new CountDownLatch(1);
        List<Boolean> toldOther = new CopyOnWriteArrayList<>();
        try (var server = TestServers.startSingle(directory);
                var connection = TestConnections.open(server.connectString());
                var others = TestConnections.open(server.connectString());
                var node = SingleNode.start();
                var office =
                        LeaderCandidate.open(connection, "n1", node.replica(), () -> false, parts.part("leadership"));
                var other = LeaderHint.open(others, "n2", toldOther::add)) {
            await().atMost(LIMIT).until(() -> node.replica().status().leader());
            other.stand();
            node.replica()
                    .submit(
                            Submission.of(new LeaseCommand.GrantLease(Duration.ofMinutes(1))),
                            TIMEOUT,
                            result -> standStill(standsStill));
            await().atMost(LIMIT).until(() -> toldOther.contains(true));
            assertTrue(connection.isConnected());
            assertFalse(node.replica().status().leader());
            assertFalse(node.replica().status().ready(), "it serves nothing while it stands still");

            standsStill.countDown();
            // What it says of itself may be a moment old; what it asks for under its old epoch is refused in any case.
            await().atMost(LIMIT)
                    .until(() -> node.replica().status().ready()
                            && !node.replica().status().leader());
            assertEquals(List.of(true), toldOther);
        }
    }

    private static void standStill(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
