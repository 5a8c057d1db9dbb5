package dev.parley.http.cli.status;

import dev.parley.http.cli.shared.output.Fields;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.JsonNode;

/** A node's status for people: first whether the node serves, and then only the problems that it has. Does no I/O. */
final class StatusText {
    private StatusText() {}

    /** @param status the response to {@code GET /v1/status} */
    static List<String> lines(JsonNode status) {
        // A node without a quorum only remembers its role and the live voters.
        boolean hasQuorum = status.at("/zookeeper/state").asString("").equals("connected");
        boolean isReady = hasQuorum && status.path("ready").asBoolean(false) && !status.has("problem");
        String role = isReady ? ", " + status.path("role").asString("") : "";
        List<String> problems = problems(status);

        List<String> lines = new ArrayList<>();
        lines.add(line("state", isReady ? readyState(status) : unreadyState(status, hasQuorum)));
        lines.add(line("node", status.path("node").asString("") + role + ", up for " + uptime(status)));
        lines.add(line("cluster", status.path("cluster").asString("")));
        lines.add(line("voters", voters(status, hasQuorum)));
        lines.add(line("revision", status.path("revision").asString("") + (isReady ? "" : ", possibly out of date")));
        lines.add(line("version", version(status)));
        problems.forEach(problem -> lines.add(line("problem", problem)));
        boolean isSound =
                isReady && problems.isEmpty() && status.at("/voters/missing").isEmpty();
        lines.add("");
        lines.add(isSound ? "For all fields, add --output table." : "For causes and remedies, run: parley doctor");
        return lines;
    }

    private static String line(String label, String text) {
        return "%-10s%s".formatted(label, text);
    }

    private static String readyState(JsonNode status) {
        return status.has("disk") || status.path("log_full").asBoolean(false)
                ? "ready, but writes are refused"
                : "ready";
    }

    private static String unreadyState(JsonNode status, boolean hasQuorum) {
        return (hasQuorum || status.has("problem") ? "not ready" : "no quorum")
                + "; writes and linearizable reads fail on this node";
    }

    private static String voters(JsonNode status, boolean hasQuorum) {
        JsonNode voters = status.path("voters");
        if (!voters.isObject()) {
            return status.at("/zookeeper/mode").asString("").equals("external")
                    ? "in an external ZooKeeper"
                    : "unknown";
        }
        int total = voters.path("total").asInt(0);
        if (!hasQuorum) {
            return total + ", of which a quorum needs " + (total / 2 + 1);
        }
        int tolerated = voters.path("failures_tolerated").asInt(0);
        return voters.path("live").asInt(0) + " of " + total + " up"
                + (voters.path("missing").isEmpty() ? "" : " (missing: " + Fields.cell(voters.path("missing")) + ")")
                + "; the cluster tolerates "
                + (tolerated == 0 ? "no failure" : tolerated == 1 ? "1 failure" : tolerated + " failures");
    }

    private static String version(JsonNode status) {
        JsonNode held = status.path("format_level_max");
        return status.path("version").asString("") + (held.isMissingNode() ? "" : ", held at format level " + held);
    }

    private static String uptime(JsonNode status) {
        Duration up = Duration.ofSeconds(status.path("uptime_seconds").asLong(0));
        if (up.toDays() > 0) {
            return up.toDays() + " d " + up.toHoursPart() + " h";
        }
        if (up.toHours() > 0) {
            return up.toHours() + " h " + up.toMinutesPart() + " min";
        }
        return up.toMinutes() > 0 ? up.toMinutes() + " min" : up.toSeconds() + " s";
    }

    private static List<String> problems(JsonNode status) {
        List<String> problems = new ArrayList<>();
        if (status.has("problem")) {
            problems.add("the store has stopped: " + status.path("problem").asString(""));
        }
        if (status.has("waiting_for")) {
            problems.add("the node is waiting: " + status.path("waiting_for").asString(""));
        }
        if (status.has("history_conflicts")) {
            problems.add("this node's history conflicts with that of another node");
        }
        if (status.has("rebuild")) {
            JsonNode rebuild = status.path("rebuild");
            problems.add((rebuild.has("from")
                            ? "the node is copying the tables of "
                                    + rebuild.path("from").asString("")
                            : "the node needs the tables of another node")
                    + ": " + rebuild.path("why").asString(""));
        }
        if (status.path("log_full").asBoolean(false)) {
            problems.add("the log is full");
        }
        if (status.has("disk")) {
            problems.add("the disk of " + status.at("/disk/directory").asString("") + " has only "
                    + (status.at("/disk/free_bytes").asLong(0) >> 20) + " MiB free");
        }
        String disk = status.at("/disk_io/state").asString("working");
        if (!disk.equals("working")) {
            problems.add(disk.equals("slow") ? "the disk is slow" : "the disk has stalled");
        }
        status.path("failures")
                .forEach(failure -> problems.add(failure.path("what").asString("")));
        if (!status.path("trim_held_by").isEmpty()) {
            problems.add("lagging nodes keep the log from being trimmed: " + Fields.cell(status.path("trim_held_by")));
        }
        if (status.has("set_aside")) {
            problems.add("the node has set data aside: " + Fields.cell(status.path("set_aside")));
        }
        return problems;
    }
}
