package dev.parley.consistency.workload;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.parley.consistency.workload.PromiseProbe.Schedule;
import java.util.Collections;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class ProbeRoundsTest {

    private static List<PromiseProbe> turns(ProbeRounds rounds, int count) {
        return LongStream.range(0, count).mapToObj(rounds::at).toList();
    }

    @Test
    void narrowProbesAreRepeatedOnceEveryProbeHasRun() {
        ProbeRounds rounds = ProbeRounds.of(ProbeWorkload.ALL, false);
        List<PromiseProbe> first = turns(rounds, rounds.first().size());
        List<PromiseProbe> both = turns(rounds, first.size() + rounds.later().size());

        assertEquals(ProbeWorkload.ALL, rounds.all());
        for (PromiseProbe probe : ProbeWorkload.ALL) {
            int once = probe.schedule() == Schedule.AFTER_FAULTS ? 0 : 1;
            int later = probe.schedule().isNarrow() ? ProbeRounds.NARROW_TURNS : once;
            assertEquals(once, Collections.frequency(first, probe), probe.name());
            assertEquals(once + later, Collections.frequency(both, probe), probe.name());
        }
    }

    @Test
    void aUsersClusterGetsNoRepetitionsAndNoRollOuts() {
        ProbeRounds rounds = ProbeRounds.of(ProbeWorkload.ALL, true);
        List<PromiseProbe> turns = turns(rounds, 3 * rounds.first().size());

        turns.forEach(probe -> assertEquals(3, Collections.frequency(turns, probe), probe.name()));
        for (String lasting : List.of("stage-end", "applied-puts", "racing-config-retry")) {
            assertFalse(rounds.all().stream().anyMatch(probe -> probe.name().equals(lasting)), lasting);
        }
    }
}
