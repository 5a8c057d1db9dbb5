package dev.parley.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import dev.parley.fixture.Chromium;
import dev.parley.http.cli.fixture.CommandRun;
import dev.parley.http.cli.fixture.ProtectedNode;
import dev.parley.http.cli.shared.terminal.ExitCode;
import dev.parley.http.server.HttpReply;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a person does in the console when a change goes wrong. */
@Tag("extended")
final class ConsoleIncidentBrowserTest {
    private static final String SESSION = "Parley-Session: s1";

    private final Chromium chromium = new Chromium();
    private final Page page = chromium.open();
    private ProtectedNode node;
    private String admin;

    @BeforeEach
    void start(@TempDir Path directory) throws IOException {
        node = new ProtectedNode(directory);
        admin = node.header("admin");
        run("config unprotect --env prod");
        node.addLimitedUser("oncall", "read config *", "write config *", "write incident *", "read key *");
        Chromium.signIn(page, node.header("oncall"));
    }

    @AfterEach
    void stop() {
        chromium.close();
        node.close();
    }

    /** The steps share one test, because starting the browser takes longer than any of them. */
    @Test
    void badChangesAreCorrectedAndRolledBack() throws IOException {
        theFirstPageLeadsToAStoredKey();
        // The node waits 15 seconds for the canary to return, so the other steps run meanwhile.
        try (Socket bystander = node.server().connect()) {
            String deserted = startRolloutWhoseCanaryLeaves(bystander);
            aStoppedChangeIsReopenedAndCorrected();
            quotesAreStoredOnlyIfTheyAreEscaped();
            theBadReleaseIsRolledBackPastItsProtection();
            aTargetWhoseCanaryLeftIsUntried(deserted);
        }
    }

    private void theFirstPageLeadsToAStoredKey() {
        send("DELETE", "/v1/config/orders/prod/pool", "");
        send("PUT", "/v1/kv/greeting", "hello");
        visit("");
        assertThat(page.locator("main")).containsText("The store has greeting.");
        page.getByText("Browse the keys").click();
        assertThat(page).hasTitle("Keys · Parley");
    }

    private void aStoppedChangeIsReopenedAndCorrected() {
        send("POST", "/v1/config-releases", """
                {"changes":[{"path":"orders/prod/db","value":{"host":"a","port":1}}, {"path":"orders/prod/old","value":1},
                  {"path":"orders/prod/max-size","value":1}, {"path":"orders/prod/MAX_SIZE","value":1},
                  {"path":"orders/_base/timeout","value":"30s"}]}""");
        String id = startRollout("""
                {"changes":[{"path":"orders/prod/db","value":{"host":"b","port":1}}, {"path":"orders/prod/old","delete":true},
                  {"path":"orders/prod/max-size","value":0}, {"path":"orders/prod/MAX_SIZE","value":0},
                  {"path":"orders/prod/ids","value":[12345678901234567890]}, {"path":"orders/prod/timeout","value":"1s"},
                  {"path":"banner","value":1}], "stages":[{"percent":100,"for":"1h"}]}""");
        runCanary("/v1/config-apps/orders?profiles=prod&client=web", "rejected");
        run("config set orders/prod/db {\"host\":\"theirs\",\"port\":2}");

        visit("services?service=orders&tab=history");
        assertThat(page.getByLabel("Releases")).containsText("was stopped and reverted");
        page.getByLabel("Releases").getByText("Reopen as a draft").click();
        assertThat(page.locator("#toasts")).containsText("The draft lacks banner");
        edit("max-size", "5");
        assertThat(page.locator("section.draft")).containsText("5 changes in prod");
        edit("timeout", "\"45s\"");

        page.getByRole(
                        AriaRole.LINK,
                        new Page.GetByRoleOptions().setName("Roll-outs").setExact(true))
                .click();
        page.locator("section.rollout")
                .getByLabel("Reopen as a draft: roll-out " + id)
                .click();
        click("Preview and publish…");
        assertThat(dialog()).containsText("Somebody changed 1 value that you edited");
        click("Overwrite with my draft");
        confirm("Publish");
        assertEquals("""
                {"MAX_SIZE":5,"db":{"host":"b","port":2},"ids":[12345678901234567890],"max-size":5,"timeout":"45s"}""", production());
    }

