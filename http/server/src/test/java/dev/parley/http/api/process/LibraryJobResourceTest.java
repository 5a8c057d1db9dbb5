package dev.parley.http.api.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.http.server.HttpReply;
import dev.parley.http.server.ProcessNode;
import dev.parley.http.server.TestServer;
import dev.parley.store.storage.StateView;
import dev.parley.store.view.ClusterClock;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** The list and the metric agree on the libraries' jobs, whatever else is stored among their keys. */
final class LibraryJobResourceTest {
    private static final long PAST = 1_000_000_000;
    private static final long FUTURE = 100_000_000_000L;

    private final TestServer server = TestServer.start();

    @BeforeEach
    void awaitTheLeadersClock() {
        server.node().useNewestFormat();
        ProcessNode.await(() -> {
            try (StateView view = server.node().replica().view().orElseThrow()) {
                return ClusterClock.lastTickMillis(view) > 0;
            }
        });
    }

    @AfterEach
    void close() {
        server.close();
    }

    private void put(String name, String value) {
        assertEquals(
                2,
                server.put("/v1/kv/once-per/" + name, value.replace('\'', '"')).status() / 100);
    }

    private List<String> list(String... headers) {
        List<String> jobs = new ArrayList<>();
        JsonNode page = server.get("/v1/jobs?limit=3", headers).json();
        while (true) {
            page.get("items")
                    .forEach(job -> jobs.add(job.path("name").asString() + " "
                            + job.path("health").asString()));
            if (!page.path("more").asBoolean()) {
                return jobs;
            }
            page = server.get("/v1/jobs?limit=3&after=" + page.path("next").asString(), headers)
                    .json();
        }
    }

    private boolean metricIs(int count) {
        return server.get("/metrics").body().contains("parley_jobs_failing " + count + ".0");
    }

    private void assertHealth(String expected, long start, String fields) {
        put("job", "{'start':" + start + ",'instance':'web-1'" + fields + "}");
        assertEquals(List.of("job " + expected), list(), fields);
        assertTrue(metricIs(expected.equals("ok") ? 0 : 1), fields);
    }

    @Test
    void theRecordAndTheElectionDecideTheHealth() {
        HttpReply elected =
                server.post("/v1/elections/job", "{\"candidate\":\"a\",\"ttl\":\"1h\",\"value\":\"web-1\"}");
        assertEquals(2, elected.status() / 100, elected::body);
        long term = elected.json().path("token").asLong();
        String running = ",'state':'running','term':";

        assertHealth("ok", PAST, "");
        assertHealth("future", FUTURE, "");
        assertHealth("future", Long.MAX_VALUE, "");
        assertHealth("ok", PAST, ",'state':'done','previous':'failed','next':" + Long.MAX_VALUE);
        assertHealth("ok", PAST, ",'state':[],'next':'soon'");
        assertHealth("overdue", PAST, ",'state':'done','next':" + PAST);
        assertHealth("failed", PAST, ",'state':'failed','next':" + FUTURE);
        assertHealth("ok", PAST, running + term);
        assertHealth("failed", PAST, running + term + ",'previous':'failed'");
        assertHealth("failed", PAST, running + (term + 1));
        assertHealth("hanging", PAST, running + term + ",'next':" + PAST);
        assertHealth("overdue", PAST, running + (term + 1) + ",'next':" + PAST);
    }

    @Test
    void aJobThatWaitsForItsFirstRunHasNoLastOne() {
        assertHealth("overdue", PAST, ",'state':'scheduled','next':" + PAST);
        assertHealth("future", FUTURE, ",'state':'scheduled','next':" + FUTURE);
        assertTrue(server.get("/v1/jobs").body().contains("it was scheduled in the future"));
        assertHealth("ok", PAST, ",'state':'scheduled','next':" + FUTURE);

        JsonNode job = server.get("/v1/jobs").json().path("items").path(0);
        assertTrue(job.has("next_due_at") && !job.has("last_due_at"), job::toString);
    }

    @Test
    void foreignContentHidesNoJob() {
        List<String> values = List.of(
                "",
                "null",
                "[1]",
                "{",
                "[".repeat(4_000),
                "{'start':'1'}",
                "{'start':-1}",
                "{'start':1e999}",
                "{'start':" + "9".repeat(30) + "}",
                "{'start':1} more");
        for (int i = 0; i < values.size(); i++) {
            put("foreign-" + i, values.get(i));
            put("large-" + i, "x".repeat(1_000_000));
        }
        Random random = new Random(1);
        for (int i = 0; i < 20; i++) {
            byte[] noise = new byte[random.nextInt(4, 40)];
            random.nextBytes(noise);
            Arrays.fill(noise, 0, i % 4, (byte) 0); // Leading zeros make a parser guess UTF-16 or UTF-32.
            server.send("PUT", "/v1/kv/once-per/noise-" + i, noise);
        }
        List.of("", "a", "no%0Aname", "orders/7", "z")
                .forEach(name -> put(name, "{'start':1,'state':'failed','instance':'\\ud800'}"));

        assertEquals(List.of("a failed", "orders/7 failed", "z failed"), list());
        assertTrue(metricIs(0), "one scrape reads only a part of so much data");
        assertTrue(metricIs(3));
        assertTrue(metricIs(3));
    }

    @Test
    void aUserSeesOnlyTheJobsWhoseKeysItMayRead() {
        put("orders", "{'start':1}");
        put("payroll", "{'start':1}");
        server.put("/v1/access/roles/app", "{\"permissions\":[\"read key once-per/orders\"]}");
        server.put("/v1/access/users/app", "{\"roles\":[\"app\"]}");
        server.put("/v1/access/users/ann", "{\"roles\":[\"root\"]}");
        server.post("/v1/access/tokens", "{\"user\":\"ann\"}");
        String token = server.post("/v1/access/tokens", "{\"user\":\"app\"}")
                .json()
                .path("token")
                .asString();
        assertEquals(204, server.put("/v1/access", "{\"mode\":\"enforce\"}").status());

        assertEquals(List.of("orders ok"), list("Authorization: Bearer " + token));
    }
}
