package dev.parley.store.data;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;

final class HolderAccountTest {
    private static final Claimant ROOT = new Claimant("ann", true);

    private final HolderAccount account = new HolderAccount();

    private static Claimant user(String name) {
        return new Claimant(name, false);
    }

    private Shortage takeAll(Reserve reserve, Claimant claimant) {
        Optional<Shortage> shortage = Optional.empty();
        while (shortage.isEmpty()) {
            shortage = account.tryAdd(reserve, claimant, 1);
        }
        return shortage.get();
    }

    @Test
    void theAccountAgreesWithAPlainMap() {
        var random = new Random(1);
        Map<String, Long> model = new HashMap<>();
        for (int step = 0; step < 5_000; step++) {
            String user = List.of("", "a", "b", "c", "d", "e").get(random.nextInt(6));
            long difference = random.nextInt(-6, 6);
            account.add(user, difference);
            model.put(user, Math.max(0, model.getOrDefault(user, 0L) + difference));

            List<Holding> holders = model.entrySet().stream()
                    .map(entry -> new Holding(entry.getKey(), entry.getValue()))
                    .filter(holder -> holder.amount() > 0)
                    .sorted(Holding.LARGEST_FIRST)
                    .toList();
            assertEquals(model.get(user), account.of(user));
            assertEquals(holders.stream().mapToLong(Holding::amount).sum(), account.total());
            assertEquals(holders.stream().findFirst(), account.largest());
            assertEquals(
                    holders.stream()
                            .filter(holder -> !holder.user().isEmpty())
                            .limit(3)
                            .toList(),
                    account.largestUsers());
        }
    }

    @Test
    void aReserveAboveTheMaximumGivesEachUserAShareAndTheRestToRoot() {
        Reserve reserve = Reserve.above(CountedLimit.CHANNELS);
        assertEquals(new Shortage(CountedLimit.CHANNELS, 256, true), takeAll(reserve, user("orders")));
        assertFalse(takeAll(reserve, Claimant.ANONYMOUS).isOwnShare());
        takeAll(reserve, user("billing"));
        assertEquals(12, account.of("billing"));
        List.of("a", "b", "c", "d").forEach(name -> takeAll(reserve, user(name)));
        assertEquals(new Shortage(CountedLimit.CHANNELS, 307, false), takeAll(reserve, user("late")));
        takeAll(reserve, ROOT);
        assertEquals(332, account.total());
    }

    @Test
    void withinASmallCapacityEachFurtherLeakLeavesHalfOfWhatItFinds() {
        Reserve reserve = Reserve.within(CountedLimit.CONNECTIONS, 3_000);
        assertTrue(takeAll(reserve, user("first")).isOwnShare());
        List.of("second", "third").forEach(name -> takeAll(reserve, user(name)));
        assertEquals(
                List.of(new Holding("first", 2_700), new Holding("second", 100), new Holding("third", 50)),
                account.largestUsers());
        for (int i = 0; i < 100; i++) {
            takeAll(reserve, user("user" + i));
        }
        assertFalse(takeAll(reserve, user("late")).isOwnShare());
        takeAll(reserve, ROOT);
        assertTrue(account.of("ann") >= 100);
        assertEquals(3_000, account.total());
    }

    @Test
    void aLargeCapacityPutsTheReserveAboveTheMaximum() {
        Reserve reserve = Reserve.within(CountedLimit.CONNECTIONS, 60_000);
        assertEquals(20_000, reserve.maxFor(user("orders"), 5_000));
        assertEquals(23_999, reserve.maxFor(user("billing"), 1));
        assertEquals(26_000, reserve.maxFor(ROOT, 1));
    }

    @Test
    void withoutAccessControlTheWholeCapacityIsOpenUpToTheMaximum() {
        assertEquals(3_000, Reserve.within(CountedLimit.CONNECTIONS, 3_000).maxFor(Claimant.ANONYMOUS, 3_000));
        assertEquals(20_000, Reserve.within(CountedLimit.CONNECTIONS, 60_000).maxFor(Claimant.ANONYMOUS, 1));
    }
}
