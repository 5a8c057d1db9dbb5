package dev.parley.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.client.memory.MemoryCluster;
import dev.parley.client.memory.MemoryTransport;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The failures that a healthy node does not produce on demand. */
class CallFailuresTest {
    private static FakeNode.Answer json(int status, String singleQuoted) {
        return FakeNode.of(status, singleQuoted.replace('\'', '"'));
    }

    @Test
    void aDefeatedProposalSettlesAnEarlierDoubt() {
        try (var node = FakeNode.start(
                        FakeNode.broken(),
                        json(422, "{'type':'rejected','proposal':'1','errors':[{'field':'a','rule':'n2: too large'}]}"),
                        FakeNode.broken(),
                        json(503, "{'type':'too-few-votes','proposal':'2'}"));
                var parley = ParleyClient.of(node.url())) {
            var veto = assertThrows(ParleyException.class, () -> parley.config().setClusterWide("a", 1));
            var silence =
                    assertThrows(ParleyException.class, () -> parley.config().setClusterWide("a", 1));

            assertEquals(List.of("a: n2: too large"), veto.violations());
            assertEquals(ParleyException.Outcome.NOT_APPLIED, veto.outcome());
            assertEquals("too-few-votes", silence.type());
            assertEquals(ParleyException.Outcome.NOT_APPLIED, silence.outcome());
            assertEquals(4, node.asked.size());
        }
    }

    @Test
    void anUndecidedProposalStaysUnknown() {
        try (var node = FakeNode.start(
                        json(504, "{'type':'unknown-outcome','proposal':'1'}"), FakeNode.problem(422, "rejected"));
                var parley = ParleyClient.of(node.url())) {
            var failure =
                    assertThrows(ParleyException.class, () -> parley.config().setClusterWide("a", 1));

            assertEquals(ParleyException.Outcome.UNKNOWN, failure.outcome());
        }
    }

    @Test
    void aDoubtfulChangeNamesItsKindAndIsNotRepeated() {
        try (var node = FakeNode.start(json(409, "{'type':'doubtful-change','allow':'odd-path'}"));
                var parley = ParleyClient.of(node.url())) {
            ClusterConfig insisting =
                    parley.config().allowing("x").withComment("c").allowing("y&z", "x");
            for (Executable call : List.<Executable>of(
                    () -> parley.config().allowing().setClusterWide("a", 1),
                    () -> insisting.setClusterWide("a", 1),
                    () -> insisting.delete("a"),
                    () -> insisting.setClusterWide(Map.of("a", 1)))) {
                var refusal = assertThrows(ParleyException.class, call);
                assertEquals(Optional.of("odd-path"), refusal.doubt());
                assertEquals(ParleyException.Outcome.NOT_APPLIED, refusal.outcome());
            }

            assertEquals(
                    List.of(
                            "PUT /v1/config/a",
                            "PUT /v1/config/a?comment=c&allow=x%2Cy%26z",
                            "DELETE /v1/config/a?comment=c&allow=x%2Cy%26z",
                            "POST /v1/config-releases?allow=x%2Cy%26z"),
                    node.requests());
        }
    }

    @Test
    void anOlderNodeGetsTheChangeWithoutItsKindsUnlessItMayHaveHappened() {
        FakeNode.Answer older = FakeNode.problem(400, "unknown-parameter");
        try (var node = FakeNode.start(older, FakeNode.of(200, "{}"), FakeNode.broken(), older);
                var parley = ParleyClient.of(node.url())) {
            ClusterConfig insisting = parley.config().allowing("x");
            insisting.setClusterWide("a", 1);
            var failure = assertThrows(ParleyException.class, () -> insisting.setClusterWide("a", 1));

            assertEquals(ParleyException.Outcome.UNKNOWN, failure.outcome());
            assertEquals(Optional.empty(), failure.doubt());
            String allowing = "PUT /v1/config/a?allow=x";
            assertEquals(List.of(allowing, "PUT /v1/config/a", allowing, allowing), node.requests());
        }
    }

    @Test
    void theStandInRefusesADeclaredDoubtUntilItsKindIsAllowed() {
        try (var cluster = new InMemoryParley()) {
            ClusterConfig config = cluster.client().config();
            cluster.declareDoubtful("a", "odd-path");
            var refusal = assertThrows(
                    ParleyException.class, () -> config.allowing("odd").setClusterWide(Map.of("a", 1, "b", 1)));
            assertEquals(Optional.of("odd-path"), refusal.doubt());
            assertEquals(Optional.empty(), config.get("b", Integer.class));

            config.setClusterWide("b", 2);
            config.allowing("odd", "odd-path").setClusterWide("a", 3);
            assertEquals(3, config.get("a", Integer.class).orElseThrow().value());
        }
    }

    @Test
    void everyCallThrowsTheMissingPermission() {
        try (var node = FakeNode.start(json(403, "{'type':'forbidden','missing':'write lock a'}"));
                var parley = ParleyClient.of(node.url())) {
            for (Executable call : List.<Executable>of(
                    () -> parley.config().setClusterWide("a", 1),
                    () -> parley.singleton("a", term -> {}),
                    () -> parley.oncePer("a", Duration.ofHours(1), () -> {}),
                    () -> parley.register("a", "b:1"),
                    () -> parley.instances("a"))) {
                assertEquals(
                        Optional.of("write lock a"),
                        assertThrows(ParleyException.class, call).missingPermission());
            }
        }
    }

