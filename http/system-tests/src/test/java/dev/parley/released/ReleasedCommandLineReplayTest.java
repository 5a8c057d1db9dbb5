package dev.parley.released;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import dev.parley.http.TestPorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Gives the commands in session.txt to this build and compares the answers with those of the releases up to d2b292a0. */
@Tag("extended")
@Tag("shift-2")
class ReleasedCommandLineReplayTest {
    private static final Path SESSION = Path.of("src/test/resources/released/command-line/session.txt");
    private static final String MAIN = "dev.parley.http.cli.Main";

    @TempDir
    Path directory;

    @Test
    void everyCommandAnswersAsItDid() throws IOException {
        var session = new ReleasedCommandLineSession(SESSION);
        List<String> commands = session.commands();
        List<JsonNode> recorded = session.recorded();
        List<JsonNode> played = play(session, System.getProperty("java.class.path"));
        List<String> differences = new ArrayList<>();
        for (int at = 0; at < commands.size(); at++) {
            ReleasedApiMarks.compare(commands.get(at), recorded.get(at), played.get(at), differences);
        }
        assertEquals("", String.join("\n", differences));
    }

    private List<JsonNode> play(ReleasedCommandLineSession session, String program) throws IOException {
        Path home = Files.createTempDirectory(directory, "session");
        int port = TestPorts.free(2);
        String url = "http://127.0.0.1:" + port;
        Path state = home.resolve("state");
        Path login =
                Files.createDirectories(state.resolve("parley")).resolve(URLEncoder.encode(url, UTF_8) + ".access");
        try (var services = new ReleasedServices(0);
                var node = ReleasedCommandLineProcess.start(
                        program,
                        MAIN,
                        home,
                        Map.of(),
                        List.of("dev", "--port=" + port, "--data=node", "--prometheus.url=" + services.url()));
                var shell = ReleasedCommandLineProcess.start(
                        program,
                        ReleasedCommandLineShell.class.getName(),
                        home,
                        Map.of("PARLEY_ENDPOINT", url, "XDG_STATE_HOME", state.toString()),
                        List.of());
                var silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            Thread.ofVirtual().start(() -> hangUp(silent));
            Map<String, String> names = new HashMap<>(Map.of(
                    "url",
                    url,
                    "port",
                    Integer.toString(port + 1),
                    "services",
                    services.url(),
                    "silent",
                    "http://127.0.0.1:" + silent.getLocalPort()));
            for (String ensemble : List.of("peers", "alone", "connect")) {
                var settings = ReleasedCommandLineSettings.of(
                        ensemble, home, port + 1, silent.getLocalPort(), silent.getLocalPort());
                Files.writeString(home.resolve(ensemble + ".yaml"), settings.yaml());
                names.put(ensemble, "'" + String.join("' '", settings.flags()) + "'");
            }
            Files.writeString(home.resolve("secret"), "the-secret-of-this-cluster\n");
            Files.writeString(home.resolve("jwks.json"), services.keys());
            Files.writeString(home.resolve("pod.access"), services.jwt(ReleasedServices.KUBERNETES, "orders"));
            node.awaitLine("url ");
            return session.play(new ReleasedCommandLineShell(shell.process()), names, home, login);
        }
    }

    /** A place where something listens and nobody answers. */
    private static void hangUp(ServerSocket silent) {
        try {
            while (true) {
                try (Socket caller = silent.accept()) {
                    caller.shutdownOutput();
                }
            }
        } catch (IOException closed) {
            // The test is over.
        }
    }
}
