package dev.parley.consistency.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import dev.parley.consistency.checker.Validity;
import dev.parley.consistency.checker.Verdict;
import dev.parley.consistency.client.NodeClient;
import dev.parley.consistency.cluster.Ability;
import dev.parley.consistency.cluster.Cluster;
import dev.parley.consistency.cluster.Endpoints;
import dev.parley.consistency.cluster.Machine;
import dev.parley.consistency.cluster.Polling;
import dev.parley.consistency.cluster.WithNonVoters;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

@Execution(ExecutionMode.CONCURRENT)
@Tag("slow")
class AvailabilityTest {
    private static final Duration LONG = Duration.ofMinutes(3);
    private static final Duration SHORT = Duration.ofMillis(100);
    private static final int ALL = Integer.MAX_VALUE;

    private final List<HttpServer> servers = new ArrayList<>();
    private final List<NodeClient> nodes = new ArrayList<>();

    @AfterEach
    void stop() {
        nodes.forEach(NodeClient::close);
        servers.forEach(server -> server.stop(0));
    }

    /** Starts a node that refuses some writes before it accepts one, and returns the count of the writes that it has received. */
    private AtomicLong startNode(int refusals, Duration delay) throws IOException {
        AtomicLong writes = new AtomicLong();
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            Polling.await(() -> false, delay);
            boolean refused = exchange.getRequestMethod().equals("PUT") && writes.incrementAndGet() <= refusals;
            exchange.sendResponseHeaders(refused ? 503 : 200, -1);
            exchange.close();
        });
        server.start();
        servers.add(server);
        URI url = URI.create("http://127.0.0.1:" + server.getAddress().getPort());
        nodes.add(new NodeClient(new Endpoints(List.of(url)).machines().getFirst(), LONG));
        return writes;
    }

    @Test
    void aFailoverWithinTheBoundIsValid() throws IOException {
        AtomicLong writes = startNode(3, Duration.ZERO);
        assertEquals(Verdict.valid(), new Availability(LONG, LONG).await(nodes, "kill"));
        assertTrue(writes.get() > 3);
    }

    @Test
    void oneStalledNodeOfTheMajorityIsInvalid() throws IOException {
        startNode(0, Duration.ZERO);
        startNode(ALL, Duration.ZERO);
        Verdict verdict = new Availability(SHORT, LONG).await(nodes, "kill");
        assertEquals(Validity.INVALID, verdict.answer());
        assertEquals("stalled", verdict.findings().getFirst().kind());
    }

    @Test
    void timeDoesNotCountWhileAnyNodeIsStarved() throws IOException {
        startNode(0, Duration.ofSeconds(1));
        startNode(8, Duration.ZERO);
        assertEquals(Verdict.valid(), new Availability(SHORT, LONG).await(nodes, "kill"));
    }

    @Test
    void aNodeThatStaysStarvedProvesNothing() throws IOException {
        startNode(ALL, Duration.ofSeconds(1));
        assertEquals(
                Validity.UNKNOWN,
                new Availability(SHORT, SHORT).await(nodes, "kill").answer());
    }

    @Test
    void onlyAMajorityHasToStayAvailable() {
        Cluster cluster = new Endpoints(Collections.nCopies(3, URI.create("http://unused.invalid")));
        List<Machine> machines = cluster.machines();
        assertEquals(machines.subList(1, 3), Availability.majority(cluster, machines.subList(0, 1)));
        assertEquals(List.of(), Availability.majority(cluster, machines.subList(0, 2)));
        assertEquals(List.of(), Availability.majority(cluster, List.of()));
    }

    @Test
    void nodesWithoutAVoteMustStayAvailableButMakeNoQuorum() {
        List<Machine> nine = new Endpoints(Collections.nCopies(9, URI.create("http://unused.invalid"))).machines();
        Cluster cluster = new WithNonVoters(new Growing(nine.subList(0, 3), nine.listIterator(3)), 6);
        assertEquals(nine.subList(1, 9), Availability.majority(cluster, nine.subList(0, 1)));
        assertEquals(nine.subList(0, 5), Availability.majority(cluster, nine.subList(5, 9)));
        assertEquals(List.of(), Availability.majority(cluster, nine.subList(0, 2)));
    }

    private record Growing(List<Machine> machines, Iterator<Machine> spares) implements Cluster {
        @Override
        public Machine grow() {
            return spares.next();
        }

        @Override
        public Set<Ability> abilities() {
            return Set.of(Ability.MEMBERSHIP);
        }

        @Override
        public String describe() {
            return "machines that are never contacted";
        }

        @Override
        public void close() {}
    }
}
