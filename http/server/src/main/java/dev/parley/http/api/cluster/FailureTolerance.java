package dev.parley.http.api.cluster;

import dev.parley.coordination.zookeeper.voters.VoterCount;
import dev.parley.store.replica.Replica;
import dev.parley.store.view.Members;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Counts how many more nodes may fail, whichever nodes they are. ZooKeeper needs a majority of the voters. Changes of the configuration
 * and the trimming of the log need a majority of all members, including the members without a ZooKeeper server.
 */
public final class FailureTolerance {
    private FailureTolerance() {}

    public static int of(VoterCount voters, Replica replica, NodeFacts facts) {
        // Without a quorum, this node's list of live nodes is out of date.
        if (!replica.status().accepting()) {
            return 0;
        }
        Set<String> live = new HashSet<>(facts.alive());
        live.removeAll(facts.unavailable());
        return replica.view()
                .map(view -> {
                    try (view) {
                        return of(
                                voters,
                                Members.all(view).stream()
                                        .map(Members.Member::node)
                                        .toList(),
                                live);
                    }
                })
                .orElse(0);
    }

    static int of(VoterCount voters, List<String> members, Set<String> liveNodes) {
        long spareMembers = members.stream().filter(liveNodes::contains).count() - Members.storesToTrim(members.size());
        return Math.clamp(spareMembers, 0, voters.failuresTolerated());
    }
}
