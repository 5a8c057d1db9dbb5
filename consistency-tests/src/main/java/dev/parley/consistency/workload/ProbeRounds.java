package dev.parley.consistency.workload;

import dev.parley.consistency.workload.PromiseProbe.Schedule;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * The order in which clients run the probes. The first round has each probe once, so that a short run reaches them all. Later rounds
 * repeat the probes of narrow windows, except in a user's cluster, where every change of the configuration stays in the history.
 *
 * @param all the probes that the run must complete, including those that wait for the end of the faults
 */
@NullMarked
record ProbeRounds(List<PromiseProbe> all, List<PromiseProbe> first, List<PromiseProbe> later) {
    static final int NARROW_TURNS = 4;

    static ProbeRounds of(List<PromiseProbe> probes, boolean isBorrowed) {
        List<PromiseProbe> all = probes.stream()
                .filter(probe -> !isBorrowed || probe.schedule() != Schedule.NARROW_AND_LASTING)
                .toList();
        List<PromiseProbe> first = all.stream()
                .filter(probe -> probe.schedule() != Schedule.AFTER_FAULTS)
                .toList();
        List<PromiseProbe> later = new ArrayList<>();
        for (int turn = 1; turn < NARROW_TURNS && !isBorrowed; turn++) {
            first.stream().filter(probe -> probe.schedule().isNarrow()).forEach(later::add);
        }
        later.addAll(first);
        return new ProbeRounds(all, first, List.copyOf(later));
    }

    /** @param turn counts from 0 */
    PromiseProbe at(long turn) {
        return turn < first.size() ? first.get((int) turn) : later.get((int) ((turn - first.size()) % later.size()));
    }
}
