package dev.parley.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import dev.parley.fixture.Chromium;
import dev.parley.http.cli.fixture.ProtectedNode;
import dev.parley.http.cli.shared.terminal.ExitCode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Reviews, freezes and emergencies in the console, with a second user on the command line. */
@Tag("extended")
final class ConsoleReviewBrowserTest {
    private static final String POOL = "path=orders/prod/pool";

    private final Chromium chromium = new Chromium();
    private final Page page = chromium.open();
    private ProtectedNode node;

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
    void productionIsChangedByTwoUsersOrInAnEmergency() throws IOException {
        node.output("admin", "config protect --env prod --approvers leads,developers --staged");
        String id = theAuthorAsksButCannotApprove();
        anotherUserApprovesByCommand(id);
        aRollbackIsRequestedAndWithdrawn();
        anotherUsersReviewIsApproved();
        aSchemaIsShownToItsApprover();
        anEmergencyOverridesAFreeze();
        anUntriedTargetIsAcceptedWhenContinuing();
        aRolloutStartsFromTheDefaultStagesOfItsProtection();
    }

    private String theAuthorAsksButCannotApprove() throws IOException {
        signIn("dev");
        edit("50");
        page.getByLabel("Comment").fill("<b>sale</b>");
        enterStages();
        click("Request a review");
        assertThat(page.getByRole(AriaRole.DIALOG)).hasCount(0);

        visit("view=reviews");
        assertThat(content()).containsText("by dev: <b>sale</b>");
        assertThat(Chromium.button(page, "Approve…")).hasCount(0);
        Chromium.assertReadable(page);
        String id = node.output("dev", "config review list --open").split(" ", 2)[0];
        node.run("dev", "config review approve " + id)
                .assertFails(ExitCode.FAILED, "The author of a review cannot approve it");
        assertEquals("20", poolOf("zone=a"));
        return id;
    }

    private void anotherUserApprovesByCommand(String id) {
        String rollout = node.output("lead", "config review approve " + id).replaceAll(".* ", "");
        assertEquals("50", poolOf("zone=a"));
        assertEquals("20", poolOf("zone=b"));
        assertThat(content()).containsText("The approval started roll-out " + rollout);

        visit(POOL + "&tab=history");
        assertThat(versions().first()).containsText(Pattern.compile("by dev.*Approved by lead in review " + id));
        node.output("dev", "config rollout abort " + rollout);

        visit("view=reviews&review=" + id);
        assertThat(content()).containsText("roll-out " + rollout + ", which was aborted, so the change was reverted");
        assertThat(content().locator(".badge.bad")).hasText(new String[] {"reverted", "reverted"});
        assertThat(content().locator(".good")).hasCount(0);
        visit(POOL + "&tab=history");
    }

    private void aRollbackIsRequestedAndWithdrawn() {
        versions().last().click();
        click("Revert to this version…");
        enterStages();
        click("Request a review");
        assertThat(page.getByRole(AriaRole.DIALOG)).hasCount(0);

        visit("view=reviews");
        assertThat(page.getByLabel("Changes, table")).containsText(Pattern.compile("20\\s*10"));
        click("Reject…");
        click("Reject");
        assertThat(content()).containsText("Rejected by dev");
    }

    private void anotherUsersReviewIsApproved() {
        String id = node.output("lead", "config set application/prod/size 3 --review --stage 1,zone=a:1h");
        click("Show review " + id);
        assertThat(page.getByLabel("Review " + id, new Page.GetByLabelOptions().setExact(true)))
                .containsText("Effect on orders (prod)");
        Chromium.assertReadable(page);
        page.navigate("http://127.0.0.1:" + node.server().port() + "/console/services?service=orders");
        click("Approve…");
        assertThat(page.getByRole(AriaRole.DIALOG)
                        .getByLabel("Effect on orders (prod), table")
                        .getByRole(AriaRole.CELL))
                .hasText(new String[] {"size", "not set", "3"});
        assertThat(page.getByRole(AriaRole.DIALOG)).containsText("This change affects 1 service: orders");
        assertThat(page.getByRole(AriaRole.DIALOG)).containsText("1 instance of each target with zone=a for 1 h");
        assertThat(page.getByRole(AriaRole.DIALOG))
                .containsText("no instance can try the change: orders/prod. The approval accepts them.");
        Chromium.assertReadable(page);
        click("Approve");
        assertThat(page.getByRole(AriaRole.DIALOG)).hasCount(0);
        visit("view=reviews&review=" + id);
        assertThat(content()).containsText("Approved by dev. The approval started roll-out");
    }

