package dev.parley.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import dev.parley.fixture.Chromium;
import dev.parley.http.cli.fixture.ProtectedNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What surrounds the pages of the console: the menu, the search, and one sign-in for all tabs. */
@Tag("extended")
final class ConsoleFrameBrowserTest {
    private final Chromium chromium = new Chromium();
    private final Page first = chromium.open();
    private ProtectedNode node;
    private Page second;

    @BeforeEach
    void start(@TempDir Path directory) throws IOException {
        node = new ProtectedNode(directory);
    }

    @AfterEach
    void stop() {
        chromium.close();
        node.close();
    }

    /** The steps share one test, because starting the browser takes longer than any of them. */
    @Test
    void aUserWorksInSeveralTabs() throws IOException {
        oneSignInEndsTheWaitOfTwoTabs();
        theMenuCountsWhatWaitsForMyApproval();
        theSearchFindsAValueInAnotherSpelling();
        aNewTabIsSignedInAndAnAbsentOneIsSignedOut();
        aWaitingChangeIsNotSentForAnotherUser();
        aTabThatReturnsEndsTheWaitOfANewOne();
        aLeaseShowsItsOwner();
    }

    private void oneSignInEndsTheWaitOfTwoTabs() throws IOException {
        first.navigate(url("/console/"));
        second = newTab("/console/config?view=schemas");
        assertThat(second.getByRole(AriaRole.DIALOG)).containsText("Sign in");
        signIn(first, "lead");

        assertSignedIn(second, "lead");
        assertThat(second.locator("[aria-current=page]")).hasText("Schemas");
        String token = node.header("lead").replaceAll(".* ", "");
        assertFalse(first.evaluate("JSON.stringify(localStorage) + document.cookie")
                .toString()
                .contains(token));
    }

    private void theMenuCountsWhatWaitsForMyApproval() {
        String id = node.output("dev", "config set orders/prod/pool 30 --review");
        node.output("lead", "config set billing/prod/pool 5 --review");
        first.reload();
        Locator reviews = first.getByLabel("Pages").locator("a[href$=reviews]");
        assertThat(reviews).hasText("Reviews1 waiting for your approval");

        first.setViewportSize(400, 800);
        assertThat(reviews).isHidden();
        first.locator(".menu-toggle").click();
        reviews.click();
        assertThat(reviews).isHidden();
        assertThat(first.getByLabel("Reviews to approve, table").getByRole(AriaRole.BUTTON))
                .hasText(new String[] {id});
        Chromium.assertReadable(first);
        Chromium.button(first, "Approve…").click();
        Chromium.button(first, "Approve").click();
        assertThat(reviews).hasText("Reviews");
    }

    private void theSearchFindsAValueInAnotherSpelling() {
        node.output("dev", "config set orders/test/db/pool<b> 7");
        first.keyboard().press("Control+k");
        first.getByRole(AriaRole.COMBOBOX).fill("DB_POOL");
        assertThat(first.getByRole(AriaRole.OPTION)).hasText(new String[] {"db.pool<b>orders"});
        Chromium.assertReadable(first);
        first.keyboard().press("Enter");
        assertThat(first).hasURL(url("/console/services?service=orders&find=db.pool%3Cb%3E"));
    }

    /** A tab that shows another page keeps its sessionStorage and misses all messages, as a discarded tab does. */
    private void aNewTabIsSignedInAndAnAbsentOneIsSignedOut() throws IOException {
        Page absent = newTab("/console/");
        assertSignedIn(absent, "lead");
        absent.navigate(url("/livez"));

        Chromium.button(first, "lead").click();
        first.getByText("Sign out").click();
        assertThat(second.getByRole(AriaRole.DIALOG)).containsText("Sign in");
        absent.navigate(url("/console/"));
        assertThat(absent.getByRole(AriaRole.DIALOG)).containsText("Sign in");
        assertEquals(0, absent.evaluate("sessionStorage.length"));
        absent.close();
        signIn(first, "dev");
        assertSignedIn(second, "dev");
    }

    private void aWaitingChangeIsNotSentForAnotherUser() throws IOException {
        node.output("admin", "user delete dev");
        List<String> credentials = new ArrayList<>();
        second.onRequest(request -> {
            if (request.method().equals("PUT")) {
                credentials.add("Authorization: " + request.headers().get("authorization"));
            }
        });
        second.evaluate("""
            async () => {
              const { write } = await import('/console/lib/api.js');
              write('PUT', '/v1/config/orders/test/late', { body: { pool: 1 } });
            }""");
        assertThat(second.getByRole(AriaRole.DIALOG)).containsText("Sign in");
        signIn(first, "admin");

        assertSignedIn(first, "admin");
        assertSignedIn(second, "admin");
        assertEquals(List.of(node.header("dev")), credentials);
    }

    private void aTabThatReturnsEndsTheWaitOfANewOne() {
        second.close();
        first.navigate(url("/livez"));
        Page waiting = newTab("/console/");
        assertThat(waiting.getByRole(AriaRole.DIALOG)).containsText("Sign in");
        first.navigate(url("/console/"));
        assertSignedIn(waiting, "admin");
    }

    private void aLeaseShowsItsOwner() throws IOException {
        node.server().post("/v1/leases", "{\"ttl\":\"1h\"}", node.header("admin"));
        first.navigate(url("/console/leases"));
        assertThat(first.locator("td[data-name=Owner]")).hasText("admin");
    }

    /** Without an opener, the new tab gets no copy of sessionStorage. */
    private Page newTab(String path) {
        return first.context().waitForPage(() -> first.evaluate("url => open(url, '_blank', 'noopener')", url(path)));
    }

    private void signIn(Page tab, String user) throws IOException {
        tab.getByLabel(Pattern.compile("^Token")).fill(node.header(user));
        tab.keyboard().press("Enter");
    }

    private static void assertSignedIn(Page tab, String user) {
        assertThat(Chromium.button(tab, user)).isVisible();
        assertThat(tab.getByRole(AriaRole.DIALOG)).hasCount(0);
    }

    private String url(String path) {
        return "http://127.0.0.1:" + node.server().port() + path;
    }
}
