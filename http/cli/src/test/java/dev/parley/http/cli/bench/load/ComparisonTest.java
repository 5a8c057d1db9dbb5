package dev.parley.http.cli.bench.load;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.http.cli.bench.load.BenchPlan.Protocol;
import dev.parley.http.cli.bench.load.BenchPlan.Workload;
import dev.parley.http.cli.bench.load.Comparison.Load;
import dev.parley.http.cli.bench.load.Comparison.Window;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.Function;
import org.HdrHistogram.Histogram;
import org.junit.jupiter.api.Test;

final class ComparisonTest {
    private static final Load LOAD = new Load(Workload.PUT, 64);

    private final List<String> turns = new ArrayList<>();

    private Function<Load, Window> store(String name, Integer... operations) {
        Iterator<Integer> next = List.of(operations).iterator();
        return load -> {
            turns.add(name);
            int count = next.next();
            var usage = new ServerMeter.Usage(Duration.ofMillis(30), OptionalLong.of(count * 1_000_000L));
            return Window.of(report(load, count), usage);
        };
    }

    private static BenchReport report(Load load, int operations) {
        var plan = new BenchPlan(
                List.of(), Protocol.PARLEY, load.workload(), 1, Duration.ofSeconds(1), Duration.ZERO, 1, 1, 0, 1, 1);
        return new BenchReport(plan, operations, 1, new Histogram(3), Map.of("503", 1L));
    }

    @Test
    void theStoresTakeTurnsAndTheMedianRoundCounts() {
        var comparison = Comparison.measure(LOAD, 3, store("ours", 900, 100, 300), store("theirs", 300, 100, 200));

        assertEquals(List.of("ours", "theirs", "theirs", "ours", "ours", "theirs"), turns);
        assertEquals(1.5, comparison.ratio());
        assertTrue(comparison.text().startsWith("put, 64 connections "), comparison.text());
        assertTrue(comparison.text().contains("300/s      200/s    1.50  1.00 to 3.00"), comparison.text());
        assertTrue(comparison.text().endsWith("failures of the second store: {503=3}"), comparison.text());
    }

    @Test
    void itShowsTheMedianProcessorTimeAndTheMostMemory() {
        var comparison = Comparison.measure(LOAD, 3, store("ours", 900, 100, 300), store("theirs", 300, 100, 200));

        assertEquals(
                "  processor time per operation in µs: 100.0, 150.0; private memory per server in MB: 900, 300",
                comparison.text().lines().toList().get(1));
    }

    @Test
    void theMedianOfAnEvenNumberOfRoundsFavoursNeitherStore() {
        var comparison = Comparison.measure(LOAD, 2, store("ours", 100, 300), store("theirs", 100, 100));

        assertEquals(2, comparison.ratio());
    }

    @Test
    void aStoreThatAnswersNothingIsNotCompared() {
        var failure = assertThrows(
                IllegalStateException.class, () -> Comparison.measure(LOAD, 1, store("ours", 10), store("theirs", 0)));
        assertEquals("no request succeeded: {503=1}", failure.getMessage());
    }
}