    private void quotesAreStoredOnlyIfTheyAreEscaped() {
        visit("services?service=orders");
        edit("db.host", "\"a\" or \"b\"");
        edit("timeout", "\"\\\"45s\\\"\"");
        click("Preview and publish…");
        confirm("Publish");
        assertEquals(
                "\"a\" or \"b\"",
                send("GET", "/v1/config/orders/prod/db", "").json().path("host").asString());
        assertEquals(
                "\"45s\"",
                send("GET", "/v1/config/orders/prod/timeout", "").json().asString(""));
        visit("services?service=orders");
        assertThat(editor("timeout")).hasValue("\"\\\"45s\\\"\"");
    }

    private String startRolloutWhoseCanaryLeaves(Socket bystander) throws IOException {
        run("config set mail/live/port 1");
        String client = "/v1/config-apps/mail?profiles=live&client=";
        String poll = String.join(
                "\r\n",
                "GET " + client + "mail-2 HTTP/1.1",
                "Host: 127.0.0.1",
                admin,
                SESSION,
                "Parley-Verdict: healthy",
                "Prefer: wait=300",
                firstPoll(client + "mail-2"),
                "\r\n");
        bystander.getOutputStream().write(poll.getBytes(StandardCharsets.UTF_8));
        String canary = client + "mail-1,zone=a";
        firstPoll(canary);
        String id = node.output("admin", "config set mail/live/port 2 --stage zone=a:3s");
        runCanary(canary, "leaving");
        return id;
    }

    private void aTargetWhoseCanaryLeftIsUntried(String id) {
        await().atMost(CommandRun.TIMEOUT)
                .untilAsserted(() -> assertEquals(
                        "departures",
                        send("GET", "/v1/config-rollouts/" + id, "")
                                .json()
                                .path("cause")
                                .asString()));
        visit("config?view=rollouts&rollout=" + id);
        assertThat(page.getByLabel("Targets, table")).containsText("mailliveuntried");
        click("Continue…");
        dialog().getByLabel("Accept that mail/live").check();
        confirm("Continue");
        assertTrue(node.output("admin", "config rollout show " + id).contains("accepted by oncall"));
    }

    private void theBadReleaseIsRolledBackPastItsProtection() {
        String good = production();
        long bad = send("POST", "/v1/config-releases", """
                {"changes":[{"path":"orders/prod/a","value":1}, {"path":"orders/prod/b","value":2}]}""").revision();
        run("config protect --env prod --approvers leads");
        node.run("oncall", "config undo --plan " + bad).assertFails(ExitCode.OK, "overrides a protection");
        visit("services?service=orders&tab=history");
        click("Roll back revision " + bad);
        click("Preview");
        assertThat(dialog().last()).containsText("overrides the protection of orders/prod");
        Chromium.assertReadable(page);
        confirm("Publish");
        assertEquals(good, production());
    }

    /** A new instance reads the values of the roll-out, and ends with a verdict. */
    private void runCanary(String target, String verdict) {
        node.server().get(target, admin, SESSION, "Parley-Verdict: " + verdict, firstPoll(target));
    }

    /** Returns the header that names the version in the next poll. */
    private String firstPoll(String target) {
        return "If-None-Match: "
                + node.server()
                        .get(target, admin, SESSION, "Parley-Verdict: trying")
                        .header("ETag")
                        .orElseThrow();
    }

    private String startRollout(String body) {
        return send("POST", "/v1/config-rollouts", body).json().required("id").asString();
    }

    private String production() {
        return send("GET", "/v1/config?prefix=orders/prod/&relative=true", "")
                .body()
                .strip();
    }

    private HttpReply send(String method, String target, String body) {
        HttpReply reply = node.server().send(method, target, body, admin);
        assertEquals(2, reply.status() / 100, reply::body);
        return reply;
    }

    private void run(String command) {
        node.output("admin", command);
    }

    private Locator editor(String name) {
        page.locator("td[data-row='" + name + "'][data-name=prod]").dblclick();
        return page.getByLabel("Value of " + name + " in prod");
    }

    private void edit(String name, String value) {
        editor(name).fill(value);
        page.keyboard().press("Enter");
    }

    private void confirm(String button) {
        click(button);
        assertThat(dialog()).hasCount(0);
    }

    private void visit(String view) {
        page.navigate("http://127.0.0.1:" + node.server().port() + "/console/" + view);
    }

    private void click(String button) {
        Chromium.button(page, button).click();
    }

    private Locator dialog() {
        return page.getByRole(AriaRole.DIALOG);
    }
}
