package dev.parley.http.api.access;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

/** A pull request checks its changes with a token that can only read. */
class DryRunRightsTest {
    private static String release(String query, String path, String rest) {
        return "POST /v1/config-releases" + query + " {\"changes\":[{\"path\":\"" + path + "\",\"value\":1}]" + rest
                + "}";
    }

    @Test
    void aDryRunAndAConditionNeedTheRightToReadAndAReleaseTheRightToWrite() {
        try (EnforcedServer enforced = new EnforcedServer()) {
            String reader = enforced.user("reader", "read config app/*");
            assertEquals(
                    200,
                    enforced.send(release("?dry_run=true", "app/a", ""), reader).status());
            assertEquals(
                    403,
                    enforced.send(release("?dry_run=true", "other/a", ""), reader)
                            .status());
            assertEquals(
                    403,
                    enforced.send(release("?dry_run=false", "app/a", ""), reader)
                            .status());

            String writer = enforced.user("writer", "read config app/*", "write config *");
            String since = "\"],\"since\":" + enforced.server().revision() + "}";
            assertEquals(
                    403,
                    enforced.send(release("", "app/a", ",\"unchanged\":{\"prefixes\":[\"other/" + since), writer)
                            .status());
            assertEquals(
                    200,
                    enforced.send(release("", "app/a", ",\"unchanged\":{\"prefixes\":[\"app/" + since), writer)
                            .status());
        }
    }
}
