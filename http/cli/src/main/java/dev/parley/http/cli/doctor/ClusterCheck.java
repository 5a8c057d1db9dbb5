package dev.parley.http.cli.doctor;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;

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
        var memberCheck = new MemberCheck(status, members);
        check.readiness(ready, status, memberCheck.majorityIsRunning());
        check.damagedTables(status);
        check.storedEnsemble(status);
        check.findings.addAll(memberCheck.findings());
        check.rights(access);
        return check.findings;
    }

    private void readiness(JsonNode ready, JsonNode status, boolean majorityIsRunning) {
        String node = status.path("node").asText("the node");
        JsonNode disk = ready.has("disk") ? ready.path("disk") : status.path("disk");
        boolean isLogFull = status.path("log_full").asBoolean();
        if (!ready.path("ready").asBoolean()) {
            findings.add(ReadinessCheck.explain(node, ready, status, majorityIsRunning));
        } else if (!isLogFull && !disk.isObject()) {
            findings.add(Diagnosis.ok(node + " serves reads and writes"));
        }
        if (isLogFull) {
            findings.add(
                    Diagnosis.error(
                            node + " refuses writes: the log is full",
                            "the log shrinks once a majority of the members has stored it; see below for missing members, and check the disks of the others"));
        }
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
            boolean isDamaged = directory.asText().contains("tables.damaged");
            findings.add(Diagnosis.warning(
                    status.path("node").asText() + " has set " + (isDamaged ? "damaged" : "its former")
                            + " tables aside in " + directory.asText(),
                    (isDamaged ? "check the disk" : "check that the cluster lacks none of their data")
                            + ", then delete that directory"));
        }
    }

    private void storedEnsemble(JsonNode status) {
        if (status.path("peers_overridden").asBoolean()) {
            findings.add(Diagnosis.warning(
                    status.path("node").asText()
                            + " runs in its stored ensemble, which differs from zookeeper.embedded.peers",
                    "set peers and server-id as identity/ensemble in its data directory has them; if that file"
                            + " has no voter lines, leave peers out"));
        }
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
