package dev.parley.consistency.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.parley.consistency.checker.Finding;
import dev.parley.consistency.run.Plan;
import dev.parley.consistency.run.Runner;
import dev.parley.consistency.workload.DurabilityWorkload;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Judges empty runs on a node that is never started, so only the node's log files decide. */
class DigestMismatchTest {
    private static final String MISMATCH = "WARN ZooKeeper digest mismatch while serving zxid=0x100000007\n";

    @TempDir
    private Path data;

    private record OneNode(Machine node) implements Cluster {
        @Override
        public List<Machine> machines() {
            return List.of(node);
        }

        @Override
        public Set<Ability> abilities() {
            return Set.of();
        }

        @Override
        public String describe() {
            return "one node that is down";
        }

        @Override
        public void close() {}
    }

    private long mismatches(String... faults) throws InterruptedException {
        Machine node = new LocalMachine(
                "n1",
                URI.create("http://127.0.0.1:0"),
                List.of(),
                Map.of("PARLEY_DATA_DIRECTORY", data.toString()),
                data.resolve("n1.out"),
                0);
        Plan plan = new Plan("empty", List.of(faults), Duration.ZERO, 1, 1, 1, Duration.ofSeconds(1));
        return Runner.execute(new OneNode(node), plan, prefix -> new DurabilityWorkload(prefix, 1), context -> {})
                .verdict()
                .findings()
                .stream()
                .map(Finding::kind)
                .filter("digest-mismatch"::equals)
                .count();
    }

    @ParameterizedTest
    @ValueSource(strings = {"parley.log", "parley.log.1", "n1.out"})
    void aMismatchFailsTheRunEvenAtTheBeginningOfALongLog(String file) throws IOException, InterruptedException {
        Files.writeString(data.resolve(file), MISMATCH + "INFO something else\n".repeat(20_000));
        assertEquals(1, mismatches());
    }

    @Test
    void aMismatchDuringASynchronizationIsHarmless() throws IOException, InterruptedException {
        Files.writeString(data.resolve("parley.log"), "WARN Digests are not matching. Value is Zxid.\n");
        assertEquals(0, mismatches());
    }

    @Test
    void aHistoryThatWasForkedOnPurposeMayMismatch() throws IOException, InterruptedException {
        Files.writeString(data.resolve("parley.log"), MISMATCH);
        assertEquals(0, mismatches("old-copy"));
    }
}
