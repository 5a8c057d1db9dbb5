package dev.parley.http.cli.access;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpExchange;
import dev.parley.http.cli.fixture.CommandRun;
import dev.parley.http.cli.fixture.ProtectedNode;
import dev.parley.http.cli.shared.client.AccessFile;
import dev.parley.http.cli.shared.client.Endpoint;
import dev.parley.http.cli.shared.client.TokenLookup;
import dev.parley.http.cli.shared.terminal.ExitCode;
import dev.parley.http.oidc.TestProvider;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Commands in a CI job. The provider stands in for GitHub's token service, and in some tests for a node too. */
final class PipelineCommandsTest {
    /** Scripts compare the number, so the tests do too. */
    private static final int UNDETERMINED_EXIT_CODE = 75;

    private static final String REQUEST_URL = "ACTIONS_ID_TOKEN_REQUEST_URL";

    @TempDir
    Path directory;

    private final TestProvider provider = new TestProvider();
    private final String tokenPath = "/jwt?job=" + UUID.randomUUID();
    private final List<String> tokenRequests = new CopyOnWriteArrayList<>();
    private final List<String> received = new CopyOnWriteArrayList<>();
    private final Map<String, String> environment = new HashMap<>(Map.of(
            Endpoint.VARIABLE,
            provider.url(),
            REQUEST_URL,
            provider.url() + tokenPath,
            "ACTIONS_ID_TOKEN_REQUEST_TOKEN",
            "runner-secret"));
    private final String fresh = jwt("job", 0);

    @BeforeEach
    void start() {
        provider.handle("/jwt", exchange -> {
            tokenRequests.add(exchange.getRequestURI() + " " + authorization(exchange));
            TestProvider.respond(exchange, 200, "{\"value\":\"" + fresh + "\"}");
        });
        provider.handle("/v1/access", exchange -> {
            received.add(authorization(exchange));
            TestProvider.respond(exchange, 200, "{\"mode\":\"enforce\"}");
        });
    }

    @AfterEach
    void stop() {
        provider.close();
    }

    private static String authorization(HttpExchange exchange) {
        return String.valueOf(exchange.getRequestHeaders().getFirst("Authorization"));
    }

    private String jwt(String subject, int hoursAgo) {
        return provider.sign(provider.claims(subject, System.currentTimeMillis() - hoursAgo * 3_600_000L));
    }

    private Path useFile(String content) throws IOException {
        Path file = Files.writeString(directory.resolve("jwt"), content);
        environment.put(AccessFile.VARIABLE, file.toString());
        return file;
    }

    private CommandRun run(String line) {
        return new CommandRun(Map.copyOf(environment), line, new byte[0]);
    }

    @Test
    void gitHubIsAskedOnlyIfTheJobNamesAnAudience() {
        run("access show").output();
        assertEquals(List.of(), tokenRequests);
        environment.put(TokenLookup.GITHUB_AUDIENCE, "a&b");
        run("access show").output();
        run("access show").output();
        assertEquals(List.of(tokenPath + "&audience=a%26b Bearer runner-secret"), tokenRequests);
        assertEquals(List.of("null", "Bearer " + fresh, "Bearer " + fresh), received);
    }

    @Test
    void anAccessFileIsRenewedOnlyWithTheSameIdentity() throws IOException {
        String foreign = jwt("pod", 2);
        for (String content : List.of("Authorization: Bearer parley_1_2", foreign, jwt("job", 2))) {
            useFile(content);
            run("access show").output();
        }
        assertEquals(List.of("Bearer parley_1_2", "Bearer " + foreign, "Bearer " + fresh), received);
    }

    @Test
    void theRequestGoesThroughTheRunnersProxy() {
        environment.put(TokenLookup.GITHUB_AUDIENCE, "parley");
        environment.put(REQUEST_URL, "http://tokens.invalid" + tokenPath);
        environment.put("http_proxy", provider.url());
        run("access show").output();
        assertTrue(tokenRequests.getFirst().startsWith("http://tokens.invalid/jwt"), tokenRequests::toString);
    }

    @Test
    void aJobWithoutATokenLearnsWhy() {
        environment.put(TokenLookup.GITHUB_AUDIENCE, "parley");
        provider.handle("/jwt", exchange -> TestProvider.respond(exchange, 403, "runner-secret"));
        CommandRun refused = run("config rollout watch 7");
        refused.assertFails(UNDETERMINED_EXIT_CODE, "token of GitHub Actions from 127.0.0.1: HTTP 403");
        assertFalse(refused.errors().contains("runner-secret"));
        provider.handle("/jwt", exchange -> TestProvider.respond(exchange, 200, "<html>"));
        run("access show").assertFails(ExitCode.FAILED, "contains no JWT");
        environment.remove(REQUEST_URL);
        run("access show").assertFails(ExitCode.USAGE, "id-token: write");
    }

