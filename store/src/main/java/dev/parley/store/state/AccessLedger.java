package dev.parley.store.state;

import dev.parley.store.access.IssuerSettings;
import dev.parley.store.access.Permission;
import dev.parley.store.access.UserBinding;
import dev.parley.store.command.AccessCommand;
import dev.parley.store.command.EntryCodec;
import dev.parley.store.command.IssuerCommand;
import dev.parley.store.command.LedgerCommand;
import dev.parley.store.command.Submission;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.RevisionRecord.Change;
import dev.parley.store.view.Access;
import dev.parley.store.view.Access.Family;
import dev.parley.store.view.Access.Mode;
import dev.parley.store.view.ClusterState;
import dev.parley.store.view.Ledgers;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Writes each change of rights into the ledger {@link Ledgers#AUDIT}, in the revision that makes it: neither is there without the other.
 * Passwords and secrets of tokens are left out, and so are their hashes.
 */
final class AccessLedger {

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
                && ClusterState.formatLevel(run.map()) >= EntryCodec.LEVEL_OF_ACCESS_LEDGER;
    }

    /** Empty when the node that proposed the change did not say where it comes from: it did so before all members had the ledger. */
    static Optional<Change> append(BatchContext run, Submission submission) {
        if (submission.origin().isEmpty() || !(submission.command().unconditional() instanceof AccessCommand command)) {
            return Optional.empty();
        }
        String change = describe(command);
        String value = change.length() > VALUE_CHARS_MAX ? change.substring(0, VALUE_CHARS_MAX) + "…" : change;
        var entry = new LedgerCommand.AppendEntry(
                Ledgers.AUDIT,
                about(run, command),
                Bytes.utf8(submission.comment().isEmpty() ? value : value + "; comment: " + submission.comment()),
                submission.origin(),
                Optional.empty());
        return Optional.of(LedgerHandler.appendWithin(run, submission.author(), entry));
    }

    private static Key about(BatchContext run, AccessCommand command) {
        return switch (command) {
            case AccessCommand.PutRole put -> Family.ROLE.keyOf(put.name());
            case AccessCommand.DeleteRole delete -> Family.ROLE.keyOf(delete.name());
            case AccessCommand.PutUser put -> Family.USER.keyOf(put.name());
            case AccessCommand.DeleteUser delete -> Family.USER.keyOf(delete.name());
            case AccessCommand.PutToken put -> Family.TOKEN.keyOf(put.id());
            case AccessCommand.DeleteToken delete -> Family.TOKEN.keyOf(delete.id());
            case AccessCommand.DeleteTokens delete -> Family.USER.keyOf(delete.user());
            case AccessCommand.SetMode set -> Key.of("mode");
            case AccessCommand.Initialize initial -> Family.USER.keyOf(initial.user());
            case AccessCommand.PutBoundUser put -> Family.USER.keyOf(put.name());
            case IssuerCommand.SignIn signIn ->
                Family.USER.keyOf(IssuerHandler.knownName(run, signIn).orElse(signIn.user()));
            case IssuerCommand change -> Family.ISSUER.keyOf(change.issuer());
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
            case AccessCommand.Initialize initial ->
                "roles: " + Access.ROOT + "; token " + initial.tokenId() + "; mode: enforce";
            case AccessCommand.DeleteRole delete -> "deleted";
            case AccessCommand.DeleteUser delete -> "deleted";
            case AccessCommand.DeleteToken delete -> "deleted";
            case AccessCommand.DeleteTokens delete ->
                "revoked all tokens" + (delete.except().isEmpty() ? "" : " except " + delete.except());
            case AccessCommand.PutBoundUser put ->
                describe(put.user())
                        + (put.binding() instanceof UserBinding.Workload workload
                                ? "; issuer: " + workload.issuer() + "; claims: " + workload.claims()
                                : "; no issuer");
            case IssuerCommand.PutIssuer put -> describeIssuer(put);
            case IssuerCommand.DeleteIssuer delete -> "deleted";
            case IssuerCommand.StoreKeys fetched ->
                "fetched keys: " + fetched.keys().utf8();
            case IssuerCommand.SignIn signIn ->
                "signed in through " + signIn.issuer() + " as " + signIn.subject() + "; roles: "
                        + String.join(", ", signIn.roles()) + "; token " + signIn.tokenId() + " until "
                        + Instant.ofEpochMilli(signIn.expiresAtMillis());
        };
    }

    private static String describeIssuer(IssuerCommand.PutIssuer put) {
        IssuerSettings settings = put.settings();
        Map<String, String> fields = new LinkedHashMap<>();
        fields.put("url", settings.url());
        fields.put("audience", settings.audience());
        fields.put(
                "groups",
                settings.groups().stream()
                        .map(mapping -> mapping.group() + "=" + mapping.role())
                        .collect(Collectors.joining(", ")));
        fields.put("groups claim", settings.signsInPeople() ? settings.groupsClaim() : "");
        fields.put("name claim", settings.nameClaim());
        fields.put("scopes", String.join(", ", settings.scopes()));
        fields.put("console url", settings.consoleUrl());
        if (!put.keepsClientSecret()) {
            fields.put("client secret", settings.clientSecret().isEmpty() ? "none" : "new");
        }
        fields.put("keys", put.keys().utf8());
        fields.put("ca", settings.caPem());
        return fields.entrySet().stream()
                .filter(field -> !field.getValue().isEmpty())
                .map(field -> field.getKey() + ": " + field.getValue())
                .collect(Collectors.joining("; "));
    }
}
