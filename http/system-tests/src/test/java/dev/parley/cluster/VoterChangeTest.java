package dev.parley.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.fixture.KvClient;
import dev.parley.fixture.ParleyProcess;
import dev.parley.fixture.TestCluster;
import dev.parley.http.cli.shared.client.SharedJson;
import dev.parley.http.node.config.Ports;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Changes the voters of a cluster that runs in this process, while a client writes through one node and reads through another. */
@Tag("extended")
final class VoterChangeTest {

    private static final int NODES = 5;

    @TempDir
    Path directory;

    private TestCluster cluster;
    private final KvClient client = new KvClient();
    private final List<String> acknowledged = new CopyOnWriteArrayList<>();
    private final List<String> staleReads = new CopyOnWriteArrayList<>();
    private final AtomicBoolean writing = new AtomicBoolean(true);
    private final Thread writer = Thread.ofPlatform().daemon().unstarted(this::write);

    @BeforeEach
    void prepare() {
        cluster = TestCluster.withRoomFor(NODES, directory);
    }

    @AfterEach
    void close() {
        writing.set(false);
        cluster.close();
        client.close();
    }

    @Test
    void aClusterGrowsFromOneVoterToFiveAndShrinksToAnother() throws InterruptedException {
        cluster.start(1, Map.of());
        cluster.awaitReady(1);
        writer.start();
        assertRefused(1, "n1:demote", "the last voter cannot be demoted");
        IntStream.rangeClosed(2, 5).forEach(node -> join(node, 1));
        IntStream.rangeClosed(2, 5).forEach(cluster::awaitReady);

        change(3, "n2:promote");
        change(3, "n3:promote");
        awaitVoters(4, "n1", "n2", "n3");
        change(1, "n4:promote");
        change(1, "n5:promote");
        awaitVoters(2, "n1", "n2", "n3", "n4", "n5");

        // The founder has been leading, so this also hands over the leadership.
        change(1, "n1:demote");
        change(1, "n2:demote");
        awaitVoters(1, "n3", "n4", "n5");
        change(2, "n5:demote");
        change(2, "n4:demote");
        awaitVoters(5, "n3");
        stopWriter();

        // Neither the founder, whose configuration says that it is alone, nor a former voter may serve without n3.
        cluster.stopAll();
        cluster.start(1, Map.of());
        join(4, 3);
        assertFalse(cluster.node(1).awaitReady(Duration.ofSeconds(2)));
        join(3, 2);
        List.of(1, 3, 4).forEach(cluster::awaitReady);
        awaitVoters(1, "n3");
        assertNothingLost(1);
    }

    @Test
    void aLostVoterIsReplacedByANodeWithAnotherAddress() throws InterruptedException, IOException {
        IntStream.rangeClosed(1, 3).forEach(this::found);
        IntStream.rangeClosed(1, 3).forEach(cluster::awaitReady);
        join(4, 1);
        join(5, 1);
        cluster.awaitReady(4);
        cluster.awaitReady(5);
        writer.start();

        cluster.stop(3);
        awaitMissing(1, "n3");
        assertRefused(1, "n2:demote", "not a majority; down: n3");
        assertRefused(1, "n3:replace?by=n2", "n2 is already a voter");
        change(5, "n3:replace?by=n4");
        awaitVoters(1, "n1", "n2", "n4");

        // The replaced machine returns with the founding list, and must not count for a majority.
        found(3);
        cluster.awaitReady(3);
        awaitVoters(3, "n1", "n2", "n4");

        cluster.stop(1);
        awaitMissing(2, "n1");
        ParleyProcess.await(
                "the removal",
                () -> client.send(cluster.port(2), "DELETE", "/v1/members/n1", "")
                                .status()
                        == 204);
        awaitVoters(5, "n2", "n4");
        change(5, "n3:promote");
        awaitVoters(5, "n2", "n3", "n4");

        // A founder loses its disk, and returns without the list that has its ports.
        cluster.stop(2);
        awaitMissing(5, "n2");
        Files.move(directory.resolve("n2"), directory.resolve("lost"));
        join(2, 4);
        awaitVoters(2, "n2", "n3", "n4");
        stopWriter();
        assertNothingLost(4);
    }

