package dev.parley.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static dev.parley.fixture.Chromium.assertReadable;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.microsoft.playwright.APIResponse;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.FilePayload;
import dev.parley.fixture.Chromium;
import dev.parley.fixture.KvClient;
import dev.parley.fixture.ParleyProcess;
import dev.parley.http.TestPorts;
import dev.parley.http.server.TestServer;
import dev.parley.store.command.EntryCodec;
import dev.parley.store.command.MemberCommand;
import dev.parley.store.command.RecordHookResult;
import dev.parley.store.command.Submission;
import dev.parley.store.replica.Replica.Result;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/**
 * A job on each page of the console, found and done as by somebody who does not see it. The browser is at one of three nodes, other people
 * and programs are at another.
 */
@Tag("extended")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class ConsoleBrowserTest {
    private static final int ORDERS = 100_000;
    private static final int ORDERS_PER_LOAD = 20_000;

    /** A list scrolls smoothly because it renders only the rows near its visible part. */
    private static final int RENDERED_ROWS_MAX = 200;

    private static final int WIRE_BYTES_MAX = 400_000;

    /** Behind "g", of pages whose first one opens another. */
    private static final Map<String, String> LETTERS =
            Map.of("Coordination", "l", "Leases", "e", "Proof", "r", "Audit log", "u");

    @TempDir
    static Path directory;

    private static final int OURS = TestPorts.free(3);
    private static final int THEIRS = OURS + 2;
    private static KvClient others;
    private static ParleyProcess cluster;
    private static Chromium chromium;

    private Page page;

    @BeforeAll
    static void start() {
        cluster = ParleyProcess.start(
                directory,
                Map.of("PARLEY_PROCESSES_COMMANDS", "fail=[\"/bin/false\"]"),
                "cluster",
                "--nodes",
                "3",
                "--port",
                Integer.toString(OURS));
        chromium = new Chromium();
        others = new KvClient();
        cluster.awaitLine(line -> line.equals("ready"));
    }

    @AfterAll
    static void stop() {
        chromium.close();
        cluster.close();
        others.close();
    }

    @BeforeEach
    void open() {
        page = chromium.open();
    }

    @AfterEach
    void close() {
        page.close();
    }

    private void visit(String view) {
        page.navigate("http://127.0.0.1:" + OURS + "/console/" + view);
    }

    private Locator button(String name) {
        return Chromium.button(page, name);
    }

    private Locator value() {
        return page.getByRole(AriaRole.TEXTBOX, new Page.GetByRoleOptions().setName("Value"));
    }

    /** A field of the open dialog, by the start of its label, which is followed by its hint. */
    private Locator textbox(String label) {
        return dialog().getByRole(
                        AriaRole.TEXTBOX, new Locator.GetByRoleOptions().setName(Pattern.compile("^" + label)));
    }

    private void choose(String command) {
        page.getByRole(AriaRole.MENUITEM, new Page.GetByRoleOptions().setName(command))
                .click();
    }

    private Locator dialog() {
        return page.getByRole(AriaRole.DIALOG);
    }

    private Locator row(String text) {
        return page.getByRole(AriaRole.ROW).filter(new Locator.FilterOptions().setHasText(text));
    }

    private void upload(String name, String text) {
        dialog().locator("input[type=file]")
                .setInputFiles(new FilePayload(name, "text/plain", text.getBytes(StandardCharsets.UTF_8)));
        button("Preview").click();
    }

    /** Stores a secret as the command line does. @return its sealed text, as JSON */
    private static String putSecret(String layer, String name) {
        String answer = others("POST", "/v1/config-seals", "{\"layer\":\"" + layer + "\",\"value\":\"hunter2\"}");
        String sealed = answer.replaceAll("(?s).*(\"parley-sealed:[^\"]+\").*", "$1");
        others("PUT", "/v1/config/" + layer + name, sealed);
        return sealed;
    }

    private void assertNoSealedText() {
        assertFalse(page.content().contains("parley-sealed"), page::url);
    }

    /** What somebody else does. */
    private static String others(String method, String path, String body) {
        KvClient.Answer answer = others.send(THEIRS, method, path, body);
        assertEquals(2, answer.status() / 100, answer::body);
        return answer.body();
    }

    private static String read(String path) {
        return others.get(THEIRS, path).body();
    }

    @Test
    @DisplayName("the overview has a node scrub itself, and all pages together take less than 400 kB")
    void anotherNodeIsScrubbed() {
        visit("overview");
        assertThat(page).hasTitle("Overview · Parley");
        for (String node : List.of("n1", "n2", "n3")) {
            assertThat(page.getByRole(AriaRole.ROW, new Page.GetByRoleOptions().setName(node)))
                    .containsText("ready");
        }
        button("Actions for n3").click();
        choose("Scrub");
        assertThat(page.getByText("The scrub of n3 found no damage")).isVisible();
        Locator events = page.getByRole(AriaRole.LIST, new Page.GetByRoleOptions().setName("Events"));
        assertThat(events).containsText("Node n3 joined the cluster");
        assertThat(events).not().containsText("undefined");
        assertThat(page.getByRole(AriaRole.FIGURE).first()).containsText("Scale: 0 to");
        assertReadable(page);

        for (String title : List.of(
                "Keys",
                "Configuration",
                "Coordination",
                "Leases",
                "Processes",
                "Quotas",
                "Access",
                "Audit log",
                "Messages",
                "Proof")) {
            page.keyboard().press("g");
            page.keyboard()
                    .press(LETTERS.getOrDefault(title, title.substring(0, 1).toLowerCase(Locale.ROOT)));
            assertThat(page).hasTitle(title + " · Parley");
            assertThat(page.getByRole(AriaRole.HEADING, new Page.GetByRoleOptions().setLevel(1)))
                    .hasText(title);
        }
        Object bytes = page.evaluate("() => performance.getEntries().filter(({ name }) => name.includes('/console/'))"
                + ".reduce((sum, { transferSize = 0 }) => sum + transferSize, 0)");
        assertTrue(((Number) bytes).intValue() < WIRE_BYTES_MAX, bytes + " bytes");
        page.goBack();
        assertThat(page).hasTitle("Messages · Parley");
    }

    @Test
    @DisplayName("somebody else's change shows while one edits, and is replaced only by who has seen it")
    void nobodyOverwritesWhatTheyHaveNotSeen() {
        others("PUT", "/v1/kv/edit/limits", "{\"day\": 1}");
        visit("keys?key=edit/limits");
        button("Edit").click();
        value().fill("{\"id\":12345678901234567890}");
        button("Format").click();
        assertThat(value()).hasValue("{\n  \"id\": 12345678901234567890\n}");
        value().fill("{\"day\": 2}");
        others("PUT", "/v1/kv/edit/limits", "{\"day\": 3}");
        assertThat(page.getByText("Somebody changed this key while you were editing it."))
                .isVisible();

        button("Save").click();
        Locator both = page.getByRole(AriaRole.DIALOG);
        assertThat(both).containsText("{\"day\": 3}");
        assertThat(both).containsText("{\"day\": 2}");
        assertReadable(page);
        button("Cancel").last().click();
        assertEquals("{\"day\": 3}", read("/v1/kv/edit/limits"));

        assertThat(value()).hasValue("{\"day\": 2}");
        button("Save").click();
        button("Replace theirs with yours").click();
        assertThat(button("Edit")).isVisible();
        assertEquals("{\"day\": 2}", read("/v1/kv/edit/limits"));
    }

    @Test
    @DisplayName("a value among 100,000 keys is found, and scrolling renders only a few of them")
    void aValueIsFoundAmongAHundredThousandKeys() {
        for (int from = 0; from < ORDERS; from += ORDERS_PER_LOAD) {
            others(
                    "POST",
                    "/v1/bulk",
                    IntStream.range(from, from + ORDERS_PER_LOAD)
                            .mapToObj(i -> String.format(
                                    Locale.ROOT,
                                    "{\"put\":{\"key\":\"orders/%06d\",\"value\":\"of customer %06d\"}}",
                                    i,
                                    ORDERS - i))
                            .collect(Collectors.joining("\n")));
        }
        visit("keys?prefix=orders/");
        Locator list = page.getByRole(AriaRole.TREE);
        assertThat(list).containsText("000001");
        // The keys arrive page by page, so the end of the list moves.
        ParleyProcess.await("last key", () -> {
            for (int tenth = 1; tenth <= 10; tenth++) {
                scrollTo(list, tenth / 10.0);
                int rows = list.getByRole(AriaRole.TREEITEM).count();
                assertTrue(rows > 0 && rows <= RENDERED_ROWS_MAX, rows + " rows are rendered");
            }
            return list.textContent().contains("099999");
        });

        page.keyboard().press("/");
        page.keyboard().type("CUSTOMER 012345");
        page.keyboard().press("Enter");
        Locator found = page.getByRole(AriaRole.OPTION);
        assertThat(found).hasCount(1);
        assertThat(found).containsText("orders/087655");
        found.click();
        assertThat(page).hasURL(Pattern.compile(".*key=orders%2F087655.*"));
        assertThat(value()).hasValue("of customer 012345");
        assertReadable(page);
    }

    private static void scrollTo(Locator list, double fraction) {
        list.evaluate("""
            (list, fraction) => new Promise((drawn) => {
              list.scrollTop = list.scrollHeight * fraction;
              requestAnimationFrame(() => requestAnimationFrame(drawn));
            })\
            """, fraction);
    }

    @Test
    @DisplayName("a subtree is copied in one revision, deleted and brought back, and what people wrote is text")
    void aSubtreeIsCopiedDeletedAndBroughtBack() {
        others("PUT", "/v1/kv/tree/a", "<img src=x onerror=alert(1)>");
        others("PUT", "/v1/kv/tree/b/%3Cb%3Ec", "2");
        others("PUT", "/v1/kv/tree/leased?ttl=1h", "3");
        visit("keys?folder=tree/");
        assertThat(page.getByText("3 keys with this prefix")).isVisible();
        page.waitForDownload(() -> button("Export").click());
        assertThat(page.getByText("Left out 1 key with a lease, which")).isVisible();
        button("Copy…").click();
        page.getByLabel("New prefix").fill("wood/");
        button("Copy").click();
        assertThat(page.getByText("Copied 2 keys in one revision, and left out 1 key with a lease"))
                .isVisible();
        assertThat(page.getByText("2 keys with this prefix")).isVisible();
        button("Delete…").click();
        button("Delete 2 keys").click();
        assertThat(button("Undo")).isVisible();
        assertTrue(read("/v1/kv?prefix=wood/").contains("\"items\":[]"));
        button("Undo").click();
        page.getByRole(AriaRole.TREEITEM, new Page.GetByRoleOptions().setName("wood"))
                .click();
        page.getByRole(
                        AriaRole.TREEITEM,
                        new Page.GetByRoleOptions().setName("a").setExact(true))
                .click();
        assertThat(value()).hasValue("<img src=x onerror=alert(1)>");
        assertEquals(0, page.locator("main img, main b").count());
    }

    @Test
    @DisplayName("who publishes a value that a client refuses sees the client and its reason")
    void theReasonOfARefusalIsShown() {
        others("PUT", "/v1/config/shop/limits", "{\"day\": 1}");
        visit("config?path=shop/limits");
        button("Edit").click();
        value().fill("{\"day\": 12345678901234567890}");
        button("Publish…").click();
        Locator dialog = page.getByRole(AriaRole.DIALOG);
        assertThat(dialog).containsText("\"day\": 1");
        dialog.getByLabel("Comment").fill("more for all");
        button("Publish").click();
        assertThat(button("Edit")).isVisible();
        assertEquals("{\"day\":12345678901234567890}", read("/v1/config/shop/limits"));

        String revision = page.locator(".facts").textContent().replaceAll("\\D", "");
        others(
                "POST",
                "/v1/config-acks",
                "{\"client\":\"web-17\",\"path\":\"shop/limits\",\"revision\":" + revision
                        + ",\"status\":\"rejected\",\"reason\":\"<b>day</b> is above 1000\"}");
        assertThat(page.getByText(Pattern.compile("web-17 rejected revision \\d+: <b>day</b> is above 1000")))
                .isVisible();
        button("History").click();
        assertThat(page.getByText("more for all")).isVisible();
        assertThat(page.getByText("n1 accepted")).isVisible();
        assertReadable(page);
    }

    @Test
    @DisplayName("a file is uploaded, one of its values is promoted in stages, and the roll-out is followed to its end")
    void aFileIsUploadedAndAValueIsPromotedAndRolledOut() {
        others("PUT", "/v1/config/orders/prod/db/pool", "20");
        others("PUT", "/v1/config/orders/test/obsolete", "true");
        putSecret("orders/test/", "db/password");
        visit("services?service=orders");
        assertThat(row("obsolete")).isVisible();
        button("Upload a file…").click();
        upload("orders.toml", "pool = 10");
        assertThat(dialog()).containsText("parley config apply");
        upload("orders.yml", """
                db: {pool: 10, timeout: 1.10}
                country: no
                ---
                spring.config.activate.on-profile: test
                db:
                  pool: 12345678901234567890
                banner: <b>test</b>
                """);
        assertThat(dialog()).containsText("no is read as false");
        assertThat(dialog()).containsText("5 to add, 0 to change, 0 to delete");
        dialog().getByLabel("Also delete 1 value").check();
        assertThat(dialog()).containsText("5 to add, 0 to change, 1 to delete");
        assertThat(dialog()).containsText("The dry run passed");
        assertThat(dialog()).containsText("orders (test)");
        assertReadable(page);
        assertEquals("{}", read("/v1/config?prefix=orders/_base/"));
        button("Publish").click();
        assertThat(dialog()).hasCount(0);
        assertThat(row("db.timeout")).containsText("1.10");
        assertEquals(
                "{\"orders/_base/country\":false,\"orders/_base/db/pool\":10,\"orders/_base/db/timeout\":1.10}",
                read("/v1/config?prefix=orders/_base/"));
        assertEquals(404, others.get(THEIRS, "/v1/config/orders/test/obsolete").status());

        assertThat(row("db.pool")).containsText("12345678901234567890 overrides");
        assertThat(row("db.password")).containsText("sealed");
        assertThat(row("banner")).containsText("<b>test</b>");
        assertNoSealedText();
        assertReadable(page);

        button("db.pool in test").click();
        choose("Promote");
        assertThat(dialog().getByLabel("db.pool")).isChecked();
        assertNoSealedText();
        button("Preview").click();
        dialog().getByLabel("In stages").check();
        dialog().getByLabel(Pattern.compile("^Instances")).selectOption("Other labels…");
        textbox("Labels").fill("zone=a");
        button("Add a stage").click();
        button("Start the roll-out").click();
        assertThat(dialog()).hasCount(0);
        assertEquals("{\"orders/prod/db/pool\":20}", read("/v1/config?prefix=orders/prod/"));
        assertEquals(
                "{\"orders/prod/db/pool\":12345678901234567890}",
                read("/v1/config?prefix=orders/prod/&client=web-1,zone=a"));

        visit("config?path=orders/prod/db/pool");
        assertThat(page.getByText("is under way, at stage 1 of 2")).isVisible();
        page.getByRole(AriaRole.LINK, new Page.GetByRoleOptions().setName(Pattern.compile("^Roll-out \\d")))
                .click();
        Locator rollout = page.locator(".rollout");
        assertThat(rollout).containsText(Pattern.compile("Roll-out \\d+running.*Started .* by console"));
        assertThat(rollout.getByRole(AriaRole.LISTITEM))
                .containsText(new String[] {"zone=a for 10 min", "50% of all instances for 10 min"});
        assertThat(rollout.getByRole(AriaRole.CELL))
                .containsText(new String[] {"orders/prod/db/pool", "20", "12345678901234567890", "web-1"});
        assertReadable(page);
        button("Finish…").click();
        button("Finish").click();
        assertThat(rollout).containsText(Pattern.compile("Roll-out \\d+finished"));
        assertEquals("12345678901234567890", read("/v1/config/orders/prod/db/pool"));

        button("New roll-out").click();
        dialog().getByLabel("Path").fill("orders/prod/db/pool");
        dialog().getByLabel("New value").fill("30");
        button("Preview").click();
        dialog().getByLabel("Number or %").fill("5%");
        button("Start the roll-out").click();
        assertThat(rollout).containsText("5% of all instances for 10 minrunning");
    }

    @Test
    @DisplayName("a collected release does not overwrite a change that was made after its preview")
    void aCollectedReleaseOverwritesNothingUnseen() {
        others("PUT", "/v1/config/collected/first", "1");
        others("PUT", "/v1/config/collected/second", "1");
        visit("config?view=values&find=collected/");
        for (String name : List.of("first", "second")) {
            page.getByRole(AriaRole.OPTION, new Page.GetByRoleOptions().setName(name))
                    .click();
            assertThat(page.locator("header.title")).containsText(name);
            button("Edit").click();
            value().fill("2");
            button("Add to release").click();
        }
        button("Publish the release (2)…").click();
        assertThat(dialog()).containsText("The dry run passed");

        others("PUT", "/v1/config/collected/second", "3");
        button("Publish").click();
        assertThat(dialog()).containsText("Somebody changed the configuration after this preview was made");
        assertEquals("3", read("/v1/config/collected/second"));

        button("Cancel").click();
        button("Publish the release (2)…").click();
        button("Publish").click();
        assertThat(page.getByText("Published as revision")).isVisible();
        assertEquals("2", read("/v1/config/collected/second"));
    }

    @Test
    @DisplayName("editing a prefix as YAML changes only what was edited, keeps secrets, and overwrites nothing unseen")
    void aPrefixIsEditedAsYaml() {
        others("PUT", "/v1/config/billing/prod/limits", "{\"day\":1.50}");
        others("PUT", "/v1/config/billing/prod/country", "\"no\"");
        others("PUT", "/v1/config/billing/prod/old", "1");
        String sealed = putSecret("billing/prod/", "password");
        visit("config?view=values&yaml=billing/prod/");
        Locator yaml = page.getByLabel("YAML of billing/prod/");
        assertThat(yaml).hasValue("country: \"no\"\nlimits:\n  day: 1.50\nold: 1\npassword: (sealed)\n");
        assertReadable(page);
        yaml.fill("a: 1\na: 2\n");
        assertThat(page.getByText("Line 2: The key a occurs twice")).isVisible();
        yaml.fill("country: \"no\"\nlimits:\n  day: 2.50\ndb:\n  password: (sealed)\n");
        others("PUT", "/v1/config/billing/prod/country", "\"se\"");
        button("Preview…").click();
        assertThat(dialog()).containsText("1 to add, 1 to change, 2 to delete");
        assertThat(dialog()).containsText("The dry run passed");
        assertNoSealedText();

        others("PUT", "/v1/config/billing/prod/old", "2");
        button("Publish").click();
        assertThat(dialog()).containsText("Somebody changed the configuration after this preview was made");
        assertEquals("2", read("/v1/config/billing/prod/old"));
        button("Cancel").click();
        button("Preview…").click();
        assertThat(dialog()).containsText("Somebody changed billing/prod/old while you were editing");
        button("Publish").click();
        assertThat(yaml).hasValue(Pattern.compile("^country: se"));
        assertEquals(
                "{\"billing/prod/country\":\"se\",\"billing/prod/db/password\":" + sealed
                        + ",\"billing/prod/limits\":{\"day\":2.50}}",
                read("/v1/config?prefix=billing/prod/"));

        visit("config?path=billing/prod/db/password");
        assertThat(value()).hasValue("\"(sealed)\"");
        assertThat(page.getByRole(AriaRole.LISTBOX)).containsText("(sealed)");
        button("History").click();
        assertThat(page.locator(".diff")).containsText("(sealed)");
        assertNoSealedText();

        visit("config?path=billing/prod/db/password&tab=edit");
        assertThat(button("Replace the secret…")).isVisible();
        assertThat(value()).not().isEditable();
        visit("config?view=values&yaml=billing/prod/");
        yaml.fill("db:\n  password: plain\n");
        button("Preview…").click();
        button("I mean it…").click();
        page.getByLabel("I mean this").check();
        button("Continue anyway").click();
        assertEquals(sealed, read("/v1/config/billing/prod/db/password"));
        button("Publish").click();
        assertThat(dialog()).hasCount(0);
        assertEquals("\"plain\"", read("/v1/config/billing/prod/db/password"));

        visit("config?view=values&yaml=billing/prod/");
        yaml.fill("db:\n  password: " + sealed + "\n");
        button("Preview…").click();
        assertThat(dialog()).containsText("The dry run passed");
        assertThat(dialog()).not().containsText("\"plain\"");
    }

    @Test
    @DisplayName("who holds a lock is shown, and loses it when somebody releases it")
    void aLockIsReleased() {
        others("POST", "/v1/locks/nightly-report", "{\"owner\":\"ann\",\"ttl\":\"1h\"}");
        others("POST", "/v1/semaphores/pool", "{\"owner\":\"bob\",\"ttl\":\"1h\",\"limit\":3}");
        others("POST", "/v1/elections/scheduler", "{\"candidate\":\"a\",\"ttl\":\"1h\",\"value\":\"<b>a</b>:8080\"}");
        visit("leases");
        for (String lock : List.of("lock/nightly-report", "semaphore/pool", "election/scheduler")) {
            assertThat(row(lock).getByRole(AriaRole.LINK)).hasText(lock);
        }
        visit("coordination");
        assertThat(row("pool")).containsText("1 of 3 permits in use");
        assertThat(row("scheduler")).containsText("<b>a</b>:8080");
        assertThat(button("Release nightly-report held by ann")).isVisible();
        assertReadable(page);
        button("Release nightly-report held by ann").click();
        button("Release").click();
        assertThat(page.getByText("Nobody holds a lock.")).isVisible();
        assertTrue(read("/v1/locks").contains("\"items\":[]"));
    }

    @Test
    @DisplayName(
            "a role, a user and a token are created and removed, and the audit log merges that with the requests to another node")
    void aUserAndATokenAreCreatedAndFoundInTheAuditLog() {
        visit("access?view=roles");
        button("New role").click();
        textbox("Name").fill("carol-app");
        textbox("Permissions").fill("read key <b>/*\n\neat key *");
        button("Create").click();
        assertThat(dialog()).containsText("“eat key *” is not a valid permission");
        textbox("Permissions").fill("read key <b>/*\n\n write config orders/* ");
        button("Create").click();
        assertThat(row("carol-app").locator("code")).hasText(new String[] {"read key <b>/*", "write config orders/*"});

        button("Users").click();
        button("New user").click();
        textbox("Name").fill("carol");
        dialog().getByLabel("carol-app").check();
        assertReadable(page);
        button("Create").click();
        assertThat(row("carol")).containsText("carol-app");
        others("PUT", "/v1/access/roles/carol-app", "{\"permissions\":[]}");

        button("Actions for carol").click();
        choose("Create a token");
        button("Create").click();
        String token = dialog().locator("code").textContent();
        button("Done").click();
        button("Tokens").click();
        String id = row("carol").getByRole(AriaRole.CELL).first().textContent();
        assertTrue(token.contains(id + "_"), token);
        assertFalse(page.content().contains(token));
        button("Revoke the token " + id + " of carol").click();
        button("Revoke").click();
        assertThat(page.getByText("No tokens")).isVisible();

        visit("audit");
        page.getByLabel("Containing").fill("CAROL");
        Pattern newestFirst = Pattern.compile(
                "(?s)Revoked the token " + id + " of carol.*n1.*Created the token " + id + " for carol.*n1"
                        + ".*Saved the role carol-app.*n3.*Created the user carol.*n1.*Created the role carol-app.*n1");
        ParleyProcess.await("the entries of both nodes", () -> {
            button("Search").click();
            assertThat(page.locator("main .loading")).hasCount(0);
            return newestFirst.matcher(page.locator("main").textContent()).find();
        });
        assertReadable(page);

        visit("access");
        button("Actions for carol").click();
        choose("Delete");
        others("PUT", "/v1/access/users/carol", "{\"roles\":[]}");
        button("Delete").click();
        assertThat(dialog()).containsText("The user carol was changed by somebody else");
        button("Cancel").click();
        assertThat(row("carol")).containsText("None");
        button("Actions for carol").click();
        choose("Delete");
        button("Delete").click();
        assertThat(page.getByText("No users yet")).isVisible();
    }

    @Test
    @DisplayName("the audit log names a node that cannot be reached, and a user is offered only what they may read")
    void whatCannotBeShownIsExplained() throws IOException {
        try (TestServer server = TestServer.start();
                Socket notListening = new Socket()) {
            notListening.bind(new InetSocketAddress("127.0.0.1", 0));
            server.node().useNewestFormat();
            server.put("/v1/config/shop/prod/pool", "1");
            server.put("/v1/config/shop/staging/pool", "2");
            register(server, "n7", notListening.getLocalPort());
            page.navigate("http://127.0.0.1:" + server.port() + "/console/audit");
            assertThat(page.getByText("Entries of node n7 are missing from this list."))
                    .isVisible();

            assertEquals(
                    "Approved <a>review 12</a> for <a>shop</a>/prod/&lt;b&gt;x, starting <a>roll-out 13</a>",
                    page.evaluate("""
                    async () => {
                      const { actionOf } = await import('/console/pages/audit/entry.js');
                      const [sentence] = actionOf({ route: '/v1/config-reviews/<id>:approve', outcome: 'done', objects: ['write config shop/prod/<b>x'],
                        sentence: 'Approved review 12 for shop/prod/<b>x, starting roll-out 13' });
                      return sentence.innerHTML.replaceAll(/<a [^>]*>/g, '<a>');
                    }"""));

            assertEquals("<a>Roll-out 13</a> of &lt;b&gt;x finished", page.evaluate("""
                    async () => {
                      const { actionOf } = await import('/console/pages/audit/entry.js');
                      return actionOf({ event: 'c-1', sentence: 'Roll-out 13 of <b>x finished' }).innerHTML.replace(/<a [^>]*>/, '<a>');
                    }"""));

            // The second node's entries arrive after an empty page, and the merged list is taken in two parts.
            // Both nodes have recorded the event at time 5.
            assertEquals("98|7531", page.evaluate("""
                    async () => {
                      const { mergedLog } = await import('/console/pages/audit/merge.js');
                      const pages = { a: [[9, 5], [3]], b: [[], [8], [7, 5, 1]] };
                      const log = mergedLog(['a', 'b'], async (node) =>
                        ({ entries: pages[node].shift().map((time) => ({ time, event: time === 5 && 'c-1' })), more: pages[node].length > 0, damaged: 0 }));
                      return [await log.take(2), await log.take(9)].map((part) => part.map(({ time }) => time).join('')).join('|');
                    }"""));

            ParleyProcess.await(
                    "an administrator",
                    () -> server.put("/v1/access/users/ann", "{\"roles\":[\"root\"]}")
                                            .status()
                                    / 100
                            == 2);
            server.post("/v1/access/tokens", "{\"user\":\"ann\"}");
            server.put("/v1/access/roles/staging", "{\"permissions\":[\"read config@staging *\"]}");
            server.put("/v1/access/users/bob", "{\"roles\":[\"staging\"]}");
            page.navigate("http://127.0.0.1:" + server.port() + "/console/access?view=tokens");
            button("New token").click();
            textbox("User").fill("bob");
            button("Create").click();
            String token = dialog().locator("code").textContent();
            assertEquals(204, server.put("/v1/access", "{\"mode\":\"enforce\"}").status());
            ParleyProcess.await("enforcement", () -> server.get("/v1/status").status() == 401);

            page.navigate("http://127.0.0.1:" + server.port() + "/console/access");
            dialog().getByLabel(Pattern.compile("^Token")).fill(token);
            page.keyboard().press("Enter");
            assertThat(row("bob")).containsText("this session");
            assertThat(button("Users")).hasCount(0);

            page.navigate("http://127.0.0.1:" + server.port() + "/console/config?view=values");
            assertThat(page.getByRole(AriaRole.MAIN)).containsText("shop/staging/pool");
            assertThat(page.getByRole(AriaRole.MAIN)).containsText("Only the values that you may read");
            assertThat(page.getByRole(AriaRole.MAIN)).not().containsText("shop/prod/pool");
        }
    }

    @Test
    void aHookIsLimitedToAProfileAndShowsItsFailure() {
        try (TestServer server = TestServer.start()) {
            server.node().useNewestFormat();
            server.put("/v1/config/orders/prod/pool", "1");
            server.put("/v1/config/orders/eu/pool", "1");
            page.navigate("http://127.0.0.1:" + server.port() + "/console/messages?view=hooks");
            button("New hook").click();
            dialog().getByLabel(Pattern.compile("^Name")).fill("chat");
            dialog().getByLabel(Pattern.compile("^URL")).fill("http://127.0.0.1:9/key");
            dialog().getByLabel(Pattern.compile("^Environments")).fill("prod, eu");
            button("Save").click();
            assertThat(row("chat")).containsText(Pattern.compile("prod.*eu.*no result yet"));
            var result = new RecordHookResult("chat", server.revision(), "config_changed", "HTTP 400");
            server.node().replica().submit(Submission.of(result), Duration.ofSeconds(30));
            assertThat(row("chat")).containsText("HTTP 400");

            page.route("**/v1/hooks", route -> route.fulfill(new Route.FulfillOptions().setBody("""
                    {"hooks":[{"id":"chat","event":"*","url":"http://127.0.0.1:9/key","missed_events":1200,
                      "last_missed_at":"2026-01-01T00:00:00Z",
                      "last_result":{"delivered":true,"at":"2026-01-01T00:00:01Z","node":"n1","event":"node_left"}}]}""")));
            assertThat(row("chat")).containsText("missed 1,200 events");
            assertThat(row("chat")).not().containsText("delivered");
        }
    }

    @Test
    @DisplayName("a quota is created and shows its usage, and revoking a lease deletes the keys that it lists")
    void aQuotaIsSetAndALeaseIsRevoked() {
        String lease = others("POST", "/v1/leases", "{\"ttl\":\"1h\"}").replaceAll(".*\"id\":\"(\\d+)\".*\\s*", "$1");
        for (String name : List.of("%3Cb%3E", "a", "b", "c")) {
            others("PUT", "/v1/kv/services/" + name + "?lease=" + lease, "up");
        }
        visit("quotas");
        button("New quota").click();
        textbox("Prefix").fill("services/");
        page.getByLabel("Maximum number of keys").fill("5");
        page.getByLabel("Maximum size").fill("1.5");
        button("Create").click();
        assertThat(row("services/*")).containsText("4 of 5 used");
        assertTrue(read("/v1/quotas/services/*").contains("\"bytes\":1572864"));
        assertReadable(page);
        button("Actions for services/*").click();
        choose("Delete");
        button("Delete").click();
        assertThat(page.getByText("No quotas")).isVisible();

        visit("leases");
        assertThat(row("services/a")).containsText("services/<b>");
        assertReadable(page);
        button("Show all 4 keys of the lease " + lease).click();
        assertThat(dialog()).containsText("services/c");
        button("Done").click();
        button("Revoke the lease " + lease).click();
        assertThat(dialog()).containsText("deletes 4 keys");
        button("Revoke").click();
        assertThat(page.getByText("services/a")).hasCount(0);
        assertEquals(404, others.get(THEIRS, "/v1/kv/services/a").status());
    }

    @Test
    void aJobShowsItsScheduleAndWhyItsRunFailed() {
        others("PUT", "/v1/processes/invoices", """
                {"kind":"cron","arguments":{"schedule":"@manual","zone":"Europe/Berlin","command":"fail"}}""");
        visit("processes");
        assertThat(row("invoices")).containsText("@manual Europe/Berlin");
        button("Actions for invoices").click();
        choose("Run now");
        assertThat(row("invoices")).containsText("failingthe last run failed: ");
        assertThat(row("invoices").locator("[data-name='Last run']")).containsText("failed");
        assertReadable(page);
        others("DELETE", "/v1/processes/invoices", "");
    }

    @Test
    void aJobIsRegisteredWithTheFormAndAnySpecificationAsJson() {
        visit("processes");
        button("Start a process").click();
        assertThat(button("Singleton")).hasAttribute("aria-pressed", "true");
        button("Scheduled job").click();
        textbox("Name").fill("by-form");
        textbox("Schedule").fill("every day");
        textbox("Time zone").fill("Asia/Tokyo");
        textbox("Program").fill("fail");
        button("Start").click();
        assertThat(dialog().getByRole(AriaRole.ALERT)).containsText("schedule");
        textbox("Schedule").fill("0 3 29 2 *");
        button("Start").click();
        assertThat(row("by-form")).containsText("0 3 29 2 * Asia/Tokyo");
        assertThat(row("by-form").locator("[data-name='Next run']")).containsText(" Feb ");

        button("Start a process").click();
        textbox("Name").fill("by-json");
        textbox("Program").fill("report");
        textbox("Parameters").fill("filter=a=b\n\n");
        button("JSON").click();
        assertThat(textbox("Specification"))
                .hasValue(Pattern.compile("\"kind\": \"command\".*\"report\".*\"filter\": \"a=b\"", Pattern.DOTALL));
        textbox("Specification").fill("""
                {"kind":"heartbeat","arguments":{"key":"by-json"},"tags":["typed"]}""");
        button("Start").click();
        assertThat(row("by-json")).containsText("heartbeat");
        assertTrue(read("/v1/processes/by-json").contains("\"tags\":[\"typed\"]"));
        others("DELETE", "/v1/processes/by-form", "");
        others("DELETE", "/v1/processes/by-json", "");
    }

    @Test
    void groupsAreListed() {
        others("PUT", "/v1/groups/renderers/members/renderer-1?ttl=1h", "");
        visit("messages?view=groups");
        button("renderers").click();
        assertThat(row("renderer-1")).containsText("n3");
    }

    @Test
    @DisplayName("a process that is moved runs on the other node")
    void aProcessIsMoved() {
        visit("processes");
        button("Start a process").click();
        textbox("Name").fill("beat");
        dialog().getByRole(AriaRole.COMBOBOX).selectOption("heartbeat");
        textbox("Key").fill("beat");
        assertReadable(page);
        button("Start").click();
        Locator row = page.getByRole(AriaRole.ROW, new Page.GetByRoleOptions().setName("beat"));
        assertThat(row).containsText("running");
        String other = row.textContent().contains("n1") ? "n2" : "n1";
        button("Actions for beat").click();
        choose("Move to another node");
        page.getByRole(AriaRole.COMBOBOX).selectOption(other);
        button("Move").click();
        assertThat(row).containsText("running" + other);
        button("Show the output of beat").click();
        assertThat(page.getByLabel("Output of beat").last()).containsText("running");
        ParleyProcess.await("beat of " + other, () -> read("/v1/kv/beat").contains("\"node\":\"" + other + '"'));
        assertReadable(page);
    }

    @Test
    @DisplayName("what is written in a room appears at once to those at another node, as text")
    void aMessageAppearsInItsRoom() {
        Page reader = chromium.open();
        reader.navigate("http://127.0.0.1:" + THEIRS + "/console/messages?name=lobby");
        visit("messages?name=lobby");
        page.getByLabel("Write to lobby").fill("<b>hello</b>");
        button("Send").click();
        assertThat(page.getByRole(AriaRole.LOG)).containsText("<b>hello</b>");
        assertThat(reader.getByRole(AriaRole.LOG)).containsText("<b>hello</b>");
        reader.close();
        assertReadable(page);
    }

    @Test
    @DisplayName("the browser checks proofs itself, and finds a value that the history does not have")
    void aFalseValueIsNotProven() {
        others("PUT", "/v1/kv/proof/a", "true");
        others("POST", "/v1/ledgers/orders/entries", "{\"key\":\"o-1\",\"value\":\"created\"}");
        visit("proof?key=proof/a&ledger=orders");
        assertThat(page.getByText("set proof/a to this value")).isVisible();
        assertThat(page.getByText("hashes matches the root hash")).isVisible();
        button("Verify").last().click();
        assertThat(page.getByText("in the ledger")).isVisible();
        assertReadable(page);

        others("PUT", "/v1/kv/proof/b", "1");
        page.route("**/v1/kv/**", route -> {
            APIResponse answer = route.fetch();
            route.fulfill(new Route.FulfillOptions().setResponse(answer).setBody("false"));
        });
        page.reload();
        assertThat(page.getByText("The history extends the root")).isVisible();
        assertThat(page.getByText("set proof/a to a different value than the node returned"))
                .isVisible();
    }

    @Test
    @Order(Integer.MAX_VALUE) // last, because the elections that it causes would disturb the other tests
    @DisplayName("voters are counted, demoted, replaced and promoted on the overview")
    void theVotersAreChanged() {
        visit("overview");
        assertThat(page.getByText("3 of 3 voters up, tolerates 1 failure")).isVisible();

        changeVoter("n3", "Demote");
        assertThat(page.getByText("2 of 2 voters up, tolerates 0 failures")).isVisible();
        assertThat(nameCell("n3")).not().containsText("voter");

        changeVoter("n2", "Replace");
        assertThat(nameCell("n3")).containsText("voter");
        assertThat(nameCell("n2")).not().containsText("voter");

        changeVoter("n2", "Promote");
        assertThat(page.getByText("3 of 3 voters up, tolerates 1 failure")).isVisible();
        assertReadable(page);
    }

    private static void register(TestServer server, String node, int port) {
        var member = new MemberCommand.RegisterMember(
                node, new UUID(7, 7), "http://127.0.0.1:" + port, EntryCodec.FORMAT_LEVEL);
        assertInstanceOf(
                Result.Decided.class, server.node().replica().submit(Submission.of(member), Duration.ofSeconds(60)));
    }

    private Locator nameCell(String node) {
        return page.getByRole(AriaRole.ROW)
                .filter(new Locator.FilterOptions().setHas(button("Actions for " + node)))
                .getByRole(AriaRole.CELL)
                .first();
    }

    private void changeVoter(String node, String action) {
        button("Actions for " + node).click();
        choose(action);
        button(action).click();
        assertThat(dialog()).hasCount(0);
    }

    @Test
    @DisplayName("a node that will not return is removed on the overview")
    void aNodeThatWillNotReturnIsRemoved() {
        try (TestServer server = TestServer.start()) {
            register(server, "n7", server.port());
            page.navigate("http://127.0.0.1:" + server.port() + "/console/overview");
            Locator row = page.getByRole(AriaRole.ROW, new Page.GetByRoleOptions().setName("n7"));
            assertThat(row).containsText("away");
            button("Actions for n7").click();
            choose("Remove");
            button("Remove").click();
            assertThat(row).hasCount(0);
            assertEquals(404, server.get("/v1/members/n7").status());
        }
    }
}
