package dev.parley.http.cli.doctor;

import com.fasterxml.jackson.databind.JsonNode;

/** Explains why a node is not ready. The most specific cause comes first, because a broken node may have lost its quorum as well. */
final class ReadinessCheck {

    private static final String RECOVER = "stop all nodes and run parley recover --new-log on the most advanced one";

    private ReadinessCheck() {}

    static Diagnosis explain(String node, JsonNode ready, JsonNode status) {
        String problem = status.path("problem").asText();
        if (!problem.isEmpty()) {
            return Diagnosis.error(node + " serves nothing: " + problem, remedyFor(problem));
        }
        if (status.has("rebuild")) {
            return rebuild(node, status.path("rebuild"));
        }
        String zookeeper = status.path("zookeeper").path("state").asText();
        String waitingFor = status.path("waiting_for").asText();
        if (!zookeeper.equals("connected")) {
            return Diagnosis.error(
                    node + " has no quorum: " + (waitingFor.isEmpty() ? "its ZooKeeper is " + zookeeper : waitingFor),
                    "start the other nodes, or see whether they reach each other's ZooKeeper ports; if a majority is lost"
                            + " for good, " + RECOVER);
        }
        if (!waitingFor.isEmpty()) {
            return Diagnosis.error(
                    node + " cannot join its cluster: " + waitingFor,
                    "correct that, and the node continues by itself; if ZooKeeper has lost its data, " + RECOVER);
        }
        return Diagnosis.error(
                node + " is not ready: " + ready.path("detail").asText("no reason is given"),
                "its log says more; docs/operating/recovery.md has a section for each reason");
    }

    private static Diagnosis rebuild(String node, JsonNode rebuild) {
        String why = rebuild.path("why").asText();
        if (rebuild.path("state").asText().equals("waiting")) {
            return Diagnosis.error(
                    node + " needs the tables of another node, and none offers them: " + why,
                    "start a node that has the data; if there is none, restore a backup into an empty directory: parley restore");
        }
        return Diagnosis.error(
                node + " is copying the tables of " + rebuild.path("from").asText() + ": " + why,
                "wait; the node continues by itself");
    }

    private static String remedyFor(String problem) {
        return switch (problem) {
            case "log-behind-replica" ->
                "ZooKeeper lacks the log of this node's tables. If the other nodes serve, start this one with an empty"
                        + " directory. Otherwise check zookeeper.connect, bring ZooKeeper's data back, or " + RECOVER;
            case "entry-of-newer-format" -> "start the version of Parley that the other nodes run";
            case "no-access" -> "ZooKeeper knows this cluster by another secret; give that one with --secret-file";
            case "entry-damaged", "segment-missing", "bad-root", "bad-name" ->
                "the log in ZooKeeper is damaged. If the other nodes serve, start this one with an empty directory."
                        + " Otherwise " + RECOVER;
            default -> "keep its data and its log file, start it again, and report the fault if it comes back";
        };
    }
}
