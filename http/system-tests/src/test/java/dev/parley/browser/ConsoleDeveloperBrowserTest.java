package dev.parley.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.FilePayload;
import dev.parley.fixture.Chromium;
import dev.parley.fixture.ParleyProcess;
import dev.parley.http.cli.fixture.ProtectedNode;
import dev.parley.http.server.HttpReply;
import dev.parley.store.access.Permission;
import dev.parley.store.access.PermissionText;
import dev.parley.store.access.Rights;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Everyday changes by a developer who may change the service orders, may only read billing, and may not read secrets in production. */
@Tag("extended")
final class ConsoleDeveloperBrowserTest {
    private static final String PROD = "/v1/config-apps/orders?profiles=prod";
    private static final String NEW_PASSWORD = "correct horse";

    private final Chromium chromium = new Chromium();
    private final Page page = chromium.open();
    private final HttpClient instances =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final List<String> refusals = new ArrayList<>();
    private ProtectedNode node;
    private String admin;

    @BeforeEach
    void start(@TempDir Path directory) throws IOException {
        node = new ProtectedNode(directory);
        admin = node.header("admin");
        node.output("admin", "config unprotect --env prod");
        put("/v1/access/roles/developers", """
            {"permissions":["read config application/*","read config billing/*","read config orders/*","write config orders/*",
                            "read secret@staging orders/*"]}""");
        put("/v1/config/application/_base/http/timeout", "30");
        put("/v1/config/billing/prod/pool", "5");
        put("/v1/config/payroll/prod/pool", "5");
        put("/v1/config/orders/staging/http", "{\"timeout\":15,\"proxy\":\"staging.example\"}");
        node.addLimitedUser("pipeline", "read config *", "write config *");
        node.output(
                "pipeline",
                "config apply " + Files.writeString(directory.resolve("orders.yml"), "retries: 3")
                        + " --to orders/_base/");
        node.output("admin", "config set orders/staging/maps/token --secret");
        node.output("admin", "config set orders/prod/db/password --secret");
        node.output("admin", "config protect --env prod --approvers leads");
        page.onResponse(response -> {
            if (response.status() == 401 || response.status() == 403) {
                refusals.add(response.url());
            }
        });
    }

    @AfterEach
    void stop() {
        instances.shutdownNow();
        chromium.close();
        node.close();
    }

    /** The steps share one test, because starting the browser takes longer than any of them. */
    @Test
    void aDeveloperPromotesAValueAndRotatesAPasswordWithoutBeingRefused() throws IOException {
        theConsoleOffersOnlyWhatIsPermitted();
        aForbiddenChangeCannotBePublished();
        aValueAndASecretArePromoted();
        deletingAnOverrideShowsTheInheritedValue();
        aPasswordIsRotatedInStages();
        anEditWarnsOfAPipelineAndSurvivesACancelledPreview();
        aDraftKeepsTypesAndBecomesOneReview();
        aDraftOverwritesNothingUnseenAndSurvivesRefusals();
        anEnvironmentIsCreatedWithASecretFromAFile();
        everyOfferedPageOpens();
        assertEquals(List.of(), refusals);
        theConsoleEvaluatesPermissionsAsTheNodesDo();
    }

    private void theConsoleOffersOnlyWhatIsPermitted() throws IOException {
        visit("");
        field("Token").fill(node.header("dev"));
        page.keyboard().press("Enter");
        assertThat(page).hasTitle("Services · Parley");
        assertThat(content()).containsText("orders");
        assertThat(page.getByLabel("Pages").getByRole(AriaRole.LINK))
                .hasText(new String[] {"Services", "Configuration", "Roll-outs", "Reviews", "Protections", "Schemas"});

        visit("overview");
        assertThat(content()).containsText("You do not have access to this page");
        visit("config?path=billing/prod/pool&tab=history");
        assertThat(content()).containsText("Published on");
        assertThat(Chromium.button(page, "Edit")).hasCount(0);
    }

    private void aForbiddenChangeCannotBePublished() {
        visit("services");
        click("Upload a file…");
        field("File")
                .setInputFiles(new FilePayload(
                        "application.yml", "text/plain", "http: {timeout: 5}".getBytes(StandardCharsets.UTF_8)));
        click("Preview");
        assertThat(dialog()).containsText("You need the permission “write config application/_base/http/timeout”");
        assertThat(dialog()).containsText("This change affects 2 services: billing, orders");
        assertThat(dialog()).containsText("The effect on 2 environments could not be checked");
        assertThat(dialog()).not().containsText("The dry run passed");
        assertThat(Chromium.button(page, "Publish")).isDisabled();
    }

