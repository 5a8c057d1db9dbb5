package dev.parley.coordination.zookeeper.recipe;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import dev.parley.coordination.TestConnections;
import dev.parley.coordination.TestServers;
import dev.parley.coordination.zookeeper.connection.EnsembleConnection;
import dev.parley.coordination.zookeeper.server.EmbeddedZooKeeper;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class MemberAnnouncementTest {
    private static final Duration LIMIT = Duration.ofMinutes(1);
    private static final AnnouncedMember ONE = member("n1", 1);
    private static final AnnouncedMember TWO = member("n2", 2);

    @TempDir
    Path directory;

    private EmbeddedZooKeeper server;
    private EnsembleConnection first;
    private EnsembleConnection second;
    private final List<List<AnnouncedMember>> seen = new CopyOnWriteArrayList<>();

    private static AnnouncedMember member(String node, long incarnation) {
        return new AnnouncedMember(node, new UUID(0, incarnation), "http://127.0.0.1:7070", "0.1.0", false);
    }

    @BeforeEach
    void start() {
        server = TestServers.startSingle(directory);
        first = TestConnections.open(server.connectString());
        second = TestConnections.open(server.connectString());
    }

    @AfterEach
    void stop() {
        first.close();
        second.close();
        server.close();
    }

    @Test
    void whoLeavesOnPurposeSaysSoBeforeItIsGone() {
        try (MemberAnnouncement one = MemberAnnouncement.open(first, ONE, seen::add)) {
            MemberAnnouncement two = MemberAnnouncement.open(second, TWO, members -> {});
            await().atMost(LIMIT).until(() -> one.present().equals(List.of(ONE, TWO)));
            two.leave();
            await().atMost(LIMIT).until(() -> one.present().equals(List.of(ONE, TWO.asLeaving())));
            two.close();
            await().atMost(LIMIT).until(() -> one.present().equals(List.of(ONE)));
            await().atMost(LIMIT).until(() -> seen.contains(List.of(ONE, TWO.asLeaving())));
        }
    }

    @Test
    void theAnnouncementComesBackInANewSession() {
        try (MemberAnnouncement one = MemberAnnouncement.open(first, ONE, members -> {});
                MemberAnnouncement two = MemberAnnouncement.open(second, TWO, members -> {})) {
            await().atMost(LIMIT).until(() -> one.present().equals(List.of(ONE, TWO)));
            long before = sessionOf(second);
            TestConnections.expire(second);
            await().atMost(LIMIT)
                    .until(() -> sessionOf(second) != before
                            && one.present().equals(List.of(ONE, TWO))
                            && two.present().equals(List.of(ONE, TWO)));
        }
    }

    /** The last nodes of a cluster that is stopped at once have no quorum any more, and 10 s for everything. */
    @Test
    void closingDoesNotWaitForAWithdrawalThatHangs() {
        MemberAnnouncement one = MemberAnnouncement.open(first, ONE, members -> {});
        await().atMost(LIMIT).until(() -> one.present().equals(List.of(ONE)));
        CompletableFuture<Void> ensembleAnswers = new CompletableFuture<>();
        try {
            assertTimeoutPreemptively(
                    LIMIT,
                    () -> one.close(withdraw -> Thread.startVirtualThread(() -> {
                        ensembleAnswers.join();
                        withdraw.run();
                    })));
            assertEquals(Optional.of(List.of(ONE)), MemberAnnouncement.read(second));
        } finally {
            ensembleAnswers.complete(null);
        }
        await().atMost(LIMIT).until(() -> MemberAnnouncement.read(second).equals(Optional.of(List.of())));
    }

    @Test
    void aForeignZnodeIsNoMember() {
        assertEquals(Optional.of(ONE), AnnouncedMember.decode(ONE.incarnation().toString(), ONE.encode()));
        assertEquals(Optional.empty(), AnnouncedMember.decode("something", ONE.encode()));
        assertEquals(
                Optional.empty(),
                AnnouncedMember.decode(ONE.incarnation().toString(), "node=n1".getBytes(StandardCharsets.UTF_8)));
        assertThrows(
                IllegalArgumentException.class, () -> new AnnouncedMember("a\nb", ONE.incarnation(), "u", "v", false));
    }

    private static long sessionOf(EnsembleConnection connection) {
        try {
            return connection.curator().getZookeeperClient().getZooKeeper().getSessionId();
        } catch (Exception failure) {
            throw new AssertionError(failure);
        }
    }
}
