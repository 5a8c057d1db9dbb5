package dev.parley.consistency.report;

import dev.parley.consistency.history.Operation;
import java.util.Collections;
import java.util.Comparator;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Draws latency and rate over time, with the faults behind them. */
final class Plots {
    private static final int WIDTH = 1100;
    private static final int HEIGHT = 230;
    private static final int LEFT = 60;
    private static final int RIGHT = 20;
    private static final int TOP = 26;
    private static final int BOTTOM = 28;
    private static final int DOTS_MAX = 8_000;
    private static final double FLOOR_MILLIS = 0.1;
    private static final double CEILING_MILLIS = 10_000;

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
        svg.text(LEFT - 6, y(0) + 4, "end", "tick", "≤ 0.1 ms");
        for (double ms = 1; ms <= CEILING_MILLIS; ms *= 10) {
            double y = latencyY(ms);
            svg.line(LEFT, y, WIDTH - RIGHT, y, "grid")
                    .text(LEFT - 6, y + 4, "end", "tick", ms < 1000 ? (int) ms + " ms" : (int) (ms / 1000) + " s");
        }
        for (int i = 0; i < operations.size(); i += every) {
            List<Operation> group = operations.subList(i, Math.min(i + every, operations.size()));
            Operation worst = Collections.max(group, WORST_LAST);
            if (worst.latencyNanos().isPresent() && !isClipped(worst)) {
                svg.dot(x(worst.invokedNanos() / 1e9), latencyY(millis(worst)), "dot " + style(worst));
            }
            group.stream()
                    .filter(Plots::isClipped)
                    .max(WORST_LAST)
                    .ifPresent(slow ->
                            svg.text(x(slow.invokedNanos() / 1e9), y(1) + 4, "middle", "clipped " + style(slow), "▲"));
        }
        DoubleSummaryStatistics clipped = operations.stream()
                .filter(Plots::isClipped)
                .mapToDouble(Plots::millis)
                .summaryStatistics();
        if (clipped.getCount() > 0) {
            String note = String.format(
                    Locale.ROOT,
                    "▲ above the scale: %s, up to %.1f s",
                    Html.counted(clipped.getCount(), "operation"),
                    clipped.getMax() / 1000);
            svg.text(WIDTH - RIGHT, 15, "end", "label", note);
        }
        return svg.end();
    }

    private static double millis(Operation operation) {
        return operation.latencyNanos().orElse(0) / 1e6;
    }

    private static boolean isClipped(Operation operation) {
        return millis(operation) > CEILING_MILLIS;
    }

    private static double latencyY(double millis) {
        return y(Math.log10(Math.max(millis, FLOOR_MILLIS) / FLOOR_MILLIS) / Math.log10(CEILING_MILLIS / FLOOR_MILLIS));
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
        Ticks ticks = Ticks.dividing(most, 5);
        double top = ticks.ceiling(most);
        for (Ticks.Tick tick : ticks.between(0, top)) {
            double y = y(tick.value() / top);
            svg.line(LEFT, y, WIDTH - RIGHT, y, "grid").text(LEFT - 6, y + 4, "end", "tick", tick.text() + "/s");
        }
        String[] styles = {"ok", "fail", "info"};
        for (int outcome = 0; outcome < 3; outcome++) {
            double[] x = new double[buckets];
            double[] y = new double[buckets];
            for (int b = 0; b < buckets; b++) {
                x[b] = x((b + 0.5) * width);
                y[b] = y(counts[outcome][b] / top);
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
        for (Ticks.Tick tick : Ticks.dividing(seconds, 12).between(0, seconds)) {
            double at = x(tick.value());
            svg.line(at, HEIGHT - BOTTOM, at, HEIGHT - BOTTOM + 4, "axis")
                    .text(at, HEIGHT - 8, "middle", "tick", tick.text() + " s");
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
