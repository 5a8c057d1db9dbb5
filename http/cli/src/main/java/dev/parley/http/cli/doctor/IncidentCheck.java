package dev.parley.http.cli.doctor;

import dev.parley.http.cli.shared.output.Fields;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.StreamSupport;
import tools.jackson.databind.JsonNode;

/** Finds lasting faults of a node that its readiness does not explain. */
public final class IncidentCheck {

    private IncidentCheck() {}

    /**
     * @param status the answer of {@code /v1/status}
     * @param system the answer of {@code /v1/system}
     * @param integrity the answer of {@code /v1/events?category=integrity}
     */
    public static List<Diagnosis> of(JsonNode status, JsonNode system, JsonNode integrity) {
        String node = status.path("node").asString("");
        List<Diagnosis> findings = new ArrayList<>();
        if (system.path("status").asString("").equals("leaving")) {
            findings.add(Diagnosis.warning(
                    node + " is drained, and remains drained until it is restarted",
                    "restart the node to put it back into service"));
        } else if (status.path("ready").asBoolean(false)) {
            // Without a quorum, several parts count as failed although none has crashed.
            for (JsonNode part : system.path("failed")) {
                findings.add(Diagnosis.warning(
                        "the component " + part.asString("") + " of " + node + " has failed",
                        "see the node's log file for the cause; restart the node if the component does"
                                + " not recover"));
            }
        }
        for (JsonNode plugin : system.path("plugins")) {
            if (plugin.has("error")) {
                String subject = plugin.has("class") ? "the plug-in " + Fields.cell(plugin.path("class")) : "plug-ins";
                findings.add(Diagnosis.warning(
                        node + " could not load " + subject + " from " + Fields.cell(plugin.path("file")) + ": "
                                + Fields.cell(plugin.path("error")),
                        "fix or remove the plug-in, and restart the node; see docs/operating/plugins.md"));
            }
        }
        // A conflict between histories is reported by HistoryCheck for as long as it lasts.
        List<JsonNode> events = StreamSupport.stream(integrity.path("events").spliterator(), false)
                .filter(event -> !event.path("name").asString("").equals("history_conflict"))
                .toList();
        if (!events.isEmpty()) {
            JsonNode last = events.getLast();
            findings.add(Diagnosis.warning(
                    "at " + last.path("at").asString("") + ", "
                            + last.at("/data/what").asString(""),
                    "the cluster repairs this automatically if a majority agrees; with only two"
                            + " nodes, stop the one with the wrong data, rename its tables/ directory and"
                            + " start it again"));
        }
        return findings;
    }
}