    private void aSchemaIsShownToItsApprover() throws IOException {
        String admin = node.header("admin");
        assertEquals(
                2,
                node.server()
                                .put("/v1/config-schemas/limits/?emergency=setup", "{\"minimum\":1}", admin)
                                .status()
                        / 100);
        String id = node.server()
                .post("/v1/config-reviews", """
                        {"schemas":[{"prefix":"limits/","schema":{"title":"<b>any</b>"}}]}""", admin)
                .json()
                .required("id")
                .asString();
        visit("view=reviews&review=" + id);
        assertThat(page.getByLabel("Reviews to approve, table")).containsText("the schema of limits/");
        assertThat(page.getByLabel("Schemas, table").getByRole(AriaRole.CELL))
                .hasText(new String[] {"limits/", "{\"minimum\":1}", "{\"title\":\"<b>any</b>\"}"});
        assertThat(content()).not().containsText("The preview failed");
    }

    private void anEmergencyOverridesAFreeze() throws IOException {
        node.output("admin", "config freeze --env prod --comment sale");
        // An open console would reload itself without its token.
        page.navigate("http://127.0.0.1:" + node.server().port() + "/livez");
        page.evaluate("sessionStorage.clear()");
        signIn("admin");
        assertThat(content()).containsText("The environment prod is frozen: sale");
        edit("70");
        assertThat(page.getByRole(AriaRole.DIALOG)).containsText("orders/prod is frozen");
        page.getByLabel("This is an emergency").check();
        page.getByLabel("Reason").fill("outage");
        page.getByLabel("All instances at once").check();
        click("Publish");
        assertThat(page.getByRole(AriaRole.DIALOG)).hasCount(0);
        assertEquals("70", poolOf("zone=b"));
    }

    private void anUntriedTargetIsAcceptedWhenContinuing() {
        node.output("admin", "config set reports/live/pool 1");
        node.output("admin", "config protect --env live --approvals 0 --staged --min-duration 1s");
        visit("view=rollouts&rollout=" + node.output("admin", "config set reports/live/pool 2 --stage 1:1s"));
        click("Continue…");
        page.getByLabel("get the change untried: reports/live").check();
        click("Continue");
        assertThat(content()).containsText("Untried targets accepted by admin");
    }

    private void aRolloutStartsFromTheDefaultStagesOfItsProtection() {
        node.output("admin", "config set reports/beta/pool 1");
        node.output("admin", "config protect --env beta --approvals 0 --staged --stage 1,zone=a:90s --stage 25%:2h");
        visit("path=reports/beta/pool");
        edit("2");
        assertThat(page.locator("dialog .stage")).hasCount(2);
        click("Start the roll-out");
        assertThat(page.getByRole(AriaRole.DIALOG)).hasCount(0);
        visit("view=rollouts");
        assertThat(content().locator(".stages strong"))
                .containsText(new String[] {"1 instance of each target with zone=a", "25% of all instances for 2 h"});
    }

    private void signIn(String user) throws IOException {
        visit(POOL);
        page.getByLabel(Pattern.compile("^Token")).fill(node.header(user));
        page.keyboard().press("Enter");
    }

    private void edit(String value) {
        click("Edit");
        page.locator("textarea:not([readonly])").fill(value);
        click("Publish…");
    }

    private void enterStages() {
        assertThat(page.getByLabel("All instances at once")).isDisabled();
        assertThat(page.locator("dialog .notice.good")).hasCount(0);
        page.getByLabel(Pattern.compile("^Instances")).selectOption("Other labels…");
        page.getByLabel(Pattern.compile("^Labels")).fill("zone=a");
        assertThat(page.getByLabel("stay silent")).hasValue("50%");
    }

    private String poolOf(String labels) {
        return node.output("dev", "config get orders/prod/pool --instance web," + labels);
    }

    private void visit(String query) {
        page.navigate("http://127.0.0.1:" + node.server().port() + "/console/config?" + query);
    }

    private void click(String button) {
        Chromium.button(page, button).click();
    }

    private Locator content() {
        return page.getByRole(AriaRole.MAIN);
    }

    private Locator versions() {
        return page.locator(".versions button");
    }
}
