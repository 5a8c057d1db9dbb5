package dev.parley.coordination.config.change;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.parley.coordination.FixedView;
import dev.parley.coordination.config.layer.LayerNames;
import dev.parley.coordination.config.read.StateSnapshot;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.MapView;
import dev.parley.store.data.ReadThrough;
import dev.parley.store.data.RevisionRecord;
import dev.parley.store.data.TreeStateMap;
import dev.parley.store.data.Version;
import dev.parley.store.view.ConfigEntry;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

final class SnapshotLayersTest {
    private static final List<String> APPLICATIONS = List.of(LayerNames.SHARED, "a", "a-b", "ab");
    private static final List<String> PROFILES = List.of(LayerNames.BASE, "p", "p.q", "pq", "no profile");

    private final TreeStateMap map = new TreeStateMap();
    private final AtomicInteger seeks = new AtomicInteger();
    private long revision;

    private record CountedSeeks(MapView source, AtomicInteger seeks) implements ReadThrough {
        @Override
        public Optional<Version> at(Keyspace keyspace, Key key, long revision) {
            seeks.incrementAndGet();
            return source.at(keyspace, key, revision);
        }

        @Override
        public void scan(Keyspace keyspace, KeyRange range, long revision, boolean reverse, MapView.Visitor visitor) {
            seeks.incrementAndGet();
            source.scan(keyspace, range, revision, reverse, visitor);
        }
    }

    private void put(String path, String json) {
        revision++;
        Bytes entry = new ConfigEntry(revision, "n1", "", Bytes.utf8(json)).encode();
        map.put(Keyspace.CONFIG, Key.of(path), new Version.Live(revision, revision, 1, 0, "", entry));
        map.record(new RevisionRecord(
                revision, 0, "n1", "", List.of(new RevisionRecord.Change(Keyspace.CONFIG, Key.of(path)))));
    }

    private StateSnapshot open() {
        return new StateSnapshot(new FixedView(map)).at(revision, new CountedSeeks(map, seeks));
    }

    /** Lists the entries, because the equality of maps ignores their order. */
    private static List<Object> contentOf(SnapshotLayers layers, String application, List<String> profiles) {
        List<Object> content =
                new ArrayList<>(List.of(layers.schemaOf(application), new TreeSet<>(layers.profilesOf(application))));
        for (String profile : profiles) {
            content.add(List.copyOf(layers.layer(LayerNames.prefix(application, profile))
                    .entries()
                    .entrySet()));
        }
        return content;
    }

    @Test
    void wholeApplicationsHaveTheSameContentAsLayersThatAreReadOneByOne() {
        var random = new Random(1);
        for (int round = 0; round < 100; round++) {
            String application = pick(random, APPLICATIONS);
            String inLayer = pick(random, PROFILES) + "/" + pick(random, List.of("x", "y/z", "_schema", "ä"));
            String path = random.nextInt(4) > 0 ? inLayer : pick(random, List.of("_schema", "p", "p0"));
            // The large value makes its application too large for a single scan.
            put(application + "/" + path, round == 60 ? '"' + "x".repeat(300_000) + '"' : Integer.toString(round));
            try (StateSnapshot read = open()) {
                var whole = new SnapshotLayers(read, true);
                var single = new SnapshotLayers(read, false);
                for (int i = 0; i < 6; i++) {
                    if (i == 4) {
                        whole.restrictTo("x"::equals);
                        single.restrictTo("x"::equals);
                    }
                    String asked = pick(random, APPLICATIONS);
                    assertEquals(contentOf(single, asked, PROFILES), contentOf(whole, asked, PROFILES));
                }
            }
        }
    }

    @Test
    void aSmallApplicationTakesOneSeek() {
        List.of("a/_base/x", "a/_schema", "a/prod/x", "a/test/x").forEach(path -> put(path, "{}"));
        try (StateSnapshot read = open()) {
            contentOf(new SnapshotLayers(read, true), "a", List.of("_base", "default", "prod", "test"));
        }
        assertEquals(1, seeks.get());
    }

    private static String pick(Random random, List<String> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
