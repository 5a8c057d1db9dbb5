package dev.parley.http.cli.kv;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.sun.net.httpserver.HttpServer;
import dev.parley.http.cli.CommandTree;
import dev.parley.http.cli.Main;
import dev.parley.http.cli.shared.client.Endpoint;
import dev.parley.http.cli.shared.terminal.StandardOutput;
import dev.parley.http.cli.shared.terminal.StreamKind;
import dev.parley.http.cli.shared.terminal.Terminal;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.ToIntFunction;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A user cannot tell whether a command was parsed with picocli or without. */
final class PlainKvCommandTest {
    private final List<String> requests = new CopyOnWriteArrayList<>();
    private HttpServer server;
    private String url;

    private record Observed(int exitCode, String out, String err, List<String> requests) {}

    @BeforeEach
    void start() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            try (exchange) {
                requests.add(exchange.getRequestMethod() + " " + exchange.getRequestURI() + " "
                        + new TreeMap<>(exchange.getRequestHeaders()).toString().replaceAll("\\p{XDigit}{32}", "random")
                        + " "
                        + new String(exchange.getRequestBody().readAllBytes(), UTF_8));
                byte[] body = "{\"title\":\"No such key\"}".getBytes(UTF_8);
                exchange.getResponseHeaders().add("Parley-Revision", "7");
                exchange.sendResponseHeaders(
                        exchange.getRequestURI().getPath().endsWith("missing") ? 404 : 200, body.length);
                exchange.getResponseBody().write(body);
            }
        });
        // On a slow machine, a command probes the node while it waits.
        for (String probe : List.of("/readyz", "/other/readyz")) {
            server.createContext(probe, exchange -> {
                try (exchange) {
                    exchange.sendResponseHeaders(200, -1);
                }
            });
        }
        server.start();
        url = "http://127.0.0.1:" + server.getAddress().getPort();
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        true  | kv get a/é?
        true  | kv get missing
        true  | kv get @file
        true  | kv get "a"
        true  | kv get a --endpoint URL/other
        true  | kv get a --endpoint=ftp://x
        true  | kv put a grüß
        true  | kv put  v
        true  | kv put a  --endpoint=URL/other
        false | kv get a --endpoint URL --endpoint URL
        false | kv get a --stale
        false | kv get a --revision 3
        false | kv get a b
        false | kv get --help
        false | kv get
        false | kv put a
        false | kv put a -1
        false | kv put a -
        false | kv put a @pom.xml
        false | kv put a --endpoint URL v
        false | kv del a
        """)
    void requestsOutputAndExitCodeAreThoseOfTheFullCommand(boolean isPlain, String line) {
        List<String> words = List.of(line.replace("URL", url).split(" "));

        Observed full = observe(terminal -> CommandTree.of(terminal, words).run(words.toArray(String[]::new)));
        Observed shortcut = observe(terminal -> {
            assertEquals(
                    isPlain,
                    PlainKvCommand.of(words.subList(1, words.size()), terminal).isPresent());
            return Main.run(words, terminal);
        });

        assertEquals(full, shortcut);
    }

    private Observed observe(ToIntFunction<Terminal> command) {
        requests.clear();
        var out = new ByteArrayOutputStream();
        var err = new ByteArrayOutputStream();
        int exitCode = command.applyAsInt(Terminal.of(
                new ByteArrayInputStream("input".getBytes(UTF_8)),
                StreamKind.OTHER,
                new StandardOutput(out, StreamKind.OTHER),
                err,
                Map.of(Endpoint.VARIABLE, url)));
        return new Observed(exitCode, out.toString(UTF_8), err.toString(UTF_8), List.copyOf(requests));
    }
}
