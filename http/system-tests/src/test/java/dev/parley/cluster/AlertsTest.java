package dev.parley.cluster;

import static dev.parley.fixture.ParleyProcess.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.coordination.tls.TestCertificate;
import dev.parley.fixture.KvClient;
import dev.parley.fixture.ParleyProcess;
import dev.parley.fixture.TestCluster;
import dev.parley.http.TestPorts;
import dev.parley.http.cli.fixture.CommandRun;
import dev.parley.http.node.config.Ports;
import dev.parley.store.chat.OwnedHistory;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.server.quorum.QuorumPeer;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The shipped rules in a real Prometheus that is set up as the manual says, and scrapes real nodes. */
@Tag("extended")
@Tag("exhaustive")
final class AlertsTest {
    @TempDir
    Path directory;

    private final KvClient client = new KvClient();
    private final List<ParleyProcess> programs = new ArrayList<>();

    @AfterEach
    void stop() {
        programs.forEach(ParleyProcess::close);
        client.close();
    }

    /** Outside a restart no condition may hold at all, so the test need not outlast each rule's delay. */
    @Test
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    void aHealthyClusterRaisesNoAlert() throws IOException {
        try (var cluster = TestCluster.withRoomFor(3, directory)) {
            cluster.startFounders(3);
            await("three voters", () -> Stream.of(1, 2, 3)
                    .allMatch(node ->
                            client.get(cluster.port(node), "/v1/health").body().contains("\"healthy\"")));
            List<Integer> ports = Stream.of(1, 2, 3).map(cluster::port).toList();
            int slow = prometheus("60s", rules(), ports);
            List<Integer> servers = List.of(slow, prometheus("15s", rules(), ports));

            awaitScrapes(slow, 1, () -> {});
            awaitScrapes(slow, 2, () -> {});
            awaitScrapes(slow, 3, () -> ports.forEach(port -> put(port, "/v1/kv/busy", "x".repeat(20_000))));
            // Before its first scrape, Prometheus has no target.
            servers.forEach(server -> assertEquals(Set.of(), alerts(server, "ALERTS{job!=''}[1h]")));

            for (int node = 1; node <= 3; node++) {
                cluster.start(node, cluster.founding(node, 3));
                cluster.running().forEach(cluster::awaitReady);
            }
            awaitScrapes(slow, 4, () -> {});
            for (int server : servers) {
                await(
                        "the end of all pending alerts",
                        () -> alerts(server, "ALERTS").isEmpty(),
                        () -> query(server, "ALERTS"));
                assertEquals(Set.of(), alerts(server, "ALERTS{alertstate='firing'}[1h]"));
            }
        }
    }

    @Test
    void lostNodesRaiseAlerts() throws IOException {
        try (var cluster = TestCluster.withRoomFor(4, directory).set("log.bytes-max", "16MiB")) {
            cluster.startFounders(3);
            int server = prometheus("3s", immediateRules(), List.of(cluster.port(1), cluster.port(3)));
            cluster.start(4, cluster.joining(4, 1));
            await(
                    "a fourth member",
                    () -> client.get(cluster.port(1), "/v1/members").body().contains("\"n4\""));
            cluster.stop(4);
            cluster.stop(3);
            awaitFiring(
                    server, "ParleyUnreachable", "ParleyVoterDown", "ParleyNoFailureTolerated", "ParleyWritesRefused");
            for (int i = 0; i < 10; i++) {
                put(cluster.port(1), "/v1/kv/large", "x".repeat(900_000));
            }
            awaitFiring(server, "ParleyLogGrows");
            cluster.stop(2);
            awaitFiring(server, "ParleyNotReady", "ParleyLags");
        }
    }

    @Test
    void aNeglectedNodeRaisesAlertsThatDoctorExplains() throws Exception {
        TestCertificate authority = TestCertificate.root("ca", 100);
        Files.writeString(directory.resolve("ca.pem"), authority.pem());
        authority.issue("n1", TestCertificate.Usage.NODE, 5, "127.0.0.1").writeWithKey(directory.resolve("n1.pem"));
        Files.writeString(Files.createDirectory(directory.resolve("plugins")).resolve("broken.jar"), "no archive");
        int port = TestPorts.free(1);
        programs.add(ParleyProcess.start(
                directory,
                "node",
                "--port=" + port,
                "--address=0.0.0.0",
                "--http.advertise-url=http://127.0.0.1:" + port,
                "--tls.cert-file=n1.pem",
                "--tls.ca-file=ca.pem",
                "--plugins.directory=plugins"));
        programs.getFirst().awaitLine(line -> line.startsWith("ready "));
        int server = prometheus("3s", immediateRules(), List.of(port));

        put(port, "/v1/quotas/small/*", "{\"keys\":1}");
        put(port, "/v1/kv/small/1", "");
        assertEquals(409, client.put(port, "small/2", "").status());
        awaitFiring(server, "ParleyWritesRefused", "ParleyExposed", "ParleyPluginFailed", "ParleyCertificateExpires");
        String advice = new CommandRun(port, "doctor", new byte[0]).output();
        for (String finding :
                List.of("exceed a quota", "from other machines", "broken.jar", "certificate that expires")) {
            assertTrue(advice.contains(finding), advice);
        }

        put(port, "/v1/kv/once-per/report", """
                {"start":60,"next":9000000000,"instance":"web-1","claim":"c","term":1,"state":"failed"}""");
        client.send(port, "POST", "/v1/singletons", """
                {"name":"pulse","kind":"heartbeat","arguments":{"key":"pulse"},"wait_for":"registered",
                 "placement":{"labels":["zone=nowhere"]}}""");
        for (int i = 0; i < 210; i++) {
            client.send(port, "POST", "/v1/channels/c" + i + "/messages", "{\"data\":1}");
        }
        awaitFiring(server, "ParleyJobFailing", "ParleyProcessUnhealthy", "ParleyLimitNear");
    }

