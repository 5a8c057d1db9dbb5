package dev.parley.consistency.scenario;

import dev.parley.consistency.cluster.DiskDelays.Calls;
import dev.parley.consistency.cluster.NodeFiles;
import dev.parley.consistency.fault.ZooKeeperRole;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Random;

/** What one round of a soak stalls. */
record Stall(ZooKeeperRole role, NodeFiles files, Calls calls) {
    /** The number of rounds in which every combination occurs. */
    static final int CYCLE = 30;

    private static final Stall LEADERS_DISK = new Stall(ZooKeeperRole.LEADER, NodeFiles.ALL, Calls.WRITES_AND_FSYNCS);

    /** These stalls come first, so that a short soak has the most important ones. */
    private static final List<Stall> FIRST = List.of(
            LEADERS_DISK,
            new Stall(ZooKeeperRole.LEADER, NodeFiles.LOG, Calls.WRITES_AND_FSYNCS),
            new Stall(ZooKeeperRole.FOLLOWER, NodeFiles.ALL, Calls.WRITES_AND_FSYNCS));

    /**
     * Returns the stalls of {@value #CYCLE} rounds. The rounds that the combinations leave over stall the leader's whole disk, because the
     * outcome of that stall depends on which thread meets the disk first.
     */
    static List<Stall> cycle(Random random) {
        List<Stall> later = new ArrayList<>();
        for (ZooKeeperRole role : ZooKeeperRole.values()) {
            for (NodeFiles files : NodeFiles.values()) {
                later.add(new Stall(role, files, Calls.WRITES_AND_FSYNCS));
            }
            later.add(new Stall(role, NodeFiles.ALL, Calls.FSYNCS));
            later.add(new Stall(role, NodeFiles.ZOOKEEPER, Calls.FSYNCS));
            later.add(new Stall(role, NodeFiles.TABLES, Calls.FSYNCS));
        }
        later.removeAll(FIRST);
        later.addAll(Collections.nCopies(CYCLE - FIRST.size() - later.size(), LEADERS_DISK));
        Collections.shuffle(later, random);
        List<Stall> all = new ArrayList<>(FIRST);
        all.addAll(later);
        return all;
    }

    /** Returns a phrase such as "the tables of the follower n2". */
    String describe(String node) {
        return "the " + files.description() + " of the " + role.name().toLowerCase(Locale.ROOT) + " " + node
                + (calls == Calls.FSYNCS ? " (only fsyncs)" : "");
    }
}
