package dev.parley.http.cli.doctor;

import com.fasterxml.jackson.databind.JsonNode;
import dev.parley.store.view.Members;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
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
        check.damagedTables(status);
        check.log(status, members);
        check.members(members);
        check.voters(status, members.path("members").size());
        check.rights(access);
        return check.findings;
    }

    private void readiness(JsonNode ready, JsonNode status) {
        String node = status.path("node").asText("the node");
        findings.add(
                ready.path("ready").asBoolean()
                        ? Diagnosis.ok(node + " serves reads and writes")
                        : ReadinessCheck.explain(node, ready, status));
        JsonNode disk = ready.path("disk");
        if (disk.isObject()) {
            findings.add(Diagnosis.error(
                    node + " refuses writes: " + mebibytes(disk.path("free_bytes")) + " are free in "
                            + disk.path("directory").asText() + ", and storage.reserve asks for "
                            + mebibytes(disk.path("reserve_bytes")),
                    "free some space; the node goes on by itself"));
        }
    }

    private void damagedTables(JsonNode status) {
        for (JsonNode directory : status.path("set_aside")) {
            findings.add(Diagnosis.warning(
                    status.path("node").asText() + " has set damaged tables aside in " + directory.asText(),
                    "check the disk, then delete that directory"));
        }
    }

    /** A node that runs holds the log only until its next report, as every node does that has just joined. */
    private void log(JsonNode status, JsonNode members) {
        Set<String> running = new HashSet<>();
        for (JsonNode member : members.path("members")) {
            if (!Set.of("away", "suspected").contains(member.path("state").asText("away"))) {
                running.add(member.path("id").asText());
            }
        }
        for (JsonNode holder : status.path("trim_held_by")) {
            if (!running.contains(holder.asText())) {
                findings.add(Diagnosis.warning(
                        "the log grows because " + holder.asText() + " has not stored what the others have",
                        "start it, or forget it: parley members remove " + holder.asText()));
            }
        }
        int registered = members.path("members").size();
        if (registered > 0 && running.size() < Members.storesToTrim(registered)) {
            findings.add(Diagnosis.warning(
                    "only " + running.size() + " of " + registered
                            + " members run, so the log is not trimmed, and writes stop when it is full",
                    "start the others, or forget those that are gone: parley members remove <id>"));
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