    @Test
    void aWatchOutlastsAnOutageAndTheRewritingOfItsFile() throws IOException {
        environment.remove(REQUEST_URL);
        Path file = useFile(fresh);
        var looks = new AtomicInteger();
        provider.handle("/v1/config-rollouts/7", exchange -> {
            Files.writeString(file, "");
            switch (looks.incrementAndGet()) {
                case 1 -> TestProvider.respond(exchange, 200, "{\"state\":\"running\"}");
                case 2 -> TestProvider.respond(exchange, 502, "");
                default -> TestProvider.respond(exchange, 200, "{\"state\":\"aborted\"}");
            }
        });
        run("config rollout watch 7").assertFails(ExitCode.FAILED, "its change was reverted");
    }

    @Test
    void aStreamThatEndsWithItsTokenIsOpenedAgain() throws IOException {
        Path file = useFile("Authorization: Bearer first");
        provider.handle("/v1/elections/e/watch", exchange -> {
            Files.writeString(file, "Authorization: Bearer second");
            try (exchange) {
                exchange.sendResponseHeaders(200, 0);
                String event = "data: {\"leader\":{\"value\":\"" + authorization(exchange) + "\"}}\n\n";
                exchange.getResponseBody().write(event.getBytes(UTF_8));
            }
        });
        assertTrue(run("election observe e --count 2").output().contains("second"));
    }

    @Test
    void aRefusalIsNotMistakenForAnAnswer() throws IOException {
        try (var node = new ProtectedNode(directory)) {
            Files.writeString(directory.resolve("expired"), "Authorization: Bearer parley_1_2");
            Path files = Files.createDirectory(directory.resolve("config"));
            Files.writeString(files.resolve("orders.yml"), "pool: 1");
            node.addLimitedUser("outsider", "read key other/*");
            node.run("expired", "config rollout watch 7").assertFails(UNDETERMINED_EXIT_CODE, "goes on");
            node.run("missing", "config rollout watch 7").assertFails(UNDETERMINED_EXIT_CODE, "goes on");
            node.run("admin", "config rollout watch 7").assertFails(UNDETERMINED_EXIT_CODE, "rollout list");
            node.run("expired", "lease keep-alive 7").assertFails(UNDETERMINED_EXIT_CODE, "Could not find out");
            for (String line : List.of(
                    "access can dev write key a",
                    "doctor",
                    "locks acquire a --wait 0s",
                    "config plan " + files + " --env prod --exit-code")) {
                node.run("outsider", line).assertFails(UNDETERMINED_EXIT_CODE, "Could not find out");
            }
            node.run("outsider", "config plan " + files + " --env prod").assertFails(ExitCode.FAILED, "403");
            node.run("admin", "access can dev write key a").assertFails(ExitCode.FAILED, "may not");
        }
    }

    @Test
    void looseClaimsAreRefusedOrReportedAndTokensAreRevokedInBulk() throws IOException {
        try (var node = new ProtectedNode(directory)) {
            Path keys = Files.writeString(directory.resolve("keys"), provider.keySet());
            node.output("admin", "issuer put ci --audience parley --keys " + keys + " --url " + provider.url());
            String claims = " --issuer ci --claim repository_id=42 --claim ref=refs/heads/main";
            node.run("admin", "user put deploy" + claims).assertFails(ExitCode.OK, "stranger's pull request");
            CommandRun doctor = node.run("admin", "doctor");
            doctor.exitCode();
            assertTrue(doctor.outputSoFar().contains("The claims of deploy"), doctor::outputSoFar);
            assertFalse(node.output("admin", "user put deploy --json --claim event_name=push" + claims)
                    .contains("warning"));
            String service = "service new a --env prod --issuer ci --claim repository_id=7";
            long revision = node.server().revision();
            node.run("admin", service).assertFails(ExitCode.FAILED, "stranger");
            node.run("admin", service + " --allow all").assertFails(ExitCode.USAGE, "loose-claims");
            assertEquals(revision, node.server().revision());
            node.output("admin", service + " --allow loose-claims");
            node.output("admin", service);
            node.output("admin", "config set a/test/pool 1");
            node.output("admin", "service rename a b");
            node.output("admin", "access can a.prod read secret b/prod/password");

            node.output("dev", "token new --out " + directory.resolve("leaked"));
            String kept = AccessFile.idOf(AccessFile.headers(directory.resolve("dev")));
            node.run("lead", "token remove --user dev").assertFails(ExitCode.FAILED, "403");
            node.run("admin", "token remove --user dev --except typo").assertFails(ExitCode.FAILED, "no token typo");
            CommandRun allButOne = node.run("dev", "token remove --user dev --except " + kept);
            assertEquals("revoked 1 token of dev", allButOne.output().strip());
            assertTrue(allButOne.errors().contains("warning: dev still has 1 valid token"), allButOne::errors);
            assertEquals("revoked 1 token of dev", node.output("admin", "token remove --user dev"));
        }
    }
}