    @Test
    void aSlowAndThenStalledDiskRaisesAlerts() throws IOException {
        Path home = directory.toRealPath();
        Path source =
                Path.of("../../consistency-tests/src/main/resources/dev/parley/consistency/cluster/disk-delays.c");
        ParleyProcess.startOther(
                        home,
                        "cc",
                        "-shared",
                        "-fPIC",
                        "-o",
                        "delays.so",
                        source.toAbsolutePath().toString())
                .output();
        int port = TestPorts.free(1);
        Map<String, String> preload = Map.of("LD_PRELOAD", home + "/delays.so", "DISK_DELAYS", home.toString());
        programs.add(ParleyProcess.start(home, preload, "node", "--port=" + port, "--data=data", "--audit.level=all"));
        programs.getFirst().awaitLine(line -> line.startsWith("ready "));
        int server = prometheus("3s", immediateRules(), List.of(port));
        await("a first scrape", () -> query(server, "up == 1").contains("\"value\""));

        Files.writeString(home.resolve("rule"), "700 2 0 " + home + "/data/zookeeper/");
        put(port, "/v1/kv/slow", "");
        awaitFiring(server, "ParleyDiskSlow");

        Files.writeString(home.resolve("rule"), "-1 3 0 " + home + "/data/audit/");
        await("a full queue of the audit log", () -> {
            IntStream.range(0, 500)
                    .forEach(i -> client.get(port, "/v1/kv/" + "k".repeat(1_000) + "?consistency=stale"));
            return !client.get(port, "/metrics").body().contains("parley_audit_dropped_total 0");
        });
        awaitFiring(server, "ParleyAuditIncomplete");

        Files.writeString(home.resolve("rule"), "-1 3 0 " + home + "/data/");
        client.send(port, "PUT", "/v1/kv/stalled?timeout=1s", "");
        awaitFiring(server, "ParleyDiskStalled", "ParleyFilesBlocked");
    }

    @Test
    void divergentDataRaisesAlerts() throws Exception {
        try (var cluster = TestCluster.withRoomFor(3, directory)) {
            cluster.startFounders(3);
            int server = prometheus(
                    "3s",
                    immediateRules(),
                    Stream.of(1, 2, 3).map(cluster::port).toList());
            awaitScrapes(server, 1, () -> {});

            // A znode that only one server has stands for corrupt memory.
            zooKeeperFollowerOf(cluster)
                    .getActiveServer()
                    .getZKDatabase()
                    .getDataTree()
                    .createNode("/stray", new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, 0, -1, 1, 1);
            put(cluster.port(1), "/v1/kv/common", "");
            awaitFiring(server, "ParleyZooKeeperDataDiffers");

            cluster.stopAll();
            ParleyProcess.startOther(directory, "cp", "-a", "n2", "earlier").output();
            writeWithOnly(cluster, 1, 2);
            cluster.stopAll();
            Files.move(cluster.data(2), directory.resolve("later"));
            Files.move(directory.resolve("earlier"), cluster.data(2));
            writeWithOnly(cluster, 2, 3);
            cluster.start(1, cluster.founding(1, 3));
            awaitFiring(server, "ParleyHistoryConflict");
        }
    }

    @Test
    void damageThatNoPeerRepairsRaisesAnAlert() throws IOException {
        try (var cluster = TestCluster.withRoomFor(1, directory).set("storage.scrub-interval", "1s")) {
            try (var chat = new OwnedHistory(cluster.data(1).resolve("gossip/chat"))) {
                chat.post("lobby", "x".repeat(5_000));
                chat.checkpoint(true).close();
            }
            Path values = cluster.data(1).resolve("gossip/chat/tables/1.values");
            byte[] content = Files.readAllBytes(values);
            content[1_000] ^= 1;
            Files.write(values, content);
            cluster.startFounders(1);

            awaitFiring(prometheus("3s", immediateRules(), List.of(cluster.port(1))), "ParleyTablesDamaged");
        }
    }

