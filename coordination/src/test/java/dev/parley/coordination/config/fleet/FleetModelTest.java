package dev.parley.coordination.config.fleet;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.store.Tier;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Random fleets on the real state machine and the real selection of values. The properties {@code fleet.first} and {@code fleet.seeds}
 * choose other seeds, as in {@code .ci/test FleetModelTest -Dfleet.seeds=100000}.
 */
@Tag("slow")
@Tag("shift-5")
final class FleetModelTest {
    private static final int FIRST = Integer.getInteger("fleet.first", 0);
    private static final int SEEDS = Integer.getInteger("fleet.seeds", Tier.seeds(2_400));

    @Test
    @Timeout(value = 1, unit = TimeUnit.HOURS)
    void aBadValueStopsAtACanaryAndAGoodOneFinishes() {
        Map<String, Integer> outcomes = new TreeMap<>();
        List<String> faults = new ArrayList<>();
        for (int seed = FIRST; seed < FIRST + SEEDS; seed++) {
            var fleet = new RandomFleet(seed);
            try {
                fleet.run(new FleetJudge(seed, fleet, outcomes));
            } catch (AssertionError fault) {
                faults.add(fault.getMessage());
            }
        }
        System.out.println("outcomes of the roll-outs: " + outcomes);
        assertTrue(
                faults.isEmpty(),
                () -> faults.size() + " fleets failed:\n"
                        + String.join("\n\n", faults.subList(0, Math.min(5, faults.size()))));
        for (String outcome : List.of("good FINISHED", "good PAUSED", "bad STOPPED", "bad PAUSED")) {
            assertTrue(
                    outcomes.getOrDefault(outcome, 0) >= SEEDS / 100, () -> "too few are " + outcome + ": " + outcomes);
        }
    }
}
