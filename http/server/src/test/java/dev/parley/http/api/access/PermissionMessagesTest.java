package dev.parley.http.api.access;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** A refusal names the user, the action, and a permission that an administrator can grant as written. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class PermissionMessagesTest {
    private final EnforcedServer enforced = new EnforcedServer();
    private final String token = enforced.user(
            "dev", "read config application/*", "write config orders/*", "write key jobs/a/*", "manage access *");

    @AfterAll
    void stop() {
        enforced.close();
    }

    private void assertRefused(String request, String missing, String detail) {
        var problem = enforced.send(request, token).json();
        assertEquals(detail, problem.path("detail").asString());
        assertEquals(missing, problem.path("missing").asString());
    }

    @Test
    void anEntrySuggestsItsLayer() {
        assertRefused(
                "PUT /v1/config/billing/prod/db/pool 1",
                "write config billing/prod/db/pool",
                "User dev may not write billing/prod/db/pool. The request needs the permission"
                        + " \"write config billing/prod/db/pool\", or \"write config billing/prod/*\" for the whole layer.");
    }

    @Test
    void aPartlyReadablePrefixIsNamedWhole() {
        assertRefused(
                "GET /v1/config?prefix=",
                "read config [,application/)",
                "User dev may not read all configuration entries. The request needs the permission \"read config *\".");
    }

    @Test
    void aDeniedCommandNamesTheUserAndThePrefixAroundTheGap() {
        assertRefused(
                "POST /v1/txn {\"success\":[{\"delete\":{\"prefix\":\"jobs/\"}}]}",
                "write key [jobs/,jobs/a/)",
                "User dev may not write some of the requested keys."
                        + " The request needs a permission that covers them all, such as \"write key jobs/*\".");
    }

    @Test
    void aRequiredRoleIsNotCalledAPermission() {
        assertRefused(
                "PUT /v1/access/users/other {\"roles\":[\"root\"]}",
                "have the role root",
                "User dev may not make this change. The caller must have the role root.");
    }
}
