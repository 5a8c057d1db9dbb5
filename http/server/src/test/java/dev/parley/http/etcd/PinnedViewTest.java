package dev.parley.http.etcd;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.parley.http.server.TestServer;
import dev.parley.store.command.Command;
import dev.parley.store.command.Submission;
import dev.parley.store.data.Key;
import dev.parley.store.data.Keyspace;
import dev.parley.store.replica.Replica;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class PinnedViewTest {
    private final TestServer server = TestServer.start();
    private final Replica replica = server.node().replica();

    @AfterEach
    void stop() {
        server.close();
    }

    private long put(String value) {
        return server.put("/v1/kv/a", value).json().get("revision").asLong();
    }

    private void compact(long revision) {
        replica.submit(Submission.of(new Command.Compact(revision)), Duration.ofSeconds(10));
    }

    private static String valueAt(PinnedView pinned, long revision) {
        return pinned.read(view -> view.liveAt(Keyspace.KV, Key.of("a"), revision)
                .orElseThrow()
                .value()
                .utf8());
    }

    @Test
    void readsMoveToTheNewestViewAndSurviveACompaction() {
        put("old");
        try (var pinned = new PinnedView(replica, replica.view().orElseThrow(), Duration.ofHours(1))) {
            long revision = pinned.pin(0);
            long newer = put("new");
            assertEquals(newer, (long) pinned.read(view -> view.position().revision()));
            compact(put("newest"));
            assertEquals("old", valueAt(pinned, revision));
        }
    }

    @Test
    void aReaderThatPausesDuringACompactionLosesItsRevision() {
        put("old");
        try (var pinned = new PinnedView(replica, replica.view().orElseThrow(), Duration.ofMillis(1))) {
            long revision = pinned.pin(0);
            compact(put("new"));
            await().untilAsserted(() -> assertEquals(
                    EtcdFailure.compacted().text(),
                    assertThrows(EtcdFailure.class, () -> valueAt(pinned, revision))
                            .text()));
        }
    }
}
