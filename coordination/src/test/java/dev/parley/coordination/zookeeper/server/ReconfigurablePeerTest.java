package dev.parley.coordination.zookeeper.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.parley.coordination.TestConnections;
import dev.parley.coordination.TestServers;
import dev.parley.coordination.zookeeper.server.EmbeddedConfig.Peer;
import dev.parley.coordination.zookeeper.server.MembershipStore.Agreement;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.admin.ZooKeeperAdmin;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three servers in one JVM, each with a store that records what it is given. */
@Tag("extended")
final class ReconfigurablePeerTest {

    private static final int TIMEOUT_SECONDS = 120;

    @TempDir
    Path directory;

    private final List<EmbeddedZooKeeper> servers = new ArrayList<>();

    private static final class RecordingStore implements MembershipStore {
        private final List<Agreement> saved = new CopyOnWriteArrayList<>();

        @Override
        public Optional<Agreement> load() {
            return saved.isEmpty() ? Optional.empty() : Optional.of(saved.getLast());
        }

        @Override
        public void save(Agreement agreement) {
            saved.add(agreement);
        }
    }

    @AfterEach
    void stop() {
        servers.forEach(EmbeddedZooKeeper::close);
    }

    @Test
    void onlyTheServersOwnProcessChangesTheVotersAndTheProposalIsStoredFirst() throws Exception {
        List<EmbeddedConfig> configs = TestServers.ensemble(directory, 3);
        List<RecordingStore> stores = List.of(new RecordingStore(), new RecordingStore(), new RecordingStore());
        for (EmbeddedConfig config : configs) {
            var opening = // With the usual short tick of tests, a loaded machine would change the leader.
                    EmbeddedZooKeeper.open(
                            config.withTickTimeMillis(2_000),
                            stores.get(config.myId() - 1),
                            QuorumCheck.NONE,
                            true,
                            Optional.empty(),
                            fault -> {});
            servers.add(assertInstanceOf(EmbeddedZooKeeper.Opening.Started.class, opening)
                    .server());
        }
        servers.forEach(server -> TestConnections.open(server.connectString()).close());
        // Earlier releases reject a follower whose membership has a version, so an election must not assign one.
        stores.forEach(store -> assertEquals(List.of(), store.saved));

        int leader = IntStream.range(0, 3)
                .filter(index -> servers.get(index).mode() == EmbeddedZooKeeper.Mode.LEADER)
                .findFirst()
                .orElseThrow();
        List<Peer> all = configs.getFirst().peers();
        List<Peer> two = List.of(all.get(leader), all.get((leader + 1) % 3));
        var client = new ZooKeeperAdmin(servers.get(leader).connectString(), 60_000, event -> {});
        try {
            client.addAuthInfo(
                    "digest", ("parley:" + TestConnections.CONFIG.secret()).getBytes(StandardCharsets.UTF_8));
            assertThrows(
                    KeeperException.NoAuthException.class,
                    () -> client.reconfigure(null, null, Membership.serverList(two), -1, null));

            ServingMember member = servers.get(leader).serving().orElseThrow();
            assertEquals(
                    KeeperException.Code.BADVERSION,
                    member.reconfigure(client.getSessionId(), 5, two).get(TIMEOUT_SECONDS, TimeUnit.SECONDS));
            assertEquals(
                    KeeperException.Code.OK,
                    member.reconfigure(client.getSessionId(), Membership.FOUNDING, two)
                            .get(TIMEOUT_SECONDS, TimeUnit.SECONDS));

            Membership committed = stores.get(leader).saved.getLast().committed();
            assertEquals(new Membership(committed.version(), two), committed);
            assertEquals(committed.ids(), member.voter().ensemble());
            // The commit needed the acknowledgement of both remaining voters.
            var proposal = new Agreement(new Membership(Membership.FOUNDING, all), Optional.of(committed));
            two.forEach(voter ->
                    assertEquals(proposal, stores.get(voter.id() - 1).saved.getFirst()));
        } finally {
            client.close();
        }
    }
}
