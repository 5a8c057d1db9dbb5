package dev.parley.http.cli.doctor;

import dev.parley.http.cli.shared.terminal.ShellWords;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/** Describes conflicts between histories, with the commands that save one side's writes and keep the other side. */
public final class HistoryCheck {

    private static final String SEPARATE_CLUSTERS =
            "these may be separate clusters with the same id and secret; if so, only"
                    + " correct zookeeper.embedded.peers on the node that lists the other cluster";

    private HistoryCheck() {}

    /** @param status the answer of {@code /v1/status} */
    public static List<Diagnosis> of(JsonNode status) {
        // Nodes that left this node's history at the same revision are described together.
        Map<Long, List<JsonNode>> byFork = new TreeMap<>();
        for (JsonNode conflict : status.path("history_conflicts")) {
            byFork.computeIfAbsent(conflict.path("common_revision").asLong(0), revision -> new ArrayList<>())
                    .add(conflict);
        }
        List<Diagnosis> findings = new ArrayList<>();
        byFork.forEach((common, conflicts) -> findings.add(describe(
                common,
                Side.of(List.of(conflicts.getFirst().path("local"))),
                Side.of(conflicts.stream()
                        .map(conflict -> conflict.path("remote"))
                        .toList()))));
        String problem = status.path("problem").asString("");
        if (problem.startsWith("history-conflict")) {
            findings.addFirst(Diagnosis.error(
                    status.path("node").asString("") + " is not serving requests: " + problem,
                    findings.isEmpty()
                            ? "no node with the conflicting history is responding; if you have discarded"
                                    + " that history, restart this node, and otherwise start those nodes and run"
                                    + " parley doctor again"
                            : ""));
        }
        return findings;
    }

    /** The nodes that hold one history. The other fields describe the most advanced of those nodes. */
    private record Side(String nodes, String node, String url, String directory, long revision, boolean active) {

        static Side of(List<JsonNode> nodes) {
            JsonNode best = Collections.max(
                    nodes,
                    Comparator.comparing((JsonNode node) -> node.path("active").asBoolean(false))
                            .thenComparingLong(node -> node.path("revision").asLong(0)));
            return new Side(
                    nodes.stream().map(node -> node.path("node").asString("")).collect(Collectors.joining(", ")),
                    best.path("node").asString(""),
                    best.path("url").asString(""),
                    shellWord(best.path("directory").asString("")),
                    best.path("revision").asLong(0),
                    best.path("active").asBoolean(false));
        }

        String holdings(long common) {
            return "the history of " + nodes + (active ? " (active)" : " (not serving)")
                    + (revision > common
                            ? " alone has revisions " + (common + 1) + " to " + revision
                            : " has no later revision");
        }
    }

    private static Diagnosis describe(long common, Side local, Side remote) {
        boolean remoteFirst = remote.active() && !local.active();
        Side first = remoteFirst ? remote : local;
        Side second = remoteFirst ? local : remote;
        List<String> steps = new ArrayList<>(common == 0 ? List.of(SEPARATE_CLUSTERS) : List.of());
        steps.addAll(steps(common, first, second));
        steps.addAll(steps(common, second, first));
        return new Diagnosis(
                Diagnosis.Level.ERROR,
                "two histories conflict after revision " + common + ": " + first.holdings(common) + ", and "
                        + second.holdings(common),
                steps);
    }

    private static List<String> steps(long common, Side kept, Side dropped) {
        String extract =
                "  on " + dropped.node() + ": parley extract " + dropped.directory() + " --changed-after " + common;
        List<String> lines = new ArrayList<>();
        lines.add("to keep the history of " + kept.nodes() + ", stop "
                + (kept.active() ? "every node with the other history" : "all nodes") + ", and run");
        lines.add(extract + " > dropped-keys.jsonl");
        lines.add(extract + " --config > dropped-config.json");
        lines.add("  on " + dropped.node() + ": mv " + dropped.directory() + " " + dropped.directory() + ".dropped");
        if (!kept.active()) {
            lines.add("  on " + kept.node() + ": parley recover --new-log --data " + kept.directory());
        }
        lines.add("  then start "
                + (kept.active() ? "the stopped nodes" : kept.node() + " without --join, and the other nodes")
                + " with empty directories, and with --join " + kept.url()
                + " unless they have a list of peers or an external ZooKeeper");
        return lines;
    }

    private static String shellWord(String path) {
        return path.isEmpty() ? "<data directory>" : ShellWords.quote(path);
    }
}
