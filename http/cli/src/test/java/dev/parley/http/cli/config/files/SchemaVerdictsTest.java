package dev.parley.http.cli.config.files;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.parley.http.cli.fixture.CommandRun;
import dev.parley.http.cli.shared.terminal.ExitCode;
import dev.parley.http.server.TestServer;
import dev.parley.store.data.Limits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A schema gives the verdicts of the format level at which it was written, wherever the commands take it. */
final class SchemaVerdictsTest {
    private static final String OF_PREFIX = "{\"format\":\"email\"}";
    private static final String OF_SERVICE = "{\"properties\":{\"url\":{\"format\":\"uri\"}}}";
    private static final String HELM = "{\"$schema\":\"http://json-schema.org/schema#\",\"type\":\"integer\"}";

    private static final String ACCEPTED = "[200, 200]";
    private static final String REJECTED = "[422, 422]";

    private final TestServer server = TestServer.start();

    @TempDir
    Path directory;

    @AfterEach
    void stop() {
        server.close();
    }

    private static CommandRun run(TestServer cluster, String line) {
        return new CommandRun(cluster.port(), line, new byte[0]);
    }

    private String output(String line) {
        return run(server, line).output().strip();
    }

    /** The statuses of two values that violate the formats of the prefix's schema and of the service's. */
    private static String verdicts(TestServer cluster, String service) {
        return Stream.of("mail", "url")
                .map(key -> "{\"changes\":[{\"path\":\"" + service + "/prod/" + key + "\",\"value\":\"no such\"}]}")
                .map(release -> cluster.post("/v1/config-releases?dry_run=true", release)
                        .status())
                .toList()
                .toString();
    }

    @Test
    void aStoredSchemaKeepsItsVerdicts() {
        String ofService = OF_SERVICE.replace("\"uri\"", "\"uri\",\"max\":1");
        output("config set old/prod/pool 1");
        output("config schema set old/prod/mail " + OF_PREFIX);
        String revision = output("config set --allow ineffective-rule old/_schema " + ofService);
        run(server, "config schema set pool " + HELM).assertFails(ExitCode.FAILED, "needs format level 27");
        server.node().useNewestFormat();
        output("config schema set pool " + HELM);
        output("config schema set old/prod/mail " + OF_PREFIX);
        output("config set old/_schema " + ofService);
        assertEquals(ACCEPTED, verdicts(server, "old"));

        output("config set old/_schema {}");
        output("config rollback --yes old/ " + revision);
        assertEquals(ACCEPTED, verdicts(server, "old"));
        output("service rename --yes old moved");

        output("config set new/prod/pool 1");
        output("config schema set new/prod/mail " + OF_PREFIX);
        output("config set new/_schema " + OF_SERVICE);
        output("config export " + directory);
        try (TestServer target = TestServer.start()) {
            target.node().useNewestFormat();
            run(target, "config apply " + directory).output();
            assertEquals(
                    List.of(ACCEPTED, ACCEPTED, REJECTED),
                    List.of(verdicts(server, "moved"), verdicts(target, "moved"), verdicts(target, "new")));
            assertEquals(
                    server.get("/v1/config-schemas/moved/prod/mail").json(),
                    target.get("/v1/config-schemas/moved/prod/mail").json());
        }
    }

    @Test
    void aNewSchemaIsStrictAndItsFileKeepsApplying() throws IOException {
        server.node().useNewestFormat();
        Files.writeString(directory.resolve("shop.yml"), "pool: 1");
        Files.writeString(directory.resolve("shop.schema.json"), OF_SERVICE.replace("format", "fromat"));
        run(server, "config apply " + directory).assertFails(ExitCode.FAILED, "did you mean format?");
        Files.writeString(directory.resolve("shop.schema.json"), OF_SERVICE);
        output("config apply " + directory);
        output("config plan --exit-code " + directory);
        for (int round = 0; round < 2; round++) {
            output("config schema set shop/prod/mail " + OF_PREFIX);
            assertEquals(REJECTED, verdicts(server, "shop"));
            output("config set shop/_schema " + OF_SERVICE);
        }
        output("service rename --yes shop cart");
        assertEquals(REJECTED, verdicts(server, "cart"));
    }

    @Test
    void aSchemaWithoutRoomForItsMarkIsRefused() {
        server.node().useNewestFormat();
        String frame = "{\"format\":\"uri\",\"title\":\"%s\"}";
        String largest = frame.formatted("a".repeat(Limits.VALUE_BYTES_MAX - frame.length()));
        assertEquals(413, server.put("/v1/config-schemas/a", largest).status());
        assertEquals(413, server.put("/v1/config/a/_schema", largest).status());
    }
}
