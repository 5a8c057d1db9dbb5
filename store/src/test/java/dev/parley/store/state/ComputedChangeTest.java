package dev.parley.store.state;

import static dev.parley.store.state.ConfigProposalFixtures.put;
import static dev.parley.store.state.ConfigProposalFixtures.release;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.store.command.Command;
import dev.parley.store.command.ComputedChange;
import dev.parley.store.command.ConfigCommand;
import dev.parley.store.command.ConfigCommand.ConfigChange;
import dev.parley.store.command.ConfigScope;
import dev.parley.store.command.EntryCodec;
import dev.parley.store.command.LeaderCommand;
import dev.parley.store.command.MemberCommand;
import dev.parley.store.command.Outcome;
import dev.parley.store.command.ReservationCommand;
import dev.parley.store.config.ChangeFootprint;
import dev.parley.store.config.ChangeReservation;
import dev.parley.store.config.CommitGuard;
import dev.parley.store.data.BinaryWriter;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.SystemKeys;
import dev.parley.store.view.ClusterClock;
import dev.parley.store.view.ConfigProposal.Verdict;
import dev.parley.store.view.ConfigProposals;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The commit guards exactly what the proposer has read. n1 proposes, and the vote of n2 commits. */
final class ComputedChangeTest {
    private final StateScript script = new StateScript();

    private void startAtLevel(int level) {
        script.run(new LeaderCommand.RaiseFormatLevel(script.leadUpgraded(), level));
        script.run(new MemberCommand.RegisterMember("n2", new UUID(2, 2), "http://n2", EntryCodec.FORMAT_LEVEL));
    }

    private Command.ClientCommand checked(ConfigChange change) {
        return new ConfigCommand.ProposeChecked(release(change), Optional.empty(), Optional.empty(), script.revision());
    }

    private Command.ClientCommand compared(Command.ClientCommand command) {
        return new ComputedChange.ComparedWith(ConfigScope.prefix(Bytes.utf8("a/prod/")), script.revision(), command);
    }

    private long propose(Command command) {
        return assertInstanceOf(Outcome.Proposed.class, script.run(command)).proposal();
    }

    private Verdict vote(long proposal) {
        script.open("n2");
        script.run(new ConfigCommand.CastVote(proposal, true, ""));
        script.open(StateScript.NODE);
        return ConfigProposals.find(script.map, proposal).orElseThrow().verdict();
    }

    private void commit(ConfigChange change) {
        assertInstanceOf(Verdict.Committed.class, vote(propose(checked(change))));
    }

    /** Tries the command both as a pending proposal and as one that reaches the log after the other change. */
    private void assertOvertaken(boolean expected, Command command, Runnable other) {
        long pending = propose(command);
        other.run();
        assertEquals(expected, CommitGuard.isOvertaken(script.run(command)));
        Verdict verdict = vote(pending);
        assertTrue(
                expected
                        ? verdict instanceof Verdict.Refused(Outcome why) && CommitGuard.isOvertaken(why)
                        : verdict instanceof Verdict.Committed,
                verdict::toString);
        assertEquals(Optional.empty(), script.map.cell(SystemKeys.compared(pending)));
        assertEquals(Optional.empty(), script.map.cell(SystemKeys.newNames(pending)));
    }

    /** @param pairs groups and names in turn */
    private Command named(String path, long... pairs) {
        var names = new BinaryWriter(64);
        LongStream.of(pairs).forEach(names::i64);
        return new ComputedChange.WithNewNames(names.toBytes(), script.revision(), checked(put(path, "1")));
    }

    /** Commits as many pairs as fill a page, in groups that no test uses. */
    private void fillPage() {
        vote(propose(named("c/x", LongStream.range(1_000, 1_128).toArray())));
    }

    private void attachSchema(String prefix) {
        assertInstanceOf(
                Outcome.SchemaStored.class,
                script.run(new ConfigCommand.PutSchema(Key.of(prefix), Bytes.utf8("{}"), 0)));
    }

    private void reserve(long number) {
        script.run(new ReservationCommand.ReserveTurn(number, List.of("a"), List.of("a"), 1_000, 2_000));
    }

    private List<Long> reserved() {
        return ChangeReservation.all(script.map).stream()
                .map(reservation -> reservation.id().number())
                .toList();
    }

    @ParameterizedTest
    @CsvSource({"a/, true", "a/prod/db/pool, true", "*/prod/db, true", "a/dev/, false", "b/, false"})
    void onlyASchemaThatCanCoverTheValueOvertakesIt(String prefix, boolean overtakes) {
        startAtLevel(EntryCodec.LEVEL_OF_SERIAL_CHANGES);
        assertOvertaken(overtakes, checked(put("a/prod/DB_POOL", "1")), () -> attachSchema(prefix));
    }

    @ParameterizedTest
    @CsvSource({"2, 8, true", "2, 7, false", "3, 8, false"})
    void onlyAnotherNameInOneOfItsGroupsOvertakesANewName(long group, long name, boolean overtakes) {
        startAtLevel(EntryCodec.LEVEL_OF_INTENDED_CONFIG);
        vote(propose(named("a/earlier", 1, 9)));
        assertOvertaken(overtakes, named("a/x", 1, 7, 2, 7), () -> {
            vote(propose(named("b/x", group, name)));
            fillPage();
            fillPage();
        });
    }

    @Test
    void aNameThatWasNotCommittedOvertakesNothing() {
        startAtLevel(EntryCodec.LEVEL_OF_INTENDED_CONFIG);
        assertOvertaken(
                false,
                named("a/x", 1, 7),
                () -> script.run(new ConfigCommand.AbortProposal(propose(named("b/x", 1, 8)))));
    }

