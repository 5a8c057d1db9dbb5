package dev.parley.consistency.report;

import dev.parley.consistency.history.Operation;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** Draws latency and rate over time, with the faults behind them. */
final class Plots {
    private static final int WIDTH = 1100;
    private static final int HEIGHT = 230;
    private static final int LEFT = 60;
    private static final int RIGHT = 14;
    private static final int TOP = 26;
    private static final int BOTTOM = 28;
    private static final int DOTS_MAX = 8_000;

    /** Where one dot stands for several operations, it must not hide the one that failed or was slow. */
    private static final Comparator<Operation> WORST_LAST = Comparator.comparing(
                    (Operation operation) -> !operation.ok())
            .thenComparingLong(operation -> operation.latencyNanos().orElse(-1));

    private final List<Operation> operations;
    private final List<FaultBand> bands;
    private final double seconds;
    private final Optional<Long> violationNanos;

    /** @param violationNanos when the operation of the first violation began, in nanoseconds since the run began */
    Plots(List<Operation> operations, List<FaultBand> bands, double seconds, Optional<Long> violationNanos) {
        this.violationNanos = violationNanos.filter(nanos -> nanos >= 0);
        this.operations = operations;
        this.bands = bands;
        this.seconds = Math.max(seconds, 0.001);
    }

    String latency() {
        int every = Math.max(1, operations.size() / DOTS_MAX);
        Svg svg = frame("Latency of " + (every == 1 ? "every operation" : "the worst of every " + every + " operations")
                + ", in milliseconds, over time");
        double floor = 0.1;
        double ceiling = 10_000;
        for (double ms = 1; ms <= ceiling; ms *= 10) {
            double y = y(Math.log10(ms / floor) / Math.log10(ceiling / floor));
            svg.line(LEFT, y, WIDTH - RIGHT, y, "grid")
                    .text(LEFT - 6, y + 4, "end", "tick", ms < 1000 ? (int) ms + " ms" : (int) (ms / 1000) + " s");
        }
        for (int i = 0; i < operations.size(); i += every) {
            Operation operation =
                    Collections.max(operations.subList(i, Math.min(i + every, operations.size())), WORST_LAST);
            OptionalLong latency = operation.latencyNanos();
            if (latency.isPresent()) {
                double ms = Math.clamp(latency.getAsLong() / 1e6, floor, ceiling);
                svg.dot(
                        x(operation.invokedNanos() / 1e9),
                        y(Math.log10(ms / floor) / Math.log10(ceiling / floor)),
                        "dot " + style(operation));
            }
        }
        return svg.end();
    }

    String rate() {
        int buckets = (int) Math.clamp(Math.ceil(seconds), 1, 200);
        double width = seconds / buckets;
        double[][] counts = new double[3][buckets];
        double most = 1;
        for (Operation operation : operations) {
            if (operation.completedNanos() >= 0) {
                int bucket = (int) Math.clamp(operation.completedNanos() / 1e9 / width, 0, buckets - 1);
                double count = counts[operation.outcome().ordinal()][bucket] += 1 / width;
                most = Math.max(most, count);
            }
        }
        Svg svg = frame("Operations completed in each second, by outcome");
        for (int i = 0; i <= 4; i++) {
            double y = y(i / 4.0);
            svg.line(LEFT, y, WIDTH - RIGHT, y, "grid")
                    .text(LEFT - 6, y + 4, "end", "tick", Long.toString(Math.round(most * i / 4)) + "/s");
        }
        String[] styles = {"ok", "fail", "info"};
        for (int outcome = 0; outcome < 3; outcome++) {
            double[] x = new double[buckets];
            double[] y = new double[buckets];
            for (int b = 0; b < buckets; b++) {
                x[b] = x((b + 0.5) * width);
                y[b] = y(counts[outcome][b] / most);
            }
            svg.path(x, y, "curve " + styles[outcome]);
        }
        return svg.end();
    }

    private Svg frame(String title) {
        Svg svg = new Svg(WIDTH, HEIGHT, title);
        svg.text(LEFT, 15, "start", "title", title);
        double labelFree = 0;
        for (FaultBand band : bands) {
            double from = x(band.beginSeconds());
            double to = x(band.endSeconds());
            svg.rectangle(from, TOP, to - from, HEIGHT - TOP - BOTTOM, band.style(), band.describe());
            if (from >= labelFree) {
                svg.text(from + 2, TOP + 11, "start", "label", band.fault());
                labelFree = from + 7.0 * band.fault().length();
            }
        }
        violationNanos.ifPresent(nanos -> {
            double at = x(nanos / 1e9);
            boolean right = at > WIDTH * 0.8;
            svg.line(at, TOP, at, HEIGHT - BOTTOM, "moment")
                    .text(right ? at - 5 : at + 5, TOP + 24, right ? "end" : "start", "label", "first violation");
        });
        int ticks = 10;
        for (int i = 0; i <= ticks; i++) {
            double at = seconds * i / ticks;
            svg.text(
                    x(at),
                    HEIGHT - 8,
                    "middle",
                    "tick",
                    seconds < 20 ? String.format(java.util.Locale.ROOT, "%.1f s", at) : Math.round(at) + " s");
        }
        return svg.line(LEFT, HEIGHT - BOTTOM, WIDTH - RIGHT, HEIGHT - BOTTOM, "axis");
    }

    private double x(double at) {
        return LEFT + (WIDTH - LEFT - RIGHT) * Math.clamp(at / seconds, 0, 1);
    }

    private static double y(double share) {
        return HEIGHT - BOTTOM - (HEIGHT - TOP - BOTTOM) * Math.clamp(share, 0, 1);
    }

    static String style(Operation operation) {
        return switch (operation.outcome()) {
            case OK -> "ok";
            case FAILED -> "fail";
            case UNKNOWN -> "info";
        };
    }
}
