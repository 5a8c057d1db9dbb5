package dev.parley.store.table;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.store.config.ConfigHistoryItem;
import dev.parley.store.config.UncompactedHistory;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.MapView;
import dev.parley.store.data.ReadThrough;
import dev.parley.store.data.RevisionRecord;
import dev.parley.store.data.RevisionRecord.Change;
import dev.parley.store.data.Version;
import dev.parley.store.log.LogIndex;
import dev.parley.store.proof.RevisionGap;
import dev.parley.store.storage.StateStore.Position;
import dev.parley.store.storage.StateView;
import dev.parley.store.view.ClusterState;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.LongPredicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
final class UncompactedHistoryTest {
    private static final List<Keyspace> KEYSPACES = List.of(Keyspace.KV, Keyspace.CONFIG, Keyspace.CONFIG_TRAIL);

    private final TableStore store = TableStore.open(
            new SimulatedDisk(),
            TableConfig.DEFAULT.withFlushLogEntries(700).withMerging(2, 4),
            Runnable::run,
            () -> new UUID(1, 1));
    private final NavigableMap<Long, Change> history = new TreeMap<>();
    private long revision;

    private static final class ObservedView implements ReadThrough {
        private final MapView source;
        final Set<Long> revisionsRead = new HashSet<>();
        int versionsPassed;

        ObservedView(MapView source) {
            this.source = source;
        }

        @Override
        public MapView source() {
            return source;
        }

        @Override
        public Optional<RevisionRecord> revision(long revision) {
            revisionsRead.add(revision);
            return source.revision(revision);
        }

        @Override
        public boolean visitRevisions(Keyspace keyspace, KeyRange range, long since, LongPredicate visitor) {
            return source.visitRevisions(keyspace, range, since, found -> {
                versionsPassed++;
                return visitor.test(found);
            });
        }
    }

    @AfterEach
    void close() {
        store.close();
    }

    private void write(Keyspace keyspace, String name, boolean delete) {
        var change = new Change(keyspace, Key.of(name));
        history.put(++revision, change);
        Version version =
                delete ? new Version.Tombstone(revision) : new Version.Live(revision, revision, 1, 0, "", Bytes.EMPTY);
        store.map().put(keyspace, change.key(), version);
        store.map().record(new RevisionRecord(revision, 0, "n1", "", List.of(change)));
        store.publish(new Position(new LogIndex(history.size()), revision, revision));
        store.maintain(history.size());
    }

    private void writeMany(String prefix, int count) {
        for (int i = 0; i < count; i++) {
            write(Keyspace.CONFIG, prefix + i % 50, false);
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void thePagesListWhatReadingEveryRevisionFinds(long seed) {
        var random = new SplittableRandom(seed);
        List<StateView> views = new ArrayList<>();
        for (int round = 0; round < 30; round++) {
            if (round % 12 == 11) {
                ClusterState.giveUpHistoryBelow(store.map(), history.floorKey(revision - random.nextInt(1_000)));
            } else if (round % 12 == 5) {
                // The revisions of one memtable must be consecutive.
                store.requestFlush();
                store.maintain(history.size());
                RevisionGap.put(store.map(), new RevisionGap(revision, revision + 101));
                revision += 100;
            }
            for (int i = 0; i < 150; i++) {
                write(KEYSPACES.get(random.nextInt(KEYSPACES.size())), randomName(random), random.nextBoolean());
            }
            views.add(store.view());
            for (int i = 0; i < 8; i++) {
                StateView view = random.nextBoolean() ? views.getLast() : views.get(random.nextInt(views.size()));
                Key key = Key.of(randomName(random));
                KeyRange range = random.nextBoolean() ? KeyRange.single(key) : KeyRange.prefix(key.bytes());
                assertComplete(view, range, view.position().revision() - random.nextInt(150), random.nextInt(1, 400));
            }
        }
        views.forEach(StateView::close);
    }

    private void assertComplete(StateView view, KeyRange range, long newest, int readsMax) {
        var observed = new ObservedView(view);
        List<ConfigHistoryItem> listed = new ArrayList<>();
        OptionalLong next = OptionalLong.of(newest);
        while (next.isPresent()) {
            next = UncompactedHistory.visit(observed, range, next.getAsLong(), readsMax, listed::addAll);
        }

        List<ConfigHistoryItem> expected = new ArrayList<>();
        new TreeMap<>(history.headMap(newest, true))
                .tailMap(ClusterState.compactionRevision(view), true)
                .descendingMap()
                .forEach((at, change) -> {
                    expected.addAll(ConfigHistoryItem.of(view, view.revision(at).orElseThrow(), range));
                    // These trails have no roll-outs and therefore no items, so only the reads show a missed step.
                    if (change.keyspace() == Keyspace.CONFIG_TRAIL && range.contains(change.key())) {
                        assertTrue(observed.revisionsRead.contains(at), "revision " + at + " was skipped");
                    }
                });
        assertEquals(expected, listed);
    }

    /** Short names are frequent, and are the prefixes of many others. */
    private static String randomName(SplittableRandom random) {
        return Integer.toBinaryString(random.nextInt(1 << random.nextInt(1, 8)));
    }

    /** Lists the newest 20 changes below the prefix. */
    private ObservedView firstPage(String prefix) {
        try (StateView view = store.view()) {
            var observed = new ObservedView(view);
            List<ConfigHistoryItem> listed = new ArrayList<>();
            UncompactedHistory.visit(
                    observed,
                    KeyRange.prefix(Bytes.utf8(prefix)),
                    revision,
                    Integer.MAX_VALUE,
                    items -> listed.addAll(items) && listed.size() < 20);
            assertEquals(20, listed.size());
            return observed;
        }
    }

    @Test
    void aQuietServiceDoesNotPayForTheChangesOfOthers() {
        writeMany("quiet/", 100);
        writeMany("once-busy/", 2_000);
        writeMany("busy/", 3_000);

        assertEquals(16 + 20, firstPage("quiet/").revisionsRead.size());
        ObservedView onceBusy = firstPage("once-busy/");
        assertEquals(128 + 20, onceBusy.revisionsRead.size());
        assertTrue(onceBusy.versionsPassed < 2 * 2_000, onceBusy.versionsPassed + " versions were passed");
    }

    @ParameterizedTest
    @ValueSource(strings = {"busy/", ""})
    void aBusyRangeIsNotSearched(String prefix) {
        writeMany("busy/", 1_000);

        ObservedView observed = firstPage(prefix);

        assertEquals(20, observed.revisionsRead.size());
        assertEquals(0, observed.versionsPassed);
    }
}