    private void aValueAndASecretArePromoted() {
        visit("services?service=orders");
        choose("http.timeout in staging", "Promote…");
        field("maps.token").check();
        Chromium.assertReadable(page);
        click("Preview");
        assertEffect("prod", "http.timeout", "30", "15", "maps.token", "not set", "sealed");
        assertThat(dialog()).containsText("30 inherited from application/_base");
        assertThat(dialog()).containsText("No other service is affected");
        requestAndApprove();

        assertEquals(
                "{\"db.password\":\"hunter2\",\"http.timeout\":15,\"maps.token\":\"hunter2\",\"pool\":20,\"retries\":3}",
                get(PROD + "&secrets=open").json().toString());
    }

    private void deletingAnOverrideShowsTheInheritedValue() {
        choose("http.timeout in staging", "Delete");
        click("Preview and publish…");
        assertEffect("staging", "http.timeout", "15", "30");
        click("Publish");
        assertThat(dialog()).hasCount(0);

        assertEquals(
                "{\"proxy\":\"staging.example\"}",
                get("/v1/config/orders/staging/http").json().toString());
    }

    private void aPasswordIsRotatedInStages() {
        connect("web-1,zone=a", "web-2,zone=b", "web-3,zone=b", "web-4,zone=b", "web-5,zone=b");
        choose("db.password in prod", "Edit");
        assertThat(field("New secret")).hasAttribute("type", "password");
        field("New secret").fill(NEW_PASSWORD);
        click("Add to the draft");
        click("Preview and publish…");
        assertEffect("prod", "db.password", "sealed", "sealed replaced");
        field("In stages").check();
        field("Instances").selectOption("zone=a (1 instance)");
        click("Add a stage");
        assertThat(dialog().locator(".stage"))
                .containsText(new String[] {"Reaches 1 of 5 instances", "Reaches about 3 of 5 instances"});
        Chromium.assertReadable(page);
        assertFalse(Pattern.compile(NEW_PASSWORD + "|hunter2|parley-sealed")
                .matcher(page.content())
                .find());
        assertFalse(page.evaluate("JSON.stringify([localStorage, sessionStorage])")
                .toString()
                .contains("sealed"));
        requestAndApprove();
        assertEquals(NEW_PASSWORD, passwordOf("web-1,zone=a"));
        assertEquals("hunter2", passwordOf("web-2,zone=b"));

        visit("config?view=rollouts");
        click("Finish…");
        assertEffect("prod", "db.password", "sealed", "sealed replaced");
        click("Finish");
        assertThat(dialog()).hasCount(0);
        assertEquals(NEW_PASSWORD, passwordOf("web-2,zone=b"));
        assertTrue(get("/v1/config/orders/prod/db/password").json().asString("").startsWith("parley-sealed:"));
    }

    private void anEditWarnsOfAPipelineAndSurvivesACancelledPreview() {
        visit("services?service=orders");
        edit("retries", "Base", "4");
        click("Preview and publish…");
        assertThat(dialog()).containsText("A pipeline (pipeline) last wrote orders/_base/");
        assertEffect("prod, staging, default", "retries", "3", "4");
        click("Cancel");
        assertThat(cell("retries", "Base")).hasText("4 draft");
        click("Discard…");
        click("Discard");
        assertThat(cell("retries", "Base")).hasText("3");
    }

