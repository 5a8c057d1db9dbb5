package dev.parley.consistency.fault;

import dev.parley.consistency.cluster.Ability;
import dev.parley.consistency.cluster.Cluster;
import dev.parley.consistency.cluster.Machine;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;

/**
 * Nodes flush, merge and trim all the time, because their memtables are as small as nodes accept. The settings alone cause this, so there is nothing to begin
 * or to end; the fault only looks whether tables were written and merged meanwhile.
 */
public final class Churn implements Fault {
    /** The smallest memtable and the shortest wait for a flush that a node accepts. */
    public static final Map<String, String> SETTINGS =
            Map.of("PARLEY_STORAGE_FLUSH_INTERVAL", "100ms", "PARLEY_STORAGE_MEMTABLE_BYTES", "1MiB");

    /**
     * The table files of a node.
     *
     * @param newest the highest number; numbers only rise
     */
    private record Tables(long newest, long files) {}

    private final Map<String, Tables> before = new HashMap<>();

    @Override
    public Ability needs() {
        return Ability.DISK;
    }

    @Override
    public String begin(Cluster cluster, Random random) {
        cluster.machines().forEach(machine -> before.put(machine.name(), tables(machine)));
        return "all nodes";
    }

    private static Tables tables(Machine machine) {
        String[] words = machine.onDisk(
                        "ls tables | sed -n 's/\\.table$//p' | sort -n | tail -1; ls tables | grep -c 'table$'; true")
                .strip()
                .split("\\s+");
        return words.length < 2 ? new Tables(0, 0) : new Tables(Long.parseLong(words[0]), Long.parseLong(words[1]));
    }

    /** A table that was written and is not there any more has been merged. */
    @Override
    public String evidence(Cluster cluster) {
        long flushed = 0;
        long merged = 0;
        for (Machine machine : cluster.machines()) {
            Tables was = before.getOrDefault(machine.name(), new Tables(0, 0));
            Tables is = tables(machine);
            flushed += is.newest() - was.newest();
            merged += was.files() + is.newest() - was.newest() - is.files();
        }
        return flushed > 0 && merged > 0 ? flushed + " tables written, " + merged + " removed by merges" : "";
    }

    @Override
    public void end(Cluster cluster) {
        before.clear();
    }
}
