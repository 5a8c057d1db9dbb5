package dev.parley.store.state;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.parley.store.data.Bytes;
import dev.parley.store.data.CountedLimit.Unit;
import dev.parley.store.data.Holding;
import dev.parley.store.data.TreeStateMap;
import dev.parley.store.view.ShareAccounts;
import dev.parley.store.view.ShareQueue;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares the queue with a plain list of its items. */
final class ShareQueueTest {
    private static final ShareQueue.Kind KIND = ShareQueue.Kind.REPORTS;
    private static final List<String> HOLDERS = List.of("", "a", "a/b", "ab", "c");

    private record Held(String holder, long sequence, long age, int bytes, Bytes reference) {
        ShareQueue.Item item() {
            return new ShareQueue.Item(holder, reference);
        }
    }

    private final TreeStateMap map = new TreeStateMap();
    private final List<Held> oldestFirst = new ArrayList<>();

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5, 6, 7, 8})
    void theQueueBehavesLikeAListWhetherItsAccountsAreKeptOrLoaded(int seed) {
        var random = new Random(seed);
        ShareAccounts accounts = ShareAccounts.load(map, KIND);
        for (int age = 0; age < 3_000; age++) {
            var queue = new ShareQueue(map, accounts);
            String holder = HOLDERS.get(random.nextInt(1 + random.nextInt(HOLDERS.size())));
            Unit unit = Unit.values()[random.nextInt(2)];
            switch (random.nextInt(9 + seed)) {
                case 0, 1 -> {
                    if (!oldestFirst.isEmpty()) {
                        Held removed = oldestFirst.remove(random.nextInt(oldestFirst.size()));
                        queue.remove(removed.holder(), removed.sequence());
                    }
                }
                case 2, 3 -> assertEquals(evict(unit, holder), queue.evict(unit, holder));
                case 4 -> assertExpiry(queue, age - 20L - random.nextInt(200));
                default -> {
                    int bytes = 1 + random.nextInt(100);
                    Bytes reference = Bytes.utf8("item" + age);
                    oldestFirst.add(new Held(holder, queue.add(holder, age, bytes, reference), age, bytes, reference));
                }
            }
            assertEquals(holdings(unit).stream().mapToLong(Holding::amount).sum(), queue.total(unit));
            if (random.nextInt(4) == 0) {
                accounts.writeTo(map);
                assertEquals(Set.copyOf(holdings(unit)), Set.copyOf(ShareAccounts.holdings(map, KIND, unit)));
                assertEquals(
                        oldestFirst.size() + holdings(unit).size(),
                        map.cellNames().size());
                accounts = random.nextInt(10) == 0 ? ShareAccounts.load(map, KIND) : accounts;
            }
        }
    }

    private void assertExpiry(ShareQueue queue, long horizon) {
        Set<ShareQueue.Item> expired = new HashSet<>();
        queue.expire(horizon, expired::add);
        assertEquals(
                oldestFirst.stream()
                        .filter(held -> held.age() < horizon)
                        .map(Held::item)
                        .collect(Collectors.toSet()),
                expired);
        oldestFirst.removeIf(held -> held.age() < horizon);
    }

    private Optional<ShareQueue.Item> evict(Unit unit, String spared) {
        Optional<Held> evicted = holdings(unit).stream()
                .map(holding -> itemsOf(holding.user()))
                .filter(items -> items.size() > 1 || !items.getFirst().holder().equals(spared))
                .map(List::getFirst)
                .findFirst();
        evicted.ifPresent(oldestFirst::remove);
        return evicted.map(Held::item);
    }

    private List<Held> itemsOf(String holder) {
        return oldestFirst.stream().filter(held -> held.holder().equals(holder)).toList();
    }

    private List<Holding> holdings(Unit unit) {
        return HOLDERS.stream()
                .filter(holder -> !itemsOf(holder).isEmpty())
                .map(holder -> new Holding(
                        holder,
                        itemsOf(holder).stream()
                                .mapToLong(held -> unit == Unit.ITEMS ? 1 : held.bytes())
                                .sum()))
                .sorted(Holding.LARGEST_FIRST)
                .toList();
    }
}