    @Test
    void aClusterKeepsTheConfiguredNumberOfVoters() throws InterruptedException {
        cluster.set("cluster.voters", "3");
        cluster.set("cluster.replace-after", "2s");
        cluster.start(1, Map.of());
        cluster.awaitReady(1);
        writer.start();
        join(2, 1);
        join(3, 1);
        awaitVoters(1, "n1", "n2", "n3");

        cluster.stop(1);
        join(4, 2);
        awaitVoters(4, "n2", "n3", "n4");
        ParleyProcess.await("the removal of n1", () -> {
            JsonNode health = json(4, "/v1/health");
            return health.path("nodes").size() == 3
                    && health.at("/voters/failures_tolerated").asInt() == 1;
        });
        stopWriter();
        assertNothingLost(4);
    }

    // -- the client -------------------------------------------------------------------------------------------------

    private void write() {
        for (int number = 0; writing.get(); number++) {
            List<Integer> running = cluster.running();
            String key = "k" + number;
            if (client.put(cluster.port(running.get(number % running.size())), key, "x")
                            .status()
                    == 201) {
                acknowledged.add(key);
                int reader = running.get((number + 1) % running.size());
                if (client.get(cluster.port(reader), "/v1/kv/" + key).status() == 404) {
                    staleReads.add(key + " at n" + reader);
                }
            }
            // Leaves the processor to the nodes.
            LockSupport.parkNanos(Duration.ofMillis(10).toNanos());
        }
    }

    private void awaitWrite() {
        int before = acknowledged.size();
        ParleyProcess.await("a write", () -> acknowledged.size() > before);
    }

    private void stopWriter() throws InterruptedException {
        awaitWrite();
        writing.set(false);
        writer.join();
        assertEquals(List.of(), staleReads);
    }

    private void assertNothingLost(int node) {
        for (String key : acknowledged) {
            ParleyProcess.await("a read of " + key, () -> {
                int status = client.get(cluster.port(node), "/v1/kv/" + key).status();
                assertTrue(status != 404, key + " is lost");
                return status == 200;
            });
        }
    }

    // -- changes ----------------------------------------------------------------------------------------------------

    /** Repeats the request, because on a loaded machine a node may be suspected for a moment. */
    private void change(int through, String action) {
        ParleyProcess.await(action, () -> {
            KvClient.Answer answer = post(through, action);
            if (answer.status() != 204) {
                System.out.println(action + ": " + answer);
            }
            return answer.status() == 204;
        });
        awaitWrite();
    }

    private void assertRefused(int through, String action, String reason) {
        ParleyProcess.await("the refusal of " + action, () -> {
            KvClient.Answer answer = post(through, action);
            assertTrue(answer.status() != 204, action);
            return answer.status() == 409 && answer.body().contains(reason);
        });
    }

    private KvClient.Answer post(int through, String action) {
        return client.send(
                cluster.port(through),
                "POST",
                "/v1/members/" + action + (action.contains("?") ? "&" : "?") + "timeout=15s",
                "");
    }

    private void awaitVoters(int through, String... expected) {
        ParleyProcess.await("the voters " + List.of(expected), () -> {
            List<String> voters = new ArrayList<>();
            for (JsonNode member : json(through, "/v1/members?all=true").path("members")) {
                if (member.path("voter").asBoolean()) {
                    voters.add(member.path("id").asString());
                }
            }
            JsonNode count = json(through, "/v1/status").path("voters");
            return voters.equals(List.of(expected))
                    && count.path("total").asInt() == expected.length
                    && count.path("live").asInt() == expected.length;
        });
    }

    private void awaitMissing(int through, String node) {
        ParleyProcess.await(node + " to be missed", () -> json(through, "/v1/health")
                .at("/voters/missing")
                .toString()
                .equals("[\"" + node + "\"]"));
    }

    private JsonNode json(int node, String path) {
        KvClient.Answer answer = client.get(cluster.port(node), path);
        return SharedJson.read((answer.status() == 200 ? answer.body() : "{}").getBytes(StandardCharsets.UTF_8));
    }

    // -- nodes ------------------------------------------------------------------------------------------------------

    /** Starts one of the three founders. Two of their ports are swapped, so that they differ from those that a joined node derives. */
    private void found(int node) {
        List<Ports> founders = IntStream.rangeClosed(1, 3)
                .mapToObj(founder -> Ports.derivedFrom(cluster.port(founder)))
                .map(usual -> new Ports(usual.client(), usual.election(), usual.quorum()))
                .toList();
        cluster.start(node, cluster.founding(node, founders));
    }

    private void join(int node, int through) {
        cluster.start(node, cluster.joining(node, through));
    }
}
