package dev.parley.http.audit;

import dev.parley.store.command.LedgerCommand;
import dev.parley.store.command.Submission;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.replica.Replica;
import dev.parley.store.replica.Replica.Result;
import dev.parley.store.turns.Mutex;
import dev.parley.store.view.Ledgers;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells the cluster what the files of this node hold. Whoever changes them later would have to change the ledger on a majority of the nodes,
 * too.
 */
public final class AuditRoots {
    private static final Logger LOG = LoggerFactory.getLogger(AuditRoots.class);

    /** Each root takes a revision, so a test that compares revisions postpones the roots with this property. */
    private static final Duration EVERY = Duration.ofSeconds(Long.getLong("parley.audit-roots.seconds", 10));

    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    private final Mutex lock = new Mutex();
    private final AuditWriter log;
    private final Replica replica;
    private final String node;
    private Optional<AuditRoot> told = Optional.empty();

    public AuditRoots(AuditWriter log, Replica replica, String node) {
        this.log = log;
        this.replica = replica;
        this.node = node;
    }

    /** Returns when the node stops. @param pause false when it does */
    public void run(Predicate<Duration> pause) {
        while (pause.test(EVERY)) {
            tell();
        }
    }

    /** Tells what is left when the node stops and nobody asks it for anything more. */
    public void end() {
        log.flush();
        tell();
    }

    /** Tells what is new since the last time. What the cluster does not take now is part of the next root. */
    void tell() {
        lock.run(() -> {
            try {
                Optional<AuditRoot> root = log.sync();
                if (root.isPresent() && !root.equals(told)) {
                    var entry = new LedgerCommand.AppendEntry(
                            Ledgers.AUDIT_ROOTS,
                            Key.of(node),
                            Bytes.wrap(root.get().toBytes()),
                            "",
                            Optional.empty());
                    Submission submission = Submission.of(entry).by(Submission.OPERATOR);
                    if (replica.submit(submission, TIMEOUT) instanceof Result.Decided) {
                        told = root;
                    }
                }
            } catch (IOException | UncheckedIOException failure) {
                LOG.atWarn().setCause(failure).log("Could not flush the audit log to disk.");
            }
        });
    }
}
