package dev.parley.http.api.access;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.util.Base64;
import org.bouncycastle.crypto.generators.OpenBSDBCrypt;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** Creating, changing and deleting a user gives nobody more than was asked for. */
@Tag("slow")
final class UserLifecycleTest {
    private final EnforcedServer enforced = new EnforcedServer();

    @AfterEach
    void close() {
        enforced.close();
    }

    private int status(String request, String header) {
        return enforced.send(request, header).status();
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
    }

    private int logIn(String user, String password) {
        return status("GET /v1/access", "Authorization: Basic " + base64(user + ":" + password));
    }

    @Test
    void aNewUserInheritsNothingFromADeletedNamesake() {
        String former =
                enforced.user("bob", "write key old/*", "write group workers", "manage hook old", "read cluster");
        String lease = enforced.send("PUT /v1/kv/old/x?ttl=1h 1", former)
                .json()
                .path("lease")
                .asString();
        assertEquals(201, status("PUT /v1/groups/workers/members/one", former));
        assertEquals(201, status("PUT /v1/hooks/old {\"event\":\"*\",\"url\":\"http://127.0.0.1:9/\"}", former));
        enforced.done("PUT /v1/access/users/bob {\"password\":\"changed\"}");
        assertEquals(200, status("PUT /v1/groups/workers/members/one", former), "a changed user is still the same");

        enforced.done("DELETE /v1/access/users/bob");
        String namesake = enforced.user("bob", "write key new/*", "write group workers", "read cluster");

        assertEquals(403, status("DELETE /v1/leases/" + lease, namesake));
        assertEquals(403, status("POST /v1/leases/" + lease + ":keepalive", namesake));
        assertEquals(403, status("DELETE /v1/groups/workers/members/one", namesake));
        assertEquals(403, status("DELETE /v1/hooks/old", namesake));
        JsonNode hook = enforced.done("GET /v1/hooks/old");
        assertEquals("bob (deleted)", hook.path("user").asString());
        assertFalse(hook.path("silent").asString().isEmpty());
        enforced.done("DELETE /v1/leases/" + lease);
    }

    @Test
    void aNewPasswordKeepsTheRoles() {
        enforced.user("bob", "read key *");
        enforced.done("PUT /v1/access/users/bob {\"password\":\"second\"}");
        assertEquals(
                "[\"bob\"]",
                enforced.done("GET /v1/access/users/bob").path("roles").toString());
        assertEquals(200, logIn("bob", "second"));

        enforced.done("PUT /v1/access/users/bob {\"roles\":[]}");
        assertEquals(0, enforced.done("GET /v1/access/users/bob").path("roles").size());
    }

    @Test
    void anEmptyPasswordLetsNobodyIn() {
        assertEquals(400, status("PUT /v1/access/users/bob {\"roles\":[],\"password\":\"\"}", enforced.root()));

        enforced.done("POST /v3/auth/user/add {\"name\":\"bob\"}");
        assertFalse(
                enforced.done("GET /v1/access/users/bob").path("has_password").asBoolean());
        assertEquals(400, status("POST /v3/auth/user/changepw {\"name\":\"bob\"}", enforced.root()));

        // Earlier releases stored such hashes.
        String hash = base64(OpenBSDBCrypt.generate(new char[0], new byte[16], 4));
        enforced.done("POST /v3/auth/user/changepw {\"name\":\"bob\",\"hashedPassword\":\"" + hash + "\"}");
        assertEquals(401, logIn("bob", ""));
        assertEquals(401, logIn("bob", "\0"));
    }

    @Test
    void aUserMayBeNamedByAnEmailAddress() {
        enforced.done("PUT /v1/access/users/ann%40example.org {\"roles\":[\"root\"],\"password\":\"word\"}");
        assertEquals(200, logIn("ann@example.org", "word"));
        String token = enforced.token("ann@example.org", enforced.root());
        assertEquals(201, status("PUT /v1/kv/a 1", token));
        assertEquals(200, status("GET /v1/access/users/ann@example.org", token));
        enforced.done("DELETE /v1/access/users/ann@example.org");

        enforced.done("POST /v3/auth/user/add {\"name\":\"ann+ops@example.org\",\"password\":\"word\"}");
        enforced.done("DELETE /v1/access/users/ann+ops@example.org");
        assertEquals(400, status("PUT /v1/access/users/@operator {\"roles\":[]}", enforced.root()));
    }
}
