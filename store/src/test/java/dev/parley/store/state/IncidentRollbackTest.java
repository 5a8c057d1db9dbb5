package dev.parley.store.state;

import static dev.parley.store.state.ConfigProposalFixtures.delete;
import static dev.parley.store.state.ConfigProposalFixtures.put;
import static dev.parley.store.state.ConfigProposalFixtures.release;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.parley.store.access.PermissionText;
import dev.parley.store.access.Permissions;
import dev.parley.store.command.AccessCommand;
import dev.parley.store.command.Command;
import dev.parley.store.command.ConfigCommand;
import dev.parley.store.command.ConfigCommand.ConfigChange;
import dev.parley.store.command.EntryCodec;
import dev.parley.store.command.LeaderCommand;
import dev.parley.store.command.MemberCommand;
import dev.parley.store.command.Outcome;
import dev.parley.store.command.ProtectedScope;
import dev.parley.store.command.ProtectionCommand;
import dev.parley.store.command.Submission;
import dev.parley.store.view.Access;
import dev.parley.store.view.ConfigProposal;
import dev.parley.store.view.ConfigProposals;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The state machine checks the incident permission when a rollback is proposed, and again when it commits. */
final class IncidentRollbackTest {
    private static final ProtectedScope.Selection PROD =
            new ProtectedScope.Selection(List.of(ProtectedScope.profile("prod")));

    private final StateScript script = new StateScript();

    @BeforeEach
    void start() {
        script.run(new LeaderCommand.RaiseFormatLevel(script.leadUpgraded(), EntryCodec.LEVEL_OF_PLANS));
        admin(role("write config *", "write incident *"));
        admin(new AccessCommand.PutUser("ann", List.of("root"), ""));
        admin(new AccessCommand.PutUser("lea", List.of("leads"), ""));
        admin(new AccessCommand.SetMode(Access.Mode.ENFORCE.ordinal()));
        admin(release(put("orders/prod/a", "1"), put("orders/prod/b", "1")));
        admin(new ProtectionCommand.Freeze(PROD, ""));
        script.run(new MemberCommand.RegisterMember("n2", new UUID(2, 2), "http://n2", EntryCodec.FORMAT_LEVEL));
    }

    private static Command role(String... permissions) {
        return new AccessCommand.PutRole(
                "leads",
                new Permissions(Stream.of(permissions)
                        .map(text -> PermissionText.parse(text).orElseThrow())
                        .toList()));
    }

    private void admin(Command command) {
        assertInstanceOf(Outcome.Done.class, script.run(Submission.of(command).by(Submission.OPERATOR)));
    }

    private Outcome rollBack(String user, ConfigChange... changes) {
        var release = new ConfigCommand.ProposeChecked(
                release(changes), Optional.empty(), Optional.empty(), script.revision());
        return script.run(
                Submission.of(new ConfigCommand.ProposeRollback(release, 1)).by(user));
    }

    private ConfigProposal.Verdict vote(Outcome proposed) {
        long id = assertInstanceOf(Outcome.Proposed.class, proposed).proposal();
        script.open("n2");
        script.run(new ConfigCommand.CastVote(id, true, ""));
        return ConfigProposals.find(script.map, id).orElseThrow().verdict();
    }

    private static void assertFrozen(ConfigProposal.Verdict verdict) {
        assertInstanceOf(
                Outcome.Frozen.class,
                assertInstanceOf(ConfigProposal.Verdict.Refused.class, verdict).why());
    }

    @Test
    void onlyAnExplicitPermissionCounts() {
        for (String user : List.of("ann", Submission.OPERATOR)) {
            assertInstanceOf(Outcome.Frozen.class, rollBack(user, put("orders/prod/a", "0")));
        }
        admin(new AccessCommand.PutUser("ann", List.of("root", "leads"), ""));
        assertInstanceOf(ConfigProposal.Verdict.Committed.class, vote(rollBack("ann", put("orders/prod/a", "0"))));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void thePermissionMustLastUntilTheCommit(boolean endsEnforcement) {
        Outcome pending = rollBack("lea", put("orders/prod/a", "0"));
        admin(endsEnforcement ? new AccessCommand.SetMode(Access.Mode.OBSERVE.ordinal()) : role("write config *"));
        assertFrozen(vote(pending));
    }

    @Test
    void twoRollbacksCannotEmptyALayerTogether() {
        Outcome first = rollBack("lea", delete("orders/prod/a"));
        Outcome second = rollBack("lea", delete("orders/prod/b"));
        assertInstanceOf(ConfigProposal.Verdict.Committed.class, vote(first));
        assertFrozen(vote(second));
        assertInstanceOf(Outcome.Proposed.class, rollBack("lea", delete("orders/prod/b"), put("orders/prod/a", "1")));
    }

    @Test
    void theNewPermissionsWaitForTheUpgrade() {
        for (String permission : List.of("write incident *", "write incident@prod *", "write schema *")) {
            assertEquals(EntryCodec.LEVEL_OF_PLANS, role(permission).sinceLevel());
        }
    }
}
