package dev.parley.http.node;

import dev.parley.coordination.gossip.Mesh;
import dev.parley.coordination.gossip.RepeatSchedule;
import dev.parley.coordination.health.DiskReports;
import dev.parley.coordination.health.DiskStatus;
import dev.parley.coordination.health.NodeReports;
import dev.parley.coordination.health.StallPolicy;
import dev.parley.coordination.health.StallPolicy.Decision;
import dev.parley.coordination.zookeeper.server.EmbeddedZooKeeper;
import dev.parley.coordination.zookeeper.server.ServingMember;
import dev.parley.coordination.zookeeper.voters.VoterCount;
import dev.parley.http.node.runtime.StopSignal;
import dev.parley.store.disk.FileKind;
import java.time.Duration;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies {@link StallPolicy} ten times a second, and reports the state of the disk to all nodes.
 *
 * <p>This thread must keep running while the disk does not, so it reads only what is in memory. In particular, it never reads the tables.
 */
final class StallGuard {
    private static final Logger LOG = LoggerFactory.getLogger(StallGuard.class);
    private static final Duration INTERVAL = Duration.ofMillis(100);
    private static final int INTERVALS_PER_REPORT = 5;

    private final NodeState state;
    private final Mesh mesh;
    private final NodeReports reports;
    private final String self;
    private final StallPolicy policy;
    private final RepeatSchedule reportSchedule = new RepeatSchedule(NodeReports.ROUNDS_PER_UNCHANGED_REPORT);
    private Decision previous = new Decision(DiskStatus.State.WORKING, Set.of(), false);

    StallGuard(NodeState state) {
        this.state = state;
        this.mesh = state.gossip().mesh();
        this.reports = state.board().reports();
        this.self = mesh.self().node();
        Duration timeout = state.setup().config().storage().stallTimeout();
        this.policy = new StallPolicy(
                timeout, EmbeddedZooKeeper.UNWRITTEN_BYTES_MAX, state.runtime().nanos());
    }

    void run(StopSignal stop) {
        long round = 0;
        boolean isFailing = false;
        do {
            try {
                check(round++ % INTERVALS_PER_REPORT == 0);
                isFailing = false;
            } catch (RuntimeException failure) {
                // A guard that ended would leave the node disconnected for ever if it had stepped aside.
                if (!isFailing) {
                    LOG.atError().setCause(failure).log("could not check the disk; retrying");
                }
                isFailing = true;
            }
        } while (stop.of(INTERVAL));
    }

    private void check(boolean isReportDue) {
        Optional<EmbeddedZooKeeper> server =
                state.server().running().map(running -> running.ensemble().server());
        var seen = new StallPolicy.Observation(
                state.disk().oldestUnfinished(),
                state.runtime().replica().silence(),
                server.map(EmbeddedZooKeeper::unwrittenBytes).orElse(0L));
        Decision decision = policy.decide(seen, this::cluster, state.runtime().nanos());
        if (isReportDue || !decision.equals(previous)) {
            report(decision, seen, server.flatMap(EmbeddedZooKeeper::serving));
            logChange(decision, seen);
        }
        previous = decision;

        server.ifPresent(own -> own.standAside(decision.leavesQuorum()));
        state.progress().connection().ifPresent(connection -> connection.suspend(decision.disconnects()));
        server.flatMap(EmbeddedZooKeeper::serving).ifPresent(ServingMember::dropBackloggedFollowers);
    }

    private StallPolicy.Cluster cluster() {
        Set<String> healthy = new HashSet<>(reports.recentlyReady());
        healthy.removeAll(mesh.suspected());
        reports.disks().current().forEach((node, disk) -> {
            if (disk.state() != DiskStatus.State.WORKING) {
                healthy.remove(node);
            }
        });
        Set<String> voters = state.voters().view().stream()
                .flatMap(view -> view.count(Set.of()).seats().stream())
                .map(VoterCount.Seat::node)
                .collect(Collectors.toSet());
        return new StallPolicy.Cluster(self, healthy, voters);
    }

    private void report(Decision decision, StallPolicy.Observation seen, Optional<ServingMember> serving) {
        OptionalLong leaderEpoch = serving.filter(ServingMember::isLeader)
                .map(leader -> OptionalLong.of(leader.voter().epoch()))
                .orElseGet(OptionalLong::empty);
        var status = new DiskStatus(
                decision.state(),
                labels(decision),
                oldestEssential(seen.oldestCalls()),
                state.disk().recentSyncs(),
                leaderEpoch);
        reports.disks().put(self, status);
        // The measured times differ in nearly every report, so they do not count as a change.
        if (reportSchedule.isDue(List.of(decision, leaderEpoch), mesh.reachable())) {
            mesh.sendUrgentToAll(DiskReports.SERVICE, status.encode());
        }
    }

    private static List<String> labels(Decision decision) {
        return decision.stalledFiles().stream().map(FileKind::label).toList();
    }

    private static Duration oldestEssential(Map<FileKind, Duration> ages) {
        return Collections.max(ages.entrySet().stream()
                .filter(age -> age.getKey().isEssential())
                .map(Map.Entry::getValue)
                .toList());
    }

    private void logChange(Decision now, StallPolicy.Observation seen) {
        if (now.stalledFiles().equals(previous.stalledFiles()) && now.disconnects() == previous.disconnects()) {
            return;
        }
        if (now.stalledFiles().isEmpty()) {
            LOG.atInfo().log("the disk is making progress again");
            return;
        }
        LOG.atWarn()
                .addKeyValue("files", labels(now))
                .addKeyValue(
                        "oldest_call_ms",
                        Collections.max(seen.oldestCalls().values()).toMillis())
                .addKeyValue("unwritten_bytes", seen.unwrittenBytes())
                .log(
                        switch (now.state()) {
                            case STEPPED_ASIDE -> "the disk has stalled; this node steps aside until the disk recovers";
                            case STALLED ->
                                "the disk has stalled; this node keeps trying because no other nodes can take over";
                            case WORKING, SLOW -> "some files cannot be written; the node keeps serving requests";
                        });
    }
}
