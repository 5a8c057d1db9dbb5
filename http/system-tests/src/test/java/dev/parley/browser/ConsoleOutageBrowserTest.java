package dev.parley.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.assertions.LocatorAssertions;
import com.microsoft.playwright.options.AriaRole;
import dev.parley.fixture.Chromium;
import dev.parley.fixture.KvClient;
import dev.parley.fixture.ParleyProcess;
import dev.parley.http.TestPorts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The console marks what it cannot refresh, claims nothing that it does not know, and recovers without the user's help. */
@Tag("extended")
final class ConsoleOutageBrowserTest {
    private static final List<Integer> ALL = List.of(1, 2, 3);
    private static final Pattern AGE = Pattern.compile("has not been refreshed for \\d+ (s|min)");

    @TempDir
    Path directory;

    private final int firstPort = TestPorts.free(ALL.size());
    private final Map<Integer, ParleyProcess> nodes = new HashMap<>();
    private final KvClient client = new KvClient();
    private final Chromium chromium = new Chromium();

    // The first page polls and needs no quorum, the second polls and needs one, and the third follows a stream.
    private final Page overview = chromium.open();
    private final Page leases = chromium.open();
    private final Page keys = chromium.open();

    private int leader;

    /** The node that serves the console. */
    private int ours;

    @AfterEach
    void stop() {
        chromium.close();
        nodes.values().forEach(ParleyProcess::close);
        client.close();
    }

    /** The steps share one test, because starting the cluster takes longer than any of them. */
    @Test
    void theConsoleGoesThroughOutages() throws Exception {
        currentDataIsNotMarked();
        oneFailingRequestMarksOnlyItsData();
        aHangingNodeIsNoticed();
        aLostQuorumIsNamed();
        aStoppedNodeLeavesTheHealthUnknown();
        pagesOpenedDuringTheOutageLoadAfterIt();
        aDrainedNodeIsNoOutage();
    }

    private void currentDataIsNotMarked() {
        ALL.forEach(this::start);
        ALL.forEach(node -> ParleyProcess.await(
                "node " + node, () -> client.get(port(node), "/readyz").status() == 200));
        ParleyProcess.await("a leader", () -> client.get(port(1), "/v1/leader").status() == 200);
        leader = Integer.parseInt(
                client.get(port(1), "/v1/leader").body().replaceAll("(?s).*\"leader\":\"n(\\d)\".*", "$1"));
        ours = leader % ALL.size() + 1;
        write("PUT", "/v1/kv/before", "1");
        write("POST", "/v1/locks/report", "{\"owner\":\"ann\",\"ttl\":\"1h\"}");
        visit(overview, "overview");
        visit(leases, "leases");
        visit(keys, "keys?key=before");

        assertShows(overview, "healthy");
        assertShows(overview, "leader");
        assertShows(leases, "lock/report");
        assertShows(keys, "version 1");
        List.of(overview, leases, keys).forEach(ConsoleOutageBrowserTest::assertCurrent);
    }

    private void oneFailingRequestMarksOnlyItsData() {
        open(leases, "Coordination");
        assertShows(leases, "report");
        leases.route("**/v1/locks?*", Route::abort);

        assertThat(banner(leases)).containsText("The locks could not be refreshed");
        assertThat(banner(leases)).containsText(AGE);
        assertThat(leases.locator(".stale")).hasCount(1);
        assertThat(leases.locator(".stale")).containsText("report");
        assertThat(leases.locator(".stale")).not().containsText("No semaphores");
        leases.unrouteAll();
        assertCurrent(leases);
        open(leases, "Leases");
        assertShows(leases, "lock/report");
    }

    private void aHangingNodeIsNoticed() throws IOException, InterruptedException {
        signal("-STOP");
        List.of(overview, leases, keys).forEach(page -> assertStale(page, "No connection"));
        assertHides(overview, "healthy");

        signal("-CONT");
        assertShows(overview, "healthy");
        List.of(overview, leases, keys).forEach(ConsoleOutageBrowserTest::assertCurrent);
    }

