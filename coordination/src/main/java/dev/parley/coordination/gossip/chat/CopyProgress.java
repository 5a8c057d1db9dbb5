package dev.parley.coordination.gossip.chat;

import dev.parley.store.chat.Coverage;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Predicate;

/** Judges this node's copy of the chat by its {@link Backlog} with each member. Pure, and not thread-safe. */
final class CopyProgress {

    /** After 10 s without progress, a first copy no longer delays the node's readiness. */
    static final int COPY_IDLE_ROUNDS_MAX = 20;

    /** Peers compare at least every 3 s, so 30 s without progress are a fault. */
    static final int STALL_ROUNDS = 60;

    private final BiFunction<String, Coverage, Coverage> lackingHere;
    private final Map<String, Backlog> backlogs = new HashMap<>();
    private boolean isComplete;
    private long rounds;

    /** @param isComplete false if the node began empty, and has not finished its first copy in an earlier run */
    CopyProgress(boolean isComplete, BiFunction<String, Coverage, Coverage> lackingHere) {
        this.isComplete = isComplete;
        this.lackingHere = lackingHere;
    }

    Backlog of(String peer) {
        return backlogs.computeIfAbsent(peer, absent -> new Backlog(lackingHere));
    }

    void remove(String peer) {
        backlogs.remove(peer);
    }

    boolean isComplete() {
        return isComplete;
    }

    /** Whether the copy lacks at most what only unreachable members have. A node that has copied from nobody may lack everything. */
    boolean coversReachable(Set<String> peers, Set<String> suspected) {
        List<String> uncopied = uncopied(peers);
        return isComplete || (uncopied.size() < peers.size() && suspected.containsAll(uncopied));
    }

    private List<String> uncopied(Set<String> peers) {
        return where(peers, backlog -> backlog.completeUpTo().isEmpty());
    }

    /** Call this twice a second, once the members are known. */
    void countRound(Set<String> peers, Set<String> suspected) {
        rounds++;
        peers.forEach(peer -> of(peer).countRound(suspected.contains(peer)));
    }

    /** @param peers all other members */
    ChatStatus judge(Set<String> peers, Set<String> suspected) {
        List<String> uncopied = uncopied(peers);
        isComplete |= uncopied.isEmpty();
        if (isComplete) {
            List<String> stalled = where(peers, backlog -> backlog.stalledRounds() >= STALL_ROUNDS);
            return stalled.isEmpty() ? ChatStatus.CURRENT : status(ChatStatus.State.STALLED, stalled);
        }
        // On a busy machine, the first connections can be so slow that all peers seem to be down.
        boolean awaitsFirstContact = rounds < COPY_IDLE_ROUNDS_MAX
                && where(peers, Backlog::hasContact).isEmpty();
        boolean advances = uncopied.stream().anyMatch(peer -> mayAdvance(of(peer), suspected.contains(peer)));
        return status(
                awaitsFirstContact || advances ? ChatStatus.State.COPYING : ChatStatus.State.INCOMPLETE, uncopied);
    }

    /** A brief suspicion in the middle of a copy must not make the node ready. */
    private static boolean mayAdvance(Backlog backlog, boolean isSuspected) {
        return isSuspected
                ? backlog.hasContact() && backlog.idleRounds() < COPY_IDLE_ROUNDS_MAX
                : backlog.stalledRounds() < COPY_IDLE_ROUNDS_MAX;
    }

    private List<String> where(Set<String> peers, Predicate<Backlog> condition) {
        return peers.stream().filter(peer -> condition.test(of(peer))).sorted().toList();
    }

    private ChatStatus status(ChatStatus.State state, List<String> peers) {
        return new ChatStatus(
                state,
                peers.stream().mapToLong(peer -> of(peer).missing()).max().orElse(0),
                peers);
    }
}
