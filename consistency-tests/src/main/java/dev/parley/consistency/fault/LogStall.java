package dev.parley.consistency.fault;

import dev.parley.consistency.cluster.Ability;
import dev.parley.consistency.cluster.Cluster;
import dev.parley.consistency.cluster.Machine;
import dev.parley.consistency.cluster.NodeFiles;
import java.util.List;
import java.util.Random;

/**
 * Blocks the log of a ZooKeeper follower, and then pauses ZooKeeper's leader. A healthy node logs almost nothing, so the stall alone would
 * show nothing. The election makes the follower log from the threads that the remaining majority depends on.
 */
final class LogStall implements Fault {
    private final Fault stall = new DiskStall(NodeFiles.LOG, ZooKeeperRole.FOLLOWER);
    private final Fault pause = new LeaderFault(LeaderFault.Leader.OF_ZOOKEEPER, Signal.STOP);
    private final Fault both = new Both(stall, pause);

    @Override
    public Ability needs() {
        return Ability.DISK_DELAYS;
    }

    @Override
    public String begin(Cluster cluster, Random random) {
        return both.begin(cluster, random);
    }

    @Override
    public String evidence(Cluster cluster) {
        return both.evidence(cluster);
    }

    /** The follower is not a victim, because it must keep serving without its log. */
    @Override
    public List<Machine> victims() {
        return pause.victims();
    }

    @Override
    public void end(Cluster cluster) {
        both.end(cluster);
    }
}
