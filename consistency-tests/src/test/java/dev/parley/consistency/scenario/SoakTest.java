package dev.parley.consistency.scenario;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.consistency.checker.Validity;
import dev.parley.consistency.cluster.Ability;
import dev.parley.consistency.cluster.ClusterException;
import dev.parley.consistency.cluster.Endpoints;
import dev.parley.consistency.cluster.NodeBuild;
import dev.parley.consistency.run.StubStore;
import dev.parley.consistency.run.StubStore.Bug;
import dev.parley.consistency.run.TestContext;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Soaks of a stub. The honest one must be valid, each broken one invalid, and a round that shows nothing must not count. */
@Execution(ExecutionMode.CONCURRENT)
@Tag("extended")
class SoakTest {
    private static final NodeBuild NO_BUILD = NodeBuild.right(Path.of("/bin/false"), Path.of("none.jar"));

    @TempDir
    private Path directory;

    /** Does nothing to the cluster, or fails. */
    private record Idle(boolean works) implements Round {
        @Override
        public String perform(TestContext context, int number) {
            if (!works) {
                throw new ClusterException("nothing happened");
            }
            context.pause(Duration.ofMillis(200), Duration.ofMillis(300));
            context.healed();
            return "idle";
        }
    }

    private Soak.Result soak(Bug bug, boolean works, List<String> told) throws InterruptedException {
        try (StubStore store = new StubStore(3, bug)) {
            return new Soak(
                            "idle",
                            "nothing is done",
                            3,
                            Ability.PROCESS,
                            100,
                            bed -> new Soak.Start(new Endpoints(store.urls()), new Idle(works)))
                    .run(NO_BUILD, directory, 2, Soak.RATE, 7, told::add);
        }
    }

    @Test
    void anHonestStoreIsValid() throws InterruptedException {
        List<String> told = new ArrayList<>();
        Soak.Result result = soak(Bug.NONE, true, told);
        assertEquals(Validity.VALID, result.answer(), result::remark);
        assertEquals(2, result.shown());
        assertEquals(2, told.size());
        assertTrue(result.acknowledged() >= 80, "too little was written");
    }

    @ParameterizedTest
    @CsvSource({
        "LOST_WRITES, is missing|was missing|were acknowledged",
        "STALE_READS, was missing when it was read",
        "WRITES_TWICE, has version 2|were sent|was acknowledged at revision",
        "DIVERGED, hold different content"
    })
    void aBrokenStoreIsInvalid(Bug bug, String words) throws Exception {
        Soak.Result result = soak(bug, true, new ArrayList<>());
        assertEquals(Validity.INVALID, result.answer());
        String all = Files.readString(directory.resolve("violations.txt"));
        assertTrue(Pattern.compile(words).matcher(all).find(), all);
    }

    @Test
    void aRoundWithoutEvidenceIsUnknown() throws InterruptedException {
        Soak.Result result = soak(Bug.NONE, false, new ArrayList<>());
        assertEquals(Validity.UNKNOWN, result.answer());
        assertEquals(0, result.shown());
        assertEquals("round 1: nothing happened", result.remark());
    }
}
