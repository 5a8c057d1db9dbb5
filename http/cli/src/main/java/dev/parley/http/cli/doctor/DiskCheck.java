package dev.parley.http.cli.doctor;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/** Checks what the nodes report about their disks. */
final class DiskCheck {
    /** Every write waits for an fsync, so users notice a mean of this length. */
    private static final long SLOW_FSYNC_MICROS = 100_000;

    private DiskCheck() {}

    /**
     * @param status the response to {@code GET /v1/status}
     * @param listing the response to {@code GET /v1/members?all=true}, or a problem
     */
    static List<Diagnosis> of(JsonNode status, JsonNode listing) {
        Map<String, JsonNode> disks = new LinkedHashMap<>();
        listing.path("members").forEach(member -> disks.put(member.path("id").asString(""), member.path("disk_io")));
        disks.put(status.path("node").asString(""), status.path("disk_io"));
        disks.values().removeIf(disk -> !disk.isObject());

        List<Diagnosis> findings = new ArrayList<>();
        disks.forEach((node, disk) -> {
            if (isStalled(disk)) {
                findings.add(stalled(node, disk, node.equals(status.path("node").asString(""))));
            } else if (!disk.path("stalled_files").isEmpty()) {
                findings.add(Diagnosis.warning(
                        node + " serves requests, but cannot write these files: " + stalledFiles(disk),
                        "check the volume of these files, or the program that reads the node's standard error"));
            } else if (disk.path("fsync_mean_micros").asLong(0) >= SLOW_FSYNC_MICROS) {
                findings.add(Diagnosis.warning(
                        "the disk of " + node + " is slow: an fsync takes " + millis(disk.path("fsync_mean_micros"))
                                + " on average and up to " + millis(disk.path("fsync_max_micros")),
                        "check whether the volume is throttled or shared with a busy program"));
            }
        });
        if (findings.isEmpty() && !disks.isEmpty()) {
            findings.add(Diagnosis.ok("the mean time of an fsync is "
                    + disks.entrySet().stream()
                            .map(disk -> millis(disk.getValue().path("fsync_mean_micros")) + " on " + disk.getKey())
                            .collect(Collectors.joining(", "))));
        }
        JsonNode leader = status.at("/zookeeper/leader");
        if (leader.isString() && disks.size() > 1) {
            findings.add(Diagnosis.ok("ZooKeeper's leader runs on " + leader.asString("")));
        }
        return findings;
    }

    static boolean isStalled(JsonNode disk) {
        return List.of("stalled", "stepped_aside").contains(disk.path("state").asString(""));
    }

    /** Like a node that is down, another node that has stepped aside is a warning, because the cluster works without it. */
    private static Diagnosis stalled(String node, JsonNode disk, boolean isAskedNode) {
        boolean steppedAside = disk.path("state").asString("").equals("stepped_aside");
        String what = "the disk of " + node + " has stalled (" + stalledFiles(disk) + "; the oldest call has taken "
                + millis(disk.path("oldest_call_micros")) + "), "
                + (steppedAside ? "so the node has stepped aside" : "and no other nodes can take over");
        String remedy = "check the node's volume; the node resumes by itself when the disk responds";
        return steppedAside && !isAskedNode ? Diagnosis.warning(what, remedy) : Diagnosis.error(what, remedy);
    }

    private static String stalledFiles(JsonNode disk) {
        return disk.path("stalled_files").valueStream().map(JsonNode::asString).collect(Collectors.joining(", "));
    }

    private static String millis(JsonNode micros) {
        return String.format(Locale.ROOT, "%,.1f ms", micros.asLong(0) / 1_000.0);
    }
}
