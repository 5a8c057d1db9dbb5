package dev.parley.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import dev.parley.fixture.Chromium;
import dev.parley.http.cli.fixture.ProtectedNode;
import dev.parley.http.server.HttpReply;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Makes each change in the console of one node and with a command on a second node, and compares the releases. */
@Tag("extended")
final class ConsolePlanBrowserTest {
    private final Chromium chromium = new Chromium();
    private final Page page = chromium.open();
    private Site console;
    private Site commands;

    /** One of the two nodes, which start with the same entries. Their revisions may differ. */
    private static final class Site {
        final ProtectedNode node;
        final String admin;
        final long first;

        Site(Path directory) throws IOException {
            node = new ProtectedNode(directory);
            admin = node.header("admin");
            run("config unprotect --env prod");
            run("config set orders/staging/token --secret");
            first = send("POST", "/v1/config-releases", """
                    {"changes":[
                      {"path":"orders/_base/timeout","value":60}, {"path":"orders/prod/timeout","value":5},
                      {"path":"orders/staging/db","value":{"pool":12345678901234567890}}, {"path":"orders/prod/DB_POOL","value":3},
                      {"path":"orders/staging/hosts","value":["a"]}, {"path":"orders/prod/hosts","value":["b","c"]},
                      {"path":"orders/staging/<i>banner","value":"<b>sale</b>"},
                      {"path":"orders/_base/max-size","value":1}, {"path":"orders/prod/MAX_SIZE","value":2}]}""").revision();
        }

        String run(String command) {
            return node.output("admin", command);
        }

        HttpReply send(String method, String target, String body) {
            HttpReply reply = node.server().send(method, target, body, admin);
            assertEquals(2, reply.status() / 100, reply::body);
            return reply;
        }

        JsonNode get(String target) {
            return send("GET", target, "").json();
        }

        long lastRevision() {
            return get("/v1/config-history?prefix=orders/")
                    .at("/items/0/revision")
                    .asLong();
        }

        List<String> lastRelease() {
            long revision = lastRevision();
            return get("/v1/config-history?prefix=orders/")
                    .path("items")
                    .valueStream()
                    .filter(item -> item.path("revision").asLong() == revision)
                    .map(item -> item.path("type").asString() + " " + item.path("path") + " " + item.path("value"))
                    .toList();
        }

        /** Returns the id. */
        String startRollout(String... paths) {
            List<String> changes = List.of(paths).stream()
                    .map(path -> "{\"path\":\"" + path + "\",\"value\":99}")
                    .toList();
            return send(
                            "POST",
                            "/v1/config-rollouts",
                            "{\"changes\":" + changes + ",\"stages\":[{\"percent\":50,\"for\":\"1h\"}]}")
                    .json()
                    .required("id")
                    .asString();
        }

        String stateOf(String rollout) {
            return get("/v1/config-rollouts/" + rollout).path("state").asString();
        }
    }

    @BeforeEach
    void start(@TempDir Path one, @TempDir Path other) throws IOException {
        console = new Site(one);
        commands = new Site(other);
        Chromium.signIn(page, console.admin);
    }

    @AfterEach
    void stop() {
        chromium.close();
        console.node.close();
        commands.node.close();
    }

    /** The steps share one test, because starting the browser takes longer than any of them. */
    @Test
    void theConsoleMakesTheSameChangesAsTheCommands() {
        selectingAllKeepsTheOverridesOfProduction();
        aReleaseIsUndone();
        aRollbackAbortsTheRolloutsInItsRange();
        aRollbackWithoutChangesStillAborts();
        anEntryIsPublishedWithItsOtherSpellings();
        anEditKeepsTheStoredSpelling();
        aDraftOfSeveralValuesChangesAllSpellings();
        anEditLeavesSimilarKeysAlone();
        aChangeOfTypeIsShownBeforeItIsPublished();
    }

    private void selectingAllKeepsTheOverridesOfProduction() {
        visit("services?service=orders");
        click("Promote…");
        click("Select all");
        assertThat(dialog().getByLabel("hosts")).isChecked();
        assertThat(dialog().getByLabel("timeout")).not().isChecked();
        assertThat(dialog().getByLabel("token")).not().isChecked();
        assertThat(dialog().getByLabel("pool", new Locator.GetByLabelOptions().setExact(true)))
                .isDisabled();
        Chromium.assertReadable(page);
        click("Preview");
        assertThat(page.getByLabel("Effect on orders (prod), table")).containsText("<i>bannernot set\"<b>sale</b>\"");
        assertThat(page.getByLabel("Values that stay different, table"))
                .containsText(Pattern.compile("timeoutThe source only inherits.*tokenA secret.*poolThe source lacks"));
        Chromium.assertReadable(page);
        confirm("Publish");

        commands.run("config promote orders --from staging --to prod --all");
        assertSameRelease();
        assertEquals(5, console.get("/v1/config/orders/prod/timeout").asInt());
    }

    private void aReleaseIsUndone() {
        long inConsole = console.lastRevision();
        long byCommand = commands.lastRevision();
        onBoth("config set orders/prod/later 1");
        visit("services?service=orders&tab=history");
        click("Undo revision " + inConsole);
        confirm("Publish");

        commands.run("config undo " + byCommand);
        assertSameRelease();
    }

