package dev.parley.consistency.run;

import dev.parley.consistency.checker.Validity;
import dev.parley.consistency.json.Json;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * The result of one run of a suite.
 *
 * @param events in the history; 0 when the cluster could not be used
 * @param seconds with healing and check
 * @param remark the first finding; empty when there is none
 */
public record SuiteRow(SuiteRun run, Validity answer, long events, long seconds, String remark) {

    /** Returns a line for a screen. */
    public String text() {
        return String.format(
                "%-8s %-13s %-30s %-40s %6d events %4d s  %s",
                answer, run.group(), run.name(), String.join(",", run.faults()), events, seconds, remark);
    }

    String markdown() {
        return markdown(run, answer.toString(), Long.toString(events), Long.toString(seconds), remark);
    }

    static String markdown(SuiteRun run, String answer, String events, String seconds, String remark) {
        return "| " + answer + " | " + run.group() + " | " + run.name() + " | " + String.join(", ", run.faults())
                + " | " + events + " | " + seconds + " | "
                + remark.replace('|', '/').replace('\n', ' ') + " |\n";
    }

    Json json() {
        Map<String, Json> members = new LinkedHashMap<>();
        members.put("verdict", Json.of(answer.toString()));
        members.put("group", Json.of(run.group()));
        members.put("workload", Json.of(run.name()));
        members.put("faults", new Json.Array(run.faults().stream().map(Json::of).toList()));
        members.put("events", Json.of(events));
        members.put("seconds", Json.of(seconds));
        members.put("remark", Json.of(remark));
        return new Json.Obj(members);
    }

    /** Reads what {@link #json} wrote for this run; nothing when it was written for another one, such as one with other faults. */
    static Optional<SuiteRow> of(SuiteRun run, Json json) {
        SuiteRow row = new SuiteRow(
                run,
                Validity.valueOf(json.get("verdict").asText().toUpperCase(Locale.ROOT)),
                json.get("events").asLong(0),
                json.get("seconds").asLong(0),
                json.get("remark").asText());
        return Optional.of(row).filter(same -> same.json().equals(json));
    }
}
