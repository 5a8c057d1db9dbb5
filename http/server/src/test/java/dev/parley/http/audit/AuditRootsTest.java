package dev.parley.http.audit;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.parley.http.audit.AuditWriter.WhenFull;
import dev.parley.store.command.AccessCommand;
import dev.parley.store.command.Submission;
import dev.parley.store.replica.SingleNode;
import dev.parley.store.storage.StateView;
import dev.parley.store.view.Access;
import dev.parley.store.view.Access.Mode;
import dev.parley.store.view.Ledgers;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class AuditRootsTest {
    private static final AuditEntry.Answered REQUEST = new AuditEntry.Answered(
            0, "ann", "", "PUT", "/v1/hooks/<id>", AuditObjects.of(), 200, 0, "", "", AuditOutcome.DONE, "");

    @Test
    void theLedgerHasWhatIsNewInTheLogAlsoWhileRightsAreEnforced(@TempDir Path directory) throws IOException {
        try (SingleNode node = SingleNode.start();
                AuditWriter log =
                        AuditWriter.open(directory, "n1", Optional.empty(), WhenFull.DROP, () -> "f", () -> 0)) {
            node.useNewestFormat();
            submit(node, new AccessCommand.PutUser("ann", List.of(Access.ROOT), ""));
            submit(node, new AccessCommand.SetMode(Mode.ENFORCE.ordinal()));
            AuditRoots roots = new AuditRoots(log, node.replica(), "n1");
            roots.tell();
            assertEquals(List.of(), told(node));

            log.add(REQUEST);
            await().until(() -> log.sync().filter(root -> root.lines() == 2).isPresent());
            roots.tell();
            roots.tell();
            assertEquals(List.of(log.sync().orElseThrow()), told(node));

            for (int i = 0; i < 100; i++) {
                log.add(REQUEST);
            }
            roots.end();
            assertEquals(102, told(node).getLast().lines());
        }
    }

    private static void submit(SingleNode node, AccessCommand command) {
        node.replica().submit(Submission.of(command), Duration.ofSeconds(10));
    }

    private static List<AuditRoot> told(SingleNode node) {
        List<AuditRoot> told = new ArrayList<>();
        try (StateView view = node.replica().view().orElseThrow()) {
            Ledgers.visit(
                    view,
                    Ledgers.AUDIT_ROOTS,
                    0,
                    view.position().revision(),
                    kept -> told.add(AuditRoot.in(kept.entry().value().utf8()).orElseThrow()));
        }
        return told;
    }
}
