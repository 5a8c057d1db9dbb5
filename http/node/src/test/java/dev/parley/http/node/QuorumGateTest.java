package dev.parley.http.node;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import dev.parley.coordination.tls.PeerHttp;
import dev.parley.http.node.history.HistoryReport;
import dev.parley.http.node.runtime.StopSignal;
import dev.parley.store.data.Bytes;
import dev.parley.store.proof.HistoryChain;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Server 1 returns from a pause with writes that the other voters may have forgotten, and finds server 2 elected. */
@Tag("slow")
final class QuorumGateTest {

    private static final int LEADER = 2;
    private static final HistoryChain SHARED = HistoryChain.EMPTY.append(1, 1, Bytes.utf8("shared"), true, 1);
    private static final HistoryChain OWN = SHARED.append(2, 2, Bytes.utf8("forgotten"), false, 2);
    private static final HistoryChain FORKED = SHARED.append(2, 2, Bytes.utf8("forked"), true, 2);

    private final List<HttpServer> servers = new ArrayList<>();
    private final Set<String> urls = new HashSet<>();
    private final HistoryProbes probes = new HistoryProbes("parley", "0123456789abcdef", PeerHttp.PLAIN, () -> 0);
    private final QuorumGate gate = new QuorumGate(probes, () -> report(1, OWN), () -> urls, new StopSignal());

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
        byte[] body = ("{\"history\":\"" + report.encode() + "\"}").getBytes(StandardCharsets.UTF_8);
        var requests = new AtomicInteger();
        HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        server.createContext(InternalApi.FRESHNESS, exchange -> {
            try (exchange) {
                exchange.sendResponseHeaders(requests.getAndIncrement() < failures ? 503 : 200, body.length);
                exchange.getResponseBody().write(body);
            }
        });
        server.start();
        servers.add(server);
        urls.add("http://127.0.0.1:" + server.getAddress().getPort());
    }
}
