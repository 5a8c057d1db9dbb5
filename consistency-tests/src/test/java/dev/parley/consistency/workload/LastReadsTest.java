package dev.parley.consistency.workload;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.HashSet;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class LastReadsTest {
    @ParameterizedTest
    @ValueSource(strings = {"set", "register", "versioned-register", "lock-set", "ledger"})
    void aLongRunEndsWithAReadOfEveryKey(String name) {
        Workload workload = Workloads.named(name).make("run", Path.of("unused.jar"));
        var random = new Random(1);
        Set<String> unread = new HashSet<>();
        for (int i = 0; i < 50_000; i++) {
            unread.add(workload.next(i % 9, random).key());
        }
        assertTrue(unread.size() > 100, unread::toString);

        workload.lastReads().forEach(read -> unread.remove(read.key()));

        assertEquals(Set.of(), unread);
    }
}
