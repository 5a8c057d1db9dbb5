package dev.parley.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import dev.parley.fixture.Chromium;
import dev.parley.http.server.TestServer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A hidden tab of the console holds no connection, and shows what it has missed when it returns. */
@Tag("extended")
final class HiddenTabBrowserTest {
    /** Playwright keeps every page visible, so the test plays the browser's part. */
    private static final String VISIBILITY =
            "Object.defineProperty(document, 'hidden', { get: () => window.isHidden === true })";

    private final TestServer server = TestServer.start();
    private final Chromium chromium = new Chromium();
    private final Page page = chromium.open();

    @AfterEach
    void stop() {
        chromium.close();
        server.close();
    }

    /** The steps share one test, because starting the browser takes longer than any of them. */
    @Test
    void aHiddenTabPausesAndCatchesUp() {
        page.addInitScript(VISIBILITY);
        aWatchIsResumed();
        aWatchStartsAgainAfterACompaction();
        aRoomShowsWhatWasWrittenMeanwhile();
    }

    private void aWatchIsResumed() {
        server.put("/v1/kv/a", "1");
        visit("keys");
        assertKeys("a");
        awaitWatches(1);

        setHidden(true);
        awaitWatches(0);
        server.put("/v1/kv/b", "1");
        setHidden(false);

        assertKeys("a", "b");
    }

    private void aWatchStartsAgainAfterACompaction() {
        setHidden(true);
        awaitWatches(0);
        server.delete("/v1/kv/a");
        server.put("/v1/kv/c", "1");
        String compaction = "{\"revision\":" + server.revision() + "}";
        assertEquals(200, server.post("/v1/compact", compaction).status());
        setHidden(false);

        assertKeys("b", "c");
        server.delete("/v1/kv/b");
        assertKeys("c");
    }

    /** This stream has delivered no event yet, so there is no id to resume from. */
    private void aRoomShowsWhatWasWrittenMeanwhile() {
        server.post("/v1/chat/rooms/lobby/messages", "{\"user\":\"ann\",\"text\":\"one\"}");
        visit("messages?name=lobby");
        assertThat(page.getByRole(AriaRole.LOG)).containsText("one");
        setHidden(true);
        server.post("/v1/chat/rooms/lobby/messages", "{\"user\":\"ann\",\"text\":\"two\"}");
        setHidden(false);

        assertThat(page.getByRole(AriaRole.LOG).locator("span")).hasText(new String[] {"one", "two"});
    }

    private void visit(String view) {
        page.navigate("http://127.0.0.1:" + server.port() + "/console/" + view);
    }

    private void setHidden(boolean isHidden) {
        page.evaluate(
                "(hidden) => { window.isHidden = hidden; document.dispatchEvent(new Event('visibilitychange')); }",
                isHidden);
    }

    private void awaitWatches(int count) {
        page.waitForCondition(
                () -> server.get("/v1/watches").json().path("items").size() == count);
    }

    private void assertKeys(String... keys) {
        assertThat(page.getByRole(AriaRole.TREEITEM)).hasText(keys);
    }
}
