package dev.parley.consistency.maintenance;

import dev.parley.consistency.checker.Finding;
import dev.parley.consistency.checker.Verdict;
import dev.parley.consistency.json.Json;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Notices a resource that a node keeps accumulating. Caches fill early and garbage comes and goes, so the trend compares the lowest samples
 * of each third of the run, and needs a rise in both steps.
 */
final class ResourceTrend {
    static final int SAMPLES_MIN = 30;

    private final String resource;
    private final long tolerance;
    private final List<Long> samples = new ArrayList<>();

    ResourceTrend(String resource, long tolerance) {
        this.resource = resource;
        this.tolerance = tolerance;
    }

    void add(long sample) {
        samples.add(sample);
    }

    Verdict verdict() {
        if (samples.size() < SAMPLES_MIN) {
            return Verdict.valid();
        }
        List<Long> lowest = IntStream.range(0, 3)
                .mapToObj(third ->
                        Collections.min(samples.subList(third * samples.size() / 3, (third + 1) * samples.size() / 3)))
                .toList();
        boolean keptGrowing = lowest.get(1) - lowest.get(0) > tolerance && lowest.get(2) - lowest.get(1) > tolerance;
        return Verdict.of(
                keptGrowing
                        ? List.of(new Finding(
                                "kept-growing", "", "A node's " + resource + " kept growing: " + lowest + "."))
                        : List.of(),
                Map.of(
                        "lowest_" + resource,
                        new Json.Array(lowest.stream().map(Json::of).toList())));
    }
}
