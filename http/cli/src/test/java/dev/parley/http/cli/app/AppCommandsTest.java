package dev.parley.http.cli.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.http.cli.fixture.ProtectedNode;
import dev.parley.http.cli.shared.client.Endpoint;
import dev.parley.http.cli.shared.terminal.ExitCode;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;

/** Renaming and deleting the application {@code shop}, which has a secret, both kinds of schemas, a user and a team. */
final class AppCommandsTest {

    @TempDir
    Path directory;

    private ProtectedNode node;

    @AfterEach
    void stop() {
        node.close();
    }

    private String admin(String line) {
        return node.output("admin", line);
    }

    private void assertRefused(String user, String line, String message) {
        node.run(user, line).assertFails(ExitCode.FAILED, message);
    }

    @BeforeEach
    void start() throws IOException {
        node = new ProtectedNode(directory);
        admin("config unprotect --env prod");
        admin("config set shop/prod/password --secret");
        admin("config set shop/_schema {\"required\":[\"password\"]}");
        admin("config schema set shop/*/pool {\"type\":\"integer\"}");
        admin("service new shop --env prod --out " + directory.resolve("instance"));
        node.addLimitedUser("team", "read config shop/*", "write config@prod shop/*", "read lock restarts.shop.*");
    }

    private void assertRenamed() {
        assertEquals("", admin("config list shop/"));
        assertEquals("store/_schema\nstore/prod/password", node.output("team", "config list store/"));
        assertEquals("hunter2", node.output("instance", "config get store/prod/password --secret"));
        assertEquals("store/*/pool", admin("config schema list"));
        node.output("instance", "locks acquire restarts.store.prod --limit 1");
        node.output("team", "locks show restarts.store.prod --semaphore");
        assertFalse(admin("role list --json").contains("shop"));
    }

    @Test
    void aRenameKeepsTokensWorkingAndADeletionRevokesThem() {
        admin("service new cart --out " + directory.resolve("writer"));
        admin("config set cart/prod/n 1");
        admin("service rename cart basket");
        node.output("writer", "kv put cart/7 paid");
        admin("service delete basket");
        assertRefused("writer", "kv get cart/7", "401");

        admin("user put ann app-shop.prod");
        admin("service new store-api --out " + directory.resolve("neighbour"));
        node.output("neighbour", "config set store-api/prod/n 1");
        long before = node.server().revision();
        admin("service rename shop store --plan");
        node.runAtTerminal("admin", "service delete shop", "n\n")
                .assertFails(ExitCode.FAILED, "delete the user shop.prod");
        assertEquals(before, node.server().revision());

        assertRefused(
                "admin",
                "service rename shop store --comment " + "x".repeat(2_000),
                "copied to store remain in effect");
        admin("service rename shop store");
        assertEquals("", admin("service rename shop store"));
        assertRenamed();

        admin("service delete store");
        assertEquals("", admin("service delete store"));
        assertEquals("store-api/prod/n", admin("config list store"));
        assertEquals("", admin("config schema list"));
        assertRefused("instance", "config list", "401");
        assertTrue(admin("user list --json").contains("\"ann\""));
        assertEquals("1", node.output("neighbour", "config get store-api/prod/n"));
    }

    @Test
    void aRenameLeavesAHookBehindOnlyIfAsked() {
        String hook = " --url http://127.0.0.1:9/key --prefix ";
        admin("hook put team" + hook + "shop/prod/");
        admin("hook put neighbour" + hook + "shopping/");
        long before = node.server().revision();
        assertRefused("admin", "service rename shop store", "no events for store: team; change their --prefix");
        assertEquals(before, node.server().revision());

        admin("hook put team" + hook + "store");
        admin("service rename shop store");
        assertRenamed();
        admin("service rename store store-eu");

        admin("hook put team" + hook + "store-eu/");
        node.run("admin", "service rename store-eu mall --keep-hooks").assertFails(ExitCode.OK, "team still watches");
    }

    @Test
    void aProtectedRenameRemovesNothingUntilItIsApprovedAndASecondRunFinishesIt() {
        admin("config protect --prefix shop/prod/");
        long before = node.server().revision();
        assertRefused("admin", "service rename shop store", "--review");
        assertEquals(before, node.server().revision());

        String review = admin("service rename shop store --review");
        assertEquals("hunter2", node.output("instance", "config get shop/prod/password --secret"));
        admin("user put lead root");
        node.output("lead", "config review approve " + review);
        assertRefused("admin", "service rename shop orders", "there is no service named shop");
        admin("service rename shop store");

        assertRenamed();
        assertEquals("prefix store/prod/: 1 approval", admin("config protections"));
    }