    @Test
    void onlyTheLatestNamesAreKept() {
        startAtLevel(EntryCodec.LEVEL_OF_INTENDED_CONFIG);
        Command slow = named("a/x", 1, 7);
        for (int page = 0; page < 260; page++) {
            fillPage();
        }
        List<Bytes> pages = new ArrayList<>();
        script.map.cells(SystemKeys.NAME_PAGES, (name, content) -> pages.add(name));

        assertEquals(256, pages.size());
        assertInstanceOf(Verdict.Committed.class, vote(propose(slow)));
    }

    @Test
    void theFormerLevelKeepsItsDecisionsAboutSchemas() {
        startAtLevel(EntryCodec.LEVEL_OF_SERIAL_CHANGES - 1);
        Command covered = checked(put("b/x", "1"));
        long unrelated = propose(checked(put("a/x", "1")));
        attachSchema("b/");

        assertEquals(
                new Verdict.Refused(new Outcome.Superseded("the schemas changed while the proposal was voted on")),
                vote(unrelated));
        assertInstanceOf(Verdict.Committed.class, vote(propose(covered)));
    }

    @ParameterizedTest
    @CsvSource({
        "19, M\\u00fcnchen, true",
        "20, M\\u00fcnchen, false",
        "20, \\u0024\\u005c, false",
        "20, \\u0070arley\\u002Dsealed:1:x, true"
    })
    void anEscapeCountsAsASecretOnlyIfItSpellsOne(int level, String text, boolean overtakes) {
        startAtLevel(level);
        assertOvertaken(overtakes, checked(put("a/prod/x", "1")), () -> commit(put("a/prod/y", '"' + text + '"')));
    }

    @ParameterizedTest
    @CsvSource({"a/prod/port, 2, true", "a/prod/port, , true", "a/prod/host/below, 2, true", "a/dev/port, 2, false"})
    void anyChangeInTheComparedScopeOvertakesADifference(String path, String json, boolean overtakes) {
        startAtLevel(EntryCodec.LEVEL_OF_SERIAL_CHANGES);
        commit(put("a/prod/port", "1"));
        assertOvertaken(
                overtakes,
                compared(checked(put("a/prod/host", "1"))),
                () -> commit(
                        new ConfigChange(Key.of(path), Optional.ofNullable(json).map(Bytes::utf8))));
    }

    @Test
    void aReservationOutlastsAnOvertakenAttemptAndEndsWithTheCommit() {
        startAtLevel(EntryCodec.LEVEL_OF_SERIAL_CHANGES);
        long before = script.revision();
        reserve(1);
        reserve(2);
        assertEquals(before, script.revision());

        assertOvertaken(
                true,
                new ComputedChange.UnderReservation(1, compared(checked(put("a/prod/x", "1")))),
                () -> commit(put("a/prod/y", "1")));
        long again = propose(new ComputedChange.UnderReservation(1, compared(checked(put("a/prod/x", "1")))));
        assertEquals(List.of(1L, 2L), reserved());

        vote(again);
        assertEquals(List.of(2L), reserved());
        script.run(new ComputedChange.UnderReservation(2, new ConfigCommand.KeepConfig()));
        assertEquals(Optional.empty(), script.map.cell(SystemKeys.RESERVATIONS));
    }

    @Test
    void reservationsAreBoundedInNumberAndAge() {
        startAtLevel(EntryCodec.LEVEL_OF_SERIAL_CHANGES);
        LongStream.rangeClosed(0, ChangeReservation.COUNT_MAX).forEach(this::reserve);
        assertEquals(LongStream.range(0, ChangeReservation.COUNT_MAX).boxed().toList(), reserved());

        LongStream.range(0, 5).forEach(second -> ClusterClock.tick(script.map, second * 1_000));
        assertEquals(List.of(), reserved());
    }

    @Test
    void aRestoreDropsReservationsAndComparedScopes() {
        startAtLevel(EntryCodec.LEVEL_OF_SERIAL_CHANGES);
        reserve(1);
        long pending = propose(compared(checked(put("a/prod/x", "1"))));

        RestoreCleanup.begin(script.map);

        assertEquals(List.of(), reserved());
        assertEquals(Optional.empty(), script.map.cell(SystemKeys.compared(pending)));
    }

    @Test
    void footprintsPredictExactlyWhichValuesOvertakeEachOther() {
        startAtLevel(EntryCodec.LEVEL_OF_SERIAL_CHANGES);
        commit(put("a/_schema", "{}"));
        commit(put("b/_schema", "{}"));
        List<ConfigChange> changes = Stream.of("a/prod/x", "b/prod/x", "c/prod/x", "application/prod/x", "flag")
                .flatMap(path -> Stream.of(put(path, "1"), put(path, "\"parley-sealed:1:x\"")))
                .toList();
        for (ConfigChange first : changes) {
            for (ConfigChange second : changes) {
                boolean predicted = ChangeFootprint.ofValues(script.map, List.of(first))
                        .conflictsWith(ChangeFootprint.ofValues(script.map, List.of(second)));
                assertEquals(overtakes(first, second) || overtakes(second, first), predicted, first + " and " + second);
            }
        }
    }

    private boolean overtakes(ConfigChange winner, ConfigChange loser) {
        long pending = propose(checked(loser));
        commit(winner);
        return vote(pending) instanceof Verdict.Refused;
    }
}
