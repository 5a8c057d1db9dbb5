package dev.parley.http.api.instance;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.coordination.config.fleet.VersionTag;
import dev.parley.http.server.HttpReply;
import dev.parley.http.server.TestServer;
import dev.parley.store.command.ConfigCommand;
import dev.parley.store.command.ConfigScope;
import dev.parley.store.command.Submission;
import dev.parley.store.data.Key;
import dev.parley.store.data.Limits;
import dev.parley.store.view.Rollouts;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** The request of an instance over HTTP, and what a node decides alone for clients of the released requests. */
@Tag("slow")
final class InstancePollTest {
    private static final String ORDERS = "/v1/config-apps/orders?profiles=prod";

    private final TestServer server = TestServer.start();

    /** A client that polls by hand. */
    private final class Client {
        private final List<String> identity;
        private String version = "";

        Client(String name, String... headers) {
            identity = Stream.concat(
                            Stream.of("Parley-Client: " + name, "Parley-Session: " + UUID.randomUUID()),
                            Stream.of(headers))
                    .toList();
        }

        HttpReply poll(String verdict, String... headers) {
            List<String> all = new ArrayList<>(identity);
            all.add("Parley-Verdict: " + verdict);
            all.addAll(List.of(headers));
            if (!version.isEmpty()) {
                all.add("If-None-Match: " + version);
            }
            HttpReply reply = server.get(ORDERS, all.toArray(String[]::new));
            version = reply.header("ETag").orElseThrow(() -> new AssertionError(reply));
            return reply;
        }

        Client started() {
            poll("trying");
            poll("healthy");
            return this;
        }
    }

