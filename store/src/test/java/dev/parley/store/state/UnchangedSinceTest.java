package dev.parley.store.state;

import static dev.parley.store.state.ConfigProposalFixtures.delete;
import static dev.parley.store.state.ConfigProposalFixtures.ifUnchanged;
import static dev.parley.store.state.ConfigProposalFixtures.plan;
import static dev.parley.store.state.ConfigProposalFixtures.put;
import static dev.parley.store.state.ConfigProposalFixtures.release;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.parley.store.command.Command;
import dev.parley.store.command.ConfigCommand;
import dev.parley.store.command.ConfigCommand.ConfigChange;
import dev.parley.store.command.ConfigCommand.Propose;
import dev.parley.store.command.EntryCodec;
import dev.parley.store.command.HookCommand;
import dev.parley.store.command.LeaderCommand;
import dev.parley.store.command.MemberCommand;
import dev.parley.store.command.Outcome;
import dev.parley.store.command.RolloutCommand;
import dev.parley.store.command.Submission;
import dev.parley.store.command.UnchangedSince;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.rollout.Audience;
import dev.parley.store.rollout.RolloutPlan;
import dev.parley.store.view.ConfigProposal;
import dev.parley.store.view.ConfigProposals;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the model of the archive does not reach: the check at the commit, upgrades, restores, and the format level of the commands. */
final class UnchangedSinceTest {
    private final StateScript script = new StateScript();
    private final long epoch = script.leadUpgraded();

    private void upgrade() {
        script.run(new LeaderCommand.RaiseFormatLevel(epoch, EntryCodec.FORMAT_LEVEL));
    }

    private long propose(Command command) {
        return assertInstanceOf(Outcome.Proposed.class, script.run(command)).proposal();
    }

    private ConfigProposal.Verdict verdict(long proposal) {
        return ConfigProposals.find(script.map, proposal).orElseThrow().verdict();
    }

    @ParameterizedTest
    @CsvSource({"false", "true"})
    void ofTwoPendingProposalsTheSecondIsRefusedAtItsCommitEvenIfTheFirstOnlyDeletes(boolean staged) {
        upgrade();
        script.run(release(put("app/a", "1")));
        long since = script.revision();
        script.run(new MemberCommand.RegisterMember("n2", new UUID(2, 2), "http://n2", EntryCodec.FORMAT_LEVEL));
        long deleting = propose(ifUnchanged("app/", since, delete("app/a")));
        long putting = propose(new ConfigCommand.ProposeIfUnchanged(
                release(put("app/b", "2")),
                staged ? Optional.of(plan(0, new Audience(10, List.of()))) : Optional.empty(),
                new UnchangedSince(List.of(Bytes.utf8("other/"), Bytes.utf8("app/x"), Bytes.utf8("app/")), since)));
        assertEquals(
                staged,
                ConfigProposals.find(script.map, putting).orElseThrow().plan().isPresent());

        script.open("n2");
        script.run(new ConfigCommand.CastVote(deleting, true, ""));
        long deleted = script.revision();
        script.run(new ConfigCommand.CastVote(putting, true, ""));

        assertEquals(new ConfigProposal.Verdict.Committed(deleted), verdict(deleting));
        assertEquals(
                new ConfigProposal.Verdict.Refused(new Outcome.ConfigChanged(Key.of("app/a"), deleted)),
                verdict(putting));
    }

    @Test
    void aRevisionFromBeforeTheUpgradeIsCheckedAsLongAsItIsNotCompacted() {
        script.run(release(put("app/a", "1")));
        long since = script.revision();
        script.run(release(delete("app/a")));
        long deleted = script.revision();
        upgrade();

        assertEquals(
                new Outcome.ConfigChanged(Key.of("app/a"), deleted),
                script.run(ifUnchanged("app/", since, put("x", "1"))));
        propose(ifUnchanged("other/", since, put("x", "1")));

        script.run(new Command.Compact(script.revision()));
        assertInstanceOf(Outcome.RevisionGone.class, script.run(ifUnchanged("app/", since, put("x", "1"))));
    }

    @Test
    void aRevisionThatDoesNotExistOrWasLostInARestoreIsRefused() {
        upgrade();
        script.run(release(put("a", "1")));
        long backedUp = script.revision();
        assertEquals(new Outcome.RevisionAhead(backedUp), script.run(ifUnchanged("", backedUp + 1, put("a", "2"))));

        long restored = RestoreCleanup.begin(script.map);
        script.open(StateScript.NODE);
        script.leadUpgraded();

        assertEquals(new Outcome.RevisionGone(restored), script.run(ifUnchanged("", backedUp + 1, put("a", "2"))));
        propose(ifUnchanged("", backedUp, put("a", "2")));
    }

    @Test
    void whatFormerVersionsCannotApplyIsOfLevelSeven() {
        RolloutPlan plan = plan(0, new Audience(10, List.of()));
        assertEquals(1, changes(1_000).sinceLevel());
        assertEquals(7, changes(1_001).sinceLevel());
        assertEquals(5, new RolloutCommand.ProposeRollout(changes(1_000), plan).sinceLevel());
        assertEquals(7, new RolloutCommand.ProposeRollout(changes(1_001), plan).sinceLevel());
        assertEquals(7, ifUnchanged("", 0, put("a", "1")).sinceLevel());
        assertEquals(7, new HookCommand.PutHook("h", "config_changed", "http://127.0.0.1:1/", 0).sinceLevel());
    }

    private static Propose changes(int count) {
        return release(
                IntStream.range(0, count).mapToObj(i -> put("p/" + i, "1")).toArray(ConfigChange[]::new));
    }

    @Test
    void theBytesOfTheCommandArePinned() {
        Bytes encoded = EntryCodec.encodeSubmission(Submission.of(ifUnchanged("a/", 7, delete("a/b"))))
                .bytes();
        String proposal = "00000001" + "0003612f62" + "00" + "01" + "0000" + "0003776879" + "0000000000001388";
        assertEquals(
                "00" + "47" + proposal + "00" + "00000001" + "0002612f" + "0000000000000007",
                HexFormat.of().formatHex(encoded.toArray()));
    }
}