    private void aDraftKeepsTypesAndBecomesOneReview() {
        put("/v1/config/orders/staging/api", "{\"version\":\"14\",\"id\":1,\"wait\":\"5s\",\"old\":true}");
        visit("services?service=orders");
        edit("api.version", "staging", "15");
        edit("api.version", "prod", "15");
        edit("api.wait", "staging", "15s\n");
        edit("api.id", "staging", "12345678901234567891x");
        assertThat(cell("api.id", "staging")).containsText("The value is not valid JSON");
        press("Backspace", "Enter", "ArrowDown", "Delete");
        edit("retries", "staging", "9");
        press("Control+z");
        click("Change staging");
        page.getByRole(AriaRole.MENUITEM).getByText("Add a value…").click();
        field("Name").fill("<i>note");
        field("Value").fill("<b>hi</b>");
        press("Enter");
        assertThat(cell("<i>note", "staging")).isFocused();

        page.getByLabel("Pages").getByRole(AriaRole.LINK).first().click();
        page.getByText("Your draft of orders").click();
        cell("api.wait", "staging").dblclick();
        page.keyboard().insertText("20s\n");
        page.goBack();
        page.goForward();
        click("Draft: 6 changes in staging, prod");
        assertThat(cell("<i>note", "staging")).hasText("\"<b>hi</b>\" draft");
        Chromium.assertReadable(page);
        assertEquals(false, page.evaluate("dispatchEvent(new Event('beforeunload', { cancelable: true }))"));
        click("Preview and publish…");
        requestAndApprove();
        assertThat(draft()).isHidden();

        assertEquals(
                "{\"version\":\"15\",\"id\":12345678901234567891,\"wait\":\"20s\"}",
                get("/v1/config/orders/staging/api").body().strip());
        assertEquals("\"15\"", get("/v1/config/orders/prod/api/version").body().strip());
        assertEquals(
                "<b>hi</b>", get("/v1/config/orders/staging/%3Ci%3Enote").json().asString(""));
    }

    private void aDraftOverwritesNothingUnseenAndSurvivesRefusals() {
        visit("services?service=orders");
        cell("http.proxy", "staging").dblclick();
        page.keyboard().type("mine");
        put("/v1/config/orders/staging/http", "{\"proxy\":\"theirs\",\"added\":1}");
        assertThat(cell("http.added", "staging")).hasText("1");
        page.keyboard().type(".example");
        press("Enter");
        assertThat(cell("http.proxy", "staging")).hasText("\"mine.example\" draft, but somebody changed it");

        click("Preview and publish…");
        assertThat(dialog().getByRole(AriaRole.CELL))
                .hasText(new String[] {"http.proxy in staging", "\"staging.example\"", "\"theirs\"", "\"mine.example\""
                });
        click("Overwrite with my draft");
        assertThat(dialog()).containsText("The dry run passed");
        put("/v1/config/orders/staging/http", "{\"proxy\":\"staging.example\",\"added\":2}");
        click("Publish");
        assertThat(dialog()).containsText("Somebody changed the configuration after this preview");
        click("Cancel");
        click("Preview and publish…");
        click("Publish");
        assertThat(draft()).isHidden();
        assertEquals(
                "{\"proxy\":\"mine.example\",\"added\":2}",
                get("/v1/config/orders/staging/http").body().strip());
    }

    private void anEnvironmentIsCreatedWithASecretFromAFile() {
        String key = "first line\nsecond line\n";
        visit("services?service=orders");
        click("New environment");
        field("Environment").fill("test");
        click("Add the first value");
        field("Name").fill("tls.private-key");
        assertThat(field("Type")).hasValue("secret");
        Chromium.assertReadable(page);
        field("Type").selectOption("Secret from a file");
        field("File").setInputFiles(new FilePayload("key.pem", "text/plain", key.getBytes(StandardCharsets.UTF_8)));
        click("Preview");
        assertEffect("test", "tls.private-key", "not set", "sealed");
        click("Publish");
        assertThat(dialog()).hasCount(0);

        assertEquals(
                key,
                get("/v1/config-apps/orders?profiles=test&secrets=open")
                        .json()
                        .path("tls.private-key")
                        .asString());
    }

    private void everyOfferedPageOpens() {
        page.navigate("about:blank"); // An open page would poll with the former permissions.
        put("/v1/access/roles/developers", """
    {"permissions":["read config@staging orders/*","read key orders/*","read lock orders/*","read process orders/*",
                    "read chat orders/*","read ledger orders/*"]}""");
        visit("");
        Locator links = page.getByLabel("Pages").getByRole(AriaRole.LINK);
        assertThat(links).hasCount(13);
        for (Locator link : links.all()) {
            link.click();
            assertThat(content().locator("h1")).hasText(link.textContent());
            assertThat(content().locator(".loading, .failed, .heading .primary"))
                    .hasCount(0);
        }
    }