    private void aRollbackAbortsTheRolloutsInItsRange() {
        onBoth("config set orders/prod/timeout 6");
        String inside = console.startRollout("orders/prod/timeout");
        String across = console.startRollout("orders/prod/size", "orders/staging/size");
        List<String> twins = List.of(
                commands.startRollout("orders/prod/timeout"),
                commands.startRollout("orders/prod/size", "orders/staging/size"));
        previewRollback();
        assertThat(dialog())
                .containsText("Roll-out " + inside + " of orders/prod/timeout is running. It will be aborted");
        assertThat(dialog())
                .containsText(Pattern.compile("Roll-out " + across + " of [^.]*\\. This change does not abort it"));
        Chromium.assertReadable(page);
        confirm("Abort 1 roll-out and publish");

        commands.run("config rollback orders/prod/ " + commands.first);
        assertSameRelease();
        assertEquals(List.of("aborted", "running"), List.of(console.stateOf(inside), console.stateOf(across)));
        assertEquals(
                List.of("aborted", "running"),
                twins.stream().map(commands::stateOf).toList());
    }

    private void aRollbackWithoutChangesStillAborts() {
        String rollout = console.startRollout("orders/prod/timeout");
        previewRollback();
        assertThat(dialog()).containsText("No stored value needs to change");
        confirm("Abort 1 roll-out");
        assertEquals("aborted", console.stateOf(rollout));
    }

    private void anEntryIsPublishedWithItsOtherSpellings() {
        visit("config?path=orders/prod/db/pool&tab=edit");
        page.locator("textarea:not([readonly])").fill("7");
        click("Publish…");
        confirm("Publish");

        commands.run("config set orders/prod/db/pool 7");
        assertSameRelease();
        assertEquals(7, console.get("/v1/config/orders/prod/DB_POOL").asInt());
    }

    private void aChangeOfTypeIsShownBeforeItIsPublished() {
        visit("config?path=orders/_base/timeout&tab=edit");
        page.locator("textarea:not([readonly])").fill("true");
        click("Publish…");
        assertThat(dialog()).containsText("orders/_base/timeout from a number to a boolean");
        confirm("Publish");
    }

    private void anEditKeepsTheStoredSpelling() {
        visit("services?service=orders");
        edit("max-size", "8");
        click("Preview and publish…");
        confirm("Publish");
        // As in a promotion, the exact name is stored too, or readers of JSON would keep the base layer's value.
        assertEquals(
                List.of("put \"orders/prod/MAX_SIZE\" 8", "put \"orders/prod/max-size\" 8"), console.lastRelease());
    }

    private void aDraftOfSeveralValuesChangesAllSpellings() {
        console.send("POST", "/v1/config-releases?allow=other-spelling,list-element", """
                {"changes":[{"path":"orders/prod/HOSTS_0","value":"b"}, {"path":"orders/prod/Hosts[1]","value":"c"}]}""");
        visit("services?service=orders");
        edit("db.pool", "9");
        edit("timeout", "4");
        edit("hosts", "[\"d\"]");
        click("Preview and publish…");
        confirm("Publish");
        assertEquals(
                List.of(
                        "delete \"orders/prod/HOSTS_0\" ",
                        "delete \"orders/prod/Hosts[1]\" ",
                        "put \"orders/prod/DB_POOL\" 9",
                        "put \"orders/prod/db/pool\" 9",
                        "put \"orders/prod/hosts\" [\"d\"]",
                        "put \"orders/prod/timeout\" 4"),
                console.lastRelease().stream().sorted().toList());
    }

    private void anEditLeavesSimilarKeysAlone() {
        console.run("config set orders/_base/keys/s-11-2 1");
        console.run("config set orders/prod/keys {\"s-1-12\":1}");
        visit("services?service=orders");
        edit("keys.s-11-2", "2");
        click("Preview and publish…");
        confirm("Publish");
        assertEquals(List.of("put \"orders/prod/keys\" {\"s-1-12\":1,\"s-11-2\":2}"), console.lastRelease());
    }

    private void edit(String name, String value) {
        page.locator("td[data-row='" + name + "'][data-name=prod]").dblclick();
        page.getByLabel("Value of " + name + " in prod").fill(value);
        page.keyboard().press("Enter");
    }

    private void previewRollback() {
        visit("services?service=orders&tab=history");
        click("Roll back revision " + console.first);
        dialog().getByLabel(Pattern.compile("^Environment")).selectOption("orders/prod/");
        dialog().getByLabel("Keep this release").check();
        click("Preview");
    }

    private void assertSameRelease() {
        assertEquals(commands.lastRelease(), console.lastRelease());
    }

    private void onBoth(String command) {
        console.run(command);
        commands.run(command);
    }

    private void confirm(String button) {
        click(button);
        assertThat(dialog()).hasCount(0);
    }

    private void visit(String view) {
        page.navigate("http://127.0.0.1:" + console.node.server().port() + "/console/" + view);
    }

    private void click(String button) {
        Chromium.button(page, button).click();
    }

    private Locator dialog() {
        return page.getByRole(AriaRole.DIALOG);
    }
}
