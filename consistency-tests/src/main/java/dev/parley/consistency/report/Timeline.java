package dev.parley.consistency.report;

import dev.parley.consistency.checker.Finding;
import dev.parley.consistency.history.Operation;
import dev.parley.consistency.json.Json;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Draws the operations around one finding: a row for each client, and a bar for each operation by its positions in the
 * history.
 */
final class Timeline {
    private static final int WIDTH = 1100;
    private static final int LEFT = 150;
    private static final int LANE = 26;
    private static final int TOP = 34;
    private static final int OPERATIONS_MAX = 32;
    private static final int LINES_SHOWN = 12;

    private final List<Operation> operations;
    private final List<FaultBand> bands;

    Timeline(List<Operation> operations, List<FaultBand> bands) {
        this.operations = operations;
        this.bands = bands;
    }

    String around(Finding finding) {
        Set<Integer> named = new HashSet<>(
                finding.lines().subList(0, Math.min(LINES_SHOWN, finding.lines().size())));
        int decisive = finding.lines().isEmpty() ? 1 : finding.lines().getFirst();
        List<Operation> shown = operations.stream()
                .filter(operation -> finding.key().isEmpty()
                        || operation.key().isEmpty()
                        || operation.key().equals(finding.key()))
                .sorted(Comparator.comparingInt((Operation operation) -> named.contains(operation.line()) ? 0 : 1)
                        .thenComparingInt(operation -> Math.abs(operation.line() - decisive)))
                .limit(OPERATIONS_MAX)
                .sorted(Comparator.comparingInt(Operation::invoked))
                .toList();
        return shown.isEmpty() ? "" : draw(shown, named, decisive);
    }

    private String draw(List<Operation> shown, Set<Integer> named, int decisive) {
        Map<String, Integer> lanes = new LinkedHashMap<>();
        shown.forEach(operation -> lanes.putIfAbsent(lane(operation), lanes.size()));
        List<Integer> moments = new ArrayList<>();
        for (Operation operation : shown) {
            moments.add(operation.invoked());
            if (operation.completed() != Operation.NEVER) {
                moments.add(operation.completed());
            }
        }
        moments.sort(Comparator.naturalOrder());
        double[] places = places(shown, moments, named, decisive);
        int height = TOP + lanes.size() * LANE + 24;
        Svg svg = new Svg(WIDTH, height, "Operations of each client around the violation");
        svg.text(
                LEFT,
                14,
                "start",
                "title",
                "Clients around the violation, in the order of events; each bar is an operation from invocation to completion");
        times(svg, shown, moments, places, height);
        lanes.forEach((lane, number) -> {
            double y = TOP + number * LANE;
            svg.line(LEFT, y + LANE - 2, WIDTH, y + LANE - 2, "grid").text(LEFT - 8, y + 15, "end", "tick", lane);
        });
        for (Operation operation : shown) {
            double from = places[moments.indexOf(operation.invoked())];
            double to = operation.completed() == Operation.NEVER
                    ? WIDTH - 2
                    : places[moments.indexOf(operation.completed())];
            double y = TOP + lanes.get(lane(operation)) * LANE;
            String style = "bar " + Plots.style(operation)
                    + (operation.line() == decisive ? " decisive" : named.contains(operation.line()) ? " named" : "");
            svg.rectangle(from, y, to - from, LANE - 7, style, tooltip(operation));
            int letters = (int) ((to - from - 4) / 6.2);
            String label = label(operation);
            String value = value(operation);
            if (value.length() > 0 && value.length() <= letters && letters < label.length()) {
                svg.text(from + 3, y + 13, "start", "bartext", value);
            } else if (letters >= 4) {
                svg.text(
                        from + 3,
                        y + 13,
                        "start",
                        "bartext",
                        label.length() <= letters ? label : label.substring(0, letters - 1) + "…");
            }
        }
        return svg.end();
    }

