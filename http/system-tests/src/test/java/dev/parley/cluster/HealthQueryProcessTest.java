package dev.parley.cluster;

import static dev.parley.fixture.ParleyProcess.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import dev.parley.fixture.KvClient;
import dev.parley.fixture.TestCluster;
import dev.parley.http.TestPorts;
import dev.parley.http.cli.fixture.CommandRun;
import dev.parley.http.cli.shared.terminal.ExitCode;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Roll-outs on three nodes, judged by a real Prometheus that scrapes an error ratio which the test sets. */
@Tag("extended")
final class HealthQueryProcessTest {
    private static final String QUERY = "orders_error_ratio{zone=\"a\"}<bool(0.01)";

    @TempDir
    Path directory;

    private final int port = TestPorts.free(4);
    private final int prometheusPort = port + 3;
    private final KvClient client = new KvClient();
    private HttpServer exporter;
    private Process prometheus;
    private volatile double errorRatio;

    @BeforeEach
    void startPrometheus() throws IOException {
        exporter = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        exporter.createContext("/metrics", exchange -> {
            try (exchange) {
                exchange.getResponseHeaders().add("Content-Type", "text/plain; version=0.0.4");
                exchange.sendResponseHeaders(200, 0);
                exchange.getResponseBody()
                        .write(("orders_error_ratio{zone=\"a\"} " + errorRatio + "\n")
                                .getBytes(StandardCharsets.UTF_8));
            }
        });
        exporter.start();
        Files.writeString(directory.resolve("prometheus.yml"), """
                scrape_configs:
                  - {job_name: orders, scrape_interval: 3s, static_configs: [{targets: ['127.0.0.1:%d']}]}
                """.formatted(
                        exporter.getAddress().getPort()));
        prometheus = new ProcessBuilder(
                        "prometheus",
                        "--config.file=prometheus.yml",
                        "--storage.tsdb.path=metrics",
                        "--web.listen-address=127.0.0.1:" + prometheusPort)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("prometheus.log").toFile())
                .start();
    }

    @AfterEach
    void stop() {
        client.close();
        exporter.stop(0);
        prometheus.destroyForcibly().onExit().join();
    }

    @Test
    void metricsDecideAcrossAChangeOfLeaderAndAMissingAnswerNeverPasses() {
        try (var cluster =
                TestCluster.atPort(port, directory).set("prometheus.url", "http://127.0.0.1:" + prometheusPort)) {
            cluster.startFoundersWithProcesses(3, Set.of(3));
            makeN3TheLeader();
            await(
                    "the newest format level",
                    () -> client.get(port, "/readyz").status() == 200 && acceptsHealthQueries());
            await("the first scrape", () -> client.get(prometheusPort, "/api/v1/query?query=orders_error_ratio")
                    .body()
                    .contains("zone"));
            start("typo", "1h", "orders_eror_ratio<bool(1)").assertFails(ExitCode.FAILED, "no sample");
            start("typo", "1h", QUERY.replace("zone", "zoen")).assertFails(ExitCode.FAILED, "metrics and labels");
            start("typo", "1h", "max(").assertFails(ExitCode.FAILED, "parse error");
            start("typo", "1h", "vector(0)<1").assertFails(ExitCode.FAILED, "needs bool");

            String good = start("good", "1s", QUERY).output().strip();
            String blind = start("blind", "1s", "vector(1)").output().strip();
            awaitShown(good, "no client read stage 1");
            awaitShown(blind, "no client read stage 1");
            run("config rollout continue " + good).output();
            awaitShown(good, "finished");

            String bad = start("bad", "1h", QUERY).output().strip();
            instancesOfAllNodesAreListed();
            errorRatio = 0.5;
            awaitShown(bad, "failing");
            makeN3TheLeader();
            cluster.kill(3);
            awaitShown(bad, "stopped.*3 times in a row: .*zone=.{1,2}a");
            assertTrue(client.get(port, "/v1/config-instances/orders").body().contains("\"unreachable\":[\"n3\"]"));

            prometheus.destroyForcibly().onExit().join();
            start("typo", "1h", QUERY).assertFails(ExitCode.FAILED, "cannot be reached");
            run("config rollout continue " + blind).output();
            awaitShown(blind, "paused.*at the end of stage 1: Prometheus at \\S+ cannot be reached");
            assertEquals(
                    "{\"orders/prod/good\":1}",
                    client.get(port, "/v1/config?prefix=orders/&client=web-9,zone=b")
                            .body()
                            .strip());
        }
    }

    /** Only n3 can be killed. A leader that resigns goes to the end of the line of candidates. */
    private void makeN3TheLeader() {
        await("n3 as the leader", () -> {
            String leader = client.get(port, "/v1/leader").body();
            if (leader.matches("(?s).*\"leader\":\"n[12]\".*")) {
                client.send(port, "POST", "/v1/leader:resign", "");
            }
            return leader.contains("\"leader\":\"n3\"");
        });
    }

    private boolean acceptsHealthQueries() {
        return run("config rollout start probe 1 --stage 1%:1h --healthy vector(1)")
                        .exitCode()
                == ExitCode.OK;
    }

    private void instancesOfAllNodesAreListed() {
        for (int i = 0; i < 3; i++) {
            int through = port + i;
            String target = "/v1/config-apps/orders?profiles=prod&client=web-" + i + ",zone=b";
            await("a read", () -> client.get(through, target).status() == 200);
        }
        await(
                "the instances of all nodes",
                () -> run("config instances orders --env prod").output().matches("(web-\\d  zone=b  prod .*\n){3}"));
    }

    private CommandRun run(String line) {
        return new CommandRun(port, line, new byte[0]);
    }

    private CommandRun start(String name, String length, String query) {
        return run("config rollout start orders/prod/" + name + " 1 --stage zone=a:" + length + " --healthy " + query);
    }

    private void awaitShown(String id, String pattern) {
        Supplier<String> shown =
                () -> client.get(port, "/v1/config-rollouts/" + id).body();
        await(pattern, () -> Pattern.compile(pattern).matcher(shown.get()).find(), shown);
    }
}
