package dev.parley.http.cli.doctor;

import dev.parley.http.cli.shared.output.Fields;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.JsonNode;

/** Finds the hooks and issuers that the cluster cannot call, and the hooks that have missed events. These are warnings, because the cluster itself works. */
final class OutgoingCallCheck {
    private OutgoingCallCheck() {}

    /** Each argument is the response to a listing, or the problem with which it was refused. */
    static List<Diagnosis> of(JsonNode hooks, JsonNode issuers) {
        List<Diagnosis> findings = new ArrayList<>();
        for (JsonNode hook : hooks.path("hooks")) {
            String name = Fields.cell(hook.path("id"));
            JsonNode cause = hook.has("silent") ? hook.path("silent") : hook.at("/last_result/error");
            if (cause.isString()) {
                findings.add(Diagnosis.warning(
                        "the hook " + name + " gets no events: " + Fields.cell(cause),
                        "fix the cause, or delete the hook; see docs/operating/calling-out.md"));
            }
            long missed = hook.path("missed_events").asLong(0);
            if (missed > 0) {
                findings.add(
                        Diagnosis.warning(
                                "the hook " + name + " has missed " + missed + (missed == 1 ? " event" : " events")
                                        + ", most recently at " + Fields.cell(hook.path("last_missed_at")),
                                "check what happened at that time, then save the hook again with parley hook put to reset the count"));
            }
        }
        for (JsonNode issuer : issuers.path("issuers")) {
            if (issuer.has("fetch_error")) {
                findings.add(Diagnosis.warning(
                        "the keys of the issuer " + Fields.cell(issuer.path("name")) + " cannot be fetched: "
                                + Fields.cell(issuer.path("fetch_error")),
                        "fix the cause, or delete the issuer; see docs/operating/calling-out.md"));
            }
        }
        return findings;
    }
}