    /**
     * The x coordinate of each moment. The steps are equal, but wider where an operation of the finding needs room for
     * its name.
     */
    private static double[] places(List<Operation> shown, List<Integer> moments, Set<Integer> named, int decisive) {
        double[] steps = new double[moments.size()];
        Arrays.fill(steps, 1);
        for (Operation operation : shown) {
            boolean brief = operation.completed() != Operation.NEVER
                    && moments.indexOf(operation.completed()) == moments.indexOf(operation.invoked()) + 1;
            if (brief && (operation.line() == decisive || named.contains(operation.line()))) {
                steps[moments.indexOf(operation.invoked())] = operation.line() == decisive ? 6 : 3;
            }
        }
        double unit = (WIDTH - LEFT - 4.0) / Arrays.stream(steps).sum();
        double[] places = new double[moments.size()];
        double at = LEFT;
        for (int i = 0; i < places.length; i++) {
            places[i] = at;
            at += steps[i] * unit;
        }
        return places;
    }

    /** Draws the faults behind the bars, and the times of the first and the last moment. */
    private void times(Svg svg, List<Operation> shown, List<Integer> moments, double[] places, int height) {
        TreeMap<Double, Double> placeBySecond = new TreeMap<>();
        for (Operation operation : shown) {
            if (operation.invokedNanos() >= 0) {
                placeBySecond.put(operation.invokedNanos() / 1e9, places[moments.indexOf(operation.invoked())]);
            }
            if (operation.completed() != Operation.NEVER && operation.completedNanos() >= 0) {
                placeBySecond.put(operation.completedNanos() / 1e9, places[moments.indexOf(operation.completed())]);
            }
        }
        if (placeBySecond.isEmpty()) {
            return;
        }
        for (FaultBand band : bands) {
            Map.Entry<Double, Double> from = placeBySecond.ceilingEntry(band.beginSeconds());
            Map.Entry<Double, Double> to = placeBySecond.floorEntry(band.endSeconds());
            if (from != null && to != null && from.getValue() < to.getValue()) {
                svg.rectangle(
                        from.getValue(),
                        TOP - 4,
                        to.getValue() - from.getValue(),
                        height - TOP - 16.0,
                        band.style(),
                        band.describe());
            }
        }
        svg.text(LEFT, height - 4, "start", "tick", second(placeBySecond.firstKey()))
                .text(WIDTH - 4, height - 4, "end", "tick", second(placeBySecond.lastKey()));
    }

    private static String second(double at) {
        return String.format(Locale.ROOT, "%.2f s", at);
    }

    static String lane(Operation operation) {
        String node = operation.result().get("node") instanceof Json.Text(String name) ? " at " + name : "";
        return "process " + operation.process() + node;
    }

    private static String label(Operation operation) {
        String value = value(operation);
        return operation.f() + (value.isEmpty() ? "" : " " + value);
    }

    private static String value(Operation operation) {
        Json value = operation.ok() && !operation.output().isNull() ? operation.output() : operation.input();
        if (value.get("token") instanceof Json.Int(long token)) {
            return "token " + token;
        }
        // The observations of a probe would fill its bar with JSON, and the findings quote those that matter.
        if (value.items().stream().anyMatch(item -> item.get("rule") instanceof Json.Text)) {
            return "";
        }
        return value.isNull() ? operation.ok() ? "nothing" : "" : HtmlReport.abbreviate(value);
    }

    private String tooltip(Operation operation) {
        double at = operation.invokedNanos() / 1e9;
        String during = bands.stream()
                .filter(band -> band.beginSeconds() <= at && at <= band.endSeconds())
                .map(FaultBand::describe)
                .findFirst()
                .map(fault -> "\nduring " + fault)
                .orElse("");
        String error = operation.result().get("err") instanceof Json.Text(String text) ? "\n" + text : "";
        String revision = operation.result().has("revision")
                ? "\nrevision " + operation.result().get("revision").text()
                : "";
        String lines = operation.completedLine() == 0
                ? "line " + operation.invokedLine() + ", never completed"
                : "lines " + operation.invokedLine() + " to " + operation.completedLine();
        return label(operation) + "\n" + Plots.style(operation) + ", " + lines
                + (operation.key().isEmpty() ? "" : "\nkey " + operation.key()) + revision + error + during;
    }
}
