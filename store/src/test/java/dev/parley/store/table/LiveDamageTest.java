package dev.parley.store.table;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.store.backup.ArchiveWriter;
import dev.parley.store.chat.ChatCheckpoint;
import dev.parley.store.storage.DamagedTables;
import dev.parley.store.storage.StateView;
import dev.parley.store.storage.StoreFailure;
import dev.parley.store.table.file.PageVolume;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Files change under an open store after it has read all of them. Reads, copies and merges may then fail, but never yield wrong data. */
final class LiveDamageTest {
    private static final TableConfig CONFIG =
            TableConfig.DEFAULT.withFlushLogEntries(100).withMerging(3, 6);
    private static final int ENTRIES_BEFORE = 200;
    private static final int ENTRIES_AFTER = 100;
    private static final int SEEDS = 12;

    @TempDir
    Path otherNode;

    enum Harm {
        FLIPPED_BIT,
        ZEROED_RANGE,
        ZEROED_FILTER,
        TRUNCATION,
        BAD_SECTOR
    }

    @ParameterizedTest
    @EnumSource
    @Tag("slow")
    void noResultIsEverWrong(Harm harm) {
        int refused = 0;
        for (int seed = 0; seed < SEEDS; seed++) {
            refused += new Run(harm, seed).wasAReadRefused() ? 1 : 0;
        }
        assertTrue(refused > 0, "no read met the damage");
    }

    private final class Run {
        private final SimulatedDisk disk = new SimulatedDisk(32 << 10);
        private final ModelMap model = new ModelMap();
        private final List<String> reported = new ArrayList<>();
        private final Harm harm;
        private final SplittableRandom random;
        private final TableScript script;
        private final String what;

        Run(Harm harm, int seed) {
            this.harm = harm;
            this.random = new SplittableRandom(seed);
            this.script = new TableScript(seed, 200, 20_000);
            this.what = harm + " with seed " + seed;
        }

        boolean wasAReadRefused() {
            try (TableStore store = TableStore.open(disk, CONFIG, Runnable::run, () -> new UUID(1, 1))) {
                store.onDamage((directory, damage) -> reported.add(damage));
                write(store, 1, ENTRIES_BEFORE);
                assertTrue(readsEverything(store), what);

                String file = damageAFile();
                boolean refused = !readsEverything(store);
                assertEquals(refused, reported.stream().anyMatch(damage -> damage.startsWith(file)), what);
                try (Checkpoint checkpoint = store.checkpoint()) {
                    assertThrows(
                            StoreFailure.class,
                            () -> ArchiveWriter.write(
                                    checkpoint, ChatCheckpoint.NONE, "blue", 0, OutputStream.nullOutputStream()),
                            what);
                    assertEquals(
                            file, Scrub.of(checkpoint, bytes -> {}).getFirst().file(), what);
                    assertFalse(isCopiedToOtherNode(checkpoint, file), what);
                }
                assertMergeCopiesNoDamage(store, file);
                return refused;
            }
        }

        private boolean isCopiedToOtherNode(Checkpoint checkpoint, String name) {
            Checkpoint.File file = checkpoint.files().stream()
                    .filter(each -> each.name().equals(name))
                    .findFirst()
                    .orElseThrow();
            ByteBuffer content = ByteBuffer.allocate((int) file.sizeBytes());
            try {
                checkpoint.read(file, 0, content);
            } catch (DamagedTables unreadable) {
                return false;
            }
            IncomingTables incoming = IncomingTables.beside(otherNode.resolve("tables"));
            incoming.append(file, content.flip());
            return incoming.finish(file);
        }

        private void assertMergeCopiesNoDamage(TableStore store, String file) {
            try {
                write(store, ENTRIES_BEFORE + 1, ENTRIES_BEFORE + ENTRIES_AFTER);
            } catch (DamagedTables found) {
                assertTrue(found.getMessage().startsWith(file), what + ": " + found.getMessage());
                return;
            }
            Optional<FoundDamage> found = store.mergeDamage();
            if (found.isPresent()) {
                assertTrue(found.get().what().startsWith(file), what + ": " + found.get());
                readsEverything(store);
                return;
            }
            assertFalse(disk.list().contains(file), what + ": the file was not merged");
            assertTrue(readsEverything(store), what);
        }

        private void write(TableStore store, long first, long last) {
            for (long entry = first; entry <= last; entry++) {
                store.publish(script.apply(store.map(), entry));
                script.apply(model, entry);
                // These calls start a flush, start the merge that it calls for, and collect that merge.
                store.maintain(0);
                store.maintain(0);
                store.maintain(0);
            }
        }

        /** @return false if a read was refused; a wrong result fails the test */
        private boolean readsEverything(TableStore store) {
            try (StateView view = store.view()) {
                Compare.everything(model, view, view.position().revision(), script, what);
                Compare.someReads(model, view, view.position().revision(), script, random, what);
                return true;
            } catch (DamagedTables refused) {
                return false;
            }
        }

        private String damageAFile() {
            List<String> files = disk.list().stream()
                    .filter(name -> harm != Harm.ZEROED_FILTER || name.endsWith(".table"))
                    .filter(name -> !name.equals(Manifest.FILE))
                    .toList();
            String file = files.get(random.nextInt(files.size()));
            byte[] content = disk.content(file);
            // Much of a small table is padding, which no read would meet.
            int at = random.nextInt(content.length);
            while (content[at] == 0) {
                at = random.nextInt(content.length);
            }
            switch (harm) {
                case FLIPPED_BIT -> content[at] ^= (byte) (1 << random.nextInt(8));
                case ZEROED_RANGE -> Arrays.fill(content, at, Math.min(content.length, at + 4_096), (byte) 0);
                case ZEROED_FILTER -> {
                    int filter = content.length - content.length % PageVolume.PAGE_BYTES;
                    Arrays.fill(content, filter, filter + 64, (byte) 0);
                }
                case TRUNCATION -> content = Arrays.copyOf(content, at);
                case BAD_SECTOR -> disk.makeUnreadable(file, at);
            }
            disk.damage(file, content);
            return file;
        }
    }
}
