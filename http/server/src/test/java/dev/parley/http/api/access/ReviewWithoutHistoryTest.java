package dev.parley.http.api.access;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.parley.http.server.TestServer;
import dev.parley.store.command.Submission;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.ReadThrough;
import dev.parley.store.data.SystemKeys;
import dev.parley.store.replica.Replica;
import dev.parley.store.replica.SingleNode;
import dev.parley.store.storage.StateStore;
import dev.parley.store.storage.StateView;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** The archive drops old configuration only after a year or 256 MiB of changes, so this test hides the archive instead. */
final class ReviewWithoutHistoryTest {
    @Test
    void aReviewIsOutdatedIfItsOriginalEffectIsUnknown() {
        try (SingleNode node = SingleNode.start()) {
            node.useNewestFormat();
            try (var server =
                    new EnforcedServer(TestServer.start(new ReplicaWithoutArchive(node.replica()), System::nanoTime))) {
                String approver = server.user("lea", "read config *", "write config *");
                server.done("PUT /v1/config/orders/_base/pool 1");
                server.done("PUT /v1/config/orders/prod/pool 2");
                server.done("PUT /v1/config/orders/eu/pool 1");
                String deletion = "{\"changes\":[{\"path\":\"orders/eu/pool\",\"delete\":true}]}";
                String id = server.done("POST /v1/config-reviews " + deletion)
                        .path("id")
                        .asString();
                String review = "/v1/config-reviews/" + id;

                // The stored digest does not cover combined profiles, so checking this instance needs the history.
                server.done("GET /v1/config-apps/orders?profiles=prod,eu&client=web-1");
                server.done("PUT /v1/config/orders/prod/timeout 5");
                assertEquals("open", server.done("GET " + review).path("state").asString());

                server.done("PUT /v1/config/orders/prod/pool 3");
                server.done("POST /v1/compact {\"revision\":"
                        + node.replica().status().revision() + "}");

                assertEquals(
                        "outdated", server.done("GET " + review).path("state").asString());
                assertEquals(
                        409,
                        server.send("POST " + review + ":approve", approver).status());
            }
        }
    }

    private record ViewWithoutArchive(StateView source) implements StateView, ReadThrough {
        @Override
        public Optional<Bytes> cell(Bytes name) {
            return name.equals(SystemKeys.CONFIG_ARCHIVE) ? Optional.empty() : source.cell(name);
        }

        @Override
        public StateStore.Position position() {
            return source.position();
        }

        @Override
        public UUID store() {
            return source.store();
        }

        @Override
        public void close() {
            source.close();
        }
    }

    private record ReplicaWithoutArchive(Replica replica) implements Replica {
        @Override
        public void read(boolean stale, long revisionMin, Duration timeout, Consumer<Reading> answered) {
            replica.read(
                    stale,
                    revisionMin,
                    timeout,
                    reading -> answered.accept(
                            reading instanceof Reading.Ready ready
                                    ? new Reading.Ready(new ViewWithoutArchive(ready.view()), ready.ageMillis())
                                    : reading));
        }

        @Override
        public Optional<StateView> view() {
            return replica.view().map(ViewWithoutArchive::new);
        }

        @Override
        public void submit(Submission submission, Duration timeout, Consumer<Result> answered) {
            replica.submit(submission, timeout, answered);
        }

        @Override
        public Registration awaitFirstChange(
                Keyspace keyspace, KeyRange range, long since, Duration timeout, Consumer<Change> answered) {
            return replica.awaitFirstChange(keyspace, range, since, timeout, answered);
        }

        @Override
        public Status status() {
            return replica.status();
        }
    }
}
