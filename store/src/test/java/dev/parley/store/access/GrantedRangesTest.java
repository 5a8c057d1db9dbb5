package dev.parley.store.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class GrantedRangesTest {
    private final SplittableRandom random = new SplittableRandom(1);
    private int comparisons;

    private Bytes randomBound() {
        return Bytes.utf8(String.valueOf(random.nextInt(10)));
    }

    private KeyRange randomRange() {
        return new KeyRange(randomBound(), random.nextInt(10) == 0 ? Optional.empty() : Optional.of(randomBound()));
    }

    @Test
    void agreesWithAComparisonWithEachRange() {
        for (int round = 0; round < 10_000; round++) {
            List<KeyRange> all =
                    Stream.generate(this::randomRange).limit(random.nextInt(8)).toList();
            var ranges = new GrantedRanges(all, Comparator.naturalOrder());
            KeyRange wanted = randomRange();

            assertEquals(all.stream().anyMatch(own -> own.contains(wanted)), ranges.anyContains(wanted));
            assertEquals(
                    all.stream()
                            .map(KeyRange::start)
                            .filter(start -> start.compareTo(wanted.start()) > 0)
                            .min(Comparator.naturalOrder()),
                    ranges.firstStartAfter(wanted.start()));
        }
    }

    @Test
    void aLookupAmongTenThousandRangesTakesAFewComparisons() {
        List<KeyRange> all = IntStream.range(0, 10_000)
                .mapToObj(team -> KeyRange.prefix(Bytes.utf8(team + "/")))
                .toList();
        var ranges = new GrantedRanges(all, (first, second) -> {
            comparisons++;
            return first.compareTo(second);
        });

        for (int team = 0; team < 11_000; team++) {
            comparisons = 0;
            assertEquals(team < 10_000, ranges.anyContains(KeyRange.single(Key.of(team + "/key"))));
            assertTrue(comparisons > 0 && comparisons < 30, comparisons + " comparisons");
        }
    }
}
