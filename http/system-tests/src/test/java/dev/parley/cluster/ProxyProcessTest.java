package dev.parley.cluster;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import dev.parley.fixture.Chromium;
import dev.parley.fixture.ParleyProcess;
import dev.parley.http.TestPorts;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Real clients use three nodes with TLS and access control through nginx and HAProxy, which are configured as the manual says. */
@Tag("extended")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class ProxyProcessTest {
    private static final int NODES = 3;
    private static final int PORT = TestPorts.free(NODES + DocumentedProxy.values().length);
    private static final String CA = "data/cluster/pki/ca.pem";
    private static final String ACCESS = "data/cluster/admin.access";
    private static final String HOST = "parley.example";
    private static final String COMPRESSIBLE = "text ".repeat(100);
    private static final List<ParleyProcess> SERVERS = new ArrayList<>();

    @TempDir
    static Path directory;

    @BeforeAll
    static void startServers() throws IOException {
        SERVERS.add(ParleyProcess.start(
                directory, Map.of("PARLEY_HTTP_HOSTS", HOST), "cluster", "--secure", "--port=" + PORT));
        SERVERS.getFirst().awaitLine(line -> line.startsWith("try "));
        for (DocumentedProxy proxy : DocumentedProxy.values()) {
            SERVERS.add(proxy.start(
                    directory, port(proxy), PORT, directory.resolve(CA).getParent()));
            awaitServing(proxy);
        }
        put(
                DocumentedProxy.HAPROXY,
                "/v1/access/users/etcd",
                "{\"roles\":[\"root\"],\"password\":\"password-of-etcd\"}");
    }

    @AfterAll
    static void stopServers() {
        SERVERS.forEach(ParleyProcess::close);
    }

    @ParameterizedTest
    @EnumSource
    void keysAndTheirLocationsKeepTheirExactPaths(DocumentedProxy proxy) {
        for (String prefix : List.of("", "/parley")) {
            String key = "/" + proxy + prefix + "//a/" + "k".repeat(900);
            String created = put(proxy, prefix + "/v1/kv/" + key, "exact", "-i");
            assertContains("\"key\":\"" + key + "\"", created);
            String location = header("Location", created);
            assertTrue(location.startsWith(prefix + "/v1/kv/"), location);
            assertEquals(
                    "exact",
                    curl(proxy, location, "-H", "Cookie: " + "c".repeat(30_000)).output());
        }
        parley(proxy, "kv", "put", proxy + "//b/../c?", "odd").output();
        assertContains(
                proxy + "//b/../c?",
                curl(proxy, "/v1/kv?prefix=" + proxy + "//b").output());
    }

    @ParameterizedTest
    @EnumSource
    void theWeakTagOfACompressedResponseWorksInConditionsAndLongPolls(DocumentedProxy proxy) {
        String path = "/parley/v1/kv/tagged-" + proxy;
        put(proxy, path, COMPRESSIBLE, "-H", "Content-Type: text/plain");
        String tag = header("ETag", curl(proxy, path, "-i").output());
        assertTrue(tag.startsWith("W/"), tag);
        assertEquals("304", status(proxy, path, "-H", "If-None-Match: " + tag, "-H", "Prefer: wait=1"));
        try (var poll = curl(proxy, path, "-H", "If-None-Match: " + tag, "-H", "Prefer: wait=120")) {
            assertEquals("200", status(proxy, path, "-XPUT", "-dnew", "-H", "If-Match: " + tag));
            assertEquals("new", poll.output());
        }
        assertEquals("412", status(proxy, path, "-XPUT", "-dlate", "-H", "If-Match: " + tag));
    }

    @ParameterizedTest
    @EnumSource
    void aLargeBulkLoadIsAppliedCompletely(DocumentedProxy proxy) throws IOException {
        String line = "{\"put\":{\"key\":\"bulk\",\"value\":\"v\"}" + " ".repeat(100_000) + "}\n";
        Files.writeString(directory.resolve("bulk"), line.repeat(120));
        assertContains(
                "\"applied\":120,",
                curl(proxy, "/v1/bulk", "--data-binary", "@bulk").output());
    }

    @ParameterizedTest
    @EnumSource
    void onlyPagesOfTheProxysOwnOriginMayWrite(DocumentedProxy proxy) {
        String path = "/v1/kv/origin-" + proxy;
        assertEquals(
                "403",
                status(proxy, path, "-XPUT", "-dx", "-H", "Host: " + HOST, "-H", "Origin: https://other.example"));
        assertEquals(
                "201", status(proxy, path, "-XPUT", "-dx", "-H", "Host: " + HOST, "-H", "Origin: https://" + HOST));
    }

    @ParameterizedTest
    @EnumSource
    void watchesAndLocksWork(DocumentedProxy proxy) {
        assertWatchesDeliver(proxy, "watched-" + proxy);
        assertLockIsHandedOver(proxy, "lock-" + proxy);
    }

    /** Runs last, because the node stays paused. The pages are opened before the pause and used again afterwards. */
    @Test
    @Order(Integer.MAX_VALUE)
    void pagesAndClientsKeepWorkingWhileANodeIsPaused() throws IOException {
        String token = find("Bearer (\\S+)", Files.readString(directory.resolve(ACCESS)));
        try (var chromium = new Chromium()) {
            List<Page> pages = new ArrayList<>();
            for (DocumentedProxy proxy : DocumentedProxy.values()) {
                Page page = chromium.open();
                pages.add(page);
                page.navigate(url(proxy) + "/parley/");
                page.getByRole(AriaRole.DIALOG)
                        .getByLabel(Pattern.compile("^Token"))
                        .fill(token);
                page.keyboard().press("Enter");
                assertThat(page.getByRole(AriaRole.DIALOG)).hasCount(0);
                assertPagesWork(proxy, page, "healthy-" + proxy);
            }
            ParleyProcess.startOther(
                            directory,
                            "kill",
                            "-STOP",
                            Long.toString(SERVERS.getFirst().node("n1").pid()))
                    .output();
            for (DocumentedProxy proxy : DocumentedProxy.values()) {
                awaitServing(proxy);
                assertWatchesDeliver(proxy, "paused-" + proxy);
                assertLockIsHandedOver(proxy, "paused-" + proxy);
                assertPagesWork(proxy, pages.get(proxy.ordinal()), "paused-" + proxy);
            }
        }
    }

    private static void assertPagesWork(DocumentedProxy proxy, Page page, String name) {
        put(proxy, "/v1/kv/" + name, COMPRESSIBLE, "-H", "Content-Type: text/plain");
        page.navigate(url(proxy) + "/parley/console/keys?key=" + name);
        Chromium.button(page, "Edit").click();
        page.getByRole(AriaRole.TEXTBOX, new Page.GetByRoleOptions().setName("Value"))
                .fill("edited");
        Chromium.button(page, "Save").click();
        assertThat(Chromium.button(page, "Edit")).isVisible();
        assertEquals("edited", curl(proxy, "/v1/kv/" + name).output());

        String socket = page.waitForWebSocket(() -> page.navigate(url(proxy) + "/parley/chat?user=ann&room=" + name))
                .url();
        assertContains(port(proxy) + "/parley/v1/chat/", socket);
        assertThat(page.getByRole(AriaRole.STATUS)).containsText("Connected to");
        curl(proxy, "/v1/chat/rooms/" + name + "/messages", "-d", "{\"text\":\"hello\"}")
                .output();
        assertThat(page.locator("#log")).containsText("hello");
    }

    /** The second value is written when all watches are known to be open, so a proxy that buffers would withhold it. */
    private static void assertWatchesDeliver(DocumentedProxy proxy, String key) {
        String revision = header("Parley-Revision", put(proxy, "/v1/kv/" + key, "first", "-i"));
        String create = "{\"create_request\":{\"key\":\"" + base64(key) + "\",\"start_revision\":" + revision + "}}";
        try (var events = curl(proxy, "/parley/v1/watch?key=" + key + "&from=" + revision);
                var gateway = curl(proxy, "/v3/watch", "-d", create);
                var grpc = etcdctl(proxy, "watch", key, "--rev=" + revision)) {
            List<ParleyProcess> watches = List.of(events, gateway, grpc);
            watches.forEach(watch -> awaitValue(watch, "first"));
            assertEquals("OK", etcdctl(proxy, "put", key, "second").output());
            watches.forEach(watch -> awaitValue(watch, "second"));
        }
    }

    private static void awaitValue(ParleyProcess watch, String value) {
        watch.awaitLine(line -> line.contains(value) || line.contains(base64(value)));
    }

    private static void assertLockIsHandedOver(DocumentedProxy proxy, String name) {
        String path = "/parley/v1/locks/" + name;
        String holder = header(
                "Location",
                curl(proxy, path, "-i", "-d", "{\"owner\":\"ann\",\"ttl\":\"10m\"}")
                        .output());
        try (var waiter = parley(proxy, "lock", name, "--ttl=2m", "--", "echo", "granted")) {
            ParleyProcess.await(
                    "waiter",
                    () -> !waiter.isAlive() || curl(proxy, path).output().contains("\"waiting\":[{"));
            assertEquals(List.of(), waiter.out());
            assertEquals("204", status(proxy, holder, "-XDELETE"));
            assertEquals("granted", waiter.output());
        }
        assertEquals(
                "granted",
                etcdctl(proxy, "lock", "etcd-" + name, "echo", "granted").output());
    }

    /** Waits until a whole round of the load balancing succeeds. */
    private static void awaitServing(DocumentedProxy proxy) {
        ParleyProcess server = SERVERS.get(1 + proxy.ordinal());
        ParleyProcess.await(
                "service through " + proxy,
                () -> {
                    assertTrue(server.isAlive(), server.err()::toString);
                    return Stream.generate(() -> status(proxy, "/v1/kv?count_only=true", "-m10"))
                            .limit(NODES)
                            .allMatch("200"::equals);
                },
                server.err()::toString);
    }

    private static int port(DocumentedProxy proxy) {
        return PORT + NODES + proxy.ordinal();
    }

    private static String url(DocumentedProxy proxy) {
        return "https://127.0.0.1:" + port(proxy);
    }

    private static ParleyProcess parley(DocumentedProxy proxy, String... arguments) {
        return ParleyProcess.start(
                directory,
                Map.of("PARLEY_ENDPOINT", url(proxy) + "/parley", "PARLEY_CA_FILE", CA, "PARLEY_ACCESS_FILE", ACCESS),
                arguments);
    }

    private static ParleyProcess etcdctl(DocumentedProxy proxy, String... arguments) {
        return ParleyProcess.startOther(
                directory,
                "etcdctl",
                prepend(
                        arguments,
                        "--endpoints=" + url(proxy),
                        "--cacert=" + CA,
                        "--user=etcd:password-of-etcd",
                        "--dial-timeout=1m",
                        "--command-timeout=1m"));
    }

    private static ParleyProcess curl(DocumentedProxy proxy, String path, String... options) {
        return ParleyProcess.startOther(
                directory,
                "curl",
                prepend(
                        options,
                        "-sSN",
                        "--fail-with-body",
                        "--compressed",
                        "--cacert",
                        CA,
                        "-H@" + ACCESS,
                        url(proxy) + path));
    }

    private static String put(DocumentedProxy proxy, String path, String body, String... options) {
        return curl(proxy, path, prepend(options, "-XPUT", "-d", body)).output();
    }

    private static String status(DocumentedProxy proxy, String path, String... options) {
        try (var curl = curl(proxy, path, prepend(options, "-w", "\n%{http_code}"))) {
            curl.awaitExit(ParleyProcess.PATIENCE);
            return curl.out().getLast();
        }
    }

    private static String[] prepend(String[] rest, String... first) {
        return Stream.concat(Stream.of(first), Stream.of(rest)).toArray(String[]::new);
    }

    private static String header(String name, String response) {
        return find("(?im)^" + name + ": (.*)", response);
    }

    private static String find(String pattern, String text) {
        Matcher match = Pattern.compile(pattern).matcher(text);
        assertTrue(match.find(), text);
        return match.group(1);
    }

    private static void assertContains(String expected, String text) {
        assertTrue(text.contains(expected), text);
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }
}