    private void theConsoleEvaluatesPermissionsAsTheNodesDo() {
        List<String> names = List.of(
                "*",
                "a",
                "a*",
                "a/*",
                "a/prod/*",
                "a/prod/x",
                "a/_base/x",
                "a/_schema",
                "a/test/*",
                "b/prod/é",
                "b/prod/é*");
        List<String> questions = Stream.of("read", "write")
                .flatMap(verb -> names.stream().map(name -> verb + " config " + name))
                .toList();
        List<String> grants = Stream.concat(
                        questions.stream(),
                        Stream.of("read config [,a/p)", "read config [a/p,)", "read config:encoded a%2A"))
                .flatMap(text -> Stream.of(text, text.replace("config", "config@prod")))
                .toList();
        Random random = new Random(1);
        List<List<String>> roles = Stream.generate(() ->
                        random.ints(4, 0, grants.size()).mapToObj(grants::get).toList())
                .limit(300)
                .toList();

        List<?> allowed = (List<?>) page.evaluate("""
            async ([roles, questions]) => {
              const { may, mayAll, setAccess } = await import('/console/lib/permissions.js');
              const isAllowed = ([verb, kind, name]) => (name.endsWith('*') ? mayAll(verb, kind, name.slice(0, -1)) : may(verb, kind, name));
              return roles.map((permissions) => {
                setAccess({ permissions });
                return questions.filter((question) => isAllowed(question.split(' ')));
              });
            }""", List.of(roles, questions));

        for (int i = 0; i < roles.size(); i++) {
            Rights rights = Rights.of(roles.get(i).stream()
                    .map(ConsoleDeveloperBrowserTest::permission)
                    .toList());
            assertEquals(
                    questions.stream()
                            .filter(question -> rights.covers(permission(question)))
                            .toList(),
                    allowed.get(i),
                    roles.get(i)::toString);
        }
    }

    private static Permission permission(String text) {
        return PermissionText.parse(text).orElseThrow();
    }

    /** An instance counts as connected for as long as it waits for a change. */
    private void connect(String... clients) {
        String tag = get(PROD).header("ETag").orElseThrow();
        for (String client : clients) {
            HttpRequest poll = HttpRequest.newBuilder(URI.create(url(PROD)))
                    .headers(admin.split(": ", 2))
                    .headers("Parley-Client", client, "If-None-Match", tag, "Prefer", "wait=300")
                    .build();
            instances.sendAsync(poll, HttpResponse.BodyHandlers.discarding());
        }
        ParleyProcess.await(
                "the instances",
                () -> get("/v1/config-instances/orders").json().path("items").size() == clients.length);
    }

    private void requestAndApprove() {
        click("Request a review");
        assertThat(dialog()).hasCount(0);
        node.output(
                "lead",
                "config review approve "
                        + get("/v1/config-reviews").json().at("/items/0/id").asString());
    }

    private void assertEffect(String environment, String... cells) {
        assertThat(page.getByLabel("Effect on orders (" + environment + "), table")
                        .getByRole(AriaRole.CELL))
                .hasText(cells);
    }

    private String passwordOf(String client) {
        return get(PROD + "&secrets=open&client=" + client)
                .json()
                .path("db.password")
                .asString();
    }

    private HttpReply get(String target) {
        return node.server().get(target, admin);
    }

    private void put(String target, String body) {
        HttpReply reply = node.server().put(target, body, admin);
        assertEquals(2, reply.status() / 100, reply::body);
    }

    private String url(String path) {
        return "http://127.0.0.1:" + node.server().port() + path;
    }

    private void visit(String view) {
        page.navigate(url("/console/" + view));
    }

    private void click(String button) {
        Chromium.button(page, button).click();
    }

    private void choose(String menu, String command) {
        click(menu);
        page.getByRole(AriaRole.MENUITEM, new Page.GetByRoleOptions().setName(command))
                .click();
    }

    private void edit(String name, String environment, String text) {
        cell(name, environment).dblclick();
        page.getByLabel("Value of " + name + " in " + environment).fill(text);
        press("Enter");
    }

    private void press(String... keys) {
        Stream.of(keys).forEach(page.keyboard()::press);
    }

    private Locator cell(String name, String environment) {
        return page.locator("td[data-row='" + name + "'][data-name=" + environment + "]");
    }

    private Locator draft() {
        return page.getByLabel("Draft", new Page.GetByLabelOptions().setExact(true));
    }

    private Locator field(String label) {
        return dialog().getByLabel(Pattern.compile("^" + label));
    }

    private Locator dialog() {
        return page.getByRole(AriaRole.DIALOG);
    }

    private Locator content() {
        return page.getByRole(AriaRole.MAIN);
    }
}
