package dev.parley.store.state;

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
import dev.parley.store.data.SystemKeys;
import dev.parley.store.rollout.Audience;
import dev.parley.store.view.ConfigProposal;
import dev.parley.store.view.ConfigProposals;
import dev.parley.store.view.SecretWrites;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The state machine commits a change only if the proposer's check against unsealing is still current. */
final class SecretWritesTest {
    private static final String SEALED = "\"parley-sealed:1:x\"";
    private static final Map<String, String> VALUES = Map.of(
            "plain",
            "\"text\"",
            "secret",
            SEALED,
            "escaped",
            "\"\\u0070arley-sealed:1:x\"",
            "mixed",
            "{\"user\":\"u\",\"password\":" + SEALED + "}");

    private final StateScript script = new StateScript();
    private final long epoch = script.leadUpgraded();

    private Command checked(boolean isStaged, ConfigChange change) {
        return new ConfigCommand.ProposeChecked(
                release(change),
                isStaged ? Optional.of(plan(0, new Audience(10, List.of()))) : Optional.empty(),
                Optional.empty(),
                script.revision());
    }

    private long propose(Command command) {
        return assertInstanceOf(Outcome.Proposed.class, script.run(command)).proposal();
    }

    @ParameterizedTest
    @CsvSource({
        "secret, false, a/prod/y, plain, true",
        "secret, true, a/prod/y, plain, true",
        "escaped, false, a/prod/y, plain, true",
        "mixed, false, a/prod/y, mixed, true",
        "plain, true, a/prod/y, secret, true",
        "plain, false, a/prod/y, secret, false",
        "plain, false, a/prod/y, plain, false",
        "secret, false, a/prod/y, secret, false",
        "secret, false, a/staging/y, plain, false",
        "plain, true, b/prod/y, secret, false"
    })
    void anOvertakenCheckRefusesBothALaterProposalAndAPendingOne(
            String first, boolean isStaged, String path, String second, boolean conflicts) {
        script.run(new LeaderCommand.RaiseFormatLevel(epoch, EntryCodec.LEVEL_OF_PLANS));
        script.run(new MemberCommand.RegisterMember("n2", new UUID(2, 2), "http://n2", EntryCodec.FORMAT_LEVEL));
        ConfigChange change = put(path, VALUES.get(second));
        Command overtaken = checked(false, change);
        long winner = propose(checked(isStaged, put("a/prod/x", VALUES.get(first))));
        long pending = propose(overtaken);
        script.open("n2");
        script.run(new ConfigCommand.CastVote(winner, true, ""));

        assertEquals(conflicts, script.run(overtaken).equals(SecretWrites.CHECK_OUTDATED));
        assertEquals(conflicts, script.run(release(change)).equals(SecretWrites.CHECK_OUTDATED));
        script.run(new ConfigCommand.CastVote(pending, true, ""));
        assertEquals(
                conflicts
                        ? new ConfigProposal.Verdict.Refused(SecretWrites.CHECK_OUTDATED)
                        : new ConfigProposal.Verdict.Committed(script.revision()),
                ConfigProposals.find(script.map, pending).orElseThrow().verdict());
        propose(checked(false, change));
    }

    @Test
    void theFormerLevelRecordsAndRefusesNothing() {
        script.run(new LeaderCommand.RaiseFormatLevel(epoch, EntryCodec.LEVEL_OF_TARGETS));
        propose(checked(true, put("a/prod/staged", "1")));
        propose(release(put("a/prod/x", SEALED)));
        propose(release(put("a/prod/x", "1")));
        assertEquals(Optional.empty(), script.map.cell(SystemKeys.secretWrite("a/prod/")));
    }
}
