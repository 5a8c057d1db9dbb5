package dev.parley.http.node;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.coordination.config.HealthQueries;
import dev.parley.coordination.event.EventLog;
import dev.parley.coordination.failure.ConnectionFailures;
import dev.parley.coordination.gossip.LinkType;
import dev.parley.coordination.gossip.Mesh;
import dev.parley.coordination.gossip.MeshConfig;
import dev.parley.coordination.gossip.PeerAddress;
import dev.parley.coordination.gossip.PeerIdentity;
import dev.parley.coordination.gossip.PeerService;
import dev.parley.coordination.gossip.Priority;
import dev.parley.coordination.gossip.channel.Channels;
import dev.parley.coordination.gossip.chat.Chat;
import dev.parley.coordination.gossip.group.Groups;
import dev.parley.coordination.health.LoopSupervisor;
import dev.parley.coordination.health.NodeReports;
import dev.parley.coordination.health.StatusBoard;
import dev.parley.coordination.health.Subsystems;
import dev.parley.coordination.outgoing.Egress;
import dev.parley.coordination.tls.PeerHttp;
import dev.parley.http.api.NodeServices;
import dev.parley.http.api.cluster.TestFacts;
import dev.parley.http.api.cluster.peer.SnapshotOffers;
import dev.parley.http.api.gossip.GossipServices;
import dev.parley.http.api.maintenance.Checkpoints;
import dev.parley.http.api.settings.HttpConfig;
import dev.parley.http.node.peer.InternalApi;
import dev.parley.http.node.peer.PeerTransport;
import dev.parley.http.server.ParleyHttp;
import dev.parley.http.server.TestServer;
import dev.parley.store.data.Bytes;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.eclipse.jetty.util.thread.Invocable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Links over HTTP between nodes that have nothing else: no replica, no ZooKeeper. */
@Tag("slow")
class PeerLinksTest {
    @TempDir
    Path directory;

    private final List<LinkedNode> nodes = new ArrayList<>();

    /** An HTTP server with a mesh behind it. */
    private static final class LinkedNode implements PeerService, AutoCloseable {
        final Mesh mesh;
        final PeerTransport transport;
        final ParleyHttp http;
        final GossipServices gossip;
        final List<Integer> sizes = new CopyOnWriteArrayList<>();
        final Set<Integer> sizesReadOnSelector = ConcurrentHashMap.newKeySet();

        LinkedNode(String name, int port, String secret, Path chat) {
            transport =
                    new PeerTransport(secret, PeerHttp.PLAIN, () -> false, new ConnectionFailures(System::nanoTime));
            mesh = new Mesh(
                    new MeshConfig(
                            "test",
                            new PeerIdentity(name, UUID.randomUUID()),
                            Duration.ofMillis(50),
                            Duration.ofMillis(500),
                            System::nanoTime,
                            new SplittableRandom(5)),
                    transport);
            mesh.register(9, this);
            var internal = new InternalApi(
                    mesh.self(),
                    "the-secret-of-all",
                    List.of(),
                    "test",
                    () -> "",
                    () -> {
                        throw new IllegalStateException("nobody asks");
                    },
                    report -> {
                        throw new IllegalStateException("nobody asks");
                    },
                    SnapshotOffers::none);
            var parts = new LoopSupervisor(System::nanoTime);
            gossip = new GossipServices(
                    mesh,
                    Groups.open(mesh, System::nanoTime, System::currentTimeMillis, parts.part("groups")),
                    Channels.open(
                            mesh, () -> true, System::nanoTime, System::currentTimeMillis, parts.part("channels")),
                    Chat.open(mesh, chat, System::nanoTime, System::currentTimeMillis));
            http = ParleyHttp.listen(
                    new HttpConfig("127.0.0.1", port, name, "test", "1", List.of()),
                    new NodeServices(
                            new SwitchableReplica(System::nanoTime),
                            new TestFacts(),
                            internal,
                            gossip,
                            Checkpoints.NONE,
                            board(),
                            dev.parley.http.api.process.ProcessService.NONE,
                            HealthQueries.UNCONFIGURED,
                            Egress.direct(TestServer::destinations),
                            TestServer::callHook,
                            new dev.parley.http.api.settings.Environment(
                                    System::nanoTime,
                                    System::currentTimeMillis,
                                    () -> "r",
                                    new java.util.SplittableRandom(7))));
            mesh.start(parts.part("links"));
        }

        private static StatusBoard board() {
            return new StatusBoard(
                    new EventLog("n", "00000000", System::currentTimeMillis),
                    new NodeReports(System::nanoTime),
                    Subsystems.starting(List.of()));
        }

        PeerAddress address() {
            return new PeerAddress(mesh.self().node(), "http://127.0.0.1:" + http.port());
        }

