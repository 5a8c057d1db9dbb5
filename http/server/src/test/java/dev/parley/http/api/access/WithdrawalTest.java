package dev.parley.http.api.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.http.server.HttpReply;
import dev.parley.http.server.ProcessNode;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** What the withdrawal of a credential, of all roles or of a user says about the things that still work. */
@Tag("slow")
final class WithdrawalTest {
    private static final String USER = "/v1/access/users/pat";
    private static final String TOKENS = "parley user release pat tokens";
    private static final String PROCESSES = "(pat-beat). To end it, run: parley user release pat processes";
    private static final String HOOKS = "(pat-hook). To end it, run: parley user release pat hooks";
    private static final String LEASES = "parley user release pat leases";
    private static final String PASSWORD = "The password of pat still works";

    private ProcessNode node;
    private EnforcedServer enforced;
    private String pat;

    @BeforeEach
    void start(@TempDir Path output) throws Exception {
        node = new ProcessNode(output);
        enforced = new EnforcedServer(node.server());
        pat = enforced.user("pat", "write key *", "write process *", "manage hook *", "read cluster");
    }

    @AfterEach
    void stop() {
        node.close();
    }

    private void startEverything() {
        for (String request : List.of(
                "PUT /v1/processes/pat-beat {'kind':'heartbeat','arguments':{'key':'beat'}}",
                "PUT /v1/hooks/pat-hook {'event':'digest_differs','url':'http://127.0.0.1:9/'}",
                "PUT /v1/kv/held?ttl=1h x")) {
            HttpReply reply = enforced.send(request.replace('\'', '"'), pat);
            assertEquals(2, reply.status() / 100, reply::body);
        }
    }

    private JsonNode change(String body) {
        return enforced.done("PUT " + USER + " " + body.replace('\'', '"'));
    }

    private HttpReply delete(String path, String caller) {
        HttpReply reply = enforced.server().delete(path, caller, "Prefer: return=representation");
        assertEquals(200, reply.status(), reply::body);
        return reply;
    }

    private static void assertWarnings(JsonNode response, String... parts) {
        JsonNode warnings = response.path("warnings");
        assertEquals(parts.length, warnings.size(), response::toString);
        for (int i = 0; i < parts.length; i++) {
            assertTrue(warnings.get(i).asString("").contains(parts[i]), response::toString);
        }
    }

    @Test
    void aNewPasswordListsWhatWasStartedWithTheOldOne() {
        startEverything();
        assertWarnings(change("{'password':'first'}"));
        assertWarnings(change("{'roles':['pat','root']}"));

        assertWarnings(change("{'password':'second'}"), TOKENS, PROCESSES, HOOKS, LEASES);
        assertEquals(200, enforced.send("GET /v1/access", pat).status());

        for (String kind : List.of("tokens", "processes", "hooks", "leases")) {
            enforced.done("DELETE " + USER + "/holdings?kind=" + kind);
        }
        assertWarnings(change("{'password':'third'}"));
    }

    @Test
    void revokedTokensLeaveTheOtherCredentials() {
        change("{'password':'first'}");
        String id = enforced.done("POST /v1/access/tokens {\"user\":\"pat\"}")
                .path("id")
                .asString();

        assertWarnings(delete("/v1/access/tokens/" + id, pat).json(), "pat still has 1 valid token", PASSWORD);

        HttpReply all = delete("/v1/access/tokens?user=pat", enforced.root());
        assertWarnings(all.json(), PASSWORD);
        assertEquals("1", all.header("Parley-Deleted").orElseThrow());
        assertEquals(
                204,
                enforced.send("DELETE /v1/access/tokens?user=pat", enforced.root())
                        .status());
    }

    @Test
    void theClaimsOfAWorkloadAndItsTokensOutlastEachOther() {
        enforced.done("""
                PUT /v1/access/issuers/k8s {"url":"https://id.example","audience":"parley","keys":{"keys":[{"kty":"EC","crv":"P-256",
                "kid":"k1","x":"G46AFL8ACXA7SSSsM10iMKz2AYIjKw_U5AhARc9HkIg","y":"7qMToATjMkplD2tnIdxVucqqgSGvogoltwAZqBot3q4"}]}}""");
        assertWarnings(change("{'issuer':'k8s','claims':{'sub':'shop:pat'}}"));

        assertWarnings(
                delete("/v1/access/tokens?user=pat", enforced.root()).json(), "parley user put pat pat --no-issuer");

        enforced.token("pat", enforced.root());
        assertWarnings(change("{'issuer':''}"), TOKENS);
    }

    @Test
    void processesAndLeasesOutlastAllRolesAndTheUser() {
        startEverything();

        assertWarnings(change("{'roles':[]}"), PROCESSES, LEASES);
        assertWarnings(delete(USER, enforced.root()).json(), PROCESSES + " --deleted", LEASES + " --deleted");
    }

    @Test
    void aCallerLearnsOnlyWhatItMayRead() {
        startEverything();
        change("{'roles':[]}");
        String reader = enforced.user("reader", "manage access pat", "read access pat");
        String manager = enforced.user("manager", "manage access pat");

        String counted = delete("/v1/access/tokens?user=pat", reader).body();
        assertTrue(counted.contains("pat still has 1 job or program"), counted);
        assertFalse(counted.contains("pat-beat") || counted.contains("pat-hook"), counted);
        assertWarnings(delete(USER, manager).json(), "You may not see");
    }
}
