package dev.parley.consistency.report;

import dev.parley.consistency.history.History;
import dev.parley.consistency.history.HistoryEvent;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The period of a fault, drawn as a band behind a plot. Times are seconds since the run began.
 *
 * @param target what was hit
 * @param evidence how the fault was seen to take effect; empty when it was not
 */
record FaultBand(String fault, double beginSeconds, double endSeconds, String target, String evidence) {

    /**
     * The faults of a history, by the {@code phase} of their events. A fault without an end lasts until the end of the
     * run.
     */
    static List<FaultBand> of(History history, double runSeconds) {
        List<FaultBand> bands = new ArrayList<>();
        Map<String, FaultBand> open = new LinkedHashMap<>();
        for (HistoryEvent event : history.faults()) {
            String fault = event.f();
            double seconds = event.timeNanos() / 1e9;
            String value = event.value().asText();
            FaultBand band = open.getOrDefault(fault, new FaultBand(fault, seconds, runSeconds, "", ""));
            String phase = event.fields().get("phase").asText();
            if (phase.equals("begin") || phase.isEmpty() && value.equals("begins")) {
                open.put(
                        fault, new FaultBand(fault, band.beginSeconds(), runSeconds, phase.isEmpty() ? "" : value, ""));
            } else if (open.containsKey(fault)) {
                switch (phase) {
                    case "trouble" -> open.put(fault, new FaultBand(fault, band.beginSeconds(), runSeconds, value, ""));
                    case "evidence" ->
                        open.put(fault, new FaultBand(fault, band.beginSeconds(), runSeconds, band.target(), value));
                    case "end" -> {
                        open.remove(fault);
                        bands.add(new FaultBand(fault, band.beginSeconds(), seconds, band.target(), band.evidence()));
                    }
                    default -> {
                        // Other events of a fault are remarks.
                    }
                }
            }
        }
        bands.addAll(open.values());
        return bands;
    }

    String describe() {
        return fault + " " + target + (evidence.isEmpty() ? ", no evidence" : ", " + evidence);
    }

    /** The style classes of the band: one of six colours, the same for related faults. */
    String style() {
        return "band "
                + switch (fault.split("-")[0]) {
                    case "kill", "stop", "rolling" -> "kill";
                    case "pause", "start" -> "pause";
                    case "partition", "slow", "vanish" -> "partition";
                    case "clock", "baseline", "settled" -> "clock";
                    case "disk", "wipe", "flip" -> "disk";
                    default -> "other";
                };
    }
}