    @BeforeEach
    void fill() {
        server.node().useNewestFormat();
        server.put("/v1/config/orders/_base/size", "1");
        server.put("/v1/config/orders/prod/pool", "1");
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private String start(String path, int value, String stage, String rest) {
        String body = "{'changes':[{'path':'%s','value':%d}],'stages':[%s]%s}".formatted(path, value, stage, rest);
        HttpReply reply = server.post("/v1/config-rollouts", body.replace('\'', '"'));
        assertEquals(201, reply.status(), reply::toString);
        return reply.header("Location").orElseThrow();
    }

    private String startForAll(String path, int value) {
        return start(path, value, "{'percent':100,'for':'1h'}", "");
    }

    private String field(String target, String pointer) {
        return server.get(target).json().at(pointer).asString("");
    }

    private void ack(String client, long revision, String status) {
        server.post(
                "/v1/config-acks",
                "{'client':'%s','prefix':'orders/prod/','revision':%d,'status':'%s'}"
                        .formatted(client, revision, status)
                        .replace('\'', '"'));
    }

    @Test
    void aPollRecordsEachChangedLayerOnceAndThenWritesNothing() {
        Client client = new Client("web-1").started();
        assertEquals(
                List.of("applied", "applied"),
                server.get("/v1/config-acks").json().findValuesAsString("status"));
        long idle = server.revision();
        assertEquals(304, client.poll("healthy").status());
        assertEquals(idle, server.revision());

        String running = client.version;
        server.put("/v1/config/orders/prod/pool", "2");
        assertEquals("behind", field("/v1/config-instances/orders", "/items/0/state"), "before it has polled again");
        assertEquals("true", client.poll("healthy").header("Parley-Stable").orElseThrow());
        assertEquals("behind", field("/v1/config-instances/orders", "/items/0/state"));
        client.poll("rejected", "Parley-Running: " + running, "Parley-Reason: zu%20gro%C3%9F");
        JsonNode rejected = server.get("/v1/config-acks?status=rejected").json();
        assertEquals(List.of("orders/prod/"), rejected.findValuesAsString("prefix"));
        assertEquals("zu groß", field("/v1/config-instances/orders", "/items/0/reason"));
    }

    @Test
    void theNodeEndsAWaitingPollForTheConfirmationOfAStage() {
        List<Client> clients = List.of(new Client("web-1").started(), new Client("web-2").started());
        String rollout = start("orders/prod/pool", 2, "{'instances':1,'for':'1s'}", "");
        List<Client> canaries = clients.stream()
                .filter(client -> client.poll("healthy").status() == 200)
                .toList();
        assertEquals(1, canaries.size());

        // Each poll would wait for five minutes, and the test would time out, unless the node ended it.
        await().until(() -> canaries.getFirst()
                .poll("healthy", "Prefer: wait=300")
                .header("Parley-Stable")
                .equals(Optional.of("true")));
        assertEquals("finished tried", field(rollout, "/state") + " " + field(rollout, "/targets/items/0/state"));
        assertEquals(
                "1 0", field(rollout, "/targets/items/0/canaries") + " " + field(rollout, "/targets/items/0/rejected"));
    }

    @Test
    void aRejectionSparesTheRolloutThatRanWellAndIsFollowedByTheOtherValues() {
        Client client = new Client("web-1").started();
        String good = startForAll("orders/_base/size", 2);
        client.poll("healthy");
        client.poll("healthy");
        String running = client.version;
        String bad = start("orders/prod/pool", 5000, "{'percent':100,'for':'1h'}", ",'stop_when':{'rejected':2}");
        HttpReply both = client.poll("healthy");
        assertEquals("{\"pool\":5000,\"size\":2}", both.body());
        String snapshot = "Parley-Snapshot: " + client.version;

        assertEquals(
                "{\"pool\":1,\"size\":2}",
                client.poll("rejected", "Parley-Running: " + running).body());
        assertEquals("1 0", field(bad, "/clients/rejected") + " " + field(good, "/clients/rejected"));
        assertEquals("1", field(bad, "/targets/items/0/rejected"));
        assertEquals(
                "{\"pool\":1,\"size\":2}",
                server.get(ORDERS, "Parley-Client: web-1").body(),
                "a program that reads for itself");
        assertEquals(
                both.body(),
                server.get(ORDERS + "&revision=" + both.revision(), "Parley-Client: web-1", snapshot)
                        .body());
    }

    @Test
    void aRejectedVersionThatAddedNoRolloutIsBlamedOnThoseInIt() {
        Client client = new Client("web-1").started();
        String rollout = startForAll("orders/prod/pool", 2);
        client.poll("healthy");
        client.poll("healthy");
        String running = client.version;
        server.put("/v1/config/orders/_base/size", "2");
        client.poll("healthy");
        assertEquals(
                "{\"pool\":1,\"size\":2}",
                client.poll("rejected", "Parley-Running: " + running).body());
        assertEquals("stopped", field(rollout, "/state"));
    }

    @Test
    void anInstanceWithoutAVerdictCanSayWhy() {
        Client client = new Client("web-1");
        client.poll("trying");
        client.poll("trying", "Parley-Reason: slow");
        assertEquals("behind", field("/v1/config-instances/orders", "/items/0/state"));
        assertEquals("slow", field("/v1/config-instances/orders", "/items/0/reason"));
    }

    private List<String> storedSessions(String rollout, String client) {
        try (var view = server.node().replica().view().orElseThrow()) {
            return Rollouts.reader(view, Long.parseLong(field(rollout, "/id")), client).stream()
                    .flatMap(reader -> reader.sessions().stream())
                    .map(session -> session.uses() + "," + session.parent() + "," + session.isOrderly())
                    .toList();
        }
    }

    @Test
    void theClusterLearnsWhatASessionUsesAndHowItEnds() {
        String rollout = startForAll("orders/prod/db/pool", 2);
        Client worker = new Client("web-1", "Parley-Uses: db", "Parley-Parent: master").started();
        worker.poll("leaving", "Parley-Ending: unknown");
        assertEquals(List.of("/db.,master,false"), storedSessions(rollout, "web-1"));
        worker.poll("leaving", "Parley-Ending: orderly");
        assertEquals(List.of("/db.,master,true"), storedSessions(rollout, "web-1"));

        server.get("/v1/config?prefix=orders/prod/db/", "Parley-Client: web-2", "Parley-Session: s");
        server.post(
                "/v1/config-trials",
                "{\"rollout\":" + field(rollout, "/id") + ",\"session\":\"s\",\"status\":\"left\"}",
                "Parley-Client: web-2",
                "Parley-Ending: orderly");
        await().untilAsserted(() -> assertEquals(List.of("/orders/prod/db/,,true"), storedSessions(rollout, "web-2")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"Parley-Overrides: PORT, POOL", "Parley-Uses: size"})
    void aProgramThatDoesNotGetTheValueHasNoSay(String scope) {
        Client client = new Client("web-1", scope).started();
        String rollout = startForAll("orders/prod/pool", 2);
        assertEquals("untried", field(rollout, "/targets/items/0/state"));
        assertEquals(304, client.poll("rejected").status());
        assertEquals("running 0", field(rollout, "/state") + " " + field(rollout, "/clients/read"));
    }

    @Test
    void anInstanceThatOverridesANewKeyStopsCounting() {
        Client client = new Client("web-1").started();
        String rollout = startForAll("orders/prod/port", 80);
        assertEquals("false", client.poll("healthy").header("Parley-Stable").orElseThrow());
        await().until(() -> field(rollout, "/clients/read").equals("1"));
        assertEquals(
                "true",
                client.poll("healthy", "Parley-Overrides: PORT")
                        .header("Parley-Stable")
                        .orElseThrow());
        await().until(() -> field(rollout, "/clients/left").equals("1"));
    }

    @Test
    void aReleasedClientWhoseLayerHidesTheValueHasNoSay() {
        String rollout = startForAll("orders/_base/pool", 5000);
        HttpReply read = server.get(ORDERS, "Parley-Client: web-1", "Parley-Session: s");
        assertEquals("none", read.header("Parley-Rollouts").orElseThrow());
        server.post(
                "/v1/config-acks",
                "{\"client\":\"web-1\",\"prefix\":\"orders/\",\"revision\":" + read.revision()
                        + ",\"status\":\"rejected\"}");
        assertEquals("running 0", field(rollout, "/state") + " " + field(rollout, "/clients/read"));
    }

    @Test
    void aReleasedClientsRejectionOfALayerSparesTheRolloutThatRanWell() {
        String[] client = {"Parley-Client: web-1", "Parley-Session: s"};
        String good = startForAll("orders/prod/colour", 2);
        server.get(ORDERS, client);
        server.post(
                "/v1/config-trials",
                "{\"rollout\":" + field(good, "/id") + ",\"session\":\"s\",\"status\":\"healthy\"}",
                client[0]);
        String bad = startForAll("orders/prod/pool", 5000);
        long revision = server.get(ORDERS, client).revision();
        await().until(() -> field(bad, "/clients/read").equals("1"));
        ack("web-1", revision, "rejected");
        assertEquals("stopped running", field(bad, "/state") + " " + field(good, "/state"));
    }

    @Test
    void aPercentageTakesOneOfTheClientsThatWaitForAPath() {
        String tag = server.put("/v1/config/flag", "1").header("ETag").orElseThrow();
        server.post(
                "/v1/config-acks", "{\"client\":\"web-1\",\"path\":\"flag\",\"revision\":1,\"status\":\"applied\"}");
        server.get("/v1/config/flag", "Parley-Client: web-1", "If-None-Match: " + tag, "Prefer: wait=1");
        String rollout = start("flag", 2, "{'percent':1,'for':'1h'}", "");
        assertEquals(
                "paths 1",
                field(rollout, "/targets/items/0/name") + " " + field(rollout, "/targets/items/0/instances"));
        assertEquals("2", server.get("/v1/config/flag", "Parley-Client: web-1").body());
    }

    @Test
    void anInstanceWhoseReportWasEvictedIsUnknown() {
        ack("old", server.get(ORDERS, "Parley-Client: old").revision(), "applied");
        Client polling = new Client("polling").started();
        var others = new CountDownLatch(Limits.CONFIG_ACKS_MAX);
        for (int i = 0; i < Limits.CONFIG_ACKS_MAX; i++) {
            var report = new ConfigCommand.ReportConfig("other-" + i, ConfigScope.path(Key.of("a")), 1, true, "");
            if (i % 500 == 0) {
                server.node().replica().submit(Submission.of(report), Duration.ofMinutes(1));
                others.countDown();
            } else {
                server.node()
                        .replica()
                        .submit(Submission.of(report), Duration.ofMinutes(1), result -> others.countDown());
            }
        }
        await().until(() -> others.getCount() == 0);
        server.get(ORDERS, "Parley-Client: old");
        polling.poll("healthy");
        assertEquals(
                List.of("unknown", "current"),
                server.get("/v1/config-instances/orders").json().findValuesAsString("state"));
    }

    @Test
    void malformedHeadersAreRefusedOrIgnored() {
        assertEquals(400, server.get(ORDERS, "Parley-Verdict: healthy").status());
        assertEquals(
                400,
                server.get(ORDERS, "Parley-Client: a", "Parley-Session: s", "Parley-Verdict: tired")
                        .status());
        assertEquals(
                400,
                server.get(
                                ORDERS,
                                "Parley-Client: a",
                                "Parley-Session: s",
                                "Parley-Verdict: rejected",
                                "Parley-Reason: %zz")
                        .status());
        Client client = new Client("web-1").started();
        String valid = client.version;
        var random = new SplittableRandom(1);
        for (int i = 0; i < 300; i++) {
            var mutated = new StringBuilder(valid);
            int at = random.nextInt(1, valid.length() - 1);
            mutated.replace(
                    at,
                    at + random.nextInt(2),
                    List.of("f", "9", "-", ".", "", "99999999999999999").get(random.nextInt(6)));
            client.version = mutated.toString();
            String verdict = List.of("trying", "HEALTHY", "rejected", "leaving").get(random.nextInt(4));
            int status = client.poll(verdict, "Parley-Running: " + mutated).status();
            assertTrue(status == 200 || status == 304, mutated::toString);
            assertNotEquals(Optional.empty(), VersionTag.parse(client.version));
        }
    }
}
