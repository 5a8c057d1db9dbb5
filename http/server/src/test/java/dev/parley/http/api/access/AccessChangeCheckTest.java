package dev.parley.http.api.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.http.oidc.TestProvider;
import dev.parley.http.server.HttpReply;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class AccessChangeCheckTest {
    private static final String USER = "PUT /v1/access/users/ci";
    private static final String ALLOWED = USER + "?allow=loose-claims";
    private static final String LOOSE = "'issuer':'ci','claims':{'repository_id':'7'}";
    private static final String STRICT =
            "'issuer':'ci','claims':{'repository_id':'7','ref':'refs/heads/main','event_name':'push'}";

    private final EnforcedServer enforced = new EnforcedServer();

    @BeforeEach
    void start() {
        accepted(issuer("https://ci.example"));
        enforced.role("reader", "read config *");
        enforced.role("secrets", "read secret@prod *");
        enforced.role("writer", "write key a/*");
    }

    @AfterEach
    void stop() {
        enforced.close();
    }

    private static String issuer(String url) {
        return "PUT /v1/access/issuers/ci {'url':'" + url + "','audience':'parley','keys':{'keys':["
                + TestProvider.newKey().toPublicJWK() + "]}}";
    }

    private void accepted(String request) {
        enforced.done(request.replace('\'', '"'));
    }

    private HttpReply send(String request, String caller) {
        return enforced.send(request.replace('\'', '"'), caller);
    }

    private void refused(String request) {
        long revision = enforced.server().revision();
        HttpReply reply = send(request, enforced.root());
        assertEquals(4, reply.status() / 100, request);
        assertTrue(reply.body().contains("also match") && reply.body().contains("allow=loose-claims"), reply::body);
        assertEquals(revision, enforced.server().revision());
    }

    @Test
    void looseClaimsMayOnlyRead() {
        refused(USER + " {'roles':['secrets']," + LOOSE + "}");
        refused(USER + " {'roles':['writer']," + LOOSE + "}");
        refused(USER + " {'roles':['root']," + LOOSE + "}");

        accepted(USER + " {'roles':['reader']," + LOOSE + "}");
        accepted(USER + " {'roles':['root']," + STRICT + "}");
        refused(USER + " {" + LOOSE + "}");
    }

    @Test
    void noLaterChangeGivesThemMore() {
        accepted(USER + " {'roles':['reader']," + LOOSE + "}");

        refused(USER + " {'roles':['reader','secrets']}");
        refused("PUT /v1/access/roles/reader {'permissions':['read secret *']}");
        refused("POST /v3/auth/user/grant {'user':'ci','role':'writer'}");
        refused("POST /v3/auth/role/grant {'name':'reader','perm':{'permType':'WRITE','key':'YQ=='}}");

        accepted("POST /v3/auth/role/grant {'name':'reader','perm':{'permType':'READ','key':'YQ=='}}");
        accepted("PUT /v1/access/roles/writer {'permissions':['write key *']}");
        accepted("PUT /v1/access/roles/reader?allow=loose-claims {'permissions':['read secret *']}");
    }

    @Test
    void anIssuersNewUrlCanMakeClaimsLoose() {
        accepted(USER + " {'roles':['writer'],'issuer':'ci','claims':{'ref':'refs/heads/main'}}");

        refused(issuer("https://token.actions.githubusercontent.com"));
        accepted(issuer("https://other.example"));
    }

    @Test
    void aStoredUserCanBeSavedAgainAndNarrowedButNotWidened() {
        accepted(ALLOWED + " {'roles':['writer','secrets']," + LOOSE + "}");

        accepted(USER + " {'roles':['writer','secrets']," + LOOSE + "}");
        accepted(USER + " {'roles':['writer','reader']}");
        accepted(USER + " {'issuer':'ci','claims':{'repository_id':'7','event_name':'push'}}");
        accepted("PUT /v1/access/roles/writer {'permissions':['write key a/b/*']}");
        accepted(issuer("https://ci.example"));

        refused("PUT /v1/access/roles/writer {'permissions':['write key a/*']}");
        refused(USER + " {'issuer':'ci','claims':{'repository_id':'8','event_name':'push'}}");
        refused(USER + "?allow=temporary-roles {" + LOOSE + "}");
        assertEquals(400, send(USER + "?allow=all {}", enforced.root()).status());
    }

    @Test
    void aRefusalNamesNoUserThatTheCallerMayNotRead() {
        accepted("PUT /v1/access/users/hidden {'roles':['reader']," + LOOSE + "}");
        String manager = enforced.user("manager", "manage access reader", "read config *", "write key *");

        HttpReply reply = send("PUT /v1/access/roles/reader {'permissions':['write key a']}", manager);

        assertEquals(409, reply.status());
        assertFalse(reply.body().contains("hidden"), reply::body);
    }
}
