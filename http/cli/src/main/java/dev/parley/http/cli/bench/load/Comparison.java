package dev.parley.http.cli.bench.load;

import dev.parley.http.cli.bench.load.BenchPlan.Workload;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Two stores under the same loads. They take turns, window by window, because a machine may be twice as fast an hour later.
 *
 * @param rounds in the order in which they were measured
 */
public record Comparison(Load load, List<Round> rounds) {
    /**
     * What is done.
     *
     * @param connections each has one request under way
     * @param byGrpc whether both are asked by the API of etcd, with all requests on one connection
     */
    public record Load(Workload workload, int connections, boolean byGrpc) {
        public Load(Workload workload, int connections) {
            this(workload, connections, false);
        }

        /** Such as {@code put, 64 connections}, or {@code put by gRPC, 64 at once}. */
        public String text() {
            String work = BenchReport.name(workload);
            if (workload == Workload.KUBERNETES) {
                return work + ", " + connections + " at once";
            }
            return byGrpc
                    ? work + " by gRPC, " + connections + " at once"
                    : work + ", " + connections + (connections == 1 ? " connection" : " connections");
        }
    }

    /** One window of each store, in operations per second and milliseconds. */
    public record Round(Window ours, Window theirs) {
        double ratio() {
            return ours.rate() / theirs.rate();
        }
    }

    public record Window(
            double rate,
            double p50Millis,
            double p99Millis,
            Map<String, Double> p50MillisByKind,
            Map<String, Long> failures,
            double processorMicrosPerOperation,
            OptionalLong privateBytes) {
        public static Window of(BenchReport report, ServerMeter.Usage usage) {
            if (report.operations() == 0) {
                throw new IllegalStateException("no request succeeded: " + report.failures());
            }
            Map<String, Double> kinds = new LinkedHashMap<>();
            report.latencyByKind()
                    .forEach((kind, micros) ->
                            kinds.put(BenchReport.name(kind), micros.getValueAtPercentile(50) / 1000.0));
            return new Window(
                    report.ratePerSecond(),
                    report.percentileMillis(50),
                    report.percentileMillis(99),
                    kinds,
                    report.failures(),
                    usage.processorTime().toNanos() / 1000.0 / report.operations(),
                    usage.privateBytes());
        }
    }

    public Comparison {
        rounds = List.copyOf(rounds);
        if (rounds.isEmpty()) {
            throw new IllegalArgumentException("nothing was measured");
        }
    }

    /**
     * Measures.
     *
     * @param ours runs a window of the load on the first store
     * @param theirs runs one on the second store
     */
    public static Comparison measure(
            Load load, int rounds, Function<Load, Window> ours, Function<Load, Window> theirs) {
        List<Round> measured = new ArrayList<>();
        for (int round = 0; round < rounds; round++) {
            // Each begins every other round: what one leaves to be done in the background slows the next.
            if (round % 2 == 0) {
                Window first = ours.apply(load);
                measured.add(new Round(first, theirs.apply(load)));
            } else {
                Window first = theirs.apply(load);
                measured.add(new Round(ours.apply(load), first));
            }
        }
        return new Comparison(load, measured);
    }

    /** How many times as fast our store is, in the median round. */
    public double ratio() {
        return median(Round::ratio);
    }

    /** The heading of {@link #text}. */
    public static String heading(String ours, String theirs) {
        return String.format(
                Locale.ROOT,
                "%-25s %10s %10s %7s  %-14s %-16s %s",
                "",
                ours,
                theirs,
                "ratio",
                "ratio range",
                "p99 in ms",
                "p50 in ms");
    }

    /** A line for people: medians, and the smallest and the largest ratio. */
    public String text() {
        List<Double> ratios = sorted(Round::ratio);
        return String.format(
                Locale.ROOT,
                "%-25s %8.0f/s %8.0f/s %7.2f  %.2f to %-6.2f %-16s %s%s%s%s%s",
                load.text(),
                median(round -> round.ours().rate()),
                median(round -> round.theirs().rate()),
                ratio(),
                ratios.getFirst(),
                ratios.getLast(),
                medians("%.1f, %.1f", Window::p99Millis),
                medians("%.2f, %.2f", Window::p50Millis),
                usage(),
                kinds(),
                failures("first", Round::ours),
                failures("second", Round::theirs));
    }

    private String medians(String format, Function<Window, Double> figure) {
        return String.format(
                Locale.ROOT, format, median(figure.compose(Round::ours)), median(figure.compose(Round::theirs)));
    }

    /** A line with the median processor time, and with the most memory that any server had at the end of a round. */
    private String usage() {
        return String.format(
                Locale.ROOT,
                "%n  processor time per operation in µs: %s; private memory per server in MB: %s, %s",
                medians("%.1f, %.1f", Window::processorMicrosPerOperation),
                megabytes(Round::ours),
                megabytes(Round::theirs));
    }

    private String megabytes(Function<Round, Window> window) {
        OptionalLong most = rounds.stream()
                .map(window)
                .flatMapToLong(each -> each.privateBytes().stream())
                .max();
        return most.isPresent() ? Long.toString(Math.round(most.getAsLong() / 1e6)) : "unknown";
    }

    /** A line for each kind of operation that the load times separately. */
    private String kinds() {
        return rounds.stream()
                .flatMap(round -> round.ours().p50MillisByKind().keySet().stream())
                .distinct()
                .map(kind -> String.format(
                        Locale.ROOT,
                        "%n  %-12s p50 in ms: %s, %s",
                        kind,
                        p50(kind, Round::ours),
                        p50(kind, Round::theirs)))
                .collect(Collectors.joining());
    }

    private String p50(String kind, Function<Round, Window> window) {
        List<Double> figures = rounds.stream()
                .map(window)
                .flatMap(each -> Stream.ofNullable(each.p50MillisByKind().get(kind)))
                .sorted()
                .toList();
        return figures.isEmpty() ? "none" : String.format(Locale.ROOT, "%.1f", median(figures));
    }

    /** A rate says little if requests failed, so the failures of all rounds get a line of their own. */
    private String failures(String store, Function<Round, Window> window) {
        Map<String, Long> total = new TreeMap<>();
        for (Round round : rounds) {
            window.apply(round).failures().forEach((what, count) -> total.merge(what, count, Long::sum));
        }
        return total.isEmpty() ? "" : System.lineSeparator() + "  failures of the " + store + " store: " + total;
    }

    private double median(Function<Round, Double> figure) {
        return median(sorted(figure));
    }

    /** @param figures in ascending order */
    private static double median(List<Double> figures) {
        return (figures.get((figures.size() - 1) / 2) + figures.get(figures.size() / 2)) / 2;
    }

    private List<Double> sorted(Function<Round, Double> figure) {
        return rounds.stream().map(figure).sorted().toList();
    }
}
