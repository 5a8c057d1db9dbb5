package dev.parley.http.api.cluster.metrics;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.http.api.cluster.NodeFacts;
import dev.parley.http.api.cluster.RecentRefusals;
import dev.parley.http.api.cluster.RefusalReason;
import dev.parley.http.server.HttpReply;
import dev.parley.http.server.TestServer;
import dev.parley.store.data.CountedLimit;
import dev.parley.store.replica.Replica;
import dev.parley.store.storage.DiskShortage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

final class MetricsResourceTest {
    private static TestServer server;

    @BeforeAll
    static void start() {
        server = TestServer.start();
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private static double value(String scrape, String line) {
        Matcher found =
                Pattern.compile("(?m)^" + Pattern.quote(line) + " (\\S+)$").matcher(scrape);
        assertTrue(found.find(), () -> line + " is not in " + scrape);
        return Double.parseDouble(found.group(1));
    }

    @Test
    void theRequestsOfOtherNodesDoNotCountAsClientRequests() {
        try (TestServer fresh = TestServer.start()) {
            fresh.get("/internal/v1/link");
            fresh.put("/v1/kv/a", "1");
            fresh.get("/v1/kv/a");
            await().atMost(Duration.ofSeconds(10)).until(() -> fresh.http().clientRequests() >= 2);
            assertEquals(2, fresh.http().clientRequests());
        }
    }

    @Test
    void aLongRequestIsAttributedToItsCaller() {
        try (TestServer leader = TestServer.start()) {
            leader.node().useNewestFormat();
            String range = "{\"key\":\"YQ==\"" + " ".repeat(100_000) + "}";
            assertEquals(200, leader.post("/v3/kv/range", range).status());
            String load = leader.get("/v1/load").body();
            assertTrue(load.contains("\"heaviest\":\"address 127.0.0.1\""), load);
            String scrape = leader.get("/metrics").body();
            assertEquals(0, value(scrape, "parley_turns_waiting"));
            assertEquals(0, value(scrape, "parley_turns_refused_total"));
            assertEquals(0, value(scrape, "parley_turns_wait_seconds_total"), 1);
        }
    }

    @Test
    @DisplayName("what is measured follows what happens")
    void whatIsMeasuredFollowsWhatHappens() {
        server.put("/v1/kv/a", "1");
        server.get("/v1/kv/missing");
        // A node looks at the log's size ten times a second.
        await().until(() -> value(server.get("/metrics").body(), "parley_log_live_bytes") > 0);
        HttpReply reply = server.get("/metrics");
        assertEquals(200, reply.status());
        assertTrue(reply.header("Content-Type").orElseThrow().startsWith("text/plain"));
        String scrape = reply.body();
        assertEquals(1, value(scrape, "parley_ready"));
        assertEquals(1, value(scrape, "parley_zookeeper_connected"));
        assertEquals(0, value(scrape, "parley_zookeeper_digest_mismatches_total"));
        assertTrue(value(scrape, "parley_revision") >= 1);
        assertTrue(value(scrape, "parley_applied_index") >= 1);
        assertTrue(value(scrape, "parley_log_live_bytes") > 0);
        assertEquals(42, value(scrape, "parley_uptime_seconds"));
        assertEquals(
                1,
                value(
                        scrape,
                        "parley_http_requests_seconds_count{method=\"PUT\",route=\"/v1/kv/<key>\",status=\"201\"}"));
        assertEquals(
                1,
                value(
                        scrape,
                        "parley_http_requests_seconds_count{method=\"GET\",route=\"/v1/kv/<key>\",status=\"404\"}"));
    }

    /** A slow machine makes both times longer, and not their difference shorter. */
    @Test
    void theTimeThatARequestWaitsForALockIsNoLatency() {
        String queue = "{\"owner\":\"me\",\"ttl\":\"30s\",\"wait\":\"300ms\"}";
        server.post("/v1/locks/taken", queue);
        long began = System.nanoTime();
        assertEquals(409, server.post("/v1/locks/taken", queue).status());
        double passed = (System.nanoTime() - began) / 1e9;

        String refused = "{method=\"POST\",route=\"/v1/locks/<name>\",status=\"409\"}";
        double latency = value(server.get("/metrics").body(), "parley_http_requests_seconds_sum" + refused);
        assertTrue(latency <= passed - 0.29, latency + " s of " + passed);
    }

    @Test
    void everyMeasureIsDocumentedAndEveryDocumentedOneIsThere() throws IOException {
        server.get("/v1/kv?count_only=true");
        Set<String> there =
                names("(?m)^# TYPE (parley_\\w+)", server.get("/metrics").body());
        Set<String> documented = names(
                "(?m)(?:^\\| |, )`(parley_\\w+)",
                Files.readString(Path.of("../..", "docs", "operating", "metrics.md")));
        documented.remove("parley_trim_held_by"); // only while somebody holds it
        documented.remove("parley_tls_expiry_seconds"); // only with TLS
        there.remove("parley_http_requests_seconds_max");
        there.remove("parley_disk_fsync_seconds_max");
        assertEquals(documented, there);
    }

    private static Set<String> names(String form, String text) {
        return Pattern.compile(form)
                .matcher(text)
                .results()
                .map(found -> found.group(1))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    @Test
    void everyCountedLimitHasGaugesAndIsDocumented() throws IOException {
        server.post("/v1/channels/a/messages", "{\"data\":1}");
        server.put("/v1/locks/a/guards/b", "{\"prefix\":\"guarded/\"}");
        String scrape = server.get("/metrics").body();
        String manual = Files.readString(Path.of("../../docs/reference/limits.md"));
        for (CountedLimit limit : CountedLimit.values()) {
            String gauge = limit.whenFull() == CountedLimit.WhenFull.REFUSES ? "parley_limit" : "parley_evicting_limit";
            String label = "{limit=\"" + limit.text() + "\"}";
            assertTrue(value(scrape, gauge + "_used" + label) < value(scrape, gauge + "_max" + label), label);
            assertTrue(manual.contains("`" + limit.text() + "`"), label);
        }
        assertEquals(1, value(scrape, "parley_limit_used{limit=\"channels\"}"));
        assertEquals(1, value(scrape, "parley_limit_used{limit=\"guards\"}"));
        assertTrue(value(scrape, "parley_limit_used{limit=\"connections\"}") >= 1);
    }

    @Test
    void theNumberOfKeysFollowsTheStore() {
        var counter = new KeyCounter(server.node().replica(), () -> 0);
        server.post("/v1/bulk", "{\"put\":{\"key\":\"counted\",\"value\":\"\"}}");
        int keys = server.get("/v1/kv?count_only=true").json().path("count").asInt();
        await().until(() -> counter.keys() == keys);
        server.delete("/v1/kv/counted");
        await().until(() -> counter.keys() == keys - 1);
    }

    @Test
    void aRefusalShowsInItsGaugeAndInTheDiagnosis() {
        var nanos = new AtomicLong();
        var recent = new RecentRefusals(nanos::get);
        NodeFacts facts = new NodeFacts() {
            @Override
            public Duration uptime() {
                return Duration.ZERO;
            }

            @Override
            public ZooKeeper zookeeper() {
                return new ZooKeeper("connected", "embedded");
            }

            @Override
            public Set<String> alive() {
                return Set.of();
            }

            @Override
            public Set<String> suspected() {
                return Set.of();
            }

            @Override
            public Optional<DiskShortage> diskShortage() {
                return Optional.of(new DiskShortage("data", 1, 2, 0, Optional.empty()));
            }

            @Override
            public Optional<RecentRefusals> recentRefusals() {
                return Optional.of(recent);
            }
        };
        String set = "(?m)^parley_writes_refused.reason=\"(\\S+)\". 1";
        try (var refusing = TestServer.start(facts)) {
            refusing.put("/v1/kv/ready", "");
            RefusalReason.of(new Replica.Result.NotApplied(Replica.Refusal.ENSEMBLE_QUOTA))
                    .ifPresent(recent::add);
            await().until(
                            () -> names(set, refusing.get("/metrics").body()),
                            Set.of("disk-full", "zookeeper-quota")::equals);
            assertEquals(
                    List.of("disk-full", "zookeeper-quota"),
                    refusing.get("/v1/diagnosis").json().findValuesAsString("kind"));
            nanos.addAndGet(Duration.ofMinutes(2).toNanos());
            assertEquals(
                    Set.of("disk-full"), names(set, refusing.get("/metrics").body()));
        }
    }
}
