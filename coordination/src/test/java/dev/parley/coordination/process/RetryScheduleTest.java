package dev.parley.coordination.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.store.command.PlacementCommand;
import dev.parley.store.view.Processes.Placement;
import dev.parley.store.view.Processes.Stage;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Runs the schedule against simulated processes, one round per second. */
final class RetryScheduleTest {
    private final RetrySchedule schedule = new RetrySchedule();
    private final Map<String, Placement> troubled = new HashMap<>();
    private long revision;
    private long second;

    private void set(String name, Stage stage, int failures) {
        revision++;
        troubled.put(name, new Placement(name, "n1", 1, revision, "n1", stage, false, 0, 0, "", revision, 0, failures));
    }

    /** Returns the names that were retried or confirmed. */
    private List<String> round(Predicate<String> works) {
        Map<PlacementCommand, Placement> commands = new HashMap<>();
        troubled.forEach(
                (name, placement) -> commands.put(new PlacementCommand.ConfirmRecovery(1, name, "n1", 1), placement));
        var candidates = commands.entrySet().stream()
                .map(each -> new RetrySchedule.Candidate(each.getValue(), Optional.of(each.getKey())))
                .toList();
        List<Placement> due = schedule.due(candidates, TimeUnit.SECONDS.toNanos(second++)).stream()
                .map(commands::get)
                .toList();
        for (Placement placement : due) {
            if (placement.stage() == Stage.RUNNING) {
                troubled.remove(placement.name());
            } else if (works.test(placement.name())) {
                set(placement.name(), Stage.RUNNING, placement.failures());
            } else {
                set(placement.name(), Stage.FAILED, placement.failures() + 1);
            }
        }
        return due.stream().map(Placement::name).toList();
    }

    @Test
    void aNewFailureGetsItsGrowingDelaysWhateverElseIsBroken() {
        for (int seed = 0; seed < 5; seed++) {
            var random = new SplittableRandom(seed);
            IntStream.range(0, 50 * seed).forEach(i -> set("p" + i, Stage.FAILED, random.nextInt(1, 100)));
            String name = "new" + seed;
            set(name, Stage.FAILED, 1);
            for (int delay : List.of(1, 2, 4, 8, 16, 30, 30)) {
                int latest = seed == 0 ? delay : delay + RetrySchedule.MERGED_ROUNDS;
                int waited = 0;
                while (waited <= latest && !round(any -> false).contains(name)) {
                    waited++;
                }
                assertTrue(delay <= waited && waited <= latest, "seed " + seed + " waited " + waited);
            }
        }
    }

    @Test
    void brokenProcessesShareAFixedRateAndRecoverQuicklyTogether() {
        IntStream.range(0, 300).forEach(i -> set("p" + i, Stage.FAILED, 1));
        Set<String> tried = new HashSet<>();
        int retries = 0;
        while (second <= 300) {
            List<String> retried = round(any -> false);
            retries += retried.size();
            assertTrue(retries <= RetrySchedule.ROUND_MIN * (second + RetrySchedule.MERGED_ROUNDS));
            tried.addAll(retried);
        }
        assertEquals(300, tried.size(), "none starves");
        IntStream.range(0, 50).forEach(i -> round(any -> true));
        assertEquals(Map.of(), troubled);
    }
}
