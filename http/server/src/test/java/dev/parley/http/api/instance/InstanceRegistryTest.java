package dev.parley.http.api.instance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.http.fleet.ProgramScope;
import dev.parley.http.fleet.Sighting;
import dev.parley.store.data.MemoryBudget;
import dev.parley.store.rollout.ConfigClient;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class InstanceRegistryTest {
    private long nanos;
    private final InstanceRegistry registry = new InstanceRegistry("n1", () -> nanos);

    private InstanceRegistry.Visit visit(String name, Sighting.Standing standing) {
        var visit = registry.visit(
                List.of("orders"), List.of("prod"), new ConfigClient(name, List.of()), true, ProgramScope.ALL);
        visit.admit(new Sighting.Report(standing, "", 1));
        return visit;
    }

    @Test
    void aRosterSaysWhenItHasLostInstancesBetweenTwoPolls() {
        IntStream.range(0, 100)
                .forEach(i -> visit("web-" + i, Sighting.Standing.CURRENT).end());
        assertFalse(registry.roster().overflowed());
        int moreThanFit = Math.toIntExact(MemoryBudget.ABSENT_INSTANCES.bytes() / 100);
        IntStream.range(0, moreThanFit)
                .forEach(i -> visit("web-" + i, Sighting.Standing.CURRENT).end());
        assertTrue(registry.roster().overflowed());
        nanos += TimeUnit.MILLISECONDS.toNanos(Sighting.GONE_AFTER_MILLIS);
        assertFalse(registry.roster().overflowed());
    }

    @Test
    void aCancelledPollDoesNotBringBackAnInstanceThatHasLeft() {
        var cancelled = visit("web-1", Sighting.Standing.CURRENT);
        visit("web-1", Sighting.Standing.LEFT).end();
        cancelled.end();
        assertEquals(Map.of(), registry.roster().byApplication());
    }
}
