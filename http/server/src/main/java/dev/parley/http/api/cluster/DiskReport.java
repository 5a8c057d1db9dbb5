package dev.parley.http.api.cluster;

import dev.parley.http.message.JsonWriter;
import dev.parley.http.message.Problem;
import dev.parley.http.message.ProblemType;
import dev.parley.store.storage.DiskShortage;

/** A disk that is nearly full or has stalled, as clients are told of it. */
public final class DiskReport {
    private DiskReport() {}

    /** Says how much space is free, required, and taken by history. @param problem of {@link ProblemType#DISK_FULL} */
    public static Problem explained(Problem problem, NodeFacts facts) {
        return facts.diskShortage()
                .map(shortage -> Problem.of(ProblemType.DISK_FULL, problem.detail() + " " + shortage.text() + ".")
                        .with(json -> write(json, shortage)))
                .orElse(problem);
    }

    /** A node that has stepped aside has no quorum although the cluster may have one. @param problem of {@link ProblemType#NO_QUORUM} */
    public static Problem withStall(Problem problem, NodeFacts facts) {
        return facts.isDiskStalled()
                ? problem.withDetail(
                        "This node's disk has stalled, so the node cannot reach ZooKeeper. Use another node.")
                : problem;
    }

    /** Writes the member {@code disk}. */
    static void write(JsonWriter json, DiskShortage shortage) {
        json.name("disk").object();
        json.name("directory").text(shortage.directory());
        json.name("free_bytes").number(shortage.freeBytes());
        json.name("reserve_bytes").number(shortage.reserveBytes());
        if (shortage.rewriteBytes() > 0) {
            json.name("rewrite_bytes").number(shortage.rewriteBytes());
        }
        shortage.garbage().ifPresent(garbage -> {
            json.name("history_bytes").number(garbage.historyBytes());
            json.name("compacted_bytes").number(garbage.compactedBytes());
            json.name("needed_bytes").number(garbage.neededBytes());
        });
        json.end();
    }
}
