package dev.parley.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.options.AriaRole;
import dev.parley.fixture.Chromium;
import dev.parley.http.cli.fixture.ProtectedNode;
import dev.parley.http.server.HttpReply;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The list of services and a service's page, as a developer who may see only one environment of one service. */
@Tag("extended")
final class ConsoleServiceBrowserTest {
    private static final String INSTANCE = "/v1/config-apps/orders?profiles=staging&client=";

    private final Chromium chromium = new Chromium();
    private final Page page = chromium.open();
    private final List<String> refusals = new ArrayList<>();
    private final ScheduledExecutorService instances = Executors.newSingleThreadScheduledExecutor();
    private ProtectedNode node;
    private String admin;

    @BeforeEach
    void start(@TempDir Path directory) throws IOException {
        node = new ProtectedNode(directory);
        admin = node.header("admin");
        send("PUT", "/v1/access/roles/developers", """
                {"permissions":["read config orders/_base/*","read config orders/staging/*","write config orders/staging/*"]}""");
        send("POST", "/v1/config-releases?emergency=setup", """
                {"comment":"Applied from files","changes":[
                  {"path":"application/_base/region","value":"eu"}, {"path":"billing/staging/pool","value":1},
                  {"path":"orders/_base/id","value":12345678901234567890}, {"path":"orders/_base/timeout","value":60},
                  {"path":"orders/staging/timeout","value":30}]}""");
        Chromium.signIn(page, node.header("dev"));
        page.onResponse(response -> {
            if (response.status() >= 400) {
                refusals.add(response.status() + " " + response.url());
            }
        });
    }

    @AfterEach
    void stop() {
        instances.close();
        chromium.close();
        node.close();
    }

    /** The steps share one test, because starting the browser takes longer than any of them. */
    @Test
    void aDeveloperFindsOldInstancesAndUndoesAReleaseWithoutARefusedRequest() throws IOException {
        startInstance("web-old");
        long release = node.server()
                .post("/v1/config-releases", """
                {"comment":"<b>fail faster</b>","changes":[
                  {"path":"orders/staging/timeout","value":15}, {"path":"orders/staging/retries","value":0}]}""", node.header("lead"))
                .revision();
        node.output("dev", "config set orders/staging/later 1");
        startInstance("web-new");

        theListLeadsToTheInstanceThatIsBehind();
        environmentsAreSideBySide();
        aReleaseIsFoundAndUndone(release);
        aLinkToAnUnknownServiceSaysSo();
        aSilentNodeDelaysOnlyTheInstances();
        aLongValueIsReachedByKeyboard();
        aStoppedRolloutIsOneLineAndCanBeDismissed();
        assertEquals(List.of(), refusals);
    }

    private void theListLeadsToTheInstanceThatIsBehind() {
        visit("");
        assertThat(rows("Services")).hasText(Pattern.compile("^orders1 instance behindstaging2$"));
        Chromium.assertReadable(page);
        page.getByLabel("Search services").fill("billing");
        assertThat(rows("Services")).hasCount(0);
        page.getByLabel("Search services").fill("ORD");
        follow("1 instance behind");
        assertThat(rows("Instances")).containsText(new String[] {"web-oldbehind", "web-newcurrent"});
    }

    private void environmentsAreSideBySide() {
        follow("Environments");
        assertThat(page.getByRole(AriaRole.COLUMNHEADER))
                .containsText(new String[] {"Baseprotected", "staging2 instances, 1 behindWritten by a pipeline"});
        assertThat(rows("Values by environment"))
                .containsText(new String[] {"12345678901234567890 from base", "timeout≠60 15 overrides base"});
        assertThat(page.getByRole(AriaRole.MAIN)).containsText("You may not read application/_base/");
        Chromium.assertReadable(page);
        page.getByLabel("Only differences").check();
        assertThat(rows("Values by environment")).hasCount(3);
    }

    private void aReleaseIsFoundAndUndone(long revision) {
        follow("History");
        page.getByLabel("Search authors").fill("lead");
        assertThat(page.locator(".releases > li"))
                .hasText(Pattern.compile("<b>fail faster</b>lead · .*revision " + revision + ".*timeout30→15"));
        Chromium.assertReadable(page);
        Chromium.button(page, "Undo revision " + revision).click();
        assertThat(page.getByRole(AriaRole.DIALOG)).containsText(Pattern.compile("timeout.*15.*30"));
        Chromium.button(page, "Publish").click();
        assertThat(page.getByRole(AriaRole.DIALOG)).hasCount(0);
        assertEquals(
                "{\"later\":1,\"timeout\":30}",
                send("GET", "/v1/config?prefix=orders/staging/&relative=true", "")
                        .body()
                        .strip());
        page.getByLabel("Search authors").fill("");
        assertThat(page.locator(".releases > li").first())
                .containsText(Pattern.compile("Undo revision " + revision + ".*dev"));
    }