        @Override
        public void received(PeerIdentity from, Bytes message) {
            if (Invocable.isNonBlockingInvocation()) {
                sizesReadOnSelector.add(message.size());
            }
            sizes.add(message.size());
        }

        @Override
        public void connected(PeerIdentity peer, LinkType lane) {}

        @Override
        public void close() {
            http.close();
            mesh.close();
            transport.close();
            TestServer.close(gossip);
        }
    }

    private LinkedNode open(String name, int port, String secret) {
        LinkedNode node = new LinkedNode(name, port, secret, directory.resolve(name + "-" + nodes.size()));
        nodes.add(node);
        return node;
    }

    @AfterEach
    void close() {
        nodes.forEach(LinkedNode::close);
    }

    /** Linearizable reads wait for the control lane, while a service on the data lane may wait for the disk. */
    @Test
    void onlyTheControlLaneIsReadOnTheSelector() {
        LinkedNode first = open("n1", 0, "the-secret-of-all");
        LinkedNode second = open("n2", 0, "the-secret-of-all");
        List<PeerAddress> members = List.of(first.address(), second.address());
        first.mesh.members(members);
        second.mesh.members(members);

        // The handshake's thread may read the first messages, so the test keeps sending until the selector reads one.
        await().until(() ->
                first.mesh.send("n2", 9, Priority.CONTROL, Bytes.EMPTY) && second.sizesReadOnSelector.contains(0));
        await().until(() -> first.mesh.send("n2", 9, Priority.BULK, Bytes.utf8("x")) && second.sizes.contains(1));

        assertEquals(Set.of(0), second.sizesReadOnSelector);
    }

    /** After a failure the links come back without a restart of those that lived. */
    @Test
    void nodesFindEachOtherOverHttpAndAgainAfterOneWasGone() {
        LinkedNode first = open("n1", 0, "the-secret-of-all");
        LinkedNode second = open("n2", 0, "the-secret-of-all");
        List<PeerAddress> members = List.of(first.address(), second.address());
        first.mesh.members(members);
        second.mesh.members(members);
        await().until(() -> first.mesh.reachable().equals(Set.of("n2"))
                && second.mesh.reachable().equals(Set.of("n1")));
        await().until(() ->
                first.mesh.send("n2", 9, Priority.BULK, Bytes.wrap(new byte[LinkType.MESSAGE_BYTES_MAX - 2])));
        assertTrue(first.mesh.send("n2", 9, Priority.BULK, Bytes.EMPTY));
        await().until(() -> second.sizes.equals(List.of(LinkType.MESSAGE_BYTES_MAX - 2, 0)));

        int port = second.http.port();
        second.close();
        await().until(() -> first.mesh.suspected().equals(Set.of("n2")));
        assertFalse(first.mesh.send("n2", 9, Priority.CONTROL, Bytes.EMPTY));
        LinkedNode again = open("n2", port, "the-secret-of-all");
        again.mesh.members(members);
        await().until(() -> first.mesh.reachable().equals(Set.of("n2")));
        await().until(() -> first.mesh.send("n2", 9, Priority.CONTROL, Bytes.EMPTY));
        await().until(() -> again.sizes.equals(List.of(0)));
    }

    @Test
    @DisplayName("while there is nothing behind it the gateway says so, and groups and chat are there already")
    void withoutAReplicaRequestsAreRefused() throws Exception {
        LinkedNode node = open("n1", 0, "the-secret-of-all");
        try (HttpClient client = HttpClient.newHttpClient()) {
            for (String path : List.of("/v1/kv/a", "/readyz")) {
                assertEquals(503, status(client, node, path), path);
            }
            for (String path : List.of("/livez", "/v1/groups/g", "/v1/chat/rooms")) {
                assertEquals(200, status(client, node, path), path);
            }
        }
    }

    private static int status(HttpClient client, LinkedNode node, String path) throws Exception {
        var request =
                HttpRequest.newBuilder(URI.create(node.address().url() + path)).build();
        return client.send(request, HttpResponse.BodyHandlers.discarding()).statusCode();
    }

    @Test
    void whoDoesNotKnowTheSecretGetsNoLink() {
        LinkedNode first = open("n1", 0, "the-secret-of-all");
        LinkedNode stranger = open("n2", 0, "a-guess-at-the-secret");
        first.mesh.members(List.of(stranger.address()));
        stranger.mesh.members(List.of(first.address()));
        await().until(() -> stranger.mesh.suspected().equals(Set.of("n1")));
        assertFalse(stranger.mesh.send("n1", 9, Priority.CONTROL, Bytes.EMPTY));
        assertEquals(List.of(), first.sizes);
        assertEquals(Optional.empty(), stranger.mesh.reachable().stream().findFirst());
    }
}
