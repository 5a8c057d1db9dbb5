package dev.parley.store.table;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.Version;
import dev.parley.store.data.VersionCodec;
import dev.parley.store.table.file.EncodedKeys;
import dev.parley.store.table.file.Layer.Probe;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

final class MemVersionsTest {
    private final MemVersions versions = new MemVersions();

    private static Probe probe(String key, long revision) {
        return Probe.of(EncodedKeys.version(Keyspace.KV, Key.of(key), revision));
    }

    private static Version live(long revision, int valueBytes) {
        return new Version.Live(1, revision, revision, 0, "text/plain", Bytes.wrap(new byte[valueBytes]));
    }

    private void put(String key, Version version) {
        versions.put(probe(key, version.modRevision()), version);
    }

    private List<String> scan(String from, String to, boolean reverse) {
        List<String> found = new ArrayList<>();
        versions.versions(bound(from), bound(to), reverse)
                .forEachRemaining(entry -> found.add(EncodedKeys.keyOf(entry.key()) + "@"
                        + EncodedKeys.revisionOf(entry.key()) + "="
                        + entry.version().modRevision()));
        return found;
    }

    private static byte[] bound(String text) {
        return EncodedKeys.versionBound(Keyspace.KV, Bytes.utf8(text));
    }

    @Test
    void everyKeyIsFoundWithItsOwnVersionAndNoOther() {
        int count = 20_000; // more than any array holds at first
        for (int i = 1; i <= count; i++) {
            put("k" + i, live(i, i % 300));
        }
        for (int i = 1; i <= count; i++) {
            assertEquals(Optional.of(live(i, i % 300)), versions.at(probe("k" + i, Long.MAX_VALUE)));
        }
        assertEquals(Optional.empty(), versions.at(probe("k0", Long.MAX_VALUE)));
        assertEquals(Optional.empty(), versions.at(probe("k7", 6)));
    }

    @Test
    void theNewestVersionAtOrBelowARevisionIsFoundInALongHistory() {
        for (long revision = 10; revision <= 10_000; revision += 10) {
            put("k", new Version.Tombstone(revision));
        }
        assertEquals(Optional.empty(), versions.at(probe("k", 9)));
        for (long revision = 10; revision < 11_000; revision++) {
            Version expected = new Version.Tombstone(Math.min(10_000, revision / 10 * 10));
            assertEquals(Optional.of(expected), versions.at(probe("k", revision)));
        }
    }

    @Test
    void oneOfTheSameRevisionReplacesAndAnOlderOneIsRefused() {
        put("k", new Version.Tombstone(5));
        put("k", live(5, 1));
        assertEquals(Optional.of(live(5, 1)), versions.at(probe("k", 5)));
        put("k", live(6, 2));
        put("k", live(6, 3));
        assertEquals(Optional.of(live(5, 1)), versions.at(probe("k", 5)));
        assertEquals(Optional.of(live(6, 3)), versions.at(probe("k", 6)));
        assertEquals(List.of("k@6=6", "k@5=5"), scan("k", "l", false));
        assertThrows(IllegalArgumentException.class, () -> put("k", live(4, 1)));
    }

    @Test
    void aScanHasWhatCameSinceTheLastOneInBothDirections() {
        assertEquals(List.of(), scan("a", "z", false));
        put("b", live(1, 1));
        put("d", live(2, 1));
        assertEquals(List.of("b@1=1", "d@2=2"), scan("a", "z", false));
        put("c", live(3, 1));
        put("b", live(4, 1));
        put("b", new Version.Tombstone(5));
        assertEquals(List.of("b@5=5", "b@4=4", "b@1=1", "c@3=3", "d@2=2"), scan("a", "z", false));
        assertEquals(List.of("d@2=2", "c@3=3", "b@1=1", "b@4=4", "b@5=5"), scan("a", "z", true));
        assertEquals(List.of("c@3=3"), scan("c", "d", false));
    }

    @Test
    void aScanHasAllOfItsRangeWhateverWasWrittenAndScannedElsewhere() {
        SplittableRandom random = new SplittableRandom(7);
        TreeSet<String> keys = new TreeSet<>();
        for (int revision = 1; revision <= 3_000; revision++) {
            String key = "%03d".formatted(random.nextInt(1_000));
            if (keys.add(key)) {
                put(key, new Version.Tombstone(revision));
            }
            int from = random.nextInt(1_000);
            String first = "%03d".formatted(from);
            String last = "%03d".formatted(from + random.nextInt(1_000 - from));
            List<String> found = scan(first, last, false).stream()
                    .map(entry -> entry.substring(0, 3))
                    .toList();
            assertEquals(List.copyOf(keys.subSet(first, last)), found);
        }
    }

    @Test
    void valuesOfAnySizeAreWrittenInOrderAsATableHasThem() {
        put("large", live(1, 1_000_000));
        put("a", live(2, 20_000));
        put("small", live(3, 10));
        put("a", live(4, 60_000));
        List<String> visited = new ArrayList<>();
        versions.forEach((key, chunk, from, length) -> {
            byte[] encoded = Arrays.copyOfRange(chunk, from, from + length);
            long revision = EncodedKeys.revisionOf(key);
            visited.add(EncodedKeys.keyOf(key) + "@" + revision);
            assertEquals(
                    versions.at(probe(EncodedKeys.keyOf(key).toString(), revision)),
                    Optional.of(VersionCodec.decode(revision, Bytes.wrap(encoded))));
        });
        assertEquals(List.of("a@4", "a@2", "large@1", "small@3"), visited);
    }
}
