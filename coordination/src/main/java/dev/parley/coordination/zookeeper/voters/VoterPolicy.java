package dev.parley.coordination.zookeeper.voters;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Decides which change keeps the wanted number of voters alive. It never demotes a live voter. It has no clock and does no I/O: the
 * caller says what time it is. Not thread-safe.
 */
public final class VoterPolicy {

    private final int wanted;
    private final Duration replaceAfter;

    /** When each missing voter or former voter was first seen missing, oldest first. */
    private final Map<String, Long> missingSinceNanos = new LinkedHashMap<>();

    /** Nodes whose promotion has failed, the latest last. They are tried again when no other node is left. */
    private final List<String> failed = new ArrayList<>();

    public VoterPolicy(int wanted, Duration replaceAfter) {
        this.wanted = wanted;
        this.replaceAfter = replaceAfter;
    }

    /** @param absentFormerVoters members that are down and have lost their vote; see {@link #isOverdue} */
    public Optional<VoterChange> next(
            VoterCount voters, Set<String> liveNodes, List<String> absentFormerVoters, long nowNanos) {
        List<String> absent = new ArrayList<>(voters.missing());
        absent.addAll(absentFormerVoters);
        missingSinceNanos.keySet().retainAll(absent);
        absent.forEach(node -> missingSinceNanos.putIfAbsent(node, nowNanos));
        failed.retainAll(liveNodes);
        List<String> candidates = liveNodes.stream()
                .filter(node -> voters.seatOf(node).isEmpty())
                .sorted(Comparator.<String>comparingInt(failed::indexOf).thenComparing(Comparator.naturalOrder()))
                .toList();
        if (candidates.isEmpty()) {
            return Optional.empty();
        }
        for (String missing : missingSinceNanos.keySet()) {
            if (voters.seatOf(missing).isPresent() && isOverdue(missing, nowNanos)) {
                return Optional.of(VoterChange.replace(missing, candidates.getFirst()));
            }
        }
        // An even number of voters needs more of them alive and survives no more failures, so an odd number only grows
        // by two.
        int candidatesNeeded = voters.total() % 2 == 0 ? 1 : 2;
        return voters.total() < wanted && candidates.size() >= candidatesNeeded
                ? Optional.of(VoterChange.promote(candidates.getFirst()))
                : Optional.empty();
    }

    /** Whether the calls of {@link #next} have found the node missing for so long that the cluster gives it up. */
    public boolean isOverdue(String node, long nowNanos) {
        Long since = missingSinceNanos.get(node);
        return since != null && nowNanos - since >= replaceAfter.toNanos();
    }

    /** Prefers other nodes from now on. */
    public void promotionFailed(String node) {
        failed.remove(node);
        failed.add(node);
    }

    /** Forgets how long voters have been missing, because the caller has stopped observing them. */
    public void reset() {
        missingSinceNanos.clear();
    }
}
