package dev.parley.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.fixture.ParleyProcess;
import dev.parley.fixture.TestCluster;
import dev.parley.http.TestPorts;
import dev.parley.http.cli.Main;
import dev.parley.http.cli.shared.terminal.ExitCode;
import dev.parley.http.cli.shared.terminal.StandardOutput;
import dev.parley.http.cli.shared.terminal.StreamKind;
import dev.parley.http.cli.shared.terminal.Terminal;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Three nodes that agree on their configuration. */
@Tag("extended")
final class ConfigProcessTest {
    private static final ObjectMapper JSON = new ObjectMapper();

    @TempDir
    Path directory;

    private final int port = TestPorts.free(4);
    private final HttpClient http = HttpClient.newHttpClient();

    private record Reply(int status, JsonNode json) {}

    private Reply send(String method, int node, String path, String body) {
        try {
            HttpResponse<String> answer = http.send(
                    HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + (port + node) + path))
                            .timeout(Duration.ofSeconds(30))
                            .method(method, HttpRequest.BodyPublishers.ofString(body))
                            .build(),
                    HttpResponse.BodyHandlers.ofString());
            return new Reply(
                    answer.statusCode(), answer.body().isEmpty() ? JSON.nullNode() : JSON.readTree(answer.body()));
        } catch (IOException gone) {
            return new Reply(0, JSON.nullNode());
        } catch (InterruptedException interrupted) {
            throw new IllegalStateException(interrupted);
        }
    }

    private void startThree(TestCluster cluster, Set<Integer> asProcesses) {
        cluster.startFoundersWithProcesses(3, asProcesses);
        ParleyProcess.await(
                "three members",
                () -> send("GET", 0, "/v1/members", "").json().at("/members").size() == 3);
    }

    @Test
    @DisplayName("members vote, all have what was applied, a minority changes nothing, a restart loses nothing;"
            + " a node that joins has the configuration before it is ready; one that starts without ZooKeeper"
            + " shows what it last knew, as stale, and takes nothing")
    void membersVoteAndAMinorityChangesNothing() throws IOException, InterruptedException {
        try (var cluster = TestCluster.atPort(port, directory)) {
            startThree(cluster, Set.of(1, 2, 3));
            Reply all = send("PUT", 0, "/v1/config/a?quorum=all&applied=all&timeout=20s", "1");
            assertEquals(201, all.status(), all::toString);
            for (String node : List.of("n1", "n2", "n3")) {
                assertEquals("ack", all.json().at("/votes/" + node + "/vote").asString(), all::toString);
                assertTrue(all.json().at("/applied/" + node).has("after_ms"), all::toString);
            }
            for (int round = 0; round < 50; round++) {
                Reply put = send("PUT", round % 3, "/v1/config/a?applied=all&timeout=20s", Integer.toString(round));
                assertEquals(200, put.status(), put::toString);
                for (int node = 0; node < 3; node++) {
                    assertEquals(
                            round,
                            send("GET", node, "/v1/config/a?consistency=stale", "")
                                    .json()
                                    .asInt(),
                            "what every member acknowledged is what a stale read there returns");
                }
            }
            talkAboutItOnTheCommandLine();
            cluster.kill(3);
            Reply two = send("PUT", 0, "/v1/config/a?timeout=20s", "100");
            assertEquals(200, two.status(), two::toString);
            Reply pending = send("PUT", 0, "/v1/config/a?applied=all&timeout=2s", "101");
            assertEquals(202, pending.status(), pending::toString);
            assertEquals("[\"n3\"]", pending.json().get("pending").toString());
            Reply refused = send("PUT", 0, "/v1/config/a?quorum=all&timeout=1s", "102");
            assertEquals(503, refused.status(), refused::toString);
            assertEquals("not-applied", refused.json().get("outcome").asString());
            cluster.kill(2);
            int status = send("PUT", 0, "/v1/config/a?timeout=2s", "103").status();
            assertTrue(status == 503 || status == 504, "a minority was answered " + status);
            assertEquals(
                    101,
                    send("GET", 0, "/v1/config/a?consistency=stale", "").json().asInt());
            int inDoubt = status == 504 ? 103 : 101;
            cluster.kill(1);

            startThree(cluster, Set.of(2));
            int value = send("GET", 0, "/v1/config/a", "").json().asInt();
            assertTrue(value == 101 || value == inDoubt, "what was not agreed on is nowhere, but found " + value);
            for (int node = 1; node < 3; node++) {
                assertEquals(value, send("GET", node, "/v1/config/a", "").json().asInt());
            }
            assertEquals(
                    200,
                    send("PUT", 1, "/v1/config/a?quorum=all&timeout=20s", "104").status());
            aNodeThatJoinsHasTheConfigurationBeforeItIsReady(cluster);
            cluster.kill(2);
        }
        aNodeWithoutAnybodyShowsWhatItLastKnew();
    }

    private void aNodeThatJoinsHasTheConfigurationBeforeItIsReady(TestCluster cluster) {
        assertEquals(
                200, send("PUT", 0, "/v1/config/a?applied=all&timeout=20s", "7").status());
        cluster.start(4, cluster.joining(4, 1));
        ParleyProcess.awaitClosely("a ready fourth node", () -> {
            boolean ready = send("GET", 3, "/readyz", "").status() == 200;
            Reply known = send("GET", 3, "/v1/config/a?consistency=stale", "");
            assertTrue(!ready || known.json().asInt() == 7, () -> "ready, and says " + known);
            return ready;
        });
        assertFalse(cluster.node(4).end().isDone());
        long known =
                send("GET", 1, "/v1/status", "").json().get("applied_index").asLong();
        ParleyProcess.await(
                "tables that hold it",
                () -> send("GET", 0, "/v1/members/n2", "")
                                .json()
                                .get("durable_index")
                                .asLong()
                        >= known);
    }

    private void aNodeWithoutAnybodyShowsWhatItLastKnew() throws IOException, InterruptedException {
        try (var alone = TestCluster.atPort(port, directory)) {
            alone.start(2, alone.founding(2, 3));
            ParleyProcess.await(
                    "what it last knew",
                    () -> send("GET", 1, "/v1/config/a?consistency=stale", "").status() == 200);
            HttpResponse<String> stale = http.send(
                    HttpRequest.newBuilder(
                                    URI.create("http://127.0.0.1:" + (port + 1) + "/v1/config/a?consistency=stale"))
                            .build(),
                    HttpResponse.BodyHandlers.ofString());
            assertEquals("7", stale.body());
            assertEquals(
                    "stale", stale.headers().firstValue("Parley-Consistency").orElse(""));
            assertTrue(stale.headers().firstValue("Age").isPresent());
            assertEquals(503, send("GET", 1, "/readyz", "").status());
            Reply refused = send("PUT", 1, "/v1/config/a?timeout=1s", "8");
            assertEquals(503, refused.status(), refused::toString);
            assertEquals("not-applied", refused.json().get("outcome").asString());
            assertFalse(alone.node(2).end().isDone());
        }
    }

    private void talkAboutItOnTheCommandLine() {
        long revision = Long.parseLong(cli("set", "cli/a", "{\"x\":1}", "--applied", "all", "--author", "me"));
        assertEquals("{\"x\":1}", cli("get", "cli/a"));
        String next = cli("set", "cli/a", "2", "--if-revision", Long.toString(revision));
        assertEquals("CLI_A='2'", cli("get", "cli/", "--as", "env"));
        assertTrue(cli("history", "cli/").contains("cli/a = {\"x\":1}  by me"));
        assertEquals(
                "{\"path\":\"cli/a\",\"type\":\"changed\",\"from\":{\"x\":1},\"to\":2}",
                cli("diff", Long.toString(revision), next, "--prefix", "cli/"));
        assertTrue(Long.parseLong(cli("rollback", "cli/", Long.toString(revision))) > revision);
        cli("set", "cli/ab", "3");
        cli("rollback", "cli/a", next);
        assertEquals("3", cli("get", "cli/ab"), "a path is not a prefix");
        assertEquals("1", cli("delete", "cli/ab"));
        cli("rollback", "cli/", Long.toString(revision));
        String watched = cli("watch", "cli/", "--from", Long.toString(revision), "--count", "3");
        assertEquals(3, watched.lines().count(), watched);
        assertEquals("{\"x\":1}", cli("get", "cli/a", "--stale"));
        assertEquals(cli("get", "cli/", "--as", "tree"), cli("get", "cli/", "--as", "json"));
        assertEquals(
                "parley: nothing is stored at cli itself; to print the entries below it (1), run: parley config get cli/ --as tree",
                refused("get", "cli"));
        assertEquals(
                "parley: the value must be JSON; to store a string, add --string or write '\"hello\"'; nothing was changed",
                refused("set", "cli/a", "hello"));
        cli("ack", "web-1", "cli/", next);
        cli("ack", "web-2", "cli/", next, "--rejected", "no such host");
        assertTrue(cli("acks", "cli/").contains("web-2  cli/*  " + next + "  rejected: no such host  "));
        assertEquals(1, cli("acks", "--instance", "web-1").lines().count());
    }

    private String cli(String... arguments) {
        var err = new StringWriter();
        var out = new StringWriter();
        assertEquals(ExitCode.OK, cli(out, err, arguments), err::toString);
        return out.toString().strip();
    }

    private String refused(String... arguments) {
        var err = new StringWriter();
        assertEquals(ExitCode.FAILED, cli(new StringWriter(), err, arguments), err::toString);
        return err.toString().strip();
    }

    private int cli(StringWriter out, StringWriter err, String... arguments) {
        var terminal = new Terminal(
                new ByteArrayInputStream(new byte[0]),
                StreamKind.OTHER,
                new StandardOutput(new ByteArrayOutputStream(), StreamKind.OTHER),
                new PrintWriter(out, true),
                new PrintWriter(err, true),
                Map.of("PARLEY_ENDPOINT", "http://127.0.0.1:" + port));
        List<String> line = new ArrayList<>(List.of("config"));
        line.addAll(List.of(arguments));
        return Main.run(line, terminal);
    }
}
