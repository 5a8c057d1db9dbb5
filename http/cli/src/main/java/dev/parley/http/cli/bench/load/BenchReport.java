package dev.parley.http.cli.bench.load;

import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.HdrHistogram.Histogram;

/**
 * What was measured.
 *
 * @param operations that succeeded; of bulk, lines
 * @param seconds they took
 * @param latencyMicros of successful requests
 * @param failures by status, or by what broke
 * @param latencyByKind of a load with several kinds of operations; otherwise empty
 */
public record BenchReport(
        BenchPlan plan,
        long operations,
        double seconds,
        Histogram latencyMicros,
        Map<String, Long> failures,
        Map<? extends Enum<?>, Histogram> latencyByKind) {

    public BenchReport(
            BenchPlan plan, long operations, double seconds, Histogram latencyMicros, Map<String, Long> failures) {
        this(plan, operations, seconds, latencyMicros, failures, Map.of());
    }

    BenchReport with(Map<? extends Enum<?>, Histogram> kinds) {
        return new BenchReport(plan, operations, seconds, latencyMicros, failures, kinds);
    }

    public double ratePerSecond() {
        return seconds == 0 ? 0 : operations / seconds;
    }

    /** For people. */
    public String text() {
        String failed = failures.isEmpty()
                ? ""
                : "\nfailures   "
                        + new TreeMap<>(failures)
                                .entrySet().stream()
                                        .map(entry -> entry.getKey() + ": " + entry.getValue())
                                        .collect(Collectors.joining(", "));
        return String.format(
                Locale.ROOT,
                "%s %s  connections %d, %s%.1f s%n"
                        + "rate       %.0f/s (%d operations)%n"
                        + "latency    p50 %.2f  p90 %.2f  p99 %.2f  p99.9 %.2f  max %.2f ms%s%s",
                name(plan.protocol()),
                name(plan.workload()),
                plan.connections(),
                switch (plan.workload()) {
                    case KUBERNETES -> "pods " + plan.keys() + ", ";
                    case FLEET -> "";
                    default -> "keys " + plan.keys() + ", value " + plan.valueBytes() + " bytes, ";
                },
                seconds,
                ratePerSecond(),
                operations,
                percentileMillis(50),
                percentileMillis(90),
                percentileMillis(99),
                percentileMillis(99.9),
                percentileMillis(100),
                kinds("%n  %-10s %7d times  p50 %.2f  p99 %.2f  max %.2f ms", ""),
                failed);
    }

    private String kinds(String format, String delimiter) {
        return latencyByKind.entrySet().stream()
                .map(kind -> String.format(
                        Locale.ROOT,
                        format,
                        name(kind.getKey()),
                        kind.getValue().getTotalCount(),
                        kind.getValue().getValueAtPercentile(50) / 1000.0,
                        kind.getValue().getValueAtPercentile(99) / 1000.0,
                        kind.getValue().getMaxValue() / 1000.0))
                .collect(Collectors.joining(delimiter));
    }

    /** One object, for programs; latencies in milliseconds. */
    public String json() {
        String failed = new TreeMap<>(failures)
                .entrySet().stream()
                        .map(entry -> "\"" + entry.getKey() + "\":" + entry.getValue())
                        .collect(Collectors.joining(","));
        String kinds = kinds("\"%s\":{\"count\":%d,\"p50\":%.3f,\"p99\":%.3f,\"max\":%.3f}", ",");
        return String.format(
                Locale.ROOT,
                "{\"protocol\":\"%s\",\"workload\":\"%s\",\"connections\":%d,\"keys\":%d,\"value_bytes\":%d,"
                        + "\"seconds\":%.3f,\"operations\":%d,\"rate\":%.1f,\"latency_ms\":{\"p50\":%.3f,\"p90\":%.3f,"
                        + "\"p99\":%.3f,\"p999\":%.3f,\"max\":%.3f},\"failures\":{%s}%s}",
                name(plan.protocol()),
                name(plan.workload()),
                plan.connections(),
                plan.keys(),
                plan.valueBytes(),
                seconds,
                operations,
                ratePerSecond(),
                percentileMillis(50),
                percentileMillis(90),
                percentileMillis(99),
                percentileMillis(99.9),
                percentileMillis(100),
                failed,
                kinds.isEmpty() ? "" : ",\"latency_ms_by_kind\":{" + kinds + "}");
    }

    /** @param percentile 0 to 100, of the latency; zero when nothing succeeded */
    double percentileMillis(double percentile) {
        return latencyMicros.getTotalCount() == 0 ? 0 : latencyMicros.getValueAtPercentile(percentile) / 1000.0;
    }

    static String name(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
