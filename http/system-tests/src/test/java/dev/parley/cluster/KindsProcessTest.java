package dev.parley.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.fixture.ParleyProcess;
import dev.parley.http.TestPorts;
import dev.parley.http.cli.shared.client.Endpoint;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/** The kinds of processes on three real nodes, one cluster for all of them, because starting one is what takes the time. */
@Tag("extended")
final class KindsProcessTest {
    private static final int RESTARTS = 3;

    @TempDir
    Path directory;

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private int port;

    private HttpResponse<String> send(String method, int node, String path, String body) {
        HttpRequest request = HttpRequest.newBuilder(url(node).resolve(path))
                .method(method, HttpRequest.BodyPublishers.ofString(body))
                .build();
        try {
            return http.send(request, HttpResponse.BodyHandlers.ofString());
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        } catch (InterruptedException interrupted) {
            throw new IllegalStateException(interrupted);
        }
    }

    /** @param node from 1 */
    private URI url(int node) {
        return URI.create("http://127.0.0.1:" + (port + node - 1));
    }

    private JsonNode process(int node, String name) {
        return json(node, "/v1/processes/" + name);
    }

    private JsonNode json(int node, String path) {
        HttpResponse<String> answer = send("GET", node, path, "");
        return answer.statusCode() == 200 ? Endpoint.JSON.readTree(answer.body()) : MissingNode.getInstance();
    }

    private JsonNode awaitState(String name, String state) {
        ParleyProcess.await(
                name + " is " + state,
                () -> process(1, name).path("state").asString().equals(state));
        return process(1, name);
    }

    private void register(String name, String kind, String arguments, String more) {
        HttpResponse<String> answer = send(
                "PUT",
                2,
                "/v1/processes/" + name + "?timeout=60s",
                "{\"kind\":\"" + kind + "\",\"arguments\":" + arguments + more + "}");
        assertEquals(201, answer.statusCode(), answer.body());
    }

    /** Reads what it said, through that node, until a line is as wanted. */
    private void awaitSaid(int node, String name, String wanted) {
        HttpRequest request = HttpRequest.newBuilder(url(node).resolve("/v1/processes/" + name + "/logs"))
                .build();
        try (Stream<String> lines =
                http.send(request, HttpResponse.BodyHandlers.ofLines()).body()) {
            assertTrue(lines.anyMatch(line -> line.contains(wanted)), wanted);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        } catch (InterruptedException interrupted) {
            throw new IllegalStateException(interrupted);
        }
    }

    @Test
    @DisplayName("programs, called services and schedules run on real nodes, are moved, and given up")
    void everyKindRunsOnRealNodes() throws IOException {
        port = TestPorts.free(3);
        Path starts = directory.resolve("starts");
        Map<String, String> environment = Map.of(
                "PARLEY_PROCESSES_CALLBACK_HOSTS",
                "127.0.0.1",
                "PARLEY_PROCESSES_COMMANDS",
                "crash=[\"/bin/sh\",\"-c\",\"echo $PARLEY_TOKEN >>'" + starts + "'; echo my last words; exit 3\"]\n"
                        + "say=[\"/bin/sh\",\"-c\",\"echo $1 for $PARLEY_TOKEN; exec sleep 1000\",\"say\",\"{word}\"]");
        try (http;
                var service = new CalledService(url(1));
                ParleyProcess cluster = ParleyProcess.start(
                        directory, environment, "cluster", "--nodes", "3", "--port", Integer.toString(port))) {
            cluster.awaitLine(line -> line.equals("ready"));
            awaitMembers();
            aProgramThatCrashesInALoopIsGivenUp(cluster, starts);
            int crashes = Files.readAllLines(starts).size();
            aProgramRunsWhereItsNodeIsAndNowhereElseAfterADeletion(cluster);
            aServiceIsToldToStartAndStopAndItsLeaseIsItsLife(service);
            everyTickIsRunOnceAlsoWhenItsNodeDies(cluster, service);
            assertEquals(crashes, Files.readAllLines(starts).size());
        }
    }

    /** A node serves a moment before it is a member. */
    private void awaitMembers() {
        ParleyProcess.await("three members", () -> {
            JsonNode members = json(1, "/v1/members").path("members");
            return members.findValues("incarnation").size() == 3;
        });
    }

    /** A process may move when a new member announces its commands, and then shows only the restarts on its new node. */
    private static long startsOfLastPlacement(Path starts) throws IOException {
        List<String> tokens = Files.readAllLines(starts);
        return tokens.stream().filter(tokens.getLast()::equals).count();
    }

