package dev.parley.http.api.console;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.graph.GraphBuilder;
import com.google.common.graph.Graphs;
import com.google.common.graph.MutableGraph;
import dev.parley.http.server.HttpReply;
import dev.parley.http.server.TestServer;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

final class ConsoleResourceTest {
    private static final String BROWSER = "text/html,application/xhtml+xml,application/xml;q=0.9,*/*;q=0.8";
    private static final int WIRE_BYTES_MAX = 400_000;

    private static TestServer server;

    @BeforeAll
    static void start() {
        server = TestServer.start();
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    /** The names of all files, as they are asked for. */
    private static List<String> files() throws IOException, URISyntaxException {
        URI folder = Objects.requireNonNull(ConsoleResource.class.getResource("/console"))
                .toURI();
        try (Stream<Path> all = Files.walk(Path.of(folder))) {
            return all.filter(Files::isRegularFile)
                    .map(file -> Path.of(folder).relativize(file).toString())
                    .toList();
        }
    }

    @Test
    @DisplayName("a browser that opens the node's address gets to the console, and nobody else does")
    void browsersAreLedToTheConsole() {
        for (String path : List.of("/", "/console")) {
            HttpReply led = server.get(path, "Accept: " + BROWSER);
            assertEquals(302, led.status());
            assertEquals(Optional.of("console/"), led.header("Location"));
        }
        for (String accept :
                List.of("Accept: */*", "Accept: application/json", "Accept: application/json, text/html")) {
            assertEquals("no-such-route", server.get("/", accept).problem());
        }
        assertEquals("no-such-route", server.get("/").problem());
    }

    @Test
    @DisplayName("the address of every view is the same page, and what is no file is not found")
    void viewsArePagesAndOnlyFilesAreServed() {
        String page = server.get("/console/").body();
        assertTrue(page.contains("<title>Parley</title>"));
        assertEquals(page, server.get("/console/keys?prefix=a%2F").body());
        for (String path : List.of("x.js", "../chat.html", "%2e%2e/chat.html", "lib/", "lib/dom.JS", "pages/a.b.js")) {
            assertEquals(404, server.get("/console/" + path).status(), path);
        }
    }

    @Test
    @DisplayName("the browser modules of the YAML library are served from its webjar, and nothing else of it")
    void theYamlLibraryIsServed() {
        for (String module : List.of("index.js", "dist/nodes/YAMLMap.js", "dist/schema/yaml-1.1/bool.js")) {
            HttpReply reply = server.get("/console/webjars/yaml/" + module);
            assertEquals(200, reply.status(), module);
            assertEquals(Optional.of("text/javascript; charset=utf-8"), reply.header("Content-Type"));
        }
        for (String other : List.of("package.json", "../util.js", "%2e%2e/util.js", "dist/", "missing.js")) {
            assertEquals(404, server.get("/console/webjars/yaml/" + other).status(), other);
        }
    }

    @Test
    @DisplayName("all files together are small on the wire, unpack to what is stored, and are not sent twice")
    void filesAreCompressedAndKnownToWhoHasThem() throws Exception {
        int wire = 0;
        for (String name : files()) {
            HttpReply plain = server.get("/console/" + name);
            HttpReply packed = server.get("/console/" + name, "Accept-Encoding: br, gzip;q=0.9");
            wire += packed.bytes().length;
            assertEquals(Optional.of("gzip"), packed.header("Content-Encoding"), name);
            assertArrayEquals(
                    plain.bytes(), new GZIPInputStream(new ByteArrayInputStream(packed.bytes())).readAllBytes(), name);
            assertEquals(
                    Optional.empty(),
                    server.get("/console/" + name, "Accept-Encoding: gzip;q=0").header("Content-Encoding"));
            String tag = "If-None-Match: " + packed.header("ETag").orElseThrow();
            assertEquals(
                    304,
                    server.get("/console/" + name, "Accept-Encoding: gzip", tag).status(),
                    name);
            assertEquals(200, server.get("/console/" + name, tag).status(), "the tag is of the compressed form");
        }
        assertTrue(wire > 0 && wire < WIRE_BYTES_MAX, "bytes on the wire: " + wire);
    }

    @Test
    void noModuleImportsItselfDirectlyOrThroughOthers() throws Exception {
        Pattern imported = Pattern.compile("(?:from |import[ (])'(\\.[^']+)'");
        MutableGraph<String> imports =
                GraphBuilder.directed().allowsSelfLoops(true).build();
        for (String name : files()) {
            imported.matcher(server.get("/console/" + name).body())
                    .results()
                    .forEach(match -> imports.putEdge(
                            name, URI.create(name).resolve(match.group(1)).getPath()));
        }

        assertTrue(imports.hasEdgeConnecting("pages/config/entry.js", "lib/dom.js"));
        assertEquals(
                List.of(),
                imports.edges().stream()
                        .filter(edge ->
                                Graphs.reachableNodes(imports, edge.target()).contains(edge.source()))
                        .toList());
    }

    @Test
    @DisplayName("no script, style or request leads anywhere but to this node, and strings are no markup")
    void thePolicyIsStrict() throws Exception {
        String policy =
                server.get("/console/").header("Content-Security-Policy").orElseThrow();
        assertTrue(policy.startsWith("default-src 'none'; script-src 'self'; style-src 'self';"), policy);
        assertTrue(policy.contains("require-trusted-types-for 'script'"), policy);
        Pattern markup = Pattern.compile("innerHTML|outerHTML|insertAdjacentHTML|document\\.write|\\beval\\(|srcdoc");
        for (String name : files()) {
            String text = server.get("/console/" + name).body();
            assertTrue(!markup.matcher(text).find(), name + " makes markup of a string");
        }
    }
}
