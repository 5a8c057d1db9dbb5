package dev.parley.store.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.store.command.Command;
import dev.parley.store.command.EntryCodec;
import dev.parley.store.command.LeaderCommand;
import dev.parley.store.command.LedgerCommand.LoadEntries;
import dev.parley.store.command.LogEntry;
import dev.parley.store.command.Outcome;
import dev.parley.store.command.PlacementCommand;
import dev.parley.store.command.PlacementCommand.ReportInstance.Report;
import dev.parley.store.command.Submission;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.LedgerEntry;
import dev.parley.store.data.Limits;
import dev.parley.store.rollout.Census;
import dev.parley.store.rollout.Target;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Unusual commands that would halt every node if they could not be decoded or applied. {@link DeterminismTest} searches for more of them. */
final class OddCommandsTest {
    private final StateScript script = new StateScript();
    private final long epoch = script.leadAtNewestLevel();

    @Test
    void noInstanceIsOnANodeWhoseNameIsTooLong() {
        for (String node : List.of("€".repeat(400), "x".repeat(Key.SIZE_BYTES_MAX), "x".repeat(0xFFFF))) {
            for (Command command : aboutInstanceOn(node)) {
                var once = new Submission.Idempotency("key" + script.index, Bytes.EMPTY);
                assertInstanceOf(
                        Outcome.Superseded.class,
                        script.run(new Submission(command, "", Optional.of(once), List.of())));
            }
        }
        assertEquals(0, script.revision());
    }

    /** The outcome can be remembered, so it must stay as version 1.5 stored it. */
    @Test
    void theRefusalQuotesEveryNameThatFitsIntoAKey() {
        String node = "x".repeat(Key.SIZE_BYTES_MAX - "p/job/".length());
        for (Command command : aboutInstanceOn(node)) {
            assertEquals(
                    new Outcome.Superseded("process job is not on node " + node + " with token 1"),
                    script.run(command));
        }
    }

    private List<Command> aboutInstanceOn(String node) {
        var next = new PlacementCommand.PlaceInstance(epoch, "job", 1, StateScript.NODE, 1, "");
        return List.of(
                new PlacementCommand.ForgetInstance(epoch, "job", node, 1),
                new PlacementCommand.WithdrawInstance(epoch, "job", node, 1),
                new PlacementCommand.ConfirmRecovery(epoch, "job", node, 1),
                new PlacementCommand.RetryInstance(node, 1, next),
                new PlacementCommand.ReportInstance("job", node, 1, new Report.Running(0)));
    }

    @Test
    void aLoadOfLedgerEntriesThatNoNodeCouldDecodeCannotBeMade() {
        assertThrows(IllegalArgumentException.class, () -> loadOfFifthEntry(4));
        assertThrows(IllegalArgumentException.class, () -> loadOfFifthEntry(Limits.STAMP_MAX + 1));
        assertEquals(new Outcome.LedgerMoved("l", 0), script.run(loadOfFifthEntry(5)));
        assertEquals(new Outcome.LedgerMoved("l", 0), script.run(loadOfFifthEntry(Limits.STAMP_MAX)));
    }

    @Test
    void theLargestGroupOfACensusCanBeDecoded() {
        List<String> clients = IntStream.range(0, Limits.ROLLOUT_CLIENTS_MAX)
                .mapToObj("%0128d"::formatted)
                .toList();
        var sample =
                clients.stream().map(client -> new Census.Candidate(client, 1)).toList();
        var group = new Census.Group(Target.PATHS, List.of(), clients.size(), true, sample, "", clients);
        var record = new LeaderCommand.RecordCensus(epoch, 1, new Census(List.of(group), true, 0, ""), 0);
        LogEntry entry = new LogEntry.Batch(1, 1, 0, List.of(Submission.of(record)));

        assertTrue(EntryCodec.decode(EntryCodec.encode(entry)).equals(new EntryCodec.Decoded.Entry(entry)));
    }

    private static LoadEntries loadOfFifthEntry(long stamp) {
        return new LoadEntries("l", 4, List.of(new LedgerEntry(5, stamp, 0, "", Key.of("k"), "", Bytes.EMPTY)));
    }
}
