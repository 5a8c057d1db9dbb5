package dev.parley.http.server;

import static dev.parley.http.api.cluster.peer.InternalAnswers.SECRET_HEADER;
import static dev.parley.http.api.cluster.peer.SnapshotResource.LENGTH_HEADER;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
final class SnapshotStreamTest {
    private static final String SECRET = SECRET_HEADER + ": the-secret";

    private final TestServer server = TestServer.start();

    @AfterEach
    void stop() {
        server.close();
    }

    private HttpReply read(String offer, String... headers) {
        return server.get("/internal/v1/snapshots/" + offer + "?file=1.table&from=7", headers);
    }

    @Test
    void theRestOfAFileComesInOneResponse() {
        int rest = StandingOffer.FILE_BYTES - 7;

        HttpReply reply = read(StandingOffer.ID, SECRET, LENGTH_HEADER + ": " + rest);

        assertArrayEquals(StandingOffer.content(7, rest), reply.bytes());
    }

    @Test
    void anEarlierVersionGetsOnePartBecauseItKeepsTheResponseInMemory() {
        assertArrayEquals(
                StandingOffer.content(7, 1 << 20),
                read(StandingOffer.ID, SECRET).bytes());
    }

    @Test
    void aRefusalComesBeforeTheStream() {
        assertEquals(403, read(StandingOffer.ID, LENGTH_HEADER + ": 10").status());
        assertEquals(404, read("expired", SECRET, LENGTH_HEADER + ": 10").status());
        assertEquals(400, read(StandingOffer.ID, SECRET, LENGTH_HEADER + ": -1").status());
    }
}
