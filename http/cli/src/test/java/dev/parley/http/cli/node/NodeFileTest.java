package dev.parley.http.cli.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import dev.parley.http.cli.Main;
import dev.parley.http.cli.shared.terminal.ExitCode;
import dev.parley.http.cli.shared.terminal.StandardOutput;
import dev.parley.http.cli.shared.terminal.StreamKind;
import dev.parley.http.cli.shared.terminal.Terminal;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Commands that are given the configuration of a node, in another folder than that in which the node starts. */
final class NodeFileTest {
    private static final String SECRET = "0123456789abcdef";

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();
    private final List<String> secrets = new CopyOnWriteArrayList<>();
    private HttpServer node;
    private int free;

    @TempDir
    Path directory;

    @BeforeEach
    void start() throws IOException {
        node = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        node.createContext("/", exchange -> {
            secrets.add(exchange.getRequestHeaders().getFirst("Parley-Cluster-Secret"));
            exchange.getRequestBody().readAllBytes();
            byte[] answer = "{\"token\":\"parley_1_2\"}".getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(200, answer.length);
            exchange.getResponseBody().write(answer);
            exchange.close();
        });
        node.start();
        try (var socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            free = socket.getLocalPort();
        }
        Files.writeString(directory.resolve("secret"), SECRET + "\n");
    }

    @AfterEach
    void stop() {
        node.stop(0);
    }

    private int port() {
        return node.getAddress().getPort();
    }

    private Path file(int port, String more) throws IOException {
        return Files.writeString(
                directory.resolve("node.yaml"),
                "cluster:\n  secret-file: secret\nhttp:\n  port: " + port + "\n" + more);
    }

    private int run(Map<String, String> environment, String... words) {
        var terminal = Terminal.of(
                InputStream.nullInputStream(),
                StreamKind.OTHER,
                new StandardOutput(out, StreamKind.OTHER),
                err,
                environment);
        return Main.run(List.of(words), terminal);
    }

    private int admin(Map<String, String> environment, Path file, String name, String... more) {
        String[] words = {
            "admin",
            name,
            "--config",
            file.toString(),
            "--out",
            directory.resolve(name).toString()
        };
        return run(environment, Stream.of(words, more).flatMap(Arrays::stream).toArray(String[]::new));
    }

    @Test
    void anAdministratorIsMadeAtTheNodeOfTheFileUnlessAnotherIsNamed() throws IOException {
        assertEquals(ExitCode.OK, admin(Map.of(), file(port(), ""), "ann"), err.toString());
        assertEquals(List.of(SECRET, SECRET), secrets);

        String here = "127.0.0.1:" + port();
        Path elsewhere = file(free, "");
        assertEquals(ExitCode.OK, admin(Map.of(), elsewhere, "bob", "--endpoint", here), err.toString());
        assertEquals(ExitCode.OK, admin(Map.of("PARLEY_ENDPOINT", here), elsewhere, "eve"), err.toString());
    }

    @Test
    @Tag("slow")
    void theDoctorFindsTheFilesOfTheNodeAndLooksAtAllItsPorts() throws IOException {
        String more = "etcd:\n  port: " + port() + "\nzookeeper:\n  connect: 127.0.0.1:" + free + "\n";

        assertEquals(
                ExitCode.FAILED,
                run(Map.of(), "doctor", "--config", file(free, more).toString()));
        assertTrue(out.toString().contains("if the node is started in " + directory), out + "" + err);
        assertTrue(out.toString().contains("choose another etcd.port"), out.toString());
    }
}
