package dev.parley.store.state;

import static dev.parley.store.state.ConfigProposalFixtures.release;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.parley.store.command.ConfigCommand;
import dev.parley.store.command.ConfigScope;
import dev.parley.store.command.EntryCodec;
import dev.parley.store.command.LogEntry;
import dev.parley.store.command.Outcome;
import dev.parley.store.command.ProtectedScope;
import dev.parley.store.command.ProtectionCommand;
import dev.parley.store.command.RolloutCommand;
import dev.parley.store.command.Submission;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.Limits;
import dev.parley.store.rollout.Audience;
import dev.parley.store.view.Rollout;
import dev.parley.store.view.Rollouts;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The paths that a roll-out stores apart from its record. */
final class RolloutPathsTest {
    private final TeamCluster cluster = new TeamCluster(EntryCodec.FORMAT_LEVEL, EntryCodec.FORMAT_LEVEL);
    private final StateScript script = cluster.script;

    private long begin(List<String> paths) {
        var proposal =
                release(paths.stream().map(ConfigProposalFixtures::delete).toArray(ConfigCommand.ConfigChange[]::new));
        var plan = ConfigProposalFixtures.plan(0, new Audience(50, List.of()));
        return ((Outcome.Proposed) cluster.done("ann", new RolloutCommand.ProposeRollout(proposal, plan))).proposal();
    }

    private static String randomPath(Random random, int segmentLength) {
        return random.ints(1 + random.nextInt(14), 0, 4)
                .mapToObj(i -> List.of("/", "a", "b", "c".repeat(segmentLength)).get(i))
                .collect(Collectors.joining());
    }

    @Test
    void theOutlineNeverContradictsThePaths() {
        var random = new Random(125);
        for (int round = 0; round < 60; round++) {
            int segmentLength = 1 + random.nextInt(70);
            List<String> paths = Stream.generate(() -> randomPath(random, segmentLength))
                    .limit(1 + random.nextInt(1 << random.nextInt(9)))
                    .distinct()
                    .toList();
            Rollout rollout = Rollouts.findLazily(script.map, begin(paths)).orElseThrow();
            assertEquals(paths.stream().map(Key::of).toList(), rollout.paths());
            for (int i = 0; i < 200; i++) {
                String whole = random.nextBoolean()
                        ? paths.get(random.nextInt(paths.size()))
                        : randomPath(random, segmentLength);
                String text = random.nextBoolean() ? whole : whole.substring(0, random.nextInt(whole.length()));
                Bytes bytes = Bytes.utf8(text);
                assertEquals(paths.contains(text), rollout.touches(new ConfigScope(false, bytes)), text);
                assertEquals(
                        paths.stream().anyMatch(path -> path.startsWith(text)),
                        rollout.touches(ConfigScope.prefix(bytes)),
                        text);
            }
        }
    }

    @Test
    void aFreezeDoesNotRewriteThePathsOfTheRolloutsThatItPauses() {
        long id = begin(IntStream.range(0, 1_000)
                .mapToObj(i -> "orders/prod/" + "p".repeat(1_000) + i)
                .toList());
        var freeze = new ProtectionCommand.Freeze(new ProtectedScope.Selection(List.of(ProtectedScope.prefix(""))), "");
        var meter = new CostMeter(script.map);

        script.applyTo(
                meter,
                new LogEntry.Batch(
                        script.writer,
                        ++script.batches,
                        script.clockMillis,
                        List.of(Submission.of(freeze).by("admin"))));

        assertEquals(
                Rollout.State.PAUSED,
                Rollouts.find(script.map, id).orElseThrow().state());
        assertFalse(CostMeter.total(meter.writes).exceeds(new CostMeter.Amount(100, 16 << 10)), meter.writes::toString);
    }

    @Test
    void thePathsGoWithAForgottenRolloutAndStayInItsHistory() {
        long first = cluster.finishedRollout("ann");
        long listed = script.revision();
        for (int i = 0; i < Limits.ROLLOUTS_KEPT_MAX; i++) {
            cluster.finishedRollout("ann");
        }
        assertEquals(Optional.empty(), Rollouts.find(script.map, first));
        assertEquals(
                Limits.ROLLOUTS_KEPT_MAX,
                script.map.count(Keyspace.CONFIG_ROLLOUT_PATHS, KeyRange.ALL, script.revision()));
        List<Key> paths = new ArrayList<>();
        Rollouts.visit(script.map, listed, rollout -> paths.addAll(rollout.paths()));
        assertEquals(List.of(Key.of("ann")), paths);
    }
}
