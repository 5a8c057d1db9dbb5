package dev.parley.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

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
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The tasks of a lead who manages the configuration, and who may open only the secrets of production. */
@Tag("extended")
final class ConsoleLeadBrowserTest {
    private static final String PASSWORD = "<img src=x>hunter2";

    private final Chromium chromium = new Chromium();
    private final Page page = chromium.open();
    private final List<String> refusals = new ArrayList<>();
    private final List<String> openings = new ArrayList<>();
    private ProtectedNode node;
    private String admin;

    @BeforeEach
    void start(@TempDir Path directory) throws IOException {
        node = new ProtectedNode(directory);
        admin = node.header("admin");
        node.output("admin", "config unprotect --env prod");
        node.addLimitedUser("owner", "read config *", "write config *", "manage config *", "read secret@prod *");
        node.output("admin", "config set orders/staging/db/password --secret");
        node.output("admin", "config set application/prod/smtp --secret");
        putDatabase(PASSWORD);
        page.onResponse(response -> {
            if (response.status() == 401 || response.status() == 403) {
                refusals.add(response.url());
            }
            if (response.url().contains("/v1/config-secrets/")) {
                openings.add(response.url());
            }
        });
        page.clock().install();
        page.context().grantPermissions(List.of("clipboard-read", "clipboard-write"));
    }

    @AfterEach
    void stop() {
        chromium.close();
        node.close();
    }

    /** The steps share one test, because starting the browser takes longer than any of them. */
    @Test
    void aLeadShowsASecretRestrictsProductionAndDeletesAService() throws IOException {
        visit("services?service=orders");
        field("Token").fill(node.header("owner"));
        page.keyboard().press("Enter");
        oneSecretIsShownAndHiddenAgain();
        aSecretIsCopiedWithOrWithoutAClipboard();
        aProtectionDoesNotOverwriteSomebodyElses();
        aFreezeIsBegunAndLifted();
        anEnvironmentAndAServiceAreDeleted();
        manyTargetsCanBeSearched();
        assertEquals(List.of(), refusals);
    }

    private void oneSecretIsShownAndHiddenAgain() {
        click("db.password in staging");
        assertThat(page.getByRole(AriaRole.MENU)).not().containsText("Show or copy");
        page.keyboard().press("Escape");

        choose("db.password in prod", "Show or copy the secret…");
        assertThat(dialog()).containsText("Stored in orders/prod/db");
        assertEquals(List.of(), openings);
        click("Show");
        assertThat(dialog().locator(".secret code")).hasText(PASSWORD);
        assertTrue(openings.getFirst().contains("orders%2Fprod%2Fdb?pointer=%2Fpassword&"), openings::toString);
        assertFalse(page.evaluate("JSON.stringify([location.href, localStorage, sessionStorage])")
                .toString()
                .contains("hunter2"));
        Chromium.assertReadable(page);
        page.clock().fastForward(30_000);
        assertFalse(page.content().contains("hunter2"));

        putDatabase("rotated");
        click("Show");
        assertThat(dialog()).containsText("Somebody has changed this secret");
        page.keyboard().press("Escape");

        choose("smtp in prod", "Show or copy the secret…");
        click("Show");
        assertThat(dialog()).containsText("hunter2");
        page.keyboard().press("Escape");
        assertThat(page.locator("body")).not().containsText("hunter2");
    }

    private void aSecretIsCopiedWithOrWithoutAClipboard() {
        visit("config?path=orders/prod/db");
        click("Show or copy a secret…");
        click("Copy password");
        assertThat(dialog()).containsText("Copied");
        assertEquals("rotated", page.evaluate("navigator.clipboard.readText()"));
        assertFalse(page.content().contains("rotated"));

        // A page has no clipboard if it came over plain HTTP from another machine.
        page.evaluate("window.realClipboard = navigator.clipboard; delete Navigator.prototype.clipboard");
        click("Copy a/<b>/0");
        assertThat(dialog().getByText("Copied")).hasCount(2);
        assertEquals("two\r\nlines", page.evaluate("realClipboard.readText()"));
        page.evaluate("() => { document.execCommand = () => false; }");
        click("Copy password");
        assertThat(dialog()).containsText("The browser did not allow copying");
    }

