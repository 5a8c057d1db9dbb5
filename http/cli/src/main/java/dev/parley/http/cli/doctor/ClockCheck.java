package dev.parley.http.cli.doctor;

import dev.parley.http.cli.doctor.CollectedDiagnoses.Response;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Compares the nodes' clocks with each other. This machine's clock only serves as their common reference, so it may be wrong. */
final class ClockCheck {
    private static final Duration DIFFERENCE_MAX = Duration.ofSeconds(10);

    private ClockCheck() {}

    static Optional<Diagnosis> of(CollectedDiagnoses diagnoses) {
        List<Response> timed = Stream.concat(Stream.of(diagnoses.own()), diagnoses.peers().stream())
                .filter(response -> response.body().has("epoch_millis"))
                .toList();
        // A node has read its clock at some moment during the request, so a slow response proves less.
        boolean differ = timed.stream().anyMatch(ahead -> timed.stream()
                .anyMatch(behind -> leastOffset(ahead) - greatestOffset(behind) > DIFFERENCE_MAX.toMillis()));
        if (!differ) {
            return Optional.empty();
        }
        String offsets = timed.stream()
                .map(response -> String.format(
                        Locale.ROOT, "%s %+d s", response.node(), Math.round(leastOffset(response) / 1_000.0)))
                .collect(Collectors.joining(", "));
        return Optional.of(
                Diagnosis.warning(
                        "the nodes' clocks differ; compared with this machine's clock: " + offsets,
                        "synchronize the clocks, for example with NTP; jobs, certificates and the dates of changes depend on them"));
    }

    private static long leastOffset(Response response) {
        return response.body().path("epoch_millis").asLong() - response.receivedMillis();
    }

    private static long greatestOffset(Response response) {
        return response.body().path("epoch_millis").asLong() - response.sentMillis();
    }
}
