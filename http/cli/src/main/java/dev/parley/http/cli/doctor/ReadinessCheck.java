package dev.parley.http.cli.doctor;

import dev.parley.store.log.ReplicaFault;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Explains why a node is not ready. The most specific cause comes first, because a broken node may have lost its quorum as well. */
final class ReadinessCheck {

    private static final String RECOVER = "stop all nodes and run parley recover --new-log on the most up-to-date one";
    private static final String REJOIN =
            "If the other nodes are serving, move this node's data directory aside, and start the node"
                    + " with its peers or with --join.";

    private ReadinessCheck() {}

    static Diagnosis explain(
            String node, JsonNode ready, JsonNode status, boolean majorityIsRunning, PeerEvidence evidence) {
        boolean mayRiskData = evidence == PeerEvidence.NONE;
        String problem = status.path("problem").asString("");
        if (!problem.isEmpty()) {
            return Diagnosis.error(node + " is not serving requests: " + problem, remedyFor(problem, mayRiskData));
        }
        if (status.has("rebuild")) {
            return rebuild(node, status.path("rebuild"), mayRiskData);
        }
        String zookeeper = status.path("zookeeper").path("state").asString("");
        String waitingFor = status.path("waiting_for").asString("");
        // A node that waits for its first peers or for a free port has lost nothing.
        boolean mayBeLost = waitingFor.isEmpty() || waitingFor.contains("no majority");
        if (!zookeeper.equals("connected")) {
            return Diagnosis.error(
                    node + " has no quorum: "
                            + (waitingFor.isEmpty() ? "its ZooKeeper connection is " + zookeeper : waitingFor),
                    switch (evidence) {
                        case NONE -> remedyForNoQuorum(status, mayBeLost, majorityIsRunning);
                        case PEER_IS_BLOCKED -> "fix the failed connections that are listed above";
                        case ANOTHER_NODE_SERVES ->
                            "another node has a quorum, so use that node for now; check that this node and the"
                                    + " ZooKeeper servers can reach each other's ports, at the addresses in"
                                    + " zookeeper.connect or zookeeper.embedded.peers";
                    });
        }
        if (!waitingFor.isEmpty()) {
            return Diagnosis.error(
                    node + " cannot join its cluster: " + waitingFor,
                    "fix the cause, and restart the node if you change its settings"
                            + (mayRiskData && waitingFor.contains(" is empty")
                                    ? "; if ZooKeeper has lost its data, " + RECOVER
                                    : ""));
        }
        if (ready.path("missing").valueStream().map(JsonNode::asString).anyMatch("gateway"::equals)) {
            return Diagnosis.error(
                    node + " is not ready: " + ready.path("detail").asString(""),
                    "use another node until this one has been restarted");
        }
        return Diagnosis.error(
                node + " is not ready: " + ready.path("detail").asString("the node reported no reason"),
                "see the node's log file for details; docs/troubleshooting.md has a section for each reason");
    }

    /** A recovery can lose writes, so it is not advised while the voters are known to run. */
    private static String remedyForNoQuorum(JsonNode status, boolean mayBeLost, boolean majorityIsRunning) {
        if (status.at("/zookeeper/mode").asString("").equals("external") && !status.has("voters")) {
            return "check that a majority of the ZooKeeper servers is running, and that this node can reach"
                    + " them at the addresses from zookeeper.connect or --join"
                    + (mayBeLost ? "; if those servers are lost for good, see docs/operating/recovery.md" : "");
        }
        if (majorityIsRunning) {
            return "enough nodes are running, so check that they can reach each other's ZooKeeper ports, and"
                    + " that their disks have free space";
        }
        return "start the other nodes, or check that they can reach each other's ZooKeeper ports"
                + (mayBeLost ? "; if a majority is lost for good, " + RECOVER : "");
    }

    private static Diagnosis rebuild(String node, JsonNode rebuild, boolean mayRiskData) {
        String why = rebuild.path("why").asString("");
        if (rebuild.path("state").asString("").equals("waiting")) {
            return Diagnosis.error(
                    node + " needs to copy the tables of another node, but no node can provide them: " + why,
                    mayRiskData
                            ? "start a node that has the data; if there is none, restore a backup into an empty directory: parley restore"
                            : "check that this node can reach the HTTP ports of the other nodes, and has room for a copy");
        }
        return Diagnosis.error(
                node + " is copying the tables of " + rebuild.path("from").asString("") + ": " + why,
                "wait for the copy to finish; the node then resumes automatically");
    }

    private static String remedyFor(String problem, boolean mayRiskData) {
        // A running node appends a detail to the code.
        ReplicaFault fault = Stream.of(ReplicaFault.values())
                .filter(known -> known.toString().equals(problem.split(":", 2)[0]))
                .findFirst()
                .orElse(ReplicaFault.INTERNAL_ERROR);
        return switch (fault) {
            case LOG_BEHIND_REPLICA ->
                "ZooKeeper does not have the log that belongs to this node's tables. First check zookeeper.connect. "
                        + REJOIN + (mayRiskData ? " Otherwise restore ZooKeeper's data, or " + RECOVER : "");
            case ENTRY_OF_NEWER_FORMAT -> "start the version of Parley that the other nodes run";
            case NO_ACCESS ->
                "this node's secret differs from the one that protects the cluster's data in ZooKeeper;"
                        + " pass the correct secret with --secret-file";
            case ENTRY_DAMAGED, SEGMENT_MISSING, BAD_ROOT, BAD_NAME ->
                "the log in ZooKeeper is damaged. " + REJOIN
                        + (mayRiskData
                                ? " Otherwise " + RECOVER
                                        + "; if the command refuses the log, move zookeeper/ out of that node's directory first"
                                : "");
            default ->
                "keep the node's data directory and log file, restart the node, and report a bug if the"
                        + " problem recurs";
        };
    }
}
