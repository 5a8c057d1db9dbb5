package dev.parley.coordination.config.layer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.Maps;
import dev.parley.store.data.Bytes;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
final class RelatedEntriesTest {
    private static final List<String> ENTRIES = List.of(
            "db",
            "db/host",
            "db.host",
            "DB_HOST",
            "db/port",
            "db/hosts",
            "db/hosts[0]",
            "db/hosts[1]",
            "db/hosts/0",
            "db/hosts[0]/name",
            "db/hosts/404",
            "db[host]",
            "db/[a.b]",
            "db/a%2Fb",
            "s3",
            "s3/bucket",
            "0",
            "größe",
            "other");

    private static final List<String> VALUES = List.of(
            "1",
            "2",
            "null",
            "[1,2]",
            "{}",
            "{\"host\":3}",
            "{\"port\":4,\"hosts\":[5]}",
            "{\"0\":6}",
            "{\"a/b\":7,\"a.b\":8}");

    @Test
    void otherSpellingsAreRelatedAndSiblingsAreNot() {
        var related = new RelatedEntries(List.of("db/max-size"));
        List.of("DB_MAX_SIZE", "db.maxSize", "db", "db/max-size/soft")
                .forEach(entry -> assertTrue(related.includes(entry), entry));
        assertFalse(related.includes("db/host"));
    }

    @Test
    void mergingOnlyTheRelatedEntriesGivesTheSameDifferences() {
        for (int seed = 0; seed < 5_000; seed++) {
            var random = new SplittableRandom(seed);
            List<Map<String, Bytes>> before =
                    Stream.generate(() -> randomLayer(random)).limit(3).toList();
            List<Map<String, Bytes>> after =
                    before.stream().<Map<String, Bytes>>map(LinkedHashMap::new).toList();
            String changed = any(ENTRIES, random);
            Map<String, Bytes> layer = any(after, random);
            if (layer.remove(changed) == null || random.nextBoolean()) {
                layer.put(changed, Bytes.utf8(any(VALUES, random)));
            }

            Predicate<String> related = new RelatedEntries(List.of(changed))::includes;
            assertEquals(
                    ProfileEffect.between(merge(before, entry -> true), merge(after, entry -> true))
                            .values(),
                    ProfileEffect.between(merge(before, related), merge(after, related))
                            .values(),
                    "seed " + seed);
        }
    }

    private static Map<String, Bytes> randomLayer(SplittableRandom random) {
        Map<String, Bytes> entries = new LinkedHashMap<>();
        for (int i = random.nextInt(7); i > 0; i--) {
            entries.put(any(ENTRIES, random), Bytes.utf8(any(VALUES, random)));
        }
        return entries;
    }

    private static <T> T any(List<T> items, SplittableRandom random) {
        return items.get(random.nextInt(items.size()));
    }

    private static MergedConfig merge(List<Map<String, Bytes>> layers, Predicate<String> selected) {
        return MergedConfig.of(IntStream.range(0, layers.size())
                .mapToObj(i -> new ConfigLayer("app/p" + i + "/", Maps.filterKeys(layers.get(i), selected::test)))
                .toList());
    }
}
