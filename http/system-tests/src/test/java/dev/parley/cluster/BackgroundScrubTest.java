package dev.parley.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.coordination.gossip.chat.ChatConfig;
import dev.parley.fixture.KvClient;
import dev.parley.fixture.ParleyProcess;
import dev.parley.fixture.TestCluster;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Damage in data that no client reads is found without a request for a scrub. */
@Tag("extended")
@Execution(ExecutionMode.CONCURRENT)
final class BackgroundScrubTest {
    private static final String TEXT = "balance 1000 " + ".".repeat(3_000);
    private static final String ROOM = "/v1/chat/rooms/bank/messages";

    @TempDir
    Path directory;

    private final KvClient client = new KvClient();
    private TestCluster cluster;

    @AfterEach
    void close() {
        client.close();
        cluster.close();
    }

    @Test
    void damagedKeysAndChatMessagesAreFetchedFromTheOtherNodes() {
        cluster = TestCluster.withRoomFor(3, directory).set("storage.scrub-interval", "1s");
        cluster.startFounders(3);
        served("PUT", "/v1/kv/account", TEXT);
        served("POST", ROOM + "?acks=majority", "{\"text\":\"" + TEXT + "\"}");

        fillTheChatsMemtable();

        damageUntilExists("tables", "tables.damaged-1");
        assertEquals(TEXT, served("GET", "/v1/kv/account", ""));

        // The repair removes the mark of the damage, but the event stays.
        ParleyProcess.await("damaged chat", () -> {
            boolean isFound = served("GET", "/v1/events?category=integrity", "").contains("the chat's");
            if (!isFound) {
                damageValuesIn("gossip/chat/tables");
            }
            return isFound;
        });
        assertFalse(client.send(cluster.port(1), "GET", ROOM, "").body().contains("balance 9000"));
        ParleyProcess.await("message", () -> served("GET", ROOM, "").contains(TEXT));
    }

    @Test
    void aFailedBackupStartsAScrubAndASingleNodeKeepsServingItsIntactData() {
        // Without further flushes, no merge finds the damage before the scrub.
        cluster = TestCluster.withRoomFor(1, directory).set("storage.flush-interval", "1h");
        cluster.startFounders(1);
        served("PUT", "/v1/kv/account", TEXT);
        served("PUT", "/v1/kv/other", "intact");
        served("GET", "/v1/backup", "");

        ParleyProcess.await("flush", () -> damageValuesIn("tables"));
        assertFalse(client.send(cluster.port(1), "GET", "/v1/backup", "").body().contains("end sha256"));
        ParleyProcess.await("event", () -> served("GET", "/v1/events?category=integrity", "")
                .contains("file_damaged"));
        assertEquals("intact", served("GET", "/v1/kv/other", ""));
    }

    @Test
    void aSingleNodeKeepsServingAfterAMergeAndARequestedScrubHaveMetDamage() {
        cluster = TestCluster.withRoomFor(1, directory).set("storage.flush-interval", "100ms");
        cluster.startFounders(1);
        served("PUT", "/v1/kv/account", TEXT);

        ParleyProcess.await("a merge", () -> {
            damageValuesIn("tables");
            served("PUT", "/v1/kv/other", "intact");
            return served("GET", "/metrics", "").contains("parley_tables_damaged{tables=\"state\"} 1");
        });
        served("POST", "/v1/scrub", "");
        ParleyProcess.await("a scrub", () -> served("GET", "/v1/scrub", "").contains("\"running\":false"));
        assertTrue(served("GET", "/v1/scrub", "").contains("unreadable"));
        served("PUT", "/v1/kv/later", "new");
        assertEquals("intact", served("GET", "/v1/kv/other", ""));
        assertTrue(served("GET", "/v1/health", "").contains("degraded"));
        assertTrue(served("GET", "/v1/diagnosis", "").contains("tables-damaged"));
    }

    /** Otherwise, the test would wait half a minute for a flush. */
    private void fillTheChatsMemtable() {
        String message = "{\"text\":\"" + "x".repeat(8_000) + "\"}";
        for (long bytes = 0; bytes < ChatConfig.DEFAULT.tables().flushBytes(); bytes += 8_000) {
            served("POST", "/v1/chat/rooms/filler/messages", message);
        }
    }

    /** Once is not enough, because a merge may already have copied the value. */
    private void damageUntilExists(String tables, String evidence) {
        ParleyProcess.await(evidence, () -> {
            if (Files.exists(cluster.data(1).resolve(evidence))) {
                return true;
            }
            damageValuesIn(tables);
            return false;
        });
    }

    private boolean damageValuesIn(String tables) {
        try (Stream<Path> files = Files.list(cluster.data(1).resolve(tables))) {
            boolean damaged = false;
            for (Path file :
                    files.filter(each -> each.toString().endsWith(".values")).toList()) {
                damaged |= raiseBalance(file);
            }
            return damaged;
        } catch (IOException mergedMeanwhile) {
            return false;
        }
    }

    private static boolean raiseBalance(Path file) throws IOException {
        int at = Files.readString(file, StandardCharsets.ISO_8859_1).indexOf(TEXT);
        if (at >= 0) {
            try (var content = new RandomAccessFile(file.toFile(), "rw")) {
                content.seek(at + TEXT.indexOf('1'));
                content.write('9');
            }
        }
        return at >= 0;
    }

    private String served(String method, String path, String body) {
        KvClient.Answer[] last = new KvClient.Answer[1];
        ParleyProcess.await("response to " + path, () -> {
            last[0] = client.send(cluster.port(1), method, path, body);
            return last[0].status() > 0 && last[0].status() < 503;
        });
        assertEquals(2, last[0].status() / 100, last[0]::toString);
        return last[0].body();
    }
}
