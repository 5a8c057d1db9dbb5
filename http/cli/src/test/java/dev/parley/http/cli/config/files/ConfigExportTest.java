package dev.parley.http.cli.config.files;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.coordination.config.edit.EntryPaths;
import dev.parley.coordination.config.layer.KeyOrder;
import dev.parley.http.cli.config.files.format.FileFormat;
import dev.parley.http.cli.fixture.CommandRun;
import dev.parley.http.cli.shared.client.Endpoint;
import dev.parley.http.cli.shared.terminal.ExitCode;
import dev.parley.http.server.TestServer;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** An export reproduces the stored entries in an empty cluster, and differs in nothing from the cluster that it came from. */
final class ConfigExportTest {
    @TempDir
    Path directory;

    @Test
    void randomEntriesSurviveTheRoundTrip() {
        Set<FileFormat> formats = new HashSet<>();
        for (int seed = 0; seed < 300; seed++) {
            Map<String, JsonNode> entries = randomEntries(new RandomValues(seed));
            ExportManifest written = ExportManifest.empty();
            List<ConfigFile> files = new ArrayList<>();
            ExportFiles.of(entries, prefix -> KeyOrder.NONE, written)
                    .forEach((name, text) -> files.add(new ConfigFile(name, text.getBytes(StandardCharsets.UTF_8))));
            files.forEach(file -> formats.add(file.format()));
            ExportManifest manifest = ExportManifest.parse(written.text().getBytes(StandardCharsets.UTF_8));
            assertEquals(
                    Set.of(true),
                    Set.copyOf(
                            ExportRestoration.of(manifest, files).isExported().values()),
                    "seed " + seed);
            FileSet read = manifest.complete(FileSet.of(
                    files,
                    List.of(),
                    SpringDocuments.withoutImports(manifest.profiles(), warning -> {}),
                    warning -> {}));

            Map<String, JsonNode> restored = new TreeMap<>();
            var stored =
                    new StoredEntries(prefix -> Endpoint.JSON.createObjectNode().setAll(entries), prefix -> true, 1);
            for (FileLayer layer : read.layers()) {
                restored.putAll(LayerEdit.writes(layer, Map.of()));
                assertEquals(
                        List.of(),
                        FileDiff.between(layer, stored.below(layer.prefix()), true)
                                .items(),
                        "seed " + seed);
            }
            assertTrue(
                    JsonValues.same(
                            Endpoint.JSON.createObjectNode().setAll(entries),
                            Endpoint.JSON.createObjectNode().setAll(restored)),
                    "seed " + seed);
        }
        assertEquals(Set.of(FileFormat.YML, FileFormat.JSON), formats);
    }

    @Test
    void theDeepestPathIsExported() {
        String path = "a/b/" + "c/".repeat(509) + "d";
        ExportManifest manifest = ExportManifest.empty();
        ExportFiles.of(Map.of(path, RandomValues.json("1")), prefix -> KeyOrder.NONE, manifest);
        assertTrue(manifest.text().contains(path));
    }

    private static Map<String, JsonNode> randomEntries(RandomValues random) {
        NavigableMap<String, JsonNode> entries = new TreeMap<>();
        for (int i = 0; i < 12; i++) {
            String path = random.pick(
                            "",
                            "a/",
                            "a/_base/",
                            "a/prod/",
                            "a/prod/",
                            "A/prod/",
                            "a-prod/_base/",
                            "a/eu-prod/",
                            "a-eu/prod/",
                            "a.schema/_base/",
                            "a.env/prod/",
                            "a b/c/")
                    + random.pick(
                            random.text(),
                            random.text(),
                            random.text(),
                            "db/pool",
                            "db.pool",
                            "DB_POOL",
                            "db",
                            "l",
                            "l[0]",
                            "l[2]",
                            "spring/profiles",
                            "spring.config.import");
            if (!path.isEmpty() && EntryPaths.conflict(path, entries).isEmpty()) {
                entries.put(
                        path,
                        random.below(8) == 0 ? RandomValues.json(random.pick("null", "1e3", "-0.0")) : random.value(2));
            }
        }
        return entries;
    }

    private static CommandRun run(TestServer server, String line) {
        return new CommandRun(server.port(), "config " + line, "hunter2".getBytes(StandardCharsets.UTF_8));
    }

    private static TestServer emptyCluster() {
        TestServer server = TestServer.start();
        server.node().useNewestFormat();
        return server;
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Tag("slow")
    void schemasAndSecretsReachAnEmptyCluster(boolean opensSecrets) throws IOException {
        try (TestServer source = emptyCluster();
                TestServer target = emptyCluster()) {
            String sealed = run(source, "seal shop/prod/").output().strip();
            for (String line : List.of(
                    "set flag true",
                    "set db/host \"no\"",
                    "set shop/_base/v 1.10",
                    "set shop/test/a~b null",
                    "set shop/test/password --secret",
                    "set application/test/token --secret",
                    "set shop/prod/db {\"keys\":[1,\"" + sealed + "\"]}",
                    "set shop/_schema {\"required\":[\"v\"]}",
                    "schema set shop/*/v {\"type\":\"number\"}")) {
                run(source, line).output();
            }
            run(source, "export " + directory + (opensSecrets ? " --open-secrets" : ""))
                    .output();
            Path file = directory.resolve("shop-prod.yml");
            assertEquals("db:\n  keys: [1,\"" + (opensSecrets ? "hunter2" : sealed) + "\"]\n", Files.readString(file));
            run(source, "export " + directory).assertFails(ExitCode.USAGE, "is not empty");

            if (opensSecrets) {
                run(target, "apply --service cart " + directory.resolve("application-test.yml"))
                        .assertFails(ExitCode.USAGE, "stored as plain text");
                run(target, "apply --to cart/prod/ " + file).assertFails(ExitCode.USAGE, "stored as plain text");
            }
            run(target, "apply " + file).output();
            assertEquals("shop/prod/db\n", run(target, "list").output());
            run(target, "apply " + directory).output();

            for (TestServer cluster : List.of(source, target)) {
                run(cluster, "plan --prune --exit-code " + directory).output();
            }
            assertEquals(
                    JsonValues.masked(source.get("/v1/config").json()),
                    JsonValues.masked(target.get("/v1/config").json()));
            for (String read : List.of(
                    "get shop/prod/db --secret",
                    "get shop/test/password --secret",
                    "get shop/_base/v",
                    "schema get shop/*/v")) {
                assertEquals(run(source, read).output(), run(target, read).output());
            }
            if (opensSecrets) {
                assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(file)));
                Files.move(file, directory.resolve("cart-prod.yml"));
                run(target, "apply " + directory).assertFails(ExitCode.USAGE, "which no file contains");
            }
            Files.writeString(directory.resolve(ExportManifest.NAME), ExportManifest.INCOMPLETE);
            run(target, "apply " + directory).assertFails(ExitCode.USAGE, "interrupted");
        }
    }
}