    @Test
    void aListIsReadAgainAfterACompaction() throws Exception {
        String state =
                "event: state\ndata: {\"items\":[{\"key\":\"%s\",\"value\":\"%<s\"}]}\n\nevent: bookmark\nid: 1\ndata: {}\n\n";
        BlockingQueue<List<String>> lists = new LinkedBlockingQueue<>();
        try (var node = FakeNode.start(
                        FakeNode.events(state.formatted("a")),
                        FakeNode.problem(410, "compacted"),
                        FakeNode.events(state.formatted("b")));
                var parley = ParleyClient.of(node.url())) {
            parley.instances("orders", lists::add);

            assertEquals(List.of("a"), lists.poll());
            assertEquals(List.of("b"), lists.poll(1, TimeUnit.MINUTES));
        }
    }

    @Test
    void aClaimWithAnUnknownOutcomeRunsOnceWhenAReadConfirmsIt() {
        var written = new AtomicReference<JsonNode>();
        FakeNode.Answer lostResponse = exchange -> {
            written.set(NodeReply.parsed(exchange.getRequestBody().readAllBytes()));
            exchange.close();
        };
        try (var node = FakeNode.start(lostResponse, FakeNode.problem(401, "unauthenticated"));
                var elsewhere = new InMemoryParley()) {
            HeldLock term = elsewhere.client().lead("report", "", Duration.ZERO).orElseThrow();
            SettingsValues settings = SettingsValues.of(node.url());
            var nodes = new Nodes(settings, new HttpClientTransport(settings), Map.of());
            var claims = new RunClaims(nodes, "report");
            Instant start = Instant.ofEpochSecond(60);

            var missing = new RunClaims.Reading(start, 0, NodeReply.JSON.createObjectNode());
            assertThrows(ParleyException.class, () -> claims.claim(missing, start, Optional.empty(), term));

            var stored = new RunClaims.Reading(start, 7, (ObjectNode) written.get());
            assertFalse(new RunClaims(nodes, "report")
                    .claim(stored, start, Optional.empty(), term)
                    .isPresent());
            assertTrue(claims.claim(stored, start, Optional.empty(), term).isPresent());
            assertFalse(claims.claim(stored, start, Optional.empty(), term).isPresent());
            nodes.resources().close();
        }
    }

    @Test
    void aLeaderThatHasBeenReplacedClaimsNoRun() {
        var cluster = new MemoryCluster(Clock.systemUTC());
        var nodes = new Nodes(
                SettingsValues.of("in-memory.invalid"),
                new MemoryTransport(cluster, ParleyException::closed),
                Map.of());
        try (var parley = new ParleyClient(nodes, new NodeCalendar(), Duration.ofMinutes(1))) {
            HeldLock term = parley.lead("report", "", Duration.ZERO).orElseThrow();
            var claims = new RunClaims(nodes, "report");
            RunClaims.Reading reading = claims.read();
            cluster.expireLeases();

            var refusal = assertThrows(
                    ParleyException.class, () -> claims.claim(reading, reading.now(), Optional.empty(), term));

            assertEquals("fenced", refusal.type());
            assertEquals(Optional.empty(), parley.keys().get("once-per/report"));
        }
    }

    @Test
    void closingDuringARegistrationRevokesItsLease() throws Exception {
        var isWriting = new CountDownLatch(1);
        try (var node = FakeNode.start(
                json(200, "{'lease':'1'}"),
                FakeNode.problem(404, "no-such-lease"),
                unanswered -> isWriting.countDown(),
                json(200, "{'lease':'2'}"))) {
            try (var parley = ParleyClient.of(ClientSettings.of(node.url()).withLockTtl(Duration.ofSeconds(6)))) {
                parley.register("orders", "a:1");
                assertTrue(isWriting.await(1, TimeUnit.MINUTES));
            }
            assertTrue(node.requests().contains("DELETE /v1/leases/2"), node.requests()::toString);
        }
    }

    @Test
    void closedClientsLeaveNoThreads() throws Exception {
        Set<Thread> before = Thread.getAllStackTraces().keySet();
        // The list keeps the garbage collector from ending the threads.
        List<ParleyClient> clients = new ArrayList<>();
        try (var node = FakeNode.start(json(200, "{'lease':'1','token':1}"))) {
            for (int i = 0; i < 5; i++) {
                ParleyClient parley = ParleyClient.of(node.url());
                clients.add(parley);
                parley.register("orders", "a:1");
                parley.singleton("indexer", term -> new CountDownLatch(1).await());
            }
            clients.forEach(ParleyClient::close);
            for (Thread thread : Thread.getAllStackTraces().keySet()) {
                if (!before.contains(thread) && thread.getName().matches("(parley|HttpClient)-.*")) {
                    thread.join(30_000);
                    assertFalse(thread.isAlive(), thread::getName);
                }
            }
            clients.forEach(ParleyClient::close);
        }
    }
}
