package dev.parley.http.api.maintenance;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.http.server.HttpReply;
import dev.parley.http.server.TestServer;
import dev.parley.store.command.Command;
import dev.parley.store.command.EntryCodec;
import dev.parley.store.command.MemberCommand;
import dev.parley.store.command.Submission;
import dev.parley.store.data.Bytes;
import dev.parley.store.log.LogIndex;
import dev.parley.store.replica.SingleNode;
import dev.parley.store.storage.StateStore.Position;
import dev.parley.store.storage.StateView;
import dev.parley.store.table.Checkpoint;
import dev.parley.store.table.MaintenanceLock;
import dev.parley.store.table.MaintenanceLock.Permit;
import dev.parley.store.table.MaintenanceLock.State;
import dev.parley.store.table.TableConfig;
import dev.parley.store.table.TableStore;
import dev.parley.store.view.Members;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

class ScrubResourceTest {
    @TempDir
    Path directory;

    private final List<String> given = new CopyOnWriteArrayList<>();
    private final Queue<CompletableFuture<Optional<Permit>>> turns = new ConcurrentLinkedQueue<>();
    private SingleNode node;
    private TableStore files;
    private TestServer server;

    @BeforeEach
    void start() {
        node = SingleNode.start();
        files = TableStore.open(
                directory, TableConfig.DEFAULT.withFlushLogEntries(1), Runnable::run, () -> new UUID(1, 2));
        files.map().putCell(Bytes.utf8("c"), Bytes.utf8("x"));
        files.publish(new Position(new LogIndex(900), 1, 700));
        files.maintain(0);
        files.maintain(0);
        turns.addAll(Collections.nCopies(10, CompletableFuture.completedFuture(Optional.of(Permit.FREE))));
        server = TestServer.listen(node.replica(), List.of(), Set.of(), new Checkpoints() {
            @Override
            public Optional<Checkpoint> durable(LogIndex least, Duration patience) {
                return Optional.of(files.checkpoint());
            }

            @Override
            public MaintenanceLock turns() {
                return (duty, patience) -> turns.poll();
            }

            @Override
            public void giveUp(UUID store, String why) {
                given.add(store + " " + why);
            }
        });
    }

    @AfterEach
    void stop() {
        server.close();
        files.close();
        node.close();
    }

    private JsonNode scrub() {
        HttpReply started = server.post("/v1/scrub", "");
        assertEquals(202, started.status(), started::toString);
        JsonNode run = started.json();
        while (run.get("running").asBoolean()) {
            LockSupport.parkNanos(1_000_000);
            run = server.get("/v1/scrub").json();
        }
        return run;
    }

    @Test
    void beforeTheFirstRunThereIsNothingToSay() {
        JsonNode run = server.get("/v1/scrub").json();
        assertFalse(run.get("running").asBoolean());
        assertEquals(0, run.get("files").asInt());
        assertTrue(run.get("digest").isNull());
    }

    @Test
    void aSoundNodeHasNoDamageAndItsStateIsTheOneOfTheDigest() {
        server.put("/v1/kv/a", "1");
        server.put("/v1/kv/b", "2");
        JsonNode run = scrub();
        assertEquals(2, run.get("files").asInt(), run::toString);
        assertTrue(run.get("bytes").asLong() > 64 << 10, run::toString);
        assertEquals(0, run.get("damaged").size());
        assertEquals("matches", run.get("digest").asString());
    }

    private void damage() throws IOException {
        Path table = directory.resolve("1.table");
        byte[] content = Files.readAllBytes(table);
        content[5_000] ^= 1;
        Files.write(table, content);
    }

    @Test
    void damageIsNamedWithItsFileAndPage() throws IOException {
        damage();
        JsonNode damaged = scrub().get("damaged");
        assertEquals(1, damaged.size(), damaged::toString);
        assertEquals("1.table", damaged.at("/0/file").asString());
        assertEquals(0, damaged.at("/0/page").asInt(-1));
        assertFalse(damaged.at("/0/repaired").asBoolean(true));
    }

    @Test
    void whatIsDamagedIsGivenUpWhereThereIsAnotherNodeToGetItFrom() throws IOException {
        damage();
        scrub();
        assertEquals(List.of(), given, "alone, the node keeps what it has");
        Command another = new MemberCommand.RegisterMember("n2", new UUID(2, 2), "http://n2", EntryCodec.FORMAT_LEVEL);
        node.replica().submit(Submission.of(another), Duration.ofSeconds(10));
        await().until(() -> membersShown() == 2); // what a view shows comes a little after the answer
        scrub();
        assertEquals(
                List.of(files.id() + " a scrub found damage in 1.table: the page's checksum does not match"), given);
    }

    private int membersShown() {
        try (StateView view = node.replica().view().orElseThrow()) {
            return Members.all(view).size();
        }
    }

    @Test
    void itWaitsForItsTurnAndForAnotherWhenThatIsLost() {
        var first = new CompletableFuture<Optional<Permit>>();
        var second = new CompletableFuture<Optional<Permit>>();
        turns.clear();
        turns.addAll(List.of(first, second));
        JsonNode waiting = server.post("/v1/scrub", "").json();
        assertTrue(waiting.get("running").asBoolean());
        assertEquals(0, server.get("/v1/scrub").json().get("files").asInt());

        first.complete(Optional.of(() -> State.LOST));
        await().until(turns::isEmpty);
        JsonNode lost = server.get("/v1/scrub").json();
        assertEquals(1, lost.get("files").asInt(), lost::toString);
        assertTrue(lost.get("running").asBoolean());

        second.complete(Optional.of(Permit.FREE));
        await().until(() -> !server.get("/v1/scrub").json().get("running").asBoolean());
        assertEquals(2, server.get("/v1/scrub").json().get("files").asInt());
    }

    @Test
    void itTakesNoParameters() {
        assertEquals(400, server.post("/v1/scrub?now", "").status());
        assertEquals(400, server.get("/v1/scrub?now").status());
    }
}
