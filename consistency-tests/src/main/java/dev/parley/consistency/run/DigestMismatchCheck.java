package dev.parley.consistency.run;

import dev.parley.consistency.checker.Finding;
import dev.parley.consistency.checker.Verdict;
import dev.parley.consistency.cluster.Machine;
import java.util.List;

/**
 * Fails a run in which the data of an embedded ZooKeeper server differed from its leader's while the server was serving. Clients may never
 * read the data that differs, so only the node's log shows it.
 */
public final class DigestMismatchCheck {
    private static final String MESSAGE = "ZooKeeper digest mismatch while serving";

    private DigestMismatchCheck() {}

    public static Verdict check(List<Machine> nodes, List<String> faults) {
        // This fault forks ZooKeeper's history on purpose, so a mismatch is the correct diagnosis.
        if (faults.contains("old-copy")) {
            return Verdict.valid();
        }
        List<Finding> findings = nodes.stream()
                .flatMap(node -> node.searchLog(MESSAGE).stream()
                        .limit(1)
                        .map(line -> new Finding("digest-mismatch", "", "Node " + node.name() + " logged: " + line)))
                .toList();
        return findings.isEmpty() ? Verdict.valid() : Verdict.invalid(findings);
    }
}
