import dev.parley.consistency.checker.Checkers;
import dev.parley.consistency.checker.Evidence;
import dev.parley.consistency.checker.Rule;
import dev.parley.consistency.checker.SearchLimits;
import dev.parley.consistency.checker.Validity;
import dev.parley.consistency.checker.Verdict;
import dev.parley.consistency.history.History;
import dev.parley.consistency.history.HistoryReader;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntUnaryOperator;

/**
 * Shows that a checker needs at most twenty times as long for ten times the history, and that a million events fit into a heap of 1 GB.
 *
 * <pre>cd consistency-tests
 * java -Xmx1g -cp target/parley-consistency.jar benchmarks/CheckerBench.java [events] [model...]</pre>
 *
 * This command also finds {@link BenchHistories}. Each model is measured in two shapes: with two names, so
 * that each name gets ten times the events, and with ten times the names. The times are the thread's CPU times, so they include neither
 * other programs nor the garbage collector. The exit code is 1 if a checker is too slow.
 */
final class CheckerBench {
    private static final int GROWTH = 10;
    private static final int SLOWDOWN_MAX = 20;
    private static final int REPETITIONS = 3;
    private static final int EVENTS_PER_NAME = 100;

    private record Shape(String name, IntUnaryOperator namesForEvents) {}

    private record Cost(double readMillis, double checkMillis, long heapMib) {}

    private final Set<Rule> unmeasured = EnumSet.allOf(Rule.class);

    public static void main(String[] arguments) throws IOException {
        int events = arguments.length > 0 ? Integer.parseInt(arguments[0]) : 1_000_000;
        List<String> chosen = List.of(arguments).subList(Math.min(1, arguments.length), arguments.length);
        var bench = new CheckerBench();
        List<String> tooSlow = new ArrayList<>();
        System.out.printf("%,d and %,d events%n", events / GROWTH, events);
        System.out.printf("%-16s %-6s %22s %22s %9s%n", "model", "names", "reading, ms", "checking, ms", "heap, MiB");
        for (String model : chosen.isEmpty() ? BenchHistories.MODELS.keySet() : chosen) {
            for (Shape shape : List.of(new Shape("two", size -> 2), new Shape("many", size -> 1 + size / EVENTS_PER_NAME))) {
                if (!bench.scales(model, shape, events)) {
                    tooSlow.add(model);
                }
            }
        }
        if (chosen.isEmpty() && !bench.unmeasured.isEmpty()) {
            System.out.println("No history has applied these rules; add them to BenchHistories: " + bench.unmeasured);
        }
        if (!tooSlow.isEmpty()) {
            System.out.println("These models took more than " + SLOWDOWN_MAX + " times as long: " + tooSlow);
            System.exit(1);
        }
    }

    private boolean scales(String model, Shape shape, int events) throws IOException {
        // The large history comes first, so that the small one does not pay for the compiler and flatter the ratio.
        Cost large = measure(model, shape, events);
        Cost small = measure(model, shape, events / GROWTH);
        System.out.printf(
                "%-16s %-6s %22s %22s %9d%n",
                model,
                shape.name(),
                growth(small.readMillis(), large.readMillis()),
                growth(small.checkMillis(), large.checkMillis()),
                large.heapMib());
        return large.checkMillis() <= SLOWDOWN_MAX * small.checkMillis();
    }

    private static String growth(double small, double large) {
        return "%.0f, %.0f (x%.1f)".formatted(small, large, large / small);
    }

    private Cost measure(String model, Shape shape, int events) throws IOException {
        Path file = Files.createTempFile("parley-history-", ".jsonl");
        try {
            BenchHistories.write(model, events, shape.namesForEvents().applyAsInt(events), file);
            double began = cpuMillis();
            History history = HistoryReader.read(file);
            double readMillis = cpuMillis() - began;
            System.gc();
            long heapMib = ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed() >> 20;
            double checkMillis = Double.MAX_VALUE;
            for (int i = 0; i < REPETITIONS; i++) {
                checkMillis = Math.min(checkMillis, check(model, history));
            }
            return new Cost(readMillis, checkMillis, heapMib);
        } finally {
            Files.delete(file);
        }
    }

    private double check(String model, History history) {
        double began = cpuMillis();
        Verdict verdict = Evidence.require(
                model, history, Checkers.named(model).orElseThrow().check(history, SearchLimits.standard()));
        double millis = cpuMillis() - began;
        if (verdict.answer() != Validity.VALID) {
            throw new IllegalStateException("the history of " + model + " is not valid: " + verdict.findings().getFirst());
        }
        verdict.applications().forEach((kind, count) -> {
            if (count.asLong(0) > 0) {
                Rule.ofKind(kind).ifPresent(unmeasured::remove);
            }
        });
        return millis;
    }

    private static double cpuMillis() {
        return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() / 1e6;
    }
}
