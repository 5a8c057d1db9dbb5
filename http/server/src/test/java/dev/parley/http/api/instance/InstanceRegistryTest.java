package dev.parley.http.api.instance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.coordination.config.fleet.MissingInstances;
import dev.parley.coordination.config.fleet.ProgramScope;
import dev.parley.coordination.config.fleet.Sighting;
import dev.parley.store.data.HolderAccount;
import dev.parley.store.data.MemoryBudget;
import dev.parley.store.rollout.ConfigClient;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

final class InstanceRegistryTest {
    private long nanos;
    private boolean isEnforced;
    private final InstanceRegistry registry = new InstanceRegistry("n1", () -> nanos, () -> isEnforced);

    private InstanceRegistry.Visit visit(String name, Sighting.Standing standing) {
        return visit("orders", new ConfigClient(name, List.of()), standing);
    }

    /** Each team's user has the name of its service. */
    private InstanceRegistry.Visit visit(String team, ConfigClient client, Sighting.Standing standing) {
        var visit = registry.visit(team, List.of(team), List.of("prod"), client, true, ProgramScope.ALL);
        visit.admit(new Sighting.Report(standing, "", 1, List.of()));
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

    private InstanceRegistry.Visit billing() {
        return visit("billing", new ConfigClient("billing-1", List.of()), Sighting.Standing.REJECTED);
    }

    private void ordersFillsTheNode() {
        long moreThanFit = MemoryBudget.ABSENT_INSTANCES.bytes() / 300;
        LongStream.range(0, moreThanFit)
                .forEach(i -> visit("web-" + i, Sighting.Standing.CURRENT).end());
    }

    private static List<String> missing(InstanceRegistry.Roster roster) {
        return roster.missing().stream()
                .map(some -> some.user() + " " + new TreeSet<>(some.prefixes()))
                .toList();
    }

    @Test
    void everNewNamesEvictOnlyTheInstancesOfTheirUser() {
        isEnforced = true;
        billing().end();

        ordersFillsTheNode();

        InstanceRegistry.Roster roster = registry.roster();
        assertEquals(1, roster.byApplication().get("billing").size());
        assertEquals(Set.of("orders [application/, orders/]"), Set.copyOf(missing(roster)));
        assertTrue(roster.overflowed(), "a leader of version 1.4 knows only this flag");
        HolderAccount absent = registry.absentBytes();
        assertEquals("orders", absent.largestUsers().getFirst().user());
        assertEquals(MemoryBudget.ABSENT_INSTANCES.bytes(), absent.total(), 1_000);
        assertEquals(0, registry.connectedBytes().total());
        nanos += TimeUnit.HOURS.toNanos(1);
        assertEquals(0, registry.absentBytes().total());
    }

    @Test
    void withoutEnforcementTheOldestInstanceIsEvicted() {
        billing().end();

        ordersFillsTheNode();

        assertEquals(Set.of("orders"), registry.roster().byApplication().keySet());
    }

    @Test
    void aRosterThatIsTooLargeOmitsOnlyTheInstancesOfTheLargestUser() {
        isEnforced = true;
        List<String> labels = IntStream.range(0, 64)
                .mapToObj(i -> "label" + i + "=" + "x".repeat(100))
                .toList();
        IntStream.range(0, 50)
                .forEach(i -> visit("billing", new ConfigClient("b-" + i, labels), Sighting.Standing.CURRENT));
        IntStream.range(0, 3_000)
                .forEach(i -> visit("orders", new ConfigClient("o-" + i, labels), Sighting.Standing.CURRENT));

        InstanceRegistry.Roster roster = registry.roster();

        assertTrue(roster.truncated());
        assertEquals(50, roster.byApplication().get("billing").size());
        assertEquals(List.of("orders [application/, orders/]"), missing(roster));
        assertEquals(
                "orders", registry.connectedBytes().largestUsers().getFirst().user());
    }

    @Test
    void aRosterSurvivesItsJsonForm() throws IOException {
        var roster = new InstanceRegistry.Roster(
                Map.of(), false, true, List.of(new MissingInstances("orders", List.of("orders/"))));
        assertEquals(
                roster,
                FleetDirectory.JSON.readValue(
                        FleetDirectory.JSON.writeValueAsBytes(roster), InstanceRegistry.Roster.class));
    }

    @Test
    void aCancelledPollDoesNotBringBackAnInstanceThatHasLeft() {
        var cancelled = visit("web-1", Sighting.Standing.CURRENT);
        visit("web-1", Sighting.Standing.LEFT).end();
        cancelled.end();
        assertEquals(Map.of(), registry.roster().byApplication());
    }
}
