package dev.parley.http.node.peer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import dev.parley.coordination.gossip.PeerIdentity;
import dev.parley.coordination.tls.PeerHttp;
import dev.parley.http.api.cluster.peer.SnapshotOffers;
import dev.parley.http.node.config.ZooKeeperPeer;
import dev.parley.http.node.history.HistoryReport;
import dev.parley.http.node.runtime.StopSignal;
import dev.parley.store.proof.HistoryChain;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class BootstrapCheckTest {
    private static final String SECRET = "0123456789abcdef";

    private final List<HttpServer> servers = new ArrayList<>();
    private final StopSignal pause = new StopSignal();

    @AfterEach
    void stop() {
        servers.forEach(server -> server.stop(0));
    }

    @Test
    void whenEveryPeerIsEmptyItIsTheBeginning() throws IOException {
        var freshness = freshness(true, false, peer(200, false, true), peer(200, false, true));

        assertEquals(Optional.of(true), freshness.isFirstFormation(pause));
        assertTrue(freshness.mayFound());
    }

    @Test
    void onePeerWithDataIsEnoughForItNotToBeTheBeginning() throws IOException {
        var freshness = freshness(true, false, peer(200, false, true), peer(200, true, false));

        assertEquals(Optional.of(false), freshness.isFirstFormation(pause));
        assertFalse(freshness.mayFound());
    }

    @Test
    void aPeerWhoseZooKeeperHoldsSomethingForbidsAnEmptyOneButNotALog() throws IOException {
        var freshness = freshness(true, false, peer(200, false, false), peer(200, false, true));

        assertEquals(Optional.of(false), freshness.isFirstFormation(pause));
        assertTrue(freshness.mayFound());
    }

    @Test
    void aPeerThatDoesNotAnswerIsWaitedFor() throws IOException {
        var silent = freshness(true, false, peer(200, false, true), nobody());
        var forbidding = freshness(true, false, peer(200, false, true), peer(403, false, true));
        assertFalse(silent.mayFound());
        assertFalse(forbidding.mayFound());

        pause.end();
        assertEquals(Optional.empty(), silent.isFirstFormation(pause));
        assertEquals(Optional.empty(), forbidding.isFirstFormation(pause));
    }

    @ParameterizedTest
    @ValueSource(strings = {"{}", "", "[]", "{\"status\":\"ok\"}"})
    void aProxysSuccessIsNoPeerWithData(String body) throws IOException {
        var check = freshness(true, false, peer(200, false, true), peer(200, body));

        pause.end();
        assertEquals(Optional.empty(), check.isFirstFormation(pause));
    }

    @Test
    void whoHasDataBeginsNothingAndAsksNobody() {
        var freshness = freshness(true, true, nobody());
        assertEquals(Optional.of(false), freshness.isFirstFormation(pause));
        assertFalse(freshness.mayFound());

        var wiped = freshness(false, false);
        assertEquals(Optional.of(false), wiped.isFirstFormation(pause));
        assertTrue(wiped.mayFound());
        wiped.joined(new UUID(1, 2));
        assertFalse(wiped.mayFound());
    }

    @Test
    void aListOfOtherServersIsNoticedUnlessAPeerWithDataConfirmsIt() throws IOException {
        ZooKeeperPeer agrees = server(1, "{\"follows_log\":true,\"other_servers\":[2,3]}");
        ZooKeeperPeer differs = server(2, "{\"follows_log\":true,\"other_servers\":[1,4]}");
        ZooKeeperPeer empty = server(1, "{\"follows_log\":false,\"zookeeper_empty\":true,\"other_servers\":[2,3]}");
        ZooKeeperPeer released = server(2, "{\"follows_log\":true}");

        assertEquals(
                Optional.of(differs), freshness(true, false, empty, differs).peerOfAnotherEnsemble(3));
        assertEquals(Optional.empty(), freshness(true, false, differs, agrees).peerOfAnotherEnsemble(3));
        assertEquals(Optional.empty(), freshness(true, false, empty, released).peerOfAnotherEnsemble(3));
    }

    @Test
    void onlyTheServerIdThatAPeerReportsAsDisputedIsTaken() throws IOException {
        String answer = "{\"cluster\":\"c\",\"follows_log\":true,\"disputed_servers\":[3]}";
        var check = freshness(true, false, peer(200, true, false), peer(200, answer));

        assertEquals(Optional.of(false), check.isFirstFormation(pause));
        assertTrue(check.isTaken(3));
        assertFalse(check.isTaken(2));
    }

    private ZooKeeperPeer server(int id, String answer) throws IOException {
        ZooKeeperPeer peer = peer(200, answer.replace("{", "{\"cluster\":\"c\","));
        return new ZooKeeperPeer(
                id, peer.host(), peer.quorumPort(), peer.electionPort(), peer.clientPort(), peer.httpPort());
    }

    private ZooKeeperPeer peer(int status, String answer) throws IOException {
        var server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 10);
        servers.add(server);
        server.createContext("/", exchange -> {
            byte[] body = answer.getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(status, body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
        server.start();
        return at(server.getAddress().getPort());
    }

    private static BootstrapCheck freshness(boolean zookeeperEmpty, boolean followsLog, ZooKeeperPeer... others) {
        return new BootstrapCheck(
                true, zookeeperEmpty, followsLog, List.of(others), Set::of, new PeerClient(SECRET, PeerHttp.PLAIN));
    }

    private ZooKeeperPeer peer(int status, boolean followsLog, boolean zookeeperEmpty) throws IOException {
        var server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 10);
        servers.add(server);
        var api = new InternalApi(
                new PeerIdentity("n1", new UUID(1, 1)),
                SECRET,
                List.of(),
                "c",
                () -> "zk:1/parley",
                () -> freshness(zookeeperEmpty, followsLog),
                report -> new HistoryReport(
                        new HistoryReport.Sender("c", "n1", "", ""),
                        HistoryReport.Phase.STARTING,
                        "",
                        List.of(),
                        HistoryReport.VoterList.NONE,
                        0,
                        HistoryChain.EMPTY),
                SnapshotOffers::none);
        server.createContext("/", exchange -> {
            boolean known =
                    api.admits(Optional.ofNullable(exchange.getRequestHeaders().getFirst("Parley-Cluster-Secret")));
            byte[] body = api.answer(exchange.getRequestURI().getPath(), Optional.empty())
                    .getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(known ? status : 403, body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
        server.start();
        return at(server.getAddress().getPort());
    }

    private static ZooKeeperPeer nobody() {
        return at(1);
    }

    private static ZooKeeperPeer at(int httpPort) {
        return new ZooKeeperPeer(1, "127.0.0.1", 2, 3, 4, httpPort);
    }
}
