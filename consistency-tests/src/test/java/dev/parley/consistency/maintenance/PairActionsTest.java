package dev.parley.consistency.maintenance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

final class PairActionsTest {
    @Test
    void everyTwoActionsMakeOnePairUnlessBothStopANode() {
        List<Set<String>> pairs = PairActions.all().stream()
                .map(pair -> Set.of(pair.name().split("\\+")))
                .toList();
        long actions = pairs.stream().flatMap(Set::stream).distinct().count();

        assertFalse(pairs.contains(Set.of("restart", "drain")));
        assertEquals(actions * (actions - 1) / 2 - 6, pairs.size());
        assertEquals(pairs.size(), Set.copyOf(pairs).size());
    }

    @Test
    void aClusterIsUpgradedOnceAndAtFirst() {
        List<MaintenanceAction> first = PairActions.drawRound(PairActions.all(), true, new Random(1));
        List<MaintenanceAction> later = PairActions.drawRound(PairActions.all(), false, new Random(2));

        assertTrue(PairActions.isUpgrade(first.getFirst()));
        assertTrue(later.stream().noneMatch(PairActions::isUpgrade));
        assertEquals(first.size() - 1, later.size());
    }

    @Test
    void theSecondActionIsRepeatedWhileTheFirstOneLasts() {
        var repeated = new CompletableFuture<String>().orTimeout(1, TimeUnit.MINUTES);
        var times = new AtomicInteger();

        String evidence = PairActions.overlap(repeated::join, () -> {
            if (times.incrementAndGet() == 2) {
                repeated.complete("first");
            }
            return "second";
        });

        assertEquals("first; second", evidence);
    }

    @Test
    void aPairFailsIfEitherActionFails() {
        Supplier<String> failing = () -> {
            throw new FailedCall("refused");
        };

        assertThrows(FailedCall.class, () -> PairActions.overlap(failing, () -> ""));
        assertThrows(FailedCall.class, () -> PairActions.overlap(() -> "", failing));
    }

    @Test
    void pairsCannotBeMixedWithSingleActions() {
        assertThrows(IllegalArgumentException.class, () -> new MaintenanceRun(List.of("pairs", "history"), line -> {}));
    }
}