    private void aLostQuorumIsNamed() {
        ALL.stream().filter(node -> node != ours).forEach(node -> nodes.get(node)
                .close());

        assertStale(leases, "No quorum");
        assertShows(leases, "lock/report");
        assertStale(keys, "writes to the store fail");
        assertThat(banner(overview)).containsText("No quorum");
        assertShows(overview, "1 of 3 voters up, 2 needed");
        assertThat(banner(overview)).not().containsText(AGE);
        assertThat(overview.locator(".stale")).hasCount(0);
        assertThat(overview.getByLabel("Table of nodes")).containsText("no quorum");
        assertThat(overview.getByLabel("Table of nodes")).not().containsText(Pattern.compile("leader|joining"));
        Chromium.assertReadable(leases);
        open(leases, "Quotas");
        assertShows(leases, "The cluster has no quorum");
        assertThat(banner(leases)).not().containsText(AGE);
    }

    private void aStoppedNodeLeavesTheHealthUnknown() {
        nodes.get(ours).close();

        assertStale(overview, "No connection");
        assertShows(overview, "unknown");
        assertHides(overview, "voters up");
        assertHides(overview, "/s now");
    }

    private void pagesOpenedDuringTheOutageLoadAfterIt() {
        overview.evaluate("window.isSameDocument = true");
        List<String> requests = new ArrayList<>();
        overview.onRequest(request -> requests.add(request.url()));
        open(overview, "Hooks");
        assertShows(overview, "No connection");
        // Some browsers would remember the failed import, although this one may not.
        assertEquals(
                List.of(), requests.stream().filter(url -> url.endsWith(".js")).toList());

        start(ours);
        start(leader);
        assertShows(overview, "No hooks yet");
        assertEquals(true, overview.evaluate("window.isSameDocument"));
        assertShows(leases, "No quotas");
        List.of(overview, leases, keys).forEach(ConsoleOutageBrowserTest::assertCurrent);
        write("PUT", "/v1/kv/before", "2");
        assertShows(keys, "version 2");
    }

    private void aDrainedNodeIsNoOutage() {
        write("POST", "/v1/members/self:drain", "");
        // The second probe starts only after the result of the first one has been drawn.
        for (int probe = 0; probe < 2; probe++) {
            keys.waitForResponse(response -> response.url().endsWith("/readyz") && !response.ok(), () -> {});
        }
        assertEquals("", banner(keys).textContent());
    }

    private void start(int node) {
        nodes.put(node, ParleyProcess.node(directory.resolve("cluster"), ALL.size(), firstPort, node));
    }

    private int port(int node) {
        return firstPort + node - 1;
    }

    private void signal(String signal) throws IOException, InterruptedException {
        String pid = Long.toString(nodes.get(ours).pid());
        assertEquals(
                0,
                new ProcessBuilder("sh", "-c", "kill " + signal + " " + pid)
                        .start()
                        .waitFor());
    }

    private void write(String method, String path, String body) {
        KvClient.Answer answer = client.send(port(ours), method, path, body);
        assertEquals(2, answer.status() / 100, answer::body);
    }

    private void visit(Page page, String view) {
        page.navigate("http://127.0.0.1:" + port(ours) + "/console/" + view);
    }

    private static void open(Page page, String title) {
        page.getByLabel("Pages").getByText(title).click();
    }

    private static Locator banner(Page page) {
        return page.locator(".banner");
    }

    private static void assertStale(Page page, String reason) {
        assertThat(banner(page)).containsText(reason);
        assertThat(banner(page)).containsText(AGE);
        assertThat(page.locator(".page.stale")).hasCSS("filter", "grayscale(1)");
    }

    private static void assertCurrent(Page page) {
        assertThat(banner(page)).isEmpty();
        assertThat(page.locator(".stale")).hasCount(0);
    }

    private static void assertShows(Page page, String text) {
        assertThat(page.getByRole(AriaRole.MAIN)).containsText(text, visibleText());
    }

    private static void assertHides(Page page, String text) {
        assertThat(page.getByRole(AriaRole.MAIN)).not().containsText(text, visibleText());
    }

    private static LocatorAssertions.ContainsTextOptions visibleText() {
        return new LocatorAssertions.ContainsTextOptions().setUseInnerText(true);
    }
}
