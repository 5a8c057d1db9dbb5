package dev.parley.consistency.maintenance;

import dev.parley.consistency.checker.BystanderChecker;
import dev.parley.consistency.checker.Finding;
import dev.parley.consistency.checker.Verdict;
import dev.parley.consistency.client.MachineProbe;
import dev.parley.consistency.cluster.Machine;
import dev.parley.consistency.json.Json;
import dev.parley.consistency.run.DigestMismatchCheck;
import dev.parley.consistency.workload.ClientProcess;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Checks what an operator would see and no client feels yet: errors in the logs, the findings of {@code doctor}, and leaks. */
public final class NodeInspection {
    /** Only a sample after a full collection shows the live heap, and {@link ResourceTrend} needs one in each third of a run. */
    private static final int SAMPLES_PER_COLLECTION = ResourceTrend.SAMPLES_MIN / 3;

    /** The errors that ZooKeeper logs in a healthy cluster whose nodes restart. */
    private static final List<String> HARMLESS_ERRORS = List.of(
            // A client has given up a slow handshake.
            "Unsuccessful handshake with session",
            // A former leader has returned with an uncommitted proposal, which only a snapshot removes.
            "fall back to use snapshot");

    private final MaintenanceSite site;
    private final ResourceTrend threads = new ResourceTrend("threads", 15);
    private final ResourceTrend descriptors = new ResourceTrend("descriptors", 30);
    private final ResourceTrend heap = new ResourceTrend("old_generation_mib", 32);
    private int sampleCount;

    NodeInspection(MaintenanceSite site) {
        this.site = site;
    }

    /** Samples the one node that no pair restarts. */
    void sampleResources() {
        threads.add(countInProc("task"));
        descriptors.add(countInProc("fd"));
        if (sampleCount++ % SAMPLES_PER_COLLECTION == 0) {
            collectGarbage();
        }
        String line = FailedCall.unlessSuccess(MachineProbe.ask(site.target(), "GET", "/metrics"))
                .text()
                .lines()
                .filter(metric -> metric.matches("jvm_memory_used_bytes.*(Tenured|Old) Gen.*"))
                .findFirst()
                .orElseThrow(() -> new FailedCall("the metrics lack the old generation"));
        heap.add((long) Double.parseDouble(line.substring(line.lastIndexOf(' '))) >> 20);
    }

    private void collectGarbage() {
        Machine node = site.target();
        site.period(
                BystanderChecker.FORCED_COLLECTION,
                node.name(),
                () -> node.shell("/opt/parley/runtime/bin/jcmd 1 GC.run"));
    }

    private long countInProc(String directory) {
        return site.target().shell("ls /proc/1/" + directory).lines().count();
    }

    Verdict verdict() {
        return Stream.of(
                        doctor(),
                        Verdict.of(loggedErrors(site.nodes()), Map.of()),
                        DigestMismatchCheck.check(site.nodes(), List.of()),
                        threads.verdict(),
                        descriptors.verdict(),
                        heap.verdict())
                .reduce(Verdict.valid(), Verdict::and);
    }

    /** Warnings do not count, because {@code doctor} rightly warns of the neighbours and of the bad roll-outs. */
    private Verdict doctor() {
        try (ClientProcess doctor = site.programs().command(site.endpoints(), "doctor")) {
            boolean isContent = doctor.succeedsWithin(MaintenanceSite.TIMEOUT);
            String report = doctor.printed() + doctor.errors();
            return isContent
                    ? Verdict.valid(Map.of("doctor", Json.of(report)))
                    : Verdict.invalid(List.of(new Finding("doctor", "", "parley doctor found an error: " + report)));
        }
    }

    public static List<Finding> loggedErrors(List<Machine> nodes) {
        return nodes.stream()
                .flatMap(node -> node.searchLog("level=ERROR").stream()
                        .filter(line -> HARMLESS_ERRORS.stream().noneMatch(line::contains))
                        .limit(1)
                        .map(line -> new Finding("logged-error", "", node.name() + " logged an error: " + line)))
                .toList();
    }
}
