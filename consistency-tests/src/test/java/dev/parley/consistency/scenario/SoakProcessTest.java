package dev.parley.consistency.scenario;

import dev.parley.consistency.cluster.Ability;
import java.nio.file.Path;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A round of every soak that needs a cluster of its own, also of new ones. The others are in {@link SharedSoakProcessTest},
 * {@link WatchesAndDamageProcessTest} and {@link LostSingletonsProcessTest}. In full: {@code ./parley soak}.
 */
@Tag("extended")
class SoakProcessTest {
    /** Killing one node is a part of {@code restart}, and killing all of them a part of {@code chat}. */
    private static final Set<String> PARTS_OF_OTHERS = Set.of("kill-one", "kill-all");

    @TempDir
    private Path directory;

    static Stream<SoakCase> cases() {
        return Soaks.all().stream()
                .filter(soak -> soak.needs() == Ability.PROCESS)
                .filter(soak -> !PARTS_OF_OTHERS.contains(soak.name()) && !SharedSoakProcessTest.has(soak))
                // This soak needs both cores, so the gate runs it in a step of its own.
                .filter(soak -> !soak.name().equals(Soaks.LARGE_EFFECTS))
                .map(soak -> new SoakCase(soak, 1, SoakCase.RATE));
    }

    @ParameterizedTest
    @MethodSource("cases")
    void everythingAcknowledgedIsThereOnceAfter(SoakCase one) throws InterruptedException {
        one.mustBeValid(directory);
    }
}
