package dev.parley.http.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import dev.parley.coordination.gossip.PeerIdentity;
import dev.parley.coordination.tls.PeerHttp;
import dev.parley.coordination.zookeeper.recipe.AnnouncedMember;
import dev.parley.http.node.directory.NodeDirectory;
import dev.parley.http.node.directory.NodeIdentity;
import dev.parley.http.node.peer.InternalApi;
import dev.parley.http.node.peer.PeerClient;
import dev.parley.http.node.runtime.StartFailure;
import dev.parley.http.node.runtime.StopSignal;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class NameClaimTest {
    private static final Duration SESSION = Duration.ofSeconds(6);
    private static final PeerIdentity SELF = new PeerIdentity("n2", new UUID(1, 1));
    private static final UUID OTHER = new UUID(2, 2);

    @TempDir
    Path directory;

    private final StopSignal pause = new StopSignal();
    private final AtomicLong now = new AtomicLong();
    private final List<String> told = new ArrayList<>();
    private HttpServer server;

    @BeforeEach
    void start() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 10);
        server.start();
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    private String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    private void answer(String json) {
        server.createContext(InternalApi.JOIN, exchange -> {
            byte[] body = json.getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
    }

    private void answerAs(UUID incarnation) {
        answer("{\"cluster\":\"c\",\"zookeeper_connect\":\"zk:1\",\"incarnation\":\"" + incarnation + "\"}");
    }

    private AnnouncedMember other(boolean leaving) {
        return new AnnouncedMember("n2", OTHER, url(), "1", leaving);
    }

    private NodeIdentity identity() {
        try (var opened = NodeDirectory.open(directory)) {
            return opened.identity();
        }
    }

    /** Each look takes a second. */
    private boolean claim(AnnouncedMember... present) {
        var client = new PeerClient("0123456789abcdef", PeerHttp.PLAIN, Duration.ofSeconds(10));
        return new NameClaim(
                        SELF,
                        identity(),
                        client,
                        () -> Optional.of(List.of(present)),
                        () -> now.addAndGet(Duration.ofSeconds(1).toNanos()))
                .await(SESSION, told::add, pause);
    }

    @Test
    void whoAnswersUnderTheNameIsNamedWithItsAddress() {
        answerAs(OTHER);
        identity().rememberIncarnation(OTHER.toString()); // a copy of the whole machine
        var refusal = assertThrows(StartFailure.class, () -> claim(other(false)));
        assertTrue(refusal.getMessage().startsWith("n2 is already running at " + url() + ", "), refusal.getMessage());
    }

    @Test
    void aNodeThatWasKilledGetsItsNameBackAtOnce() {
        answerAs(SELF.incarnation());
        identity().rememberIncarnation(OTHER.toString());
        identity().rememberIncarnation(new UUID(4, 4).toString()); // killed twice within the time of a session
        assertTrue(claim(other(false)));
        String known = identity().knownIncarnations().orElse("");
        assertTrue(known.startsWith(SELF.incarnation().toString()), known);
        assertEquals(List.of(), told);
    }

    @Test
    void aProxyAtTheAddressOfAKilledNodeDoesNotHoldItsName() {
        answer("{}");
        identity().rememberIncarnation(OTHER.toString());
        assertTrue(claim(other(false)));
    }

    @Test
    void dataOfTheReleaseBeforeThisOneIsEnoughToGetTheNameBack() {
        identity().rememberLog(new UUID(3, 3).toString());
        assertTrue(claim(other(false)));
        assertEquals(List.of(), told);
    }

    @Test
    void aStrangerWaitsForTheSessionOfASilentNodeAndIsRefusedWhenItDoesNotEnd() {
        assertThrows(StartFailure.class, () -> claim(other(false)));
        assertTrue(now.get() >= SESSION.toNanos());
        assertTrue(told.getFirst().contains(url()), told.toString());
        assertTrue(claim(other(true)), "it leaves");
        assertTrue(claim(new AnnouncedMember("n3", OTHER, url(), "1", false)), "another name");
    }

    @Test
    void aNodeThatStopsClaimsNothing() {
        pause.end();
        assertFalse(claim(other(false)));
    }
}
