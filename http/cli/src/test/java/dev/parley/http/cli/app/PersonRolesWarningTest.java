package dev.parley.http.cli.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.http.cli.fixture.CommandRun;
import dev.parley.http.cli.fixture.ProtectedNode;
import dev.parley.http.cli.shared.terminal.ExitCode;
import dev.parley.http.oidc.TestProvider;
import dev.parley.store.command.IssuerCommand;
import dev.parley.store.command.Submission;
import dev.parley.store.data.Bytes;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class PersonRolesWarningTest {
    private static final String WARNING = "next sign-in";

    @Test
    void aChangeThatTheNextSignInWouldUndoMustBeAllowed(@TempDir Path directory) throws IOException {
        try (var provider = new TestProvider();
                var node = new ProtectedNode(directory)) {
            node.output("admin", "config set shop/test/pool 1");
            node.output("admin", "service new shop --out " + directory.resolve("shop"));
            node.output(
                    "admin", "issuer put corp --url " + provider.url() + " --audience parley --group team=app-shop");
            assertFalse(warningsOf(node, "service rename shop store --plan").contains(WARNING));

            var signIn = new IssuerCommand.SignIn(
                    "corp", "1", "ann", List.of("app-shop"), "t1", Bytes.EMPTY, Long.MAX_VALUE);
            node.server()
                    .node()
                    .replica()
                    .submit(Submission.of(signIn).by(Submission.OPERATOR), Duration.ofSeconds(30));

            assertTrue(warningsOf(node, "service rename shop store --plan").contains(WARNING));

            node.run("admin", "user put ann app-shop developers").assertFails(ExitCode.FAILED, WARNING);
            node.run("admin", "user put ann").assertFails(ExitCode.FAILED, "--allow temporary-roles");
            node.output("admin", "user put ann app-shop developers --allow temporary-roles");
            node.output("admin", "user put ann app-shop"); // no group has the role developers
            node.output("admin", "service rename shop store --keep");
        }
    }

    private static String warningsOf(ProtectedNode node, String line) {
        CommandRun run = node.run("admin", line);
        assertEquals(0, run.exitCode(), run::errors);
        return run.errors();
    }
}
