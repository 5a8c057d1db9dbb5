package dev.parley.http.cli.config.files;

import static java.nio.charset.StandardCharsets.UTF_16;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.parley.http.cli.fixture.CommandRun;
import dev.parley.http.cli.shared.terminal.ExitCode;
import dev.parley.http.server.TestServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class NacosListsTest {
    @Test
    void aListIsOneValueOnlyInAnExportOfNacos(@TempDir Path export) throws IOException {
        String rules = "[{\"resource\":\"/pay\",\"count\":5.0}]";
        Path group = Files.createDirectory(export.resolve("DEFAULT_GROUP"));
        Files.writeString(group.resolve("flow-rules-prod.json"), "// Sentinel\r\n" + rules + " // the limit", UTF_16);
        Files.writeString(group.resolve("shop.json"), "{\"pool\":1}");
        String apply = "config apply --env prod " + group;
        try (TestServer server = TestServer.start()) {
            server.node().useNewestFormat();
            new CommandRun(server.port(), apply, new byte[0]).assertFails(ExitCode.USAGE, "give the value a name");

            Files.writeString(export.resolve(".metadata.yml"), "metadata: []");
            new CommandRun(server.port(), apply, new byte[0]).assertFails(ExitCode.OK, "one value named items");
            assertEquals(
                    rules, server.get("/v1/config/flow-rules/prod/items").body().strip());
            assertEquals("1", server.get("/v1/config/shop/_base/pool").body().strip());
        }
    }
}
