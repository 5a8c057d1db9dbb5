package dev.parley.store.table;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.store.Tier;
import dev.parley.store.data.StateMap;
import dev.parley.store.storage.StateStore.Position;
import dev.parley.store.storage.StateView;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Here, one log entry consists of {@link #COMMANDS} entries of a {@link TableScript}, which outgrow the memtable several times. */
final class EntrySpillTest {
    private static final int COMMANDS = 20;
    private static final TableConfig SMALL =
            TableConfig.DEFAULT.withFlushBytes(4 << 10).withMemtableBytesMax(8 << 10);

    static LongStream seeds() {
        return LongStream.range(1, 1 + Tier.seeds(4));
    }

    private static TableStore open(SimulatedDisk disk, TableConfig config) {
        return TableStore.open(disk, config, Runnable::run, () -> new UUID(1, 1));
    }

    private static Position applyCommands(TableScript script, StateMap map, long after, int commands) {
        Position position = Position.START;
        for (long command = after + 1; command <= after + commands; command++) {
            map.betweenCommands();
            position = script.apply(map, command);
        }
        return position;
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void applySeesTheSpilledChangesAtOnceAndReadersOnlyWithTheWholeEntry(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        TableScript script = new TableScript(seed, 30, 4000);
        ModelMap published = new ModelMap();
        ModelMap newest = new ModelMap();
        try (TableStore store = open(new SimulatedDisk(), SMALL)) {
            for (int entry = 0; entry < 8; entry++) {
                long after = store.position().applied().value();
                int commands = entry % 2 == 0 ? COMMANDS : 1;
                Position position = applyCommands(script, store.map(), after, commands);
                applyCommands(script, newest, after, commands);
                store.maintain(entry);

                Compare.everything(newest, store.map(), position.revision(), script, "as apply sees it");
                try (StateView during = store.view()) {
                    store.publish(position);
                    store.maintain(entry);
                    Compare.everything(published, during, position.revision(), script, "during the entry");
                }
                applyCommands(script, published, after, commands);
                try (StateView view = store.view()) {
                    Compare.everything(published, view, position.revision(), script, "after the entry");
                    Compare.someReads(published, view, position.revision(), script, random, "after the entry");
                }
            }
        }
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void aCrashLeavesAllOfAnEntryOrNothing(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        TableScript script = new TableScript(seed, 30, 4000);
        SimulatedDisk disk = new SimulatedDisk();
        long durable = 0;
        for (int crashes = 0; crashes < 12; crashes++) {
            try (TableStore store = open(disk, SMALL.withMerging(1_000, 1_000));
                    StateView view = store.view()) {
                long applied = store.position().applied().value();
                assertTrue(applied >= durable && applied % COMMANDS == 0, "recovered at " + applied);
                ModelMap model = new ModelMap();
                assertEquals(applyCommands(script, model, 0, (int) applied), store.position());
                Compare.everything(model, view, store.position().revision(), script, "crash " + crashes);

                disk.crashAfter(random.nextInt(60));
                while (true) {
                    long after = store.position().applied().value();
                    store.publish(applyCommands(script, store.map(), after, COMMANDS));
                    durable = store.durable().applied().value();
                }
            } catch (SimulatedDisk.Crash crash) {
                disk = disk.afterCrash(random);
            }
        }
        assertTrue(durable > 0, "no entry has spilled and become durable");
    }

    @Test
    void smallEntriesNeverSpillHoweverFullTheMemtableIs() {
        TableScript script = new TableScript(1, 30, 100);
        SimulatedDisk disk = new SimulatedDisk();
        try (TableStore store = open(disk, SMALL)) {
            for (long after = 0; after < 200; after += 2) {
                store.publish(applyCommands(script, store.map(), after, 2));
            }
            assertEquals(Position.START, store.durable());
        }
    }
}
