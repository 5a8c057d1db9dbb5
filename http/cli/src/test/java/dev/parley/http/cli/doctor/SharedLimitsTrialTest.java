package dev.parley.http.cli.doctor;

import dev.parley.store.data.CountedLimit;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs the trials of {@link SharedLimits} through the API and {@code parley doctor}, each on a new node. */
@Tag("slow")
final class SharedLimitsTrialTest {
    static Set<CountedLimit> limits() {
        return SharedLimits.TRIALS.keySet();
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("limits")
    void noUserPaysForAnotherAndTheRemedyWorks(CountedLimit limit, @TempDir Path directory) throws IOException {
        try (var node = new SharedNode(directory)) {
            SharedLimits.TRIALS.get(limit).accept(node);
        }
    }
}
