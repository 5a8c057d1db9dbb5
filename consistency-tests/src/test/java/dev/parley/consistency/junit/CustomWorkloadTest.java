package dev.parley.consistency.junit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.consistency.checker.Validity;
import dev.parley.consistency.cluster.Endpoints;
import dev.parley.consistency.run.Plan;
import dev.parley.consistency.run.Runner;
import dev.parley.consistency.run.Steps;
import dev.parley.consistency.run.StubStore;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Test;

class CustomWorkloadTest {
    private final Map<String, Integer> values = new ConcurrentHashMap<>();
    private final CustomWorkload<String> additions =
            CustomWorkload.of("counter", url -> url).write("add", random -> random.nextInt(1, 4), this::add);

    /** Applies 1, refuses 2, and applies 3 without saying so. */
    private boolean add(String client, String key, int amount) throws IOException {
        if (amount == 2) {
            return false;
        }
        values.merge(key, amount, Integer::sum);
        if (amount == 3) {
            throw new IOException("connection lost");
        }
        return true;
    }

    @Test
    void aWriteThatThrowsMayHaveHappened() throws InterruptedException {
        assertEquals(Validity.VALID, run(additions.read("read", (client, key) -> values.get(key))));
    }

    @Test
    void aLostCounterOrSetIsInvalid() throws InterruptedException {
        var set = CustomWorkload.of("set", url -> url)
                .write("add", random -> random.nextLong(), (client, key, element) -> true);

        assertEquals(Validity.INVALID, run(additions.read("read", (client, key) -> Optional.empty())));
        assertEquals(Validity.INVALID, run(set.read("read", (client, key) -> null)));
    }

    @Test
    void aRegisterTakesAListAsTheArgumentOfCas() throws InterruptedException {
        var register = CustomWorkload.of("register", url -> values)
                .write("write", random -> random.nextInt(2), (map, key, value) -> {
                    map.put(key, value);
                    return true;
                })
                .write(
                        "cas",
                        random -> List.of(random.nextInt(2), 2),
                        (map, key, pair) -> map.replace(key, pair.get(0), pair.get(1)))
                .read("read", Map::get);

        assertEquals(Validity.VALID, run(register));
    }

    @Test
    void aResultThatCannotBeRecordedFailsTheTest() {
        var failure =
                assertThrows(AssertionError.class, () -> run(additions.read("read", (client, key) -> Duration.ZERO)));

        assertTrue(failure.getMessage().contains("not a java.time.Duration"), failure::getMessage);
    }

    @Test
    void anUnknownModelAndAWorkloadWithoutReadsAreRefused() {
        assertThrows(IllegalArgumentException.class, () -> CustomWorkload.of("countr", url -> url));
        assertThrows(IllegalArgumentException.class, () -> run(additions));
    }

    private static Validity run(CustomWorkload<?> workload) throws InterruptedException {
        try (var store = new StubStore(1, StubStore.Bug.NONE)) {
            var plan = new Plan("own", List.of(), Duration.ofMinutes(5), 1, 1_000, 11, Duration.ofSeconds(30), 50);
            return Runner.execute(
                            new Endpoints(store.urls()),
                            plan,
                            workload::instantiate,
                            Steps.underFaults(none -> Optional.empty()))
                    .verdict()
                    .answer();
        }
    }
}
