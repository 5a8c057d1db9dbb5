package dev.parley.consistency.scenario;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.parley.consistency.checker.Validity;
import dev.parley.consistency.cluster.Ability;
import dev.parley.consistency.cluster.NodeBuild;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A round of every soak that needs containers, with the image {@code parley:test}, which docker/build makes. */
@Tag("extended")
@Tag("exhaustive")
@Tag("containers")
class SoakContainersTest {
    private static final NodeBuild NO_BUILD = NodeBuild.right(Path.of("/bin/false"), Path.of("none.jar"));

    @TempDir
    private Path directory;

    static Stream<Soak> soaks() {
        // The other actions of the soak maintenance take minutes, and need a quiet machine.
        return Soaks.all(List.of("restart")).stream().filter(soak -> soak.needs() == Ability.NETWORK);
    }

    @ParameterizedTest
    @MethodSource("soaks")
    void everythingAcknowledgedIsThereOnceAfter(Soak soak) throws InterruptedException {
        List<String> told = new ArrayList<>();
        Path report = directory.resolve(soak.name());
        Soak.Result result = soak.run(NO_BUILD, report, 1, SoakCase.RATE, 1, told::add);
        assertEquals(Validity.VALID, result.answer(), () -> result.remark() + " " + told + SoakCase.endOfLogs(report));
        assertEquals(1, result.shown());
    }
}