    private void aProtectionDoesNotOverwriteSomebodyElses() {
        visit("services?service=orders");
        choose("Change prod", "Protect…");
        field("Roles that may approve").fill("leeds");
        field("Require a roll-out").check();
        field("Default stages").fill("1,zone=a:10m\n50%:1h");
        click("Protect");
        assertThat(dialog().getByRole(AriaRole.ALERT)).containsText("leeds");
        Chromium.assertReadable(page);
        field("Roles that may approve").fill("leads");
        click("Protect");
        assertThat(dialog()).hasCount(0);

        visit("config?view=protections");
        choose("Protection of prod in every service", "Change…");
        field("Approvals").selectOption("2");
        click("Save");
        assertThat(page.getByLabel("Protections, table")).containsText("2 approvals from leads");
        assertTrue(node.output("admin", "config protections").endsWith("default stages 1,zone=a:10m 50%:1h"));

        choose("Protection of prod in every service", "Change…");
        node.output("admin", "config protect --env prod --approvals 3");
        click("Save");
        assertThat(dialog()).containsText("Nothing was saved, because admin has changed the protection");
        click("Cancel");
        assertThat(page.getByLabel("Protections, table")).containsText("3 approvals");
        choose("Protection of prod in every service", "Remove…");
        click("Remove");
        assertThat(content()).containsText("Nothing is protected");
    }

    private void aFreezeIsBegunAndLifted() {
        click("New freeze");
        field("Environment").fill("prdo");
        click("Freeze");
        var doubt = page.getByLabel("Is this what you meant?");
        assertThat(doubt).containsText("Did you mean prod?");
        doubt.getByText("Cancel").click();
        assertThat(dialog().getByRole(AriaRole.ALERT)).containsText("Did you mean prod?");
        field("Environment").fill("staging");
        field("Reason").fill("<b>sale</b>");
        click("Freeze");
        assertThat(page.getByLabel("Freezes, table")).containsText("<b>sale</b>");
        Chromium.assertReadable(page);

        visit("services?service=orders");
        choose("Change prod", "Freeze…");
        click("Freeze");
        assertThat(dialog()).hasCount(0);
        choose("Change staging", "Lift the freeze…");
        click("Lift the freeze");
        assertThat(dialog()).hasCount(0);
        assertTrue(node.output("admin", "config freezes").matches("prefix orders/prod/ .* by owner"));
        node.output("admin", "config unfreeze --prefix orders/prod/");
    }

    private void anEnvironmentAndAServiceAreDeleted() {
        visit("services?service=orders");
        choose("Change staging", "Delete the environment…");
        click("Preview the deletion");
        click("Publish");
        assertThat(dialog()).hasCount(0);
        assertEquals("orders/prod/db\norders/prod/pool", node.output("admin", "config list orders/"));

        choose("More about orders", "Delete the service…");
        field("Type orders").fill("order");
        click("Preview the deletion");
        assertThat(dialog()).containsText("Nothing was deleted");
        Chromium.assertReadable(page);
        field("Type orders").fill("orders");
        click("Preview the deletion");
        click("Publish");
        assertThat(dialog()).hasCount(0);
        assertEquals("", node.output("admin", "config list orders/"));
    }

    private void manyTargetsCanBeSearched() {
        String changes = IntStream.range(0, 600)
                .mapToObj(i -> "{\"path\":\"s" + i + "/prod/pool\",\"value\":1}")
                .collect(Collectors.joining(","));
        node.server().post("/v1/config-releases", "{\"changes\":[" + changes + "]}", admin);
        String id = node.output("admin", "config set application/prod/size 3 --stage 1:1h");
        visit("services?service=s599");
        assertThat(page.locator(".pending-changes")).containsText("Roll-out " + id);
        Locator details = Chromium.button(page, "Details of roll-out " + id);
        if (!"true".equals(details.getAttribute("aria-expanded"))) {
            details.click();
        }
        assertThat(page.locator(".target-summary li").first()).containsText("s599/prod");
        page.getByText("597 more targets").click();

        Locator rows = page.getByLabel("Targets, table").locator("tbody tr");
        assertThat(rows).hasCount(10);
        Chromium.assertReadable(page);
        field("Search targets").fill("s599");
        assertThat(rows.getByRole(AriaRole.CELL)).hasText(new String[] {"s599", "prod", "untried", "0", "0"});
    }

    private void putDatabase(String password) {
        String value = "{\"password\":" + seal(password) + ",\"a/<b>\":[" + seal("two\\r\\nlines") + "]}";
        assertEquals(
                2, node.server().put("/v1/config/orders/prod/db", value, admin).status() / 100);
    }

    private String seal(String secret) {
        return node.server()
                .post("/v1/config-seals", "{\"layer\":\"orders/prod/\",\"value\":\"" + secret + "\"}", admin)
                .json()
                .required("sealed")
                .toString();
    }

    private void visit(String address) {
        page.navigate("http://127.0.0.1:" + node.server().port() + "/console/" + address);
    }

    private void choose(String menu, String command) {
        click(menu);
        page.getByRole(AriaRole.MENUITEM, new Page.GetByRoleOptions().setName(command))
                .click();
    }

    private void click(String button) {
        Chromium.button(page, button).click();
    }

    private Locator field(String label) {
        return page.getByLabel(Pattern.compile("^" + label));
    }

    private Locator dialog() {
        return page.getByRole(AriaRole.DIALOG);
    }

    private Locator content() {
        return page.getByRole(AriaRole.MAIN);
    }
}
