package dev.parley.http.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.jimfs.Configuration;
import com.google.common.jimfs.Jimfs;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import dev.parley.http.cli.shared.client.AccessFile;
import dev.parley.http.cli.shared.client.Endpoint;
import dev.parley.http.cli.shared.client.NodeUrl;
import dev.parley.http.cli.shared.client.SavedLogins;
import dev.parley.http.cli.shared.terminal.ExitCode;
import dev.parley.http.cli.shared.terminal.StandardOutput;
import dev.parley.http.cli.shared.terminal.StreamKind;
import dev.parley.http.cli.shared.terminal.Terminal;
import dev.parley.http.server.TestServer;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.FileSystem;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands for a developer's laptop, on a file system with Windows' paths and without POSIX attributes. */
@Tag("slow")
final class PortabilityTest {
    private static final Pattern NEEDS_UNIX = Pattern.compile(
            "/proc/|/dev/(?!parley)|/bin/|attribute/Posix|getFileStore|java/lang/ProcessBuilder|cli/shared/child/");

    private final FileSystem windows = Jimfs.newFileSystem(Configuration.windows());

    @AfterEach
    void close() throws IOException {
        windows.close();
    }

    @Test
    void filesAreAppliedAndExportedAndAppliedAgain() throws IOException {
        Path profile = Files.createDirectories(windows.getPath("C:\\config\\prod"));
        Files.writeString(profile.resolve("orders.yml"), "db:\r\n  pool: 20\r\n");
        try (var server = TestServer.start()) {
            server.node().useNewestFormat();

            run(server, "config apply C:\\config --folders env --yes");
            assertEquals("20", run(server, "config get orders/prod/db/pool").strip());

            run(server, "config export C:\\export --open-secrets");
            run(server, "config set orders/prod/db/pool 30");
            run(server, "config apply C:\\export --yes");
            assertEquals("20", run(server, "config get orders/prod/db/pool").strip());
        }
    }

    @Test
    void aTokenIsSavedAndReplaced() {
        Path file = windows.getPath("C:\\work\\alice.access");
        for (String token : List.of("parley_a_first", "parley_a_second")) {
            AccessFile.write(file.resolveSibling("next"), token);
            AccessFile.replace(file, file.resolveSibling("next"));
            assertEquals(Map.of("Authorization", "Bearer " + token), AccessFile.headers(file));
        }
    }

    @Test
    void loginsAreSavedInTheProfileOfAWindowsUser(@TempDir Path profile) {
        SavedLogins logins =
                SavedLogins.of(Map.of("USERPROFILE", profile.toString())).orElseThrow();

        Path file = logins.file(NodeUrl.parse("https://[::1]:7070/a").orElseThrow());

        assertTrue(file.startsWith(profile));
        assertEquals(1, windows.getPath(file.getFileName().toString()).getNameCount());
    }

    /** A class may join this list if it also works where what it tries is missing. */
    @Test
    void onlyClassesWithAFallbackUseFeaturesOfUnix() throws IOException {
        Set<String> users = new TreeSet<>();
        for (JavaClass type : new ClassFileImporter()
                .withImportOption(location -> !location.contains("test-classes") && !location.contains("/child/"))
                .importPackages(List.of("access", "config", "kv", "shared").stream()
                        .map(name -> "dev.parley.http.cli." + name)
                        .collect(Collectors.toSet()))) {
            try (InputStream file =
                    type.getSource().orElseThrow().getUri().toURL().openStream()) {
                if (NEEDS_UNIX.matcher(new String(file.readAllBytes(), UTF_8)).find()) {
                    users.add(type.getSimpleName());
                }
            }
        }

        assertEquals(
                Set.of(
                        "HostName",
                        "OwnerOnlyFile",
                        "PastedLine",
                        "ProgressLine",
                        "RetryRules",
                        "ServiceStart",
                        "StartWords",
                        "StreamKind"),
                users);
    }

    private String run(TestServer server, String line) {
        var output = new ByteArrayOutputStream();
        var terminal = Terminal.of(
                InputStream.nullInputStream(),
                StreamKind.OTHER,
                new StandardOutput(output, StreamKind.OTHER),
                output,
                Map.of(Endpoint.VARIABLE, "127.0.0.1:" + server.port()));
        var tree = CommandTree.of(terminal, List.of(line.split(" ")));
        tree.line().registerConverter(Path.class, windows::getPath);
        assertEquals(ExitCode.OK, tree.run(line.split(" ")), () -> output.toString(UTF_8));
        return output.toString(UTF_8);
    }
}
