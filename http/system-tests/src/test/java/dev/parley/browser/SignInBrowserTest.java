package dev.parley.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.microsoft.playwright.APIResponse;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.RequestOptions;
import dev.parley.fixture.Chromium;
import dev.parley.fixture.ParleyProcess;
import dev.parley.http.TestPorts;
import dev.parley.http.api.access.PersonNames;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** Chromium signs in through Keycloak to three nodes with TLS, behind a proxy that adds a path. */
@Tag("extended")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class SignInBrowserTest {
    private static final int NODES = 3;
    private static final int PORT = TestPorts.free(NODES + 2);
    private static final String CONSOLE_URL = "https://127.0.0.1:" + (PORT + NODES) + "/parley";
    private static final String PKI = "data/cluster/pki";

    /** A sign-in begins on n2, passes the callback on n3, and ends on n1. */
    private static final String NGINX = """
            daemon off; master_process off; pid nginx.pid; events {}
            http {
              access_log off;
              client_body_temp_path temp; proxy_temp_path temp; fastcgi_temp_path temp; uwsgi_temp_path temp; scgi_temp_path temp;
              map $uri $node { default %d; ~/sign-in/corp$ %d; ~/callback$ %d; }
              map $request_uri $target { ~^/parley(/.*) $1; }
              server {
                listen 127.0.0.1:%d ssl http2;
                ssl_certificate data/cluster/pki/tls/node.pem;
                ssl_certificate_key data/cluster/pki/tls/node.pem;
                location /parley/ {
                  proxy_pass https://127.0.0.1:$node$target;
                  proxy_http_version 1.1;
                  proxy_ssl_protocols TLSv1.2 TLSv1.3;
                  proxy_set_header Host $http_host;
                }
              }
            }
            """.formatted(PORT, PORT + 1, PORT + 2, PORT + NODES);

    @TempDir
    static Path directory;

    @AutoClose
    private static ParleyProcess cluster;

    @AutoClose
    private static ParleyProcess proxy;

    @AutoClose
    private static Keycloak keycloak;

    @AutoClose
    private static Chromium chromium;

    @BeforeAll
    static void start() throws IOException {
        startCluster();
        keycloak = new Keycloak(directory, PORT + NODES + 1, directory.resolve(PKI), CONSOLE_URL);
        Files.writeString(directory.resolve("nginx.conf"), NGINX);
        proxy = ParleyProcess.startOther(
                directory, "/usr/sbin/nginx", "-p", directory.toString(), "-e", "stderr", "-c", "nginx.conf");
        chromium = new Chromium();
        asAdmin("role", "put", "orders-editor", "write config orders/*", "read config *")
                .output();
        asAdmin("role", "put", "reader", "read config *").output();
        keycloak.awaitReady();
        Files.writeString(directory.resolve("client-secret"), Keycloak.CLIENT_SECRET);
        asAdmin(
                        "issuer",
                        "put",
                        "corp",
                        "--url=" + keycloak.issuerUrl(),
                        "--audience=parley",
                        "--client-secret-file=client-secret",
                        "--issuer-ca=" + PKI + "/ca.pem",
                        "--console-url=" + CONSOLE_URL,
                        "--group=/orders-team=orders-editor",
                        "--group=/staff=reader")
                .output();
        asAdmin("user", "put", "pipeline", "reader", "--issuer=corp", "--claim=azp=pipeline")
                .output();
    }

    private static void startCluster() {
        cluster = ParleyProcess.start(
                directory, Map.of("PARLEY_HOOKS_NETWORKS", "127.0.0.1"), "cluster", "--secure", "--port=" + PORT);
        cluster.awaitLine(line -> line.startsWith("try "));
    }

    @Test
    void aPersonSignsInAndOutAndLosesARoleWithItsGroup() {
        String ann = keycloak.addUser("ann", "/orders-team", "/staff");
        try (Page page = chromium.open()) {
            List<String> nodes = new ArrayList<>();
            page.onResponse(response -> {
                if (response.url().matches(".*/v1/access/(sign-in/.*|sessions)")) {
                    nodes.add(response.headers().get("parley-node"));
                }
            });
            signIn(page, "ann");
            String token = awaitToken(page, "ann");
            assertEquals(List.of("n2", "n3", "n1"), nodes);
            assertEquals(CONSOLE_URL + "/console/config", page.url());
            assertEquals(201, changeConfig(page, token).status());
            assertContains(
                    "ann@corp.example",
                    asAdmin("config", "history", "orders/", "--json").output());

            Chromium.button(page, "ann@corp.example").click();
            page.getByText("Sign out").click();
            assertThat(Chromium.button(page, "Sign in with corp")).isVisible();
            Chromium.assertReadable(page);
            assertEquals(401, changeConfig(page, token).status());

            keycloak.administer("DELETE", ann + "/groups/orders-team", "");
            keycloak.rotateKey();
            Chromium.button(page, "Sign in with corp").click();
            assertEquals(403, changeConfig(page, awaitToken(page, "ann")).status());
        }
    }

    @Test
    void aTerminalSignsInButANewAccountWithTheSameAddressDoesNot() throws IOException {
        String bob = keycloak.addUser("bob", "/orders-team");
        try (Page page = chromium.open();
                var login = asPerson("login")) {
            ParleyProcess.await(
                    "the prompt", () -> login.err().toString().contains("paste the code"), login.err()::toString);
            page.navigate(login.err().stream()
                    .filter(line -> line.startsWith("  https"))
                    .findFirst()
                    .orElseThrow()
                    .strip());
            enterPassword(page, "bob");
            login.type(page.locator(".copyable code").textContent());
            Chromium.assertReadable(page);
            assertContains("signed in as bob@corp.example", login.output());

            page.navigate("about:blank");
            page.navigate(CONSOLE_URL + "/console/signin#callback=corp&state=terminal.x&date");
            assertThat(page.getByRole(AriaRole.ALERT)).containsText("No sign-in was started");
        }
        asPerson("config", "set", "orders/_base/workers", "7").output();
        assertEquals("7", asPerson("run", "orders", "--", "printenv", "WORKERS").output());
        assertContains("signed out", asPerson("logout").output());

        keycloak.administer("DELETE", bob, "");
        keycloak.addUser("bob", "/orders-team");
        try (Page page = chromium.open()) {
            signIn(page, "bob");
            assertThat(page.getByRole(AriaRole.ALERT)).containsText("The sign-in failed");
            assertThat(page.getByRole(AriaRole.ALERT)).containsText("bob@corp.example");
            Chromium.assertReadable(page);
        }
    }

    @Test
    @Order(Integer.MAX_VALUE - 1) // leaves the groups out of ID tokens
    void signedUserInfoGivesRolesToAnAddressWithAnApostropheAndEditingThemWarns() throws IOException {
        keycloak.administer("PUT", "/clients/parley/protocol-mappers/models/groups", """
                {"id": "groups", "name": "groups", "protocol": "openid-connect", "protocolMapper": "oidc-group-membership-mapper",
                 "config": {"claim.name": "groups", "full.path": "true", "id.token.claim": "false", "userinfo.token.claim": "true"}}
                """);
        keycloak.administer("PUT", keycloak.addUser("pat", "/orders-team"), """
                {"email": "o'neill@corp.example", "emailVerified": true, "firstName": "Pat", "lastName": "O'Neill"}
                """);
        String user = PersonNames.userName("o'neill@corp.example").orElseThrow();
        try (Page page = chromium.open()) {
            signIn(page, "pat");
            assertEquals(
                    201,
                    changeConfig(page, awaitToken(page, "o_neill"), "queue").status());

            String admin = Files.readString(directory.resolve("data/cluster/admin.access"));
            page.evaluate(
                    "token => sessionStorage.setItem('parley.token', token)",
                    admin.strip().replaceFirst("(?s).*Bearer ", ""));
            page.navigate(CONSOLE_URL + "/console/access?view=users");
            Chromium.button(page, "Actions for " + user).click();
            page.getByRole(AriaRole.MENUITEM).getByText("Edit").click();
            Chromium.assertReadable(page);
            page.getByRole(AriaRole.DIALOG).getByLabel("reader").check();
            Chromium.button(page, "Save").click();
            assertThat(page.getByRole(AriaRole.DIALOG).last()).containsText("The next sign-in of " + user);
            page.getByLabel("I mean this").check();
            Chromium.button(page, "Continue anyway").click();
            assertThat(page.locator("body")).containsText("Saved the user " + user);
        }
    }

    @Test
    @Order(Integer.MAX_VALUE)
    void nobodyIsLockedOutAfterARestartWithoutKeycloak() {
        keycloak.addUser("eve", "/staff");
        try (Page page = chromium.open()) {
            signIn(page, "eve");
            String session = awaitToken(page, "eve");
            String jwt = keycloak.pipelineToken();
            page.navigate("about:blank");

            keycloak.close();
            cluster.terminate();
            cluster.awaitExit(ParleyProcess.PATIENCE);
            startCluster();

            for (int node = 0; node < NODES; node++) {
                String url = "https://127.0.0.1:" + (PORT + node) + "/v1/access";
                assertContains(
                        "\"user\":\"eve@corp.example\"",
                        page.request().get(url, with(session)).text());
                assertContains(
                        "\"user\":\"pipeline\"",
                        page.request().get(url, with(jwt)).text());
            }
        }
        asPerson("admin", "rescue", "--secret-file=data/cluster/secret", "--out=rescue.access")
                .output();
        assertContains(
                "eve@corp.example", parley("rescue.access", "user", "list").output());
        try (Page page = chromium.open()) {
            page.navigate(CONSOLE_URL + "/console/config");
            Chromium.button(page, "Sign in with corp").click();
            assertThat(page.getByRole(AriaRole.DIALOG)).containsText("The issuer corp cannot sign you in now");
        }
    }

    private static void signIn(Page page, String name) {
        page.navigate(CONSOLE_URL + "/console/config");
        Chromium.button(page, "Sign in with corp").click();
        enterPassword(page, name);
    }

    private static void enterPassword(Page page, String name) {
        page.locator("#username").fill(name);
        page.locator("#password").fill(Keycloak.PASSWORD);
        page.locator("#kc-login").click();
    }

    private static String awaitToken(Page page, String name) {
        assertThat(page.locator("body")).containsText(name + "@corp.example");
        return (String) page.evaluate("sessionStorage.getItem('parley.token')");
    }

    private static APIResponse changeConfig(Page page, String token) {
        return changeConfig(page, token, "pool");
    }

    private static APIResponse changeConfig(Page page, String token, String name) {
        return page.request()
                .put(
                        CONSOLE_URL + "/v1/config/orders/prod/" + name,
                        with(token)
                                .setHeader("Content-Type", "application/json")
                                .setData("20"));
    }

    private static RequestOptions with(String token) {
        return RequestOptions.create().setHeader("Authorization", "Bearer " + token);
    }

    private static ParleyProcess asAdmin(String... arguments) {
        return parley("data/cluster/admin.access", arguments);
    }

    private static ParleyProcess asPerson(String... arguments) {
        return parley("", arguments);
    }

    /** Commands bypass the proxy, as they would in an SSH session on a node's machine. */
    private static ParleyProcess parley(String accessFile, String... arguments) {
        return ParleyProcess.start(
                directory,
                Map.of(
                        "PARLEY_ENDPOINT",
                        "https://127.0.0.1:" + PORT,
                        "PARLEY_CA_FILE",
                        PKI + "/ca.pem",
                        "PARLEY_ACCESS_FILE",
                        accessFile,
                        "XDG_STATE_HOME",
                        directory.toString()),
                arguments);
    }

    private static void assertContains(String expected, String text) {
        assertTrue(text.contains(expected), text);
    }
}
