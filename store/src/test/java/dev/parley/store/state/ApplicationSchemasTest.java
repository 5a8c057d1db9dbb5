package dev.parley.store.state;

import static dev.parley.store.state.ConfigProposalFixtures.delete;
import static dev.parley.store.state.ConfigProposalFixtures.plan;
import static dev.parley.store.state.ConfigProposalFixtures.put;
import static dev.parley.store.state.ConfigProposalFixtures.release;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.parley.store.command.Command;
import dev.parley.store.command.ConfigCommand;
import dev.parley.store.command.ConfigCommand.ConfigChange;
import dev.parley.store.command.EntryCodec;
import dev.parley.store.command.LeaderCommand;
import dev.parley.store.command.MemberCommand;
import dev.parley.store.command.Outcome;
import dev.parley.store.rollout.Audience;
import dev.parley.store.view.ApplicationSchemas;
import dev.parley.store.view.ConfigProposal;
import dev.parley.store.view.ConfigProposals;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The state machine commits a change of an application with a schema only if the proposer's check is still current. */
final class ApplicationSchemasTest {
    private final StateScript script = new StateScript();
    private final long epoch = script.leadUpgraded();

    private void upgradeAndAddSchemas() {
        script.run(new LeaderCommand.RaiseFormatLevel(epoch, EntryCodec.FORMAT_LEVEL));
        propose(checked(put("a/_schema", "{}"), put("b/_schema", "{}")));
    }

    private Command checked(ConfigChange... changes) {
        return new ConfigCommand.ProposeChecked(
                release(changes), Optional.empty(), Optional.empty(), script.revision());
    }

    private long propose(Command command) {
        return assertInstanceOf(Outcome.Proposed.class, script.run(command)).proposal();
    }

    @ParameterizedTest
    @CsvSource({
        "a/_base/x, a/prod/y, true",
        "application/prod/x, a/prod/y, true",
        "a/prod/x, application/_base/y, true",
        "application/_base/x, application/prod/y, true",
        "c/_schema, c/prod/y, true",
        "c/prod/x, c/_schema, true",
        "a/prod/x, b/prod/y, false",
        "c/prod/x, c/prod/y, false",
        "c/prod/x, application/prod/y, false"
    })
    void aChangeOfACheckedLayerRefusesBothALaterProposalAndAPendingOne(String first, String second, boolean conflict) {
        upgradeAndAddSchemas();
        script.run(new MemberCommand.RegisterMember("n2", new UUID(2, 2), "http://n2", EntryCodec.FORMAT_LEVEL));
        Command overtaken = checked(put(second, "{}"));
        long winner = propose(checked(put(first, "{}")));
        long pending = propose(overtaken);
        script.open("n2");
        script.run(new ConfigCommand.CastVote(winner, true, ""));

        assertEquals(conflict, script.run(overtaken).equals(ApplicationSchemas.CHECK_OUTDATED));
        script.run(new ConfigCommand.CastVote(pending, true, ""));
        assertEquals(
                conflict
                        ? new ConfigProposal.Verdict.Refused(ApplicationSchemas.CHECK_OUTDATED)
                        : new ConfigProposal.Verdict.Committed(script.revision()),
                ConfigProposals.find(script.map, pending).orElseThrow().verdict());
    }

    @Test
    void theStartOfARolloutOutdatesACheck() {
        upgradeAndAddSchemas();
        Command overtaken = checked(put("a/prod/y", "1"));
        propose(new ConfigCommand.ProposeChecked(
                release(put("a/prod/x", "1")),
                Optional.of(plan(0, new Audience(10, List.of()))),
                Optional.empty(),
                script.revision()));
        assertEquals(ApplicationSchemas.CHECK_OUTDATED, script.run(overtaken));
    }

    @Test
    void aProposalWithoutACheckIsRefusedOnlyWhileASchemaApplies() {
        propose(release(put("old/_schema", "3")));
        upgradeAndAddSchemas();
        propose(release(put("old/prod/x", "1")));
        for (String path : List.of("a/prod/x", "application/prod/x", "new/_schema")) {
            assertEquals(ApplicationSchemas.CHECK_OUTDATED, script.run(release(put(path, "1"))), path);
        }
        propose(checked(delete("a/_schema")));
        propose(release(put("a/prod/x", "1")));
    }
}
