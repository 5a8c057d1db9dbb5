package dev.parley.http.cli.doctor;

import dev.parley.store.storage.DiskShortage;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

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
    static List<Diagnosis> of(
            JsonNode ready,
            JsonNode status,
            JsonNode members,
            JsonNode access,
            PeerEvidence evidence,
            CollectedDiagnoses diagnoses) {
        var check = new ClusterCheck();
        var memberCheck = new MemberCheck(status, members, diagnoses);
        check.readiness(ready, status, memberCheck.majorityIsRunning(), evidence);
        check.findings.addAll(DiskCheck.of(status, members));
        check.damagedTables(status);
        check.storedEnsemble(status);
        check.findings.addAll(memberCheck.findings());
        FormatLevelCheck.of(status, members).ifPresent(check.findings::add);
        check.rights(access);
        return check.findings;
    }

    private void readiness(JsonNode ready, JsonNode status, boolean majorityIsRunning, PeerEvidence evidence) {
        String node = status.path("node").asString("the node");
        JsonNode disk = ready.has("disk") ? ready.path("disk") : status.path("disk");
        boolean isLogFull = status.path("log_full").asBoolean(false);
        // A stalled disk has its own finding. The advice for a lost quorum would be wrong for it, and could lose
        // writes.
        boolean isStalled = DiskCheck.isStalled(status.path("disk_io"));
        // A node that still copies the chat serves requests, and has a finding of its own.
        boolean serves = ready.path("ready").asBoolean(false)
                || ready.at("/missing/0").asString("").equals("chat");
        if (!serves && !isStalled) {
            findings.add(ReadinessCheck.explain(node, ready, status, majorityIsRunning, evidence));
        } else if (!isStalled && !isLogFull && !disk.isObject()) {
            findings.add(Diagnosis.ok(node + " serves reads and writes"));
        }
        if (isLogFull) {
            findings.add(Diagnosis.error(
                    node + " refuses writes: the log is full",
                    "the log is trimmed once a majority of the members has stored its entries;"
                            + " see below for missing members, and check the disks of the others"));
        }
        if (disk.isObject()) {
            DiskShortage shortage = shortage(disk);
            findings.add(Diagnosis.error(
                    node + " refuses writes: " + mebibytes(disk.path("free_bytes")) + " are free in "
                            + disk.path("directory").asString("") + ", but " + shortage.requirement(),
                    shortage.remedy()));
        }
    }

    private static DiskShortage shortage(JsonNode disk) {
        var garbage = new DiskShortage.Garbage(
                disk.path("history_bytes").asLong(0),
                disk.path("compacted_bytes").asLong(0),
                disk.path("needed_bytes").asLong(0));
        return new DiskShortage(
                disk.path("directory").asString(""),
                disk.path("free_bytes").asLong(0),
                disk.path("reserve_bytes").asLong(0),
                disk.path("rewrite_bytes").asLong(0),
                disk.has("history_bytes") ? Optional.of(garbage) : Optional.empty());
    }

    private void damagedTables(JsonNode status) {
        for (JsonNode directory : status.path("set_aside")) {
            boolean isDamaged = directory.asString("").contains("tables.damaged");
            findings.add(Diagnosis.warning(
                    status.path("node").asString("") + " has moved " + (isDamaged ? "damaged" : "its previous")
                            + " tables to " + directory.asString(""),
                    (isDamaged ? "check the disk" : "check that none of their data is missing from the cluster")
                            + ", then delete that directory"));
        }
    }

    private void storedEnsemble(JsonNode status) {
        if (status.path("peers_overridden").asBoolean(false)) {
            findings.add(Diagnosis.warning(
                    status.path("node").asString("")
                            + " uses the list of voters stored in its data directory, which differs from"
                            + " zookeeper.embedded.peers",
                    "set peers and server-id to match the file identity/ensemble in the node's data"
                            + " directory; if that file lists no voters, remove the peers setting"));
        }
    }

    private void rights(JsonNode access) {
        if (access.path("mode").asString("").equals("off")) {
            findings.add(Diagnosis.warning(
                    "access control is off, so anyone who can reach a node can read and write all data",
                    "see docs/operating/security.md to enable TLS and access control; for local"
                            + " development, you can ignore this"));
        } else if (access.path("mode").asString("").equals("observe")) {
            findings.add(Diagnosis.warning(
                    "access control only observes, so anyone who can reach a node can still read and write all data",
                    "give tokens to the clients that parley access report lists on each node, then run parley"
                            + " access enforce"));
        }
    }

    private static String mebibytes(JsonNode bytes) {
        return (bytes.asLong(0) >> 20) + " MiB";
    }
}