    @Test
    @Tag("slow")
    void aRequiredRolloutNamesItsUntriedTargetsAndNeedsNoEmergency() {
        admin("config protect --env prod --staged --min-duration 1s --stage 1:1s");
        String untried = "no instance can try the change: shop/prod";

        assertRefused("admin", "service delete shop", "--stage 1:1s, which is the default with --review");
        assertTrue(admin("service delete shop --review --plan").contains(untried));
        assertFalse(admin("service delete shop --emergency now --plan").contains(untried));
        var request = node.run("admin", "service delete shop --review");
        request.assertFails(ExitCode.OK, untried);

        String approved =
                node.output("lead", "config review approve " + request.output().strip());
        admin("config rollout watch " + approved.replaceAll(".* ", ""));
        assertEquals("", admin("config list shop/"));
    }

    @Test
    void connectedInstancesCanSwitchOneByOne() throws IOException {
        String read = "/v1/config-apps/shop?profiles=prod&client=web-1";
        String etag =
                node.server().get(read, node.header("admin")).header("ETag").orElseThrow();
        try (Socket poll = node.server().connect()) {
            poll.getOutputStream()
                    .write(String.join(
                                    "\r\n",
                                    "GET " + read + " HTTP/1.1",
                                    "Host: 127.0.0.1",
                                    node.header("admin"),
                                    "Prefer: wait=300",
                                    "If-None-Match: " + etag,
                                    "\r\n")
                            .getBytes(StandardCharsets.UTF_8));
            assertRefused("admin", "service rename shop store", "web-1");
            assertRefused("admin", "service delete shop", "web-1");

            admin("service rename shop store --keep");
            assertEquals("hunter2", node.output("instance", "config get shop/prod/password --secret"));
            admin("service delete shop --force");
        }
        assertRenamed();
    }

    @Test
    void aRefusedCommandLeavesTheApplicationAlone() {
        assertRefused("admin", "service rename shop orders", "already exists");
        assertRefused("admin", "service delete shpo", "no service named shpo");
        assertRefused("dev", "service rename shop store", "read secret shop/prod/*");
        admin("config set shop/prod/a/b 1");
        admin("config set shop/prod/a.b 2");
        assertRefused("admin", "service rename shop store", "define the same name");
        admin("config freeze --env prod");
        assertRefused("admin", "service delete shop", "frozen");
        admin("config unfreeze --env prod");
        assertRefused(
                "admin", "service delete shop", "roll-out " + admin("config set shop/prod/added 1 --stage zone=a:1h"));

        assertEquals("hunter2", node.output("instance", "config get shop/prod/password --secret"));
    }

    @Test
    void tokensOutlastTheirServiceOnlyOnRequest() {
        admin("config set cart/prod/n 1");
        admin("service new cart --env prod --out " + directory.resolve("cart"));

        assertRefused("dev", "service delete cart", "--keep-users");
        assertRefused("dev", "service rename cart basket", "--keep-users");
        node.output("dev", "service delete cart --plan");
        assertEquals("1", node.output("cart", "config get cart/prod/n"));

        node.output("dev", "service delete cart --keep-users");
        assertEquals("", node.output("cart", "config list cart/prod/"));
        admin("service delete cart");
        assertRefused("cart", "access show", "401");
    }

    @Test
    void theApproverOfARenameIsToldWhoWouldBeLockedOut() {
        admin("config set cart/prod/n 1");
        admin("service new cart --env prod --out " + directory.resolve("cart"));
        String review = node.output("dev", "service rename cart basket --review");
        assertTrue(admin("config review show " + review).contains("the user cart.prod may read cart but not basket"));
        assertFalse(node.output("lead", "config review show " + review).contains("cart.prod"));
        node.runAtTerminal("lead", "config review approve " + review, "n\n")
                .assertFails(ExitCode.FAILED, "will get 403");
        node.run("lead", "config review approve " + review)
                .assertFails(ExitCode.OK, "parley service rename cart basket");

        admin("service rename cart basket");
        assertEquals("1", node.output("cart", "config get basket/prod/n"));
        assertFalse(admin("config review show " + admin("service rename basket bag --review"))
                .contains("will get 403"));
    }

    @Test
    void aRenameCopiesRulesOfAProtectionThatThisVersionDoesNotKnow() {
        ObjectNode policy = Endpoint.JSON.createObjectNode().put("approvals", 1).put("future_rule", true);
        JsonNode listed = policy.deepCopy().put("prefix", "shop/").put("author", "ann");
        var access = new AppAccess("shop", MissingNode.getInstance(), MissingNode.getInstance());
        List<AppStep> steps = new AppAttachments("shop", Map.of(), Map.of("shop/", listed), access).copies("store");
        assertEquals(policy, steps.getFirst().body().orElseThrow());
    }
}
