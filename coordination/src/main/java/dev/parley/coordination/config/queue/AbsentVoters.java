package dev.parley.coordination.config.queue;

import dev.parley.store.view.ConfigProposal;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/** Tells whether a pending proposal depends on a member that is unlikely to vote soon. Thread-safe. */
final class AbsentVoters {
    private final Supplier<Set<String>> unreachable;

    /** A member that is catching up answers probes, but does not vote. These are the members for which overdue proposals wait. */
    private final Map<Long, List<String>> silentByProposal = new ConcurrentHashMap<>();

    AbsentVoters(Supplier<Set<String>> unreachable) {
        this.unreachable = unreachable;
    }

    /** Notes a proposal that has outlasted its turn. Until a majority has voted, the cause is a slow check and not an absent member. */
    void overdue(ConfigProposal proposal) {
        if (proposal.votes().size() > proposal.voters().size() / 2) {
            silentByProposal.put(
                    proposal.id(),
                    proposal.voters().stream().filter(proposal::awaits).toList());
        }
    }

    void forget(long proposal) {
        silentByProposal.remove(proposal);
    }

    boolean areNeededBy(ConfigProposal proposal) {
        Set<String> absent = new HashSet<>(unreachable.get());
        silentByProposal.values().forEach(absent::addAll);
        if (absent.isEmpty()) {
            return false;
        }
        long acks = proposal.votes().stream().filter(ConfigProposal.Vote::ack).count();
        long expected = proposal.voters().stream()
                .filter(voter -> proposal.awaits(voter) && !absent.contains(voter))
                .count();
        return acks + expected < proposal.required();
    }
}
