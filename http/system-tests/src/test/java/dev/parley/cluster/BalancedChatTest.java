package dev.parley.cluster;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.microsoft.playwright.Page;
import dev.parley.fixture.Chromium;
import dev.parley.fixture.KvClient;
import dev.parley.fixture.ParleyProcess;
import dev.parley.http.TestPorts;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two users with two tabs each chat in Chromium, through the manual's HAProxy in front of three nodes with TLS. */
@Tag("extended")
@Tag("exhaustive")
final class BalancedChatTest {
    private static final int NODES = 3;
    private static final String CONFIRMED = "#log li:not(:has(.note)) .text";

    /** Checks and sends in one step, because the connection may break at any moment. */
    private static final String SEND = """
            text => {
              if (document.getElementById('send').disabled) return false;
              document.getElementById('text').value = text;
              document.getElementById('send').click();
              return true;
            }""";

    @TempDir
    Path directory;

    private final int port = TestPorts.free(NODES + 1);
    private final List<ParleyProcess> nodes = new ArrayList<>();
    private final List<Page> tabs = new ArrayList<>();
    private int sent;

    @AfterEach
    void stopNodes() {
        nodes.forEach(ParleyProcess::close);
    }

    @Test
    void everyTabHasEachMessageOnceAndTheTrueUsersAfterARollingRestartAndAKill() throws Exception {
        ParleyProcess.start(
                        directory,
                        "cert",
                        "create",
                        "--out=pki",
                        "n1=127.0.0.1:" + port,
                        "n2=127.0.0.1:" + (port + 1),
                        "n3=127.0.0.1:" + (port + 2))
                .output();
        Path authority = Files.copy(directory.resolve("pki/ca.pem"), directory.resolve("pki/n1/ca.pem"));
        for (int node = 0; node < NODES; node++) {
            nodes.add(start(node));
        }
        nodes.forEach(node -> node.awaitLine(line -> line.startsWith("ready ")));
        try (var proxy = DocumentedProxy.HAPROXY.start(directory, port + NODES, port, authority.getParent());
                var client = new KvClient(authority);
                var chromium = new Chromium()) {
            ParleyProcess.await(
                    "the proxy", () -> client.get(port + NODES, "/readyz").status() == 200, proxy.err()::toString);
            List.of("ann", "ann", "ben", "ben").forEach(user -> tabs.add(enter(chromium, user)));

            for (int node = 0; node < NODES; node++) {
                restartWhileChatting(node);
            }
            int killed = nodeOfAnn(client);
            chat();
            nodes.get(killed).kill();
            for (int i = 0; i < 3 * tabs.size(); i++) {
                chat();
            }
            int survivor = port + (killed + 1) % NODES;
            awaitStoredMessages(client, survivor);
            assertUsers("ann", "ben");

            // The new user proves that each tab has refreshed its list since the two tabs closed.
            tabs.remove(2).close();
            tabs.remove(0).close();
            tabs.add(enter(chromium, "cy"));
            assertUsers("ann", "ben", "cy");
            tabs.remove(0).close();
            assertUsers("ben", "cy");
        }
    }

    private ParleyProcess start(int node) {
        return ParleyProcess.node(
                directory.resolve("data"),
                NODES,
                port,
                node + 1,
                "--tls.directory=" + directory.resolve("pki/n" + (node + 1) + "/tls"),
                "--tls.mode=require",
                "--http.stop-delay=3s");
    }

    private Page enter(Chromium chromium, String user) {
        Page tab = chromium.open();
        // Below a prefix, the page never bypasses the proxy.
        tab.navigate("https://127.0.0.1:" + (port + NODES) + "/parley/chat?room=lobby&user=" + user);
        assertThat(tab.locator("#state")).containsText("Connected to");
        return tab;
    }

    private void restartWhileChatting(int node) {
        nodes.get(node).terminate();
        chatUntil("the stop", () -> !nodes.get(node).isAlive());
        nodes.set(node, start(node)).close();
        chatUntil("the start", () -> nodes.get(node).out().stream().anyMatch(line -> line.startsWith("ready ")));
    }

    private void chatUntil(String what, BooleanSupplier isDone) {
        ParleyProcess.await(what, () -> {
            if (isDone.getAsBoolean()) {
                return true;
            }
            chat();
            return false;
        });
    }

    private void chat() {
        tabs.get(sent % tabs.size()).waitForFunction(SEND, "line-" + sent++);
    }

    private int nodeOfAnn(KvClient client) {
        List<String> found = new ArrayList<>();
        ParleyProcess.await(
                "ann",
                () -> found.addAll(matches(
                        "(?<=\"ann\",\"node\":\"n)\\d",
                        client.get(port, "/v1/chat/rooms/lobby/presence").body())));
        return Integer.parseInt(found.getFirst()) - 1;
    }

    /** A message that is not stored must be marked as unconfirmed in its sender's tab. */
    private void awaitStoredMessages(KvClient client, int nodePort) {
        List<String> stored = new ArrayList<>();
        ParleyProcess.await(
                "the stored messages in every tab",
                () -> {
                    stored.clear();
                    stored.addAll(matches(
                            "line-\\d+",
                            client.get(nodePort, "/v1/chat/rooms/lobby/messages?limit=1000")
                                    .body()));
                    int unconfirmed = tabs.stream()
                            .mapToInt(tab -> tab.locator("#log .unsure").count())
                            .sum();
                    return stored.size() + unconfirmed == sent
                            && shown().stream().allMatch(stored::equals);
                },
                () -> sent + " sent, stored " + stored + ", shown " + shown());
        assertEquals(stored.stream().distinct().toList(), stored);
    }

    private List<List<String>> shown() {
        return tabs.stream()
                .map(tab -> tab.locator(CONFIRMED).allTextContents())
                .toList();
    }

    private void assertUsers(String... users) {
        tabs.forEach(tab -> assertThat(tab.locator("#present li")).hasText(users));
    }

    private static List<String> matches(String pattern, String text) {
        return Pattern.compile(pattern)
                .matcher(text)
                .results()
                .map(MatchResult::group)
                .toList();
    }
}