    /** These conditions take too long for real nodes, whose gauges have their own tests. */
    @Test
    void onlyLastingDifferencesOfClocksAndOverduePurgesRaiseAlerts() throws IOException {
        Files.writeString(directory.resolve("rules.yaml"), rules());
        Files.writeString(directory.resolve("cases.yaml"), """
                rule_files: [rules.yaml]
                tests:
                  - interval: 1m
                    input_series:
                      - {series: 'parley_clock_behind_seconds{job="wrong",instance="n1"}', values: 0x9}
                      - {series: 'parley_clock_behind_seconds{job="wrong",instance="n2"}', values: 11x9}
                      - {series: 'parley_clock_behind_seconds{job="wrong",instance="n3"}', values: 11x9}
                      - {series: 'parley_clock_behind_seconds{job="close",instance="n1"}', values: 9x9}
                      - {series: 'parley_clock_behind_seconds{job="corrected",instance="n1"}', values: 0x5 3600x3}
                      - {series: 'parley_chat_purge_overdue{job="wrong",instance="n1"}', values: 1x9}
                      - {series: 'parley_chat_purge_overdue{job="close",instance="n1"}', values: 0x9}
                    promql_expr_test:
                      - expr: count by (alertname, job) (ALERTS{alertstate="firing",job!=""})
                        eval_time: 9m
                        exp_samples:
                          - {labels: '{alertname="ParleyClocksDiffer",job="wrong"}', value: 1}
                          - {labels: '{alertname="ParleyChatPurgeOverdue",job="wrong"}', value: 1}
                """);
        String output = ParleyProcess.startOther(directory, "promtool", "test", "rules", "cases.yaml")
                .output();
        assertTrue(output.contains("SUCCESS"), output);
    }

    private static QuorumPeer zooKeeperFollowerOf(TestCluster cluster) {
        List<Integer> ports = Stream.of(1, 2, 3)
                .map(node -> Ports.derivedFrom(cluster.port(node)).client())
                .toList();
        return Thread.getAllStackTraces().keySet().stream()
                .filter(QuorumPeer.class::isInstance)
                .map(QuorumPeer.class::cast)
                .filter(peer ->
                        ports.contains(peer.getClientPort()) && peer.getPeerState() == QuorumPeer.ServerState.FOLLOWING)
                .findAny()
                .orElseThrow();
    }

    private void writeWithOnly(TestCluster cluster, int first, int second) {
        Stream.of(first, second).forEach(node -> cluster.start(node, cluster.founding(node, 3)));
        put(cluster.port(first), "/v1/kv/side-of-n" + first, "");
    }

    private void put(int port, String path, String body) {
        await("a write of " + path, () -> client.send(port, "PUT", path, body).status() / 100 == 2);
    }

    private static String rules() throws IOException {
        return Files.readString(Path.of("../../docker/kubernetes/monitoring/alerts.yaml"))
                .replaceFirst("(?s).*?\nspec:\n", "");
    }

    private static String immediateRules() throws IOException {
        return rules().replaceAll("for: \\d+m", "for: 0m");
    }

    /** Starts a server, and returns its port. */
    private int prometheus(String interval, String rules, List<Integer> nodes) throws IOException {
        Path home = Files.createTempDirectory(directory, "prometheus");
        Files.writeString(home.resolve("rules.yaml"), rules);
        Files.writeString(home.resolve("prometheus.yml"), """
                global: {scrape_interval: %s, evaluation_interval: 2s}
                rule_files: [rules.yaml]
                scrape_configs: [{job_name: parley, static_configs: [{targets: %s}]}]
                """.formatted(
                interval, nodes.stream().map(node -> "'127.0.0.1:" + node + "'").toList()));
        int port = TestPorts.free(1);
        var server = ParleyProcess.startOther(
                home,
                "prometheus",
                "--config.file=prometheus.yml",
                "--storage.tsdb.path=metrics",
                "--web.listen-address=127.0.0.1:" + port);
        programs.add(server);
        await("Prometheus", () -> client.get(port, "/-/ready").status() == 200, () -> server.err()
                .toString());
        return port;
    }

    private void awaitScrapes(int server, int count, Runnable meanwhile) {
        String enough = "count(count_over_time(up[1h]) >= " + count + ") == 3";
        // The usual timeout can be shorter than the interval between two scrapes.
        Awaitility.await(count + " scrapes of each node")
                .atMost(ParleyProcess.PATIENCE.plusMinutes(2))
                .pollInSameThread()
                .until(() -> {
                    meanwhile.run();
                    return query(server, enough).contains("\"value\"");
                });
    }

    private void awaitFiring(int server, String... names) {
        String firing = "ALERTS{alertstate='firing',job='parley'}";
        await(
                List.of(names).toString(),
                () -> alerts(server, firing).containsAll(List.of(names)),
                () -> query(server, firing));
    }

    private Set<String> alerts(int server, String selector) {
        return Pattern.compile("\"alertname\":\"(\\w+)")
                .matcher(query(server, selector))
                .results()
                .map(found -> found.group(1))
                .collect(Collectors.toSet());
    }

    private String query(int server, String expression) {
        KvClient.Answer answer =
                client.get(server, "/api/v1/query?query=" + URLEncoder.encode(expression, StandardCharsets.UTF_8));
        assertEquals(200, answer.status(), answer::toString);
        return answer.body();
    }
}
