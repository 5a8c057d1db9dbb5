package dev.parley.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.microsoft.playwright.APIResponse;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.options.AriaRole;
import dev.parley.fixture.Chromium;
import dev.parley.fixture.KvClient;
import dev.parley.fixture.ParleyProcess;
import dev.parley.http.TestPorts;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The page at {@code /chat} in Chromium, which must be installed. Found and used as by somebody who does not see it. */
@Tag("extended")
final class ChatPageBrowserTest {
    @TempDir
    Path directory;

    private final int port = TestPorts.free(3);
    private final Chromium chromium = new Chromium();

    @AfterEach
    void close() {
        chromium.close();
    }

    private Page browse(int node) {
        Page page = chromium.open();
        page.navigate("http://127.0.0.1:" + (port + node) + "/chat");
        return page;
    }

    /** Shows the members as in containers: only their labels have addresses that this browser can use. */
    private static void moveUrlsIntoLabels(Route route) {
        APIResponse response = route.fetch();
        String members = response.text()
                .replaceAll(
                        "\"url\":(\"[^\"]+\")(.*?\"labels\":\\{)", "\"url\":\"about:internal\"$2\"browser-url\":$1");
        route.fulfill(new Route.FulfillOptions().setResponse(response).setBody(members));
    }

    /** By keyboard alone. */
    private static void enter(Page page, String name) {
        assertThat(page.getByLabel("Your name")).isFocused();
        page.keyboard().type(name);
        page.keyboard().press("Tab");
        assertThat(page.getByLabel("Room", new Page.GetByLabelOptions().setExact(true)))
                .isFocused();
        page.keyboard().press("Enter");
        assertThat(page.getByRole(AriaRole.TEXTBOX, new Page.GetByRoleOptions().setName("Message")))
                .isFocused();
        awaitConnected(page);
    }

    private static void awaitConnected(Page page) {
        assertThat(page.getByRole(AriaRole.STATUS)).containsText("Connected to");
    }

    private static void say(Page page, String text) {
        page.keyboard().type(text);
        page.keyboard().press("Enter");
    }

    private static Locator messages(Page page) {
        return page.getByRole(AriaRole.REGION, new Page.GetByRoleOptions().setName("Messages"))
                .locator("li:not(:has(.note)) .text");
    }

    private static void awaitShown(Page page, List<String> texts) {
        assertThat(messages(page)).hasText(texts.toArray(String[]::new));
    }

    @Test
    @DisplayName("a browser whose node was killed goes on at another one, with nothing missing and nothing twice")
    void whoseNodeDiesGoesOnAtAnotherWithTheSameHistory() {
        try (var cluster =
                ParleyProcess.start(directory, "cluster", "--nodes", "3", "--port", Integer.toString(port))) {
            cluster.awaitLine(line -> line.equals("ready"));
            List<Page> pages = List.of(browse(0), browse(1), browse(2));
            List<String> names = List.of("ann", "ben", "cy");
            List<String> texts = new ArrayList<>();
            for (int i = 0; i < 3; i++) {
                enter(pages.get(i), names.get(i));
            }
            for (int i = 0; i < 12; i++) {
                String text = names.get(i % 3) + " says " + i;
                say(pages.get(i % 3), text);
                texts.add(text);
                pages.forEach(page -> awaitShown(page, texts));
            }
            Locator present = pages.getFirst()
                    .getByRole(AriaRole.REGION, new Page.GetByRoleOptions().setName("Here now"))
                    .getByRole(AriaRole.LISTITEM);
            assertThat(present).hasText(names.toArray(String[]::new));

            Page orphan = pages.get(2);
            assertThat(orphan.getByRole(AriaRole.STATUS)).hasText("Connected to n3");
            Page outside = browse(2);
            outside.route(Pattern.compile(":" + (port + 2) + "/v1/members"), ChatPageBrowserTest::moveUrlsIntoLabels);
            enter(outside, "di");
            assertThat(outside.getByRole(AriaRole.STATUS)).hasText("Connected to n3");
            cluster.children().flatMap(Optional::stream).toList().get(2).destroyForcibly();
            for (int i = 0; i < 10; i++) {
                String text = names.get(i % 2) + " goes on " + i;
                say(pages.get(i % 2), text);
                texts.add(text);
                awaitShown(pages.get(0), texts);
                awaitShown(pages.get(1), texts);
            }
            assertThat(orphan.getByRole(AriaRole.STATUS)).hasText(Pattern.compile("Connected to n[12]"));
            awaitShown(orphan, texts);
            awaitShown(outside, texts);
            say(orphan, "cy is back");
            texts.add("cy is back");
            pages.forEach(page -> awaitShown(page, texts));
        }
    }

