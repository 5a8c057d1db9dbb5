package dev.parley.http.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import dev.parley.coordination.tls.PeerHttp;
import dev.parley.http.node.history.Estrangement;
import dev.parley.http.node.history.HistoryReport;
import dev.parley.http.node.history.StrangerRule.Stranger;
import dev.parley.http.node.peer.InternalApi;
import dev.parley.http.node.runtime.StopSignal;
import dev.parley.store.data.Bytes;
import dev.parley.store.proof.HistoryChain;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import java.util.function.IntSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Server 1 returns from a pause with writes that the other voters may have forgotten, and finds server 2 elected. */
@Tag("slow")
final class QuorumGateTest {

    private static final int LEADER = 2;
    private static final HistoryChain SHARED = HistoryChain.EMPTY.append(1, 1, Bytes.utf8("shared"), true, 1);
    private static final HistoryChain OWN = SHARED.append(2, 2, Bytes.utf8("forgotten"), false, 2);
    private static final HistoryChain FORKED = SHARED.append(2, 2, Bytes.utf8("forked"), true, 2);

    private final List<HttpServer> servers = new ArrayList<>();
    private final Set<String> urls = new HashSet<>();
    private final Map<Integer, String> serverUrls = new HashMap<>();
    private HistoryChain chain = OWN;
    private Optional<Stranger> shown = Optional.empty();
    private final HistoryProbes probes = new HistoryProbes("parley", "0123456789abcdef", PeerHttp.PLAIN, () -> 0);
    private final QuorumGate gate = new QuorumGate(probes, new ServerOne(), new StopSignal());

    private final class ServerOne implements QuorumGate.Host {
        @Override
        public HistoryReport report() {
            return QuorumGateTest.report(1, chain);
        }

        @Override
        public Set<String> urls() {
            return urls;
        }

        @Override
        public Map<Integer, String> serverUrls() {
            return serverUrls;
        }

        @Override
        public void keptOutBy(Optional<Stranger> stranger) {
            shown = stranger;
        }

        @Override
        public boolean hasStoppedServing() {
            return false;
        }
    }

    @AfterEach
    void close() {
        probes.close();
        servers.forEach(server -> server.stop(0));
    }

    @Test
    void probesThatWaitedInTheSocketDuringThePauseConfirmNothing() throws IOException {
        probes.received(report(LEADER, SHARED).encode());
        probes.received(report(3, SHARED).encode());
        serve(report(LEADER, FORKED), 0);

        assertFalse(gate.mayJoin(LEADER));
    }

    @Test
    void failedProbesAreRepeated() throws IOException {
        serve(report(LEADER, FORKED), 1);
        serve(report(3, FORKED), 1);

        assertFalse(gate.mayJoin(LEADER));
    }

    @Test
    void aVoterThatHasNotReachedTheForkCannotVouchForTheLeader() throws IOException {
        serve(report(LEADER, FORKED), 1);
        serve(report(3, SHARED), 0);

        assertFalse(gate.mayJoin(LEADER));
    }

    @Test
    void aLeaderWithTheSameHistoryIsFollowed() throws IOException {
        serve(report(LEADER, OWN), 0);

        assertTrue(gate.mayJoin(LEADER));
    }

    @Test
    void anUnreachableLeaderIsFollowedUnlessItsOwnProbesShowAnotherHistory() throws IOException {
        serve(report(LEADER, OWN), Integer.MAX_VALUE);
        assertTrue(gate.mayJoin(LEADER));

        probes.received(report(LEADER, FORKED).encode());
        assertFalse(gate.mayJoin(LEADER));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aLeaderThatRejectedTheSecretIsFollowedOnlyOnceItAcceptsIt(boolean hasData) throws IOException {
        chain = hasData ? OWN : HistoryChain.EMPTY;
        // The node's real peer has the same number as the server that the wrong list of peers leads to.
        serve(report(LEADER, OWN), 0);
        var status = new AtomicInteger(403);
        serve(report(LEADER, OWN), status::get);

        assertFalse(gate.mayJoin(LEADER));
        assertTrue(gate.mayVote());
        assertEquals(Optional.of(new Stranger(serverUrls.get(LEADER), new Estrangement.SecretRejected())), shown);
        assertEquals(Set.of(serverUrls.get(LEADER)), probes.runningStrangers().keySet());

        status.set(503);
        assertFalse(gate.mayJoin(LEADER));
        assertEquals(Map.of(), probes.runningStrangers());
        status.set(200);
        assertTrue(gate.mayJoin(LEADER));
        assertEquals(Optional.empty(), shown);
    }

    @Test
    void aServerAmongStrangersNeitherLeadsNorVotes() throws IOException {
        serve(report(LEADER, OWN), () -> 403);
        serve(report(3, OWN), () -> 403);

        assertFalse(gate.mayJoin(1));
        assertFalse(gate.mayVote());
    }

    @ParameterizedTest
    @CsvSource({"403, denied", "200, {}"})
    void aServerAmongProxiesFollowsAndVotes(int status, String body) throws IOException {
        serve(report(LEADER, OWN), () -> status, sent -> body);
        serve(report(3, OWN), () -> status, sent -> body);

        assertTrue(gate.mayJoin(LEADER));
        assertTrue(gate.mayVote());
        assertEquals(List.of(), probes.recent());
    }

    private static HistoryReport report(int server, HistoryChain chain) {
        return new HistoryReport(
                new HistoryReport.Sender("parley", "n" + server, "http://n" + server, "/data"),
                HistoryReport.Phase.JOINED,
                "log",
                List.of(),
                new HistoryReport.VoterList(0, 0, Set.of(1, 2, 3), server, false),
                chain.head().revision(),
                chain);
    }

    /** @param failures the number of probes that fail before the first answer */
    private void serve(HistoryReport report, int failures) throws IOException {
        var requests = new AtomicInteger();
        serve(report, () -> requests.getAndIncrement() < failures ? 503 : 200);
    }

    private void serve(HistoryReport report, IntSupplier status) throws IOException {
        String answer = "{\"cluster\":\"parley\",\"follows_log\":true,\"history\":\"" + report.encode() + "\"}";
        String problem = "{\"type\":\"urn:parley:problem:wrong-secret\"}";
        serve(report, status, sent -> sent == 200 ? answer : problem);
    }

    private void serve(HistoryReport report, IntSupplier status, IntFunction<String> bodyOfStatus) throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        server.createContext(InternalApi.FRESHNESS, exchange -> {
            try (exchange) {
                int sent = status.getAsInt();
                byte[] body = bodyOfStatus.apply(sent).getBytes(StandardCharsets.UTF_8);
                exchange.sendResponseHeaders(sent, body.length);
                exchange.getResponseBody().write(body);
            }
        });
        server.start();
        servers.add(server);
        String url = "http://127.0.0.1:" + server.getAddress().getPort();
        urls.add(url);
        serverUrls.put(report.voters().self(), url);
    }
}