    private void aLinkToAnUnknownServiceSaysSo() {
        visit("services?service=billing&show=staging");
        assertThat(page.getByRole(AriaRole.MAIN)).containsText("no service named “billing” that you may read");
    }

    private void aSilentNodeDelaysOnlyTheInstances() {
        List<Route> held = new ArrayList<>();
        page.route(Pattern.compile("/v1/config-instances"), held::add);
        visit("services");
        follow("orders");
        assertThat(rows("Values by environment")).hasCount(3);
        page.waitForCondition(
                () -> !held.isEmpty() && held.getLast().request().url().contains("/orders"));
        held.getLast().fulfill(new Route.FulfillOptions().setBody("{\"items\":[],\"unreachable\":[\"n3\"]}"));
        assertThat(page.getByRole(AriaRole.MAIN)).containsText("Node n3 did not respond");
    }

    private void aLongValueIsReachedByKeyboard() {
        String url = "\"jdbc:postgresql://orders-db.eu-west-1.internal.example.com:5432/orders?"
                + "ssl=true&".repeat(40) + "\"";
        visit("icon.svg"); // An open page would poll with the former permissions.
        page.unrouteAll();
        send("PUT", "/v1/access/roles/developers", "{\"permissions\":[\"read config@staging orders/*\"]}");
        send("POST", "/v1/config-releases?emergency=setup", """
                {"changes":[{"path":"orders/staging/jdbc/url","value":%s}, {"path":"orders/_schema","value":
                  {"properties":{"jdbc":{"$ref":"#/$defs/db"}},"$defs":{"db":{"properties":{"URL":{"description":"<b>Main</b> database"}}}}}}]}""".formatted(url));
        visit("services?service=orders");
        assertThat(page.getByRole(AriaRole.ROWHEADER).nth(1)).containsText("<b>Main</b> database");
        Locator selected = page.getByLabel("Selected value");
        Chromium.button(page, "staging").focus();
        List.of("Tab", "ArrowDown", "End", "Enter", "Escape").forEach(page.keyboard()::press);
        assertThat(selected).containsText(url + "<b>Main</b> database");
        assertThat(page.locator(".cell-editor")).hasCount(0);
        assertTrue(page.locator("td:focus").boundingBox().height < 80, "a cell shows three lines at most");
        page.evaluate("() => { navigator.clipboard.writeText = async (text) => { window.copied = text; }; }");
        page.keyboard().press("Control+c");
        assertEquals(url, "\"" + page.evaluate("window.copied") + "\"");
        page.keyboard().press("Tab");
        assertThat(Chromium.button(page, "Copy")).isFocused();
    }

    private void aStoppedRolloutIsOneLineAndCanBeDismissed() {
        String id =
                send("POST", "/v1/config-rollouts", """
                {"changes":[{"path":"orders/staging/timeout","value":1}],"stages":[{"percent":100,"for":"1h"}]}""").json().required("id").asString();
        long revision = send("GET", "/v1/config/orders/staging/timeout?client=web-3", "")
                .revision();
        send("POST", "/v1/config-acks", """
                {"client":"web-3","path":"orders/staging/timeout","revision":%d,"status":"rejected","reason":"<b>slow</b>"}""".formatted(revision));
        Locator line = page.locator(".pending-changes > section");
        assertThat(line).containsText("<b>slow</b>");
        assertTrue(line.boundingBox().height < 40, "the roll-out takes one line");
        Chromium.button(page, "Details of roll-out " + id).click();
        assertThat(line).containsText("timeout30→1");
        Chromium.assertReadable(page);
        Chromium.button(page, "Dismiss roll-out " + id).click();
        assertThat(line).hasCount(0);
        page.waitForResponse("**/v1/config-rollouts/" + id, page::reload).finished();
        assertThat(page.getByRole(AriaRole.COLUMNHEADER).last()).containsText("instance");
        assertEquals(0, line.count());
    }

    /** The instance keeps reading, but applies only its first configuration. */
    private void startInstance(String name) {
        long revision = send("GET", INSTANCE + name, "").revision();
        send("POST", "/v1/config-acks", """
                {"client":"%s","prefix":"orders/staging/","revision":%d,"status":"applied"}""".formatted(name, revision));
        instances.scheduleWithFixedDelay(() -> send("GET", INSTANCE + name, ""), 1, 1, TimeUnit.SECONDS);
    }

    private HttpReply send(String method, String path, String body) {
        HttpReply reply = node.server().send(method, path, body, admin);
        assertEquals(2, reply.status() / 100, reply::body);
        return reply;
    }

    private void visit(String view) {
        page.navigate("http://127.0.0.1:" + node.server().port() + "/console/" + view);
    }

    private void follow(String link) {
        page.getByRole(AriaRole.LINK, new Page.GetByRoleOptions().setName(link).setExact(true))
                .click();
    }

    private Locator rows(String table) {
        return page.getByLabel(table + ", table").locator("tbody tr");
    }
}
