package dev.parley.consistency.run;

import dev.parley.consistency.checker.Finding;
import dev.parley.consistency.checker.Verdict;
import dev.parley.consistency.history.History;
import java.time.Duration;

/**
 * What a run showed.
 *
 * @param cluster how the cluster was run, in a few words
 * @param guarantee what the checker verified
 * @param history what clients saw and which faults happened
 * @param took the whole run, with healing and check
 */
public record RunOutcome(Plan plan, String cluster, String guarantee, History history, Verdict verdict, Duration took) {

    /** Returns the first finding as a sentence; empty when there is none. */
    public String remark() {
        return verdict.findings().stream().findFirst().map(Finding::sentence).orElse("");
    }
}
