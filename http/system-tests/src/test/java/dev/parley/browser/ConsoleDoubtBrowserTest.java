package dev.parley.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.FilePayload;
import dev.parley.fixture.Chromium;
import dev.parley.http.cli.fixture.ProtectedNode;
import dev.parley.http.oidc.TestProvider;
import dev.parley.http.server.HttpReply;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each kind of dialog shows a doubtful change, changes nothing, and goes on only after the user has insisted. */
@Tag("extended")
final class ConsoleDoubtBrowserTest {
    private static final String PREVIEW = """
        async ([path, text]) => {
          const { publish } = await import('/console/pages/changes/publish.js');
          publish([{ path, text }]);
        }\
        """;

    private static ProtectedNode node;
    private static String admin;
    private static Chromium chromium;
    private static Page page;

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        node = new ProtectedNode(directory);
        admin = node.header("admin");
        chromium = new Chromium();
        page = chromium.open();
        Chromium.signIn(page, admin);
    }

    @AfterAll
    static void stop() {
        chromium.close();
        node.close();
    }

    @Test
    void plainTextReplacesASecretOnlyAfterTheBoxIsTicked() {
        String path = "vault/test/<b>code";
        node.output("admin", "config set " + path + " --secret");
        preview(path, "\"visible\"");
        assertThat(dialog()).containsText(path + " would replace a secret with plain text");
        assertThat(dialog()).not().containsText("allow=");
        assertThat(button("Publish")).isDisabled();
        Chromium.assertReadable(page);

        button("I mean it…").click();
        page.keyboard().press("Enter");
        button("Continue anyway").click();
        assertThat(dialog()).containsText("Is this what you meant?");
        cancel();
        assertThat(button("Publish")).isDisabled();

        button("I mean it…").click();
        insist();
        assertThat(dialog()).containsText("You have insisted");
        assertTrue(read("/v1/config?prefix=vault/test/").contains("parley-sealed:"));
        confirm("Publish");
        assertEquals("{\"" + path + "\":\"visible\"}", read("/v1/config?prefix=vault/test/"));
    }

    @Test
    void aReviewIsRequestedWithWhatItsAuthorHasAllowed() {
        preview("orders/prod/db/password", "\"hunter2\"");
        button("I mean it…").click();
        insist();
        confirm("Request a review");
        assertTrue(read("/v1/config-reviews").contains("orders/prod/db/password"));
    }

    @Test
    void thePasswordsOfAFileAreSealedOnTheWayIn() {
        upload("mail.yml", "mail/test/", """
                db: {password: hunter2, pool: 5}
                servers: [{host: a, password: hunter3}]
                """);
        assertThat(dialog()).containsText("mail/test/db/password");
        assertThat(dialog()).not().containsText("hunter");
        button("Seal the passwords").click();
        confirm("Publish");

        assertFalse(read("/v1/config-history?prefix=mail/").contains("hunter"));
        assertEquals(
                "{\"db\":{\"password\":\"hunter2\",\"pool\":5},\"servers\":[{\"host\":\"a\",\"password\":\"hunter3\"}]}",
                read("/v1/config-apps/mail?profiles=test&secrets=open&as=tree"));
        assertEquals("5", read("/v1/config/mail/test/db/pool"));
        assertTrue(read("/v1/config/mail/test/servers").contains("\"host\":\"a\""));
    }

    @Test
    void allSpellingsOfAPasswordGetTheSameSealedText() {
        send("POST", "/v1/config-releases", """
                {"changes":[{"path":"shop/test/db/password","value":""},{"path":"shop/test/DB_PASSWORD","value":""}]}""");
        preview("shop/test/db/password", "\"hunter2\"");
        button("Seal the passwords").click();
        confirm("Publish");
        assertTrue(read("/v1/config/shop/test/DB_PASSWORD").startsWith("\"parley-sealed:"));
        assertEquals(read("/v1/config/shop/test/DB_PASSWORD"), read("/v1/config/shop/test/db/password"));
    }

    @Test
    void aPasswordOutsideTheLayersCannotBeSealed() {
        preview("password", "\"hunter2\"");
        assertThat(button("I mean it…")).isVisible();
        assertThat(button("Seal the passwords")).hasCount(0);
    }

    @Test
    void anUndoBringsBackWhatWasAccepted() {
        String entry = "/v1/config/legacy/test/password";
        send("PUT", entry + "?allow=plain-password", "\"hunter2\"");
        long changed = send("PUT", entry, "\"\"").revision();
        visit("services?service=legacy&tab=history");
        button("Undo revision " + changed).click();
        confirm("Publish");
        assertEquals("\"hunter2\"", read(entry));
    }

    /** Only a race gives a refusal that the plan did not have, so the test supplies one. */
    @Test
    void aRefusalAfterThePreviewTakesTheSameStep() {
        preview("late/test/pool", "5");
        page.route(
                url -> url.contains("/v1/config-releases"),
                route -> route.fulfill(new Route.FulfillOptions().setStatus(409).setBody("""
                        {"detail":"A secret came first.","allow":"would-unseal","path":"late/test/pool"}""")),
                new Page.RouteOptions().setTimes(1));
        button("Publish").click();
        assertThat(dialog()).containsText("A secret came first.");
        assertThat(button("Publish")).isDisabled();
        button("I mean it…").click();
        insist();
        assertTrue(
                page.waitForRequest(request -> request.url().contains("/v1/config-releases"), () -> confirm("Publish"))
                        .url()
                        .contains("allow=would-unseal"));
    }

    @Test
    void aSchemaWithAnUnknownKeyword() {
        visit("config?view=schemas");
        button("New schema").click();
        dialog().getByLabel("Prefix").fill("limits/test/");
        dialog().locator("textarea").fill("{\"type\":\"integer\",\"max\":5}");
        refusedUntilInsisted("Save", "maximum", "/v1/config-schemas", "limits/test/");
    }

    @Test
    void aFreezeAndAProtectionOfAMistypedEnvironment() {
        visit("config?view=protections");
        button("New freeze").click();
        dialog().getByPlaceholder("prod", new Locator.GetByPlaceholderOptions().setExact(true))
                .fill("prdo");
        refusedUntilInsisted("Freeze", "prdo", "/v1/config-freezes", "prdo");
        send("DELETE", "/v1/config-freezes?profiles=prdo", "");

        button("New protection").click();
        dialog().getByPlaceholder("prod", new Locator.GetByPlaceholderOptions().setExact(true))
                .fill("porod");
        refusedUntilInsisted("Protect", "porod", "/v1/config-protections", "porod");
        send("DELETE", "/v1/config-protections?profiles=porod", "");
    }

    @Test
    void aRoleThatWouldReachUnreviewedJobs() {
        send(
                "PUT",
                "/v1/access/issuers/ci",
                "{\"url\":\"https://ci.example\",\"audience\":\"parley\",\"keys\":{\"keys\":["
                        + TestProvider.newKey().toPublicJWK() + "]}}");
        send("PUT", "/v1/access/roles/jobs", "{\"permissions\":[\"read config *\"]}");
        send(
                "PUT",
                "/v1/access/users/ci",
                "{\"roles\":[\"jobs\"],\"issuer\":\"ci\",\"claims\":{\"repository_id\":\"7\"}}");
        visit("access?view=roles");
        button("Actions for jobs").click();
        page.getByRole(AriaRole.MENUITEM).getByText("Edit").click();
        dialog().locator("textarea").fill("read secret *");
        refusedUntilInsisted("Save", "The user ci would have", "/v1/access/roles/jobs", "read secret");
    }

    /** Cancelling returns to the form, which then shows the refusal. */
    private static void refusedUntilInsisted(String action, String cause, String target, String effect) {
        button(action).click();
        assertThat(dialog()).containsText("Is this what you meant?");
        assertThat(dialog()).containsText(cause);
        assertThat(dialog()).not().containsText("allow=");
        cancel();
        assertThat(dialog().locator("p.error").last()).containsText(cause);
        assertFalse(read(target).contains(effect));

        button(action).click();
        insist();
        assertThat(dialog()).hasCount(0);
        assertTrue(read(target).contains(effect));
    }

    private static void upload(String name, String prefix, String text) {
        visit("services");
        button("Upload a file…").click();
        dialog().locator("input[type=file]").setInputFiles(new FilePayload(name, "text/plain", text.getBytes(UTF_8)));
        dialog().locator("select").selectOption("prefix");
        dialog().getByPlaceholder("orders/prod/").fill(prefix);
        button("Preview").click();
    }

    private static void preview(String path, String json) {
        visit("config?view=schemas");
        assertThat(button("New schema")).isVisible();
        page.evaluate(PREVIEW, List.of(path, json));
    }

    private static void insist() {
        page.getByLabel("I mean this").check();
        button("Continue anyway").click();
    }

    private static void cancel() {
        dialog().getByText("Cancel").click();
    }

    private static void confirm(String action) {
        button(action).click();
        assertThat(dialog()).hasCount(0);
    }

    private static HttpReply send(String method, String target, String body) {
        HttpReply reply = node.server().send(method, target, body, admin);
        assertEquals(2, reply.status() / 100, reply::body);
        return reply;
    }

    private static String read(String target) {
        return send("GET", target, "").body();
    }

    private static void visit(String view) {
        page.navigate("http://127.0.0.1:" + node.server().port() + "/console/" + view);
    }

    private static Locator button(String name) {
        return Chromium.button(page, name);
    }

    private static Locator dialog() {
        return page.locator("dialog[open]").last();
    }
}
