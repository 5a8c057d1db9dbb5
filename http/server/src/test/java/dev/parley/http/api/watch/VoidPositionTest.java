package dev.parley.http.api.watch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.coordination.FixedView;
import dev.parley.http.server.FixedReplica;
import dev.parley.http.server.HttpReply;
import dev.parley.http.server.SseClient;
import dev.parley.http.server.TestServer;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.replica.Replica;
import dev.parley.store.watch.Watch;
import dev.parley.store.watch.WatchCursor;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Watches that resume at a position that this cluster's history does not have. */
class VoidPositionTest {
    private static final String BROWSER = "Accept: text/event-stream";

    private final AtomicBoolean hasQuorum = new AtomicBoolean(true);

    /** The history reaches from revision 5 to revision 9. */
    private TestServer compacted() {
        var state = new Replica.Reading.Ready(FixedView.ofPuts("k", 9, 5), 0);
        return TestServer.listen(
                new FixedReplica(any -> new Replica.Result.Unknown(), state, hasQuorum::get), List.of(), Set.of());
    }

    @ParameterizedTest
    @ValueSource(longs = {3, 10})
    void aBrowserGetsAnEventAndOtherClientsGetAnError(long id) {
        try (TestServer server = compacted()) {
            String last = "Last-Event-ID: " + id;
            HttpReply reply = server.get("/v1/watch?key=k", last, BROWSER);
            assertEquals(200, reply.status());
            assertEquals("retry: 3600000\n\nevent: lagged\ndata: {\"compacted_revision\":5}\n\n", reply.body());
            assertEquals(
                    410,
                    server.get("/v1/watch?key=k", last, BROWSER + ", application/problem+json;q=0.5")
                            .status());
            assertEquals(410, server.get("/v1/watch?key=k&from=3", BROWSER).status());
            assertEquals(410, server.get("/v1/ledgers/empty/watch", last).status());
        }
    }

    @Test
    void aWatchThatStartsInTheFutureCanResumeAtItsBookmark() {
        try (TestServer server = compacted();
                SseClient client = SseClient.open(server, "/v1/watch?key=k&from=20", "Last-Event-ID: 19")) {
            assertEquals("bookmark", client.next().name());
            assertEquals(
                    410,
                    server.get("/v1/watch?key=k&from=20", "Last-Event-ID: 20").status());
        }
    }

    @Test
    void aNodeWithoutAQuorumServesTheWatchAndChecksLater() {
        hasQuorum.set(false);
        try (TestServer server = compacted();
                SseClient client = SseClient.open(server, "/v1/watch?key=k", "Last-Event-ID: 10")) {
            assertEquals("bookmark", client.next().name());
            hasQuorum.set(true);
            assertEquals("lagged", client.next().name());
            assertTrue(client.isAtEnd());
        }
    }

    @Test
    void aLinearizableReadConfirmsAnIdThatALaggingNodeDoubted() {
        var current = new FixedReplica(
                any -> new Replica.Result.Unknown(), new Replica.Reading.Ready(FixedView.ofPuts("k", 9, 0), 0));
        var feed = new KeyFeed(
                new WatchCursor(new Watch(KeyRange.ALL, Watch.Filter.ALL), 10),
                new WatchEvents(Keyspace.KV, true, false, false));
        var check = new ResumeCheck(current, feed, 9);
        assertEquals(OptionalLong.empty(), check.refute());
        assertFalse(check.isPending());
    }

    @Test
    void streamsAndLongPollsNameTheLog() {
        try (TestServer server = TestServer.start();
                SseClient client = SseClient.open(server, "/v1/config-watch?prefix=a&client=web-1")) {
            String log = server.node().replica().log().orElseThrow().toString();
            assertTrue(client.head().contains("Parley-Log: " + log));
            assertEquals(log, client.next().data().path("log").asString());
            assertEquals(
                    Optional.of(log),
                    server.get("/v1/watch?key=k&wait=0s", "Accept: application/json")
                            .header("Parley-Log"));
        }
    }
}
