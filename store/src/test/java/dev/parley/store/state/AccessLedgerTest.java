package dev.parley.store.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.store.access.PermissionText;
import dev.parley.store.access.Permissions;
import dev.parley.store.command.AccessCommand;
import dev.parley.store.command.Command;
import dev.parley.store.command.EntryCodec;
import dev.parley.store.command.LedgerCommand;
import dev.parley.store.command.LogEntry;
import dev.parley.store.command.Outcome;
import dev.parley.store.command.Submission;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.SystemKeys;
import dev.parley.store.view.Access;
import dev.parley.store.view.Access.Mode;
import dev.parley.store.view.Ledgers;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class AccessLedgerTest {
    private static final String ORIGIN = "{\"address\":\"10.0.0.7\"}";

    private final StateScript script = new StateScript();

    private Outcome as(String user, Command command) {
        return script.run(Submission.of(command).by(user).from(ORIGIN));
    }

    private List<Ledgers.Kept> entries() {
        List<Ledgers.Kept> entries = new ArrayList<>();
        Ledgers.visit(script.map, Ledgers.AUDIT, 0, script.revision(), entries::add);
        return entries;
    }

    @Test
    void onlyTheFirstInitializationOfAccessControlHasAnEffect() {
        as(Submission.OPERATOR, new AccessCommand.Initialize("admin", "t1", Bytes.utf8("hash")));
        assertEquals(Mode.ENFORCE, Access.state(script.map).mode());
        assertTrue(Access.rights(script.map, "admin", script.revision()).isUnlimited());
        as("admin", new AccessCommand.DeleteToken("t1"));

        as(Submission.OPERATOR, new AccessCommand.Initialize("admin", "t1", Bytes.utf8("hash")));

        assertEquals(Optional.empty(), Access.token(script.map, "t1", script.revision()));
        assertEquals(
                List.of("roles: root; token t1; mode: enforce", "deleted"),
                entries().stream().map(kept -> kept.entry().value().utf8()).toList());
    }

    @Test
    void eachChangeOfRightsIsInTheLedgerWithoutASecret() {
        as(
                "ann",
                new AccessCommand.PutRole(
                        "app",
                        new Permissions(List.of(
                                PermissionText.parse("read key orders/*").orElseThrow()))));
        Outcome stored = as("ann", new AccessCommand.PutUser("orders", List.of("app"), "$2a$hash"));
        as("ann", new AccessCommand.PutToken("t1", "orders", Bytes.utf8("hash"), 1_000));
        as("ann", new AccessCommand.DeleteToken("t1"));

        assertEquals(
                List.of(
                        "role/app permissions: read key orders/*",
                        "user/orders roles: app; new password",
                        "token/t1 user: orders; until 1970-01-01T00:00:01Z",
                        "token/t1 deleted"),
                entries().stream()
                        .map(kept ->
                                kept.entry().key() + " " + kept.entry().value().utf8())
                        .toList());
        Ledgers.Kept user = entries().get(1);
        assertEquals("ann", user.entry().author());
        assertEquals(ORIGIN, user.entry().metadata());
        assertEquals(assertInstanceOf(Outcome.AccessStored.class, stored).revision(), user.revision());
    }

    @Test
    void aChangeThatIsRefusedOrComesFromAnOlderNodeIsNotInIt() {
        assertInstanceOf(Outcome.AccessUnknown.class, as("ann", new AccessCommand.DeleteUser("nobody")));
        Submission change = Submission.of(new AccessCommand.PutUser("ann", List.of(Access.ROOT), ""))
                .from(ORIGIN);
        script.run(StateScript.asWrittenAt(change, 4));
        assertEquals(List.of(), entries());
        assertTrue(Access.user(script.map, "ann", script.revision()).isPresent());
    }

    @Test
    void onlyNodesWriteTheLedgersOfNodesOnceRightsAreEnforced() {
        SystemKeys.putNumber(script.map, SystemKeys.FORMAT_LEVEL, 5);
        as("", new AccessCommand.PutUser("ann", List.of(Access.ROOT), ""));
        as("ann", new AccessCommand.SetMode(Mode.ENFORCE.ordinal()));
        var forged =
                new LedgerCommand.AppendEntry(Ledgers.AUDIT, Key.of("mode"), Bytes.utf8("off"), "", Optional.empty());
        assertInstanceOf(Outcome.Denied.class, as("ann", forged));
        assertInstanceOf(Outcome.EntryAppended.class, as(Submission.OPERATOR, forged));
    }

    @Test
    void aCommentSurvivesTheLogOnlyFromItsFormatLevel() {
        Submission change = Submission.of(new AccessCommand.PutUser("bob", List.of(Access.ROOT), ""))
                .withComment("on call")
                .by("ann")
                .from(ORIGIN);
        for (int level : List.of(EntryCodec.LEVEL_OF_PLANS - 1, EntryCodec.LEVEL_OF_PLANS)) {
            Submission fitted = StateScript.asWrittenAt(change, level);
            var batch = new LogEntry.Batch(1, 1, 0, List.of(fitted));
            assertTrue(EntryCodec.encodeSubmission(fitted).level() <= level);
            assertEquals(new EntryCodec.Decoded.Entry(batch), EntryCodec.decode(EntryCodec.encode(batch)));
            script.run(fitted);
        }
        assertEquals(
                List.of("roles: root; no password", "roles: root; no password; comment: on call"),
                entries().stream().map(kept -> kept.entry().value().utf8()).toList());
    }
}
