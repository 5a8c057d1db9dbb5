package dev.parley.coordination.config.queue;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.store.command.ConfigCommand.ConfigChange;
import dev.parley.store.command.ConfigScope;
import dev.parley.store.config.ChangeFootprint;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The clock stands still at each change's deadline, so a change that would have to wait returns at once. */
final class LocalChangeOrderTest {
    private static final List<List<String>> AUTHORS = List.of(
            List.of("shop"), List.of("billing"), List.of("search"), List.of("application"), List.of("shop", "billing"));

    private final LocalChangeOrder order = new LocalChangeOrder(() -> 0);

    private static final class Change {
        final List<String> services;
        final List<String> paths;
        final LocalChangeOrder.Place place;
        int turnsWaited;

        Change(List<String> services, List<String> paths, LocalChangeOrder.Place place) {
            this.services = services;
            this.paths = paths;
            this.place = place;
        }

        boolean conflictsWith(Change other) {
            return place.footprint.conflictsWith(other.place.footprint);
        }

        boolean mustFollow(Change earlier) {
            return services.equals(earlier.services) || !Collections.disjoint(paths, earlier.paths);
        }

        boolean mayRun() throws InterruptedException {
            return place.awaitFront(0);
        }
    }

    static LongStream seeds() {
        return LongStream.range(0, 20);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void aChangeWaitsForOneChangeOfEachOtherAuthorAndKeepsTheOrderOfItsPaths(long seed) throws InterruptedException {
        var random = new Random(seed);
        List<String> flooder = AUTHORS.get(random.nextInt(AUTHORS.size()));
        List<Change> waiting = new ArrayList<>();
        List<Change> running = new ArrayList<>();
        IntStream.range(0, 40).forEach(i -> waiting.add(enter(flooder, "n" + random.nextInt(30))));
        for (int step = 0; step < 200 || !waiting.isEmpty(); step++) {
            assertTrue(step < 1_000, "the queue is stuck");
            if (step < 200 && random.nextInt(3) > 0) {
                waiting.add(enter(AUTHORS.get(random.nextInt(AUTHORS.size())), "n" + random.nextInt(30)));
            }
            for (Change change : List.copyOf(waiting)) {
                if (change.mayRun()) {
                    assertTrue(running.stream().noneMatch(change::conflictsWith));
                    assertFalse(hasPredecessor(change, waiting));
                    waiting.remove(change);
                    running.add(change);
                }
            }
            if (!running.isEmpty()) {
                Change done = running.remove(random.nextInt(running.size()));
                for (Change change : waiting) {
                    if (!hasPredecessor(change, waiting)
                            && !change.mustFollow(done)
                            && running.stream().noneMatch(change::mustFollow)
                            && change.conflictsWith(done)) {
                        assertTrue(++change.turnsWaited < AUTHORS.size(), change.paths::toString);
                    }
                }
                done.place.leave();
            }
        }
    }

    @Test
    void aReleaseForTwoServicesDoesNotTieOneToTheBacklogOfTheOther() throws InterruptedException {
        enter(List.of("shop"), "first");
        enter(List.of("shop"), "pool");
        Change release = enter(List.of("shop", "billing"), "pool");

        assertFalse(release.mayRun());
        Change bystander = enter(List.of("billing"), "host");
        assertTrue(bystander.mayRun());
        bystander.place.leave();
        assertFalse(enter(List.of("billing"), "pool").mayRun(), "the release has this path too");
    }

    @Test
    void aRollbackOfEverythingStaysBetweenEarlierAndLaterChanges() throws InterruptedException {
        Change first = enter(List.of("shop"), "a");
        Change second = enter(List.of("shop"), "b");
        ConfigScope all = ConfigScope.prefix(Bytes.EMPTY);
        LocalChangeOrder.Place rollback = order.enter(ChangeFootprint.ofScope(all), ChangedPaths.of(all), 500)
                .orElseThrow();
        Change later = enter(List.of("billing"), "a");

        first.place.leave();
        assertFalse(rollback.awaitFront(0));
        second.place.leave();
        assertFalse(later.mayRun());
        assertTrue(rollback.awaitFront(0));
    }

    private static boolean hasPredecessor(Change change, List<Change> waiting) {
        return waiting.subList(0, waiting.indexOf(change)).stream().anyMatch(change::mustFollow);
    }

    /** Every service has a schema, so its changes conflict with each other and with those of the shared layers. */
    private Change enter(List<String> services, String name) {
        Set<String> reads = new HashSet<>();
        Set<String> invalidates = new HashSet<>();
        for (String service : services) {
            ChangeFootprint part = ChangeFootprint.ofScope(ConfigScope.prefix(Bytes.utf8(service + "/")));
            reads.addAll(part.reads());
            invalidates.addAll(part.invalidates());
        }
        List<String> paths =
                services.stream().map(service -> service + "/prod/" + name).toList();
        List<ConfigChange> changes = paths.stream()
                .map(path -> new ConfigChange(Key.of(path), Optional.empty()))
                .toList();
        return new Change(
                services,
                paths,
                order.enter(new ChangeFootprint(reads, invalidates), ChangedPaths.of(changes, List.of()), 500)
                        .orElseThrow());
    }
}