    private void aProgramThatCrashesInALoopIsGivenUp(ParleyProcess cluster, Path starts) throws IOException {
        register(
                "crash",
                "command",
                "{\"command\":\"crash\"}",
                ",\"restart_intensity\":{\"restarts\":" + RESTARTS + ",\"within\":\"1m\",\"on_limit\":\"fail\"}");
        JsonNode failed = awaitState("crash", "failed");
        int restarts = failed.path("restarts").asInt();
        assertTrue(restarts <= RESTARTS && Files.readAllLines(starts).size() > RESTARTS, failed::toString);
        assertTrue(failed.path("last_failure").asString().contains("exit status 3"), failed::toString);
        assertEquals(restarts + 1, startsOfLastPlacement(starts));
        // Neither program nor guard is left, so there is nothing that could use a processor.
        for (String node : List.of("n1", "n2", "n3")) {
            ParleyProcess.await(
                    "nothing runs under " + node,
                    () -> cluster.node(node).descendants().findAny().isEmpty());
        }
        for (int node = 1; node <= 3; node++) {
            awaitSaid(node, "crash", "my last words");
        }
    }

    private void aProgramRunsWhereItsNodeIsAndNowhereElseAfterADeletion(ParleyProcess cluster) {
        register("say", "command", "{\"command\":\"say\",\"parameters\":{\"word\":\"good $HOME\"}}", "");
        JsonNode running = awaitState("say", "running");
        awaitSaid(3, "say", "good $HOME for " + running.path("token").asLong());
        ProcessHandle node = cluster.node(running.path("node").asString());
        assertTrue(node.descendants().count() >= 2, "a guard and a program");
        assertEquals(204, send("DELETE", 3, "/v1/processes/say", "").statusCode());
        ParleyProcess.await(
                "the program is gone", () -> node.descendants().findAny().isEmpty());
    }

    private void aServiceIsToldToStartAndStopAndItsLeaseIsItsLife(CalledService service) {
        register("called", "callback", "{\"url\":\"" + service.url() + "\"}", ",\"hand_over\":true");
        JsonNode first = awaitState("called", "running");
        assertEquals(
                first.path("token").asLong(),
                service.calls("start").getFirst().path("token").asLong());
        assertEquals(204, send("DELETE", 2, "/v1/leases/" + service.lease(), "").statusCode());
        ParleyProcess.await("it is started again", () -> service.calls("start").size() == 2);
        ParleyProcess.await(
                "that is known", () -> process(3, "called").path("restarts").asInt() == 1);
        JsonNode second = awaitState("called", "running");
        assertTrue(second.path("token").asLong() > first.path("token").asLong(), second::toString);
        assertEquals(202, send("POST", 3, "/v1/processes/called:migrate", "").statusCode());
        ParleyProcess.await(
                "it is started elsewhere", () -> service.calls("start").size() == 3);
        JsonNode moved = service.calls("start").getLast();
        assertTrue(moved.path("token").asLong() > first.path("token").asLong(), moved::toString);
        assertTrue(!moved.path("node").equals(first.path("node")), moved::toString);
        String state =
                new String(Base64.getDecoder().decode(moved.path("state_base64").asString()), StandardCharsets.UTF_8);
        assertEquals(second.path("token").asString(), state, "what the former instance handed over");
        assertEquals(204, send("DELETE", 1, "/v1/processes/called", "").statusCode());
    }

    private void everyTickIsRunOnceAlsoWhenItsNodeDies(ParleyProcess cluster, CalledService service) {
        register("tick", "cron", "{\"schedule\":\"* * * * * *\",\"url\":\"" + service.url() + "\"}", "");
        ParleyProcess.await("some ticks", () -> service.calls("tick").size() >= 3);
        // The service has its leases from the first node.
        if (process(1, "tick").path("node").asString().equals("n1")) {
            assertEquals(202, send("POST", 1, "/v1/processes/tick:migrate", "").statusCode());
            ParleyProcess.await("it ticks elsewhere", () -> !service.calls("tick")
                    .getLast()
                    .path("node")
                    .asString()
                    .equals("n1"));
        }
        String dead = process(1, "tick").path("node").asString();
        cluster.kill(dead);
        ParleyProcess.await(
                "it ticks on another node",
                () -> !service.calls("tick").getLast().path("node").asString().equals(dead));
        int before = service.calls("tick").size();
        ParleyProcess.await("it goes on", () -> service.calls("tick").size() >= before + 3);
        Set<String> ticks = new HashSet<>();
        for (JsonNode call : service.calls("tick")) {
            assertTrue(ticks.add(call.path("tick").asString()), "twice: " + call);
        }
    }
}
