package dev.parley.consistency.junit;

import dev.parley.consistency.checker.Finding;
import dev.parley.consistency.checker.Validity;
import dev.parley.consistency.checker.Verdict;
import dev.parley.consistency.cluster.Cluster;
import dev.parley.consistency.run.RunFiles;
import dev.parley.consistency.run.RunOutcome;
import java.nio.file.Path;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Collectors;

/** The seed, the report and the assertion of a run inside a test. */
final class JUnitRuns {
    private static final String SEED_PROPERTY = "parley.seed";
    private static final int FINDINGS_SHOWN = 5;

    private JUnitRuns() {}

    static long seed() {
        String given = System.getProperty(SEED_PROPERTY);
        return given == null ? ThreadLocalRandom.current().nextLong(1_000_000) : Long.parseLong(given);
    }

    /** Writes the files of a run to a new directory, and returns the report. */
    static Path writeReport(RunOutcome outcome, Cluster cluster) {
        Path directory = Path.of("target", "consistency", outcome.plan().name() + "-" + UUID.randomUUID())
                .toAbsolutePath();
        RunFiles.write(
                directory,
                outcome,
                "mvn test -D" + SEED_PROPERTY + "=" + outcome.plan().seed());
        RunFiles.logs(directory, cluster);
        return directory.resolve("report.html");
    }

    static void assertValid(RunOutcome outcome, String report) {
        Verdict verdict = outcome.verdict();
        if (verdict.answer() != Validity.VALID) {
            String findings = verdict.findings().stream()
                    .limit(FINDINGS_SHOWN)
                    .map(Finding::sentence)
                    .collect(Collectors.joining("\n"));
            throw new AssertionError("the verdict is " + verdict.answer() + " for the workload "
                    + outcome.plan().name() + ": " + findings + "\nReport: " + report);
        }
    }
}