    @Test
    @DisplayName("who comes later sees the last 50 messages and may ask for those before; only new ones are read out")
    void theHistoryIsThereAndOnlyWhatIsNewIsReadOut() {
        try (var node = ParleyProcess.start(directory, "dev", "--port", Integer.toString(port))) {
            ParleyProcess.await("the page", () -> {
                try (KvClient client = new KvClient()) {
                    return client.get(port, "/readyz").status() == 200;
                }
            });
            assertTrue(node.isAlive());
            assertRetriesPostOnce();
            Page ann = browse(0);
            enter(ann, "ann");
            List<String> texts = new ArrayList<>();
            for (int i = 0; i < 55; i++) {
                say(ann, "line " + i);
                texts.add("line " + i);
                awaitShown(ann, texts); // who writes too fast is sent away
            }
            Page ben = browse(0);
            enter(ben, "ben");
            awaitShown(ben, texts.subList(5, 55));
            Locator news = ben.getByRole(AriaRole.LOG);
            assertThat(news).hasText("");
            ben.getByRole(AriaRole.BUTTON, new Page.GetByRoleOptions().setName("Show earlier messages"))
                    .click();
            awaitShown(ben, texts);
            assertThat(news).hasText("");
            say(ann, "<b>news</b>");
            texts.add("<b>news</b>");
            awaitShown(ben, texts);
            assertThat(news).hasText("ann: <b>news</b>");
            assertEquals(0, ben.locator("#log b").count(), "what people write is text");
            Chromium.assertReadable(ben);
            assertDeletedTextLeaves(ben, openRoomInConsole());
            enterWithToken(ben, enforceRights());
        }
    }

    private Page openRoomInConsole() {
        Page console = chromium.open();
        console.navigate("http://127.0.0.1:" + port + "/console/messages?view=groups");
        Chromium.button(console, "chat room lobby").click();
        assertThat(console.locator("tbody strong")).hasText(new String[] {"ann", "ben"});
        console.navigate("http://127.0.0.1:" + port + "/console/messages?view=rooms&name=lobby");
        assertThat(console.getByRole(AriaRole.LOG)).containsText("line 54");
        return console;
    }

    /** The node takes the first attempt of each page, but the page sees a failure. */
    private void assertRetriesPostOnce() {
        Page chat = chromium.open();
        var isFirst = new AtomicBoolean(true);
        chat.routeWebSocket(Pattern.compile("/ws"), socket -> socket.connectToServer()
                .onMessage(frame -> socket.send(
                        frame.text().contains("\"ack\"") && isFirst.getAndSet(false)
                                ? frame.text().replace("\"ack\"", "\"error\",\"problem\":{\"status\":504}")
                                : frame.text())));
        chat.navigate("http://127.0.0.1:" + port + "/chat?room=retries&user=ann");
        awaitConnected(chat);
        say(chat, "by the page");
        chat.getByText("Send again").click();
        awaitShown(chat, List.of("by the page"));
        chat.close();

        Page console = chromium.open();
        console.navigate("http://127.0.0.1:" + port + "/console/messages?name=retries");
        Locator text = console.getByLabel("Write to retries");
        text.fill("by the console");
        console.route(
                Pattern.compile("/retries/messages$"),
                route -> {
                    route.fetch();
                    route.abort();
                },
                new Page.RouteOptions().setTimes(1));
        text.press("Enter");
        assertThat(console.getByRole(AriaRole.LOG)).containsText("by the console");
        text.press("Enter");
        assertThat(text).hasValue("");
        console.close();
        try (KvClient client = new KvClient()) {
            String room = client.get(port, "/v1/chat/rooms/retries/messages").body();
            assertEquals(2, Pattern.compile("by the").matcher(room).results().count(), room);
        }
    }

    private void assertDeletedTextLeaves(Page chat, Page console) {
        try (KvClient client = new KvClient()) {
            assertEquals(
                    204, client.send(port, "DELETE", "/v1/chat/rooms/lobby", "").status());
            client.send(port, "POST", "/v1/chat/rooms/lobby/messages", "{\"text\":\"afresh\"}");
        }
        awaitShown(chat, List.of("afresh"));
        assertThat(chat.getByRole(AriaRole.LOG)).not().containsText("news");
        assertThat(console.getByRole(AriaRole.LOG).locator("span")).hasText(new String[] {"afresh"});
        console.close();
    }

    /** @return a token for the room */
    private String enforceRights() {
        try (KvClient client = new KvClient()) {
            client.send(
                    port, "PUT", "/v1/access/roles/chatter", "{\"permissions\":[\"read chat *\",\"write chat *\"]}");
            client.send(port, "PUT", "/v1/access/users/ben", "{\"roles\":[\"chatter\"]}");
            client.send(port, "PUT", "/v1/access/users/root", "{\"roles\":[\"root\"]}");
            String made = client.send(port, "POST", "/v1/access/tokens", "{\"user\":\"ben\"}")
                    .body();
            assertEquals(
                    204,
                    client.send(port, "PUT", "/v1/access", "{\"mode\":\"enforce\"}")
                            .status());
            return made.replaceAll(".*\"token\":\"([^\"]+)\".*", "$1");
        }
    }

    /** A page that was open has to show a token, too; it stands in no address. */
    private static void enterWithToken(Page page, String token) {
        assertThat(page.getByRole(AriaRole.STATUS)).hasText("This cluster requires a token.");
        page.getByLabel("Token").fill("Authorization: Bearer " + token);
        page.keyboard().press("Enter");
        awaitConnected(page);
        say(page, "with a token");
        assertThat(messages(page).last()).hasText("with a token");
        assertFalse(page.url().contains("parley_"));
        assertThat(page.locator("#log .who").last()).hasText("ben");

        page.navigate(page.url().replace("user=ben", "user=ann"));
        awaitConnected(page);
        say(page, "under another name");
        assertThat(page.locator("#log .who").last()).hasText("ann (sent by ben)");
        page.reload();
        assertThat(page.locator("#log .who").last()).hasText("ann (sent by ben)");
    }
}
