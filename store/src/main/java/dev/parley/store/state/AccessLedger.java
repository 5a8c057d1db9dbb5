package dev.parley.store.state;

import dev.parley.store.access.Permission;
import dev.parley.store.command.AccessCommand;
import dev.parley.store.command.LedgerCommand;
import dev.parley.store.command.Submission;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.RevisionRecord.Change;
import dev.parley.store.view.Access.Family;
import dev.parley.store.view.Access.Mode;
import dev.parley.store.view.ClusterState;
import dev.parley.store.view.Ledgers;
import java.time.Instant;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Writes each change of rights into the ledger {@link Ledgers#AUDIT}, in the revision that makes it: neither is there without the other.
 * Passwords and secrets of tokens are left out, and so are their hashes.
 */
final class AccessLedger {
    /** Members that read this level have the ledger. Before all do, nobody writes it, because states would differ. */
    private static final int SINCE_LEVEL = 5;

    private static final int VALUE_CHARS_MAX = 64 << 10;

    private AccessLedger() {}

    /** Whether somebody who is no node wants to write a ledger of the nodes. */
    static boolean isForged(BatchContext run, Submission submission) {
        return submission.command() instanceof LedgerCommand command
                && Ledgers.isOfNodes(
                        switch (command) {
                            case LedgerCommand.AppendEntry append -> append.ledger();
                            case LedgerCommand.LoadEntries load -> load.ledger();
                        })
                && !submission.user().equals(Submission.OPERATOR)
                && ClusterState.formatLevel(run.map()) >= SINCE_LEVEL;
    }

    /** Empty when the node that proposed the change did not say where it comes from: it did so before all members had the ledger. */
    static Optional<Change> append(BatchContext run, Submission submission) {
        if (submission.origin().isEmpty() || !(submission.command().unconditional() instanceof AccessCommand command)) {
            return Optional.empty();
        }
        String value = describe(command);
        var entry = new LedgerCommand.AppendEntry(
                Ledgers.AUDIT,
                about(command),
                Bytes.utf8(value.length() > VALUE_CHARS_MAX ? value.substring(0, VALUE_CHARS_MAX) + "…" : value),
                submission.origin(),
                Optional.empty());
        return Optional.of(LedgerHandler.appendWithin(run, submission.author(), entry));
    }

    private static Key about(AccessCommand command) {
        return switch (command) {
            case AccessCommand.PutRole put -> Family.ROLE.keyOf(put.name());
            case AccessCommand.DeleteRole delete -> Family.ROLE.keyOf(delete.name());
            case AccessCommand.PutUser put -> Family.USER.keyOf(put.name());
            case AccessCommand.DeleteUser delete -> Family.USER.keyOf(delete.name());
            case AccessCommand.PutToken put -> Family.TOKEN.keyOf(put.id());
            case AccessCommand.DeleteToken delete -> Family.TOKEN.keyOf(delete.id());
            case AccessCommand.SetMode set -> Key.of("mode");
        };
    }

    private static String describe(AccessCommand command) {
        return switch (command) {
            case AccessCommand.PutRole put ->
                "permissions: "
                        + put.permissions().all().stream()
                                .map(Permission::toString)
                                .collect(Collectors.joining(", "));
            case AccessCommand.PutUser put ->
                (put.keepsRoles() ? "same roles" : "roles: " + String.join(", ", put.roles()))
                        + (put.passwordHash().equals(AccessCommand.PutUser.SAME_PASSWORD)
                                ? ""
                                : put.passwordHash().isEmpty() ? "; no password" : "; new password");
            case AccessCommand.PutToken put ->
                "user: " + put.user()
                        + (put.expiresAtMillis() == 0 ? "" : "; until " + Instant.ofEpochMilli(put.expiresAtMillis()));
            case AccessCommand.SetMode set -> Mode.values()[set.mode()].name().toLowerCase(Locale.ROOT);
            case AccessCommand.DeleteRole delete -> "deleted";
            case AccessCommand.DeleteUser delete -> "deleted";
            case AccessCommand.DeleteToken delete -> "deleted";
        };
    }
}
