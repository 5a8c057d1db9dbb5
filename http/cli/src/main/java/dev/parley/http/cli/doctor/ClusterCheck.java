package dev.parley.http.cli.doctor;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;

/** Judges what a node says of itself and of the others. */
public final class ClusterCheck {
    private final List<Diagnosis> findings = new ArrayList<>();

    private ClusterCheck() {}

    /**
     * @param ready the answer of {@code /readyz}, also when it is a problem
     * @param status that of {@code /v1/status}
     * @param members that of {@code /v1/members?all=true}; without members when nobody may be asked
     * @param access that of {@code /v1/access}
     */
    public static List<Diagnosis> of(JsonNode ready, JsonNode status, JsonNode members, JsonNode access) {
        var check = new ClusterCheck();
        check.readiness(ready, status);
        check.log(status);
        check.members(members);
        check.voters(status, members.path("members").size());
        check.rights(access);
        return check.findings;
    }

    private void readiness(JsonNode ready, JsonNode status) {
        String node = status.path("node").asText("the node");
        String zookeeper = status.path("zookeeper").path("state").asText();
        if (ready.path("ready").asBoolean()) {
            findings.add(Diagnosis.ok(node + " serves reads and writes"));
        } else if (!zookeeper.equals("connected")) {
            findings.add(Diagnosis.error(
                    node + " has no quorum: its ZooKeeper is " + zookeeper,
                    "start the other nodes, or see whether they reach each other's ZooKeeper ports"));
        } else {
            findings.add(Diagnosis.error(
                    node + " is not ready: " + ready.path("detail").asText("no reason is given"),
                    "its log says more; docs/operating/recovery.md has a section for each reason"));
        }
        JsonNode disk = ready.path("disk");
        if (disk.isObject()) {
            findings.add(Diagnosis.error(
                    node + " refuses writes: " + mebibytes(disk.path("free_bytes")) + " are free in "
                            + disk.path("directory").asText() + ", and storage.reserve asks for "
                            + mebibytes(disk.path("reserve_bytes")),
                    "free some space; the node goes on by itself"));
        }
    }

    private void log(JsonNode status) {
        for (JsonNode holder : status.path("trim_held_by")) {
            findings.add(Diagnosis.warning(
                    "the log grows because " + holder.asText() + " has not stored what the others have",
                    "start it, or forget it: parley members remove " + holder.asText()));
        }
    }

    private void members(JsonNode answer) {
        var versions = new TreeSet<String>();
        int present = 0;
        for (JsonNode member : answer.path("members")) {
            String id = member.path("id").asText();
            String state = member.path("state").asText("away");
            switch (state) {
                case "away" ->
                    findings.add(
                            Diagnosis.warning(id + " is away", "start it, or forget it: parley members remove " + id));
                case "suspected" ->
                    findings.add(Diagnosis.warning(
                            id + " does not answer the other nodes",
                            "see whether it runs, and whether they reach "
                                    + member.path("url").asText()));
                default -> {
                    present++;
                    versions.add(member.path("version").asText());
                }
            }
        }
        if (versions.size() > 1) {
            findings.add(Diagnosis.warning(
                    "the nodes have different versions: " + String.join(", ", versions), "finish the upgrade"));
        }
        if (present == 1 && answer.path("members").size() == 1) {
            findings.add(Diagnosis.warning(
                    "one node alone has no second copy of the data",
                    "run three nodes, or make backups: parley backup"));
        } else if (present > 0) {
            findings.add(Diagnosis.ok(present + " nodes are there"));
        }
    }

    private void voters(JsonNode status, int members) {
        if (status.path("peers_overridden").asBoolean()) {
            findings.add(Diagnosis.warning(
                    status.path("node").asText()
                            + " runs in its stored ensemble, which differs from zookeeper.embedded.peers",
                    "set peers and server-id as identity/ensemble in its data directory has them"));
        }
        JsonNode voters = status.path("voters");
        int total = voters.path("total").asInt();
        // An external ensemble has no count, and a node that is alone already has a warning.
        if (total == 0 || total == 1 && members <= 1) {
            return;
        }
        for (JsonNode missing : voters.path("missing")) {
            findings.add(Diagnosis.warning(
                    "the voter " + missing.asText() + " is down",
                    "start it, or add a node with --join and run: parley members replace " + missing.asText()
                            + " <new>"));
        }
        int tolerated = voters.path("failures_tolerated").asInt();
        String count = voters.path("live").asInt() + " of " + total + " voters are up";
        findings.add(
                tolerated > 0
                        ? Diagnosis.ok(count + ", and " + tolerated + " may fail")
                        : Diagnosis.warning(
                                count + ", and one more failure stops all writes",
                                "keep three or five voters running; parley members promote <id> adds one"));
    }

    private void rights(JsonNode access) {
        if (access.path("mode").asText().equals("off")) {
            findings.add(Diagnosis.warning(
                    "whoever reaches a node may read and write everything",
                    "docs/operating/security.md turns on certificates and rights; on a laptop this is fine"));
        }
    }

    private static String mebibytes(JsonNode bytes) {
        return (bytes.asLong() >> 20) + " MiB";
    }
}
