package dev.parley.consistency.run;

import dev.parley.consistency.checker.Finding;
import dev.parley.consistency.checker.Validity;
import dev.parley.consistency.checker.Verdict;
import dev.parley.consistency.cluster.Machine;
import dev.parley.consistency.cluster.Polling;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;

/** Waits until all nodes are ready after all faults have ended. */
record Recovery(TestContext context) {
    /** A node that is down, or reports the same problem for so long, will not become ready by itself. */
    private static final Duration HOPELESS_AFTER = Duration.ofSeconds(20);

    /**
     * Waits until all nodes are ready, or those that are not will not become so by themselves, for 3 minutes at the most.
     *
     * @return unknown when a node is not ready then; what happens to it later has other causes
     */
    Verdict await() {
        List<Machine> missing = new ArrayList<>();
        AtomicReference<List<String>> problems = new AtomicReference<>(List.of());
        AtomicLong since = new AtomicLong(System.nanoTime());
        Polling.await(
                () -> {
                    missing.clear();
                    missing.addAll(notReady());
                    List<String> now = problems(missing);
                    if (now.contains("") || !now.equals(problems.getAndSet(now))) {
                        since.set(System.nanoTime());
                    }
                    return now.isEmpty() || System.nanoTime() - since.get() > HOPELESS_AFTER.toNanos();
                },
                TestContext.READY_WITHIN);
        return verdict(missing);
    }

    private List<Machine> notReady() {
        return context.cluster().machines().stream()
                .filter(machine -> !context.isReady(machine))
                .toList();
    }

    /** Returns the problem of each node that is not ready; an empty text for one that reports none, and may be about to become ready. */
    private List<String> problems(List<Machine> missing) {
        return missing.stream()
                .map(machine -> machine.state() == Machine.State.DOWN
                        ? machine.name() + " is down"
                        : context.status(machine).get("problem").asText())
                .toList();
    }

    private Verdict verdict(List<Machine> notReady) {
        List<Finding> missing = notReady.stream()
                .map(machine -> new Finding(
                        "not-recovered",
                        "",
                        "Node " + machine.name()
                                + (machine.state() == Machine.State.DOWN ? " exited unexpectedly" : " was not ready")
                                + " within " + TestContext.READY_WITHIN.toSeconds() + " s after all faults had ended; "
                                + context.readiness(machine) + "."))
                .toList();
        return new Verdict(missing.isEmpty() ? Validity.VALID : Validity.UNKNOWN, missing, Map.of());
    }
}
