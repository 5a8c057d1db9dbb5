package dev.parley.store.replica;

import dev.parley.store.command.Command.SystemCommand;
import dev.parley.store.data.Limits;
import dev.parley.store.replica.CostEstimate.Cost;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The small commands with a large effect, which wait here for their turn to be proposed. Every node applies the log in order, so whatever is
 * in the log delays all later writes and reads. A few costly commands at a time leave room between them for renewals and ordinary writes.
 *
 * <p>A command also waits until there is memory for its answer. A client that cannot be answered thus gets a refusal, instead of a write
 * whose outcome is lost. One thread.
 */
final class CostlyCommands {
    /** Up to this cost, a command takes about as long as a few puts. */
    private static final Cost CHEAP = new Cost(128, 64 << 10);

    /** No further command is proposed while this node has so much work under way. */
    private static final long WORK_MAX = Limits.KEYS_PER_COMMAND_MAX;

    /** The ends of leases, whose number {@link LeaseExpiry} bounds. */
    private final Deque<PendingRequest> ofCluster = new ArrayDeque<>();

    private final FairQueue ofClients;
    private final List<PendingRequest> underWay = new ArrayList<>();

    CostlyCommands(int countMax, long bytesMax) {
        ofClients = new FairQueue(countMax, bytesMax);
    }

    static boolean isCostly(Cost cost) {
        return cost.work() > CHEAP.work() || cost.answerBytes() > CHEAP.answerBytes();
    }

    boolean isEmpty() {
        return ofCluster.isEmpty() && ofClients.size() == 0;
    }

    /** @return false if the queue is full */
    boolean offer(PendingRequest request) {
        return request.submission().command() instanceof SystemCommand
                ? ofCluster.add(request)
                : ofClients.offer(request);
    }

    /** Removes and returns the next command, if it may be proposed now. It counts as under way until it is answered. */
    Optional<PendingRequest> next() {
        underWay.removeIf(PendingRequest::answered);
        if (isEmpty() || workUnderWay() >= WORK_MAX) {
            return Optional.empty();
        }
        Optional<PendingRequest> next =
                Optional.ofNullable(ofCluster.pollFirst()).or(() -> ofClients.pollIf(PendingRequest::reserveAnswer));
        next.ifPresent(underWay::add);
        return next;
    }

    private long workUnderWay() {
        long work = 0;
        for (PendingRequest request : underWay) {
            work += request.cost().work();
        }
        return work;
    }

    /** Removes and returns the waiting commands that match. */
    List<PendingRequest> removeIf(Predicate<PendingRequest> filter) {
        List<PendingRequest> removed = new ArrayList<>(ofClients.removeIf(filter));
        ofCluster.removeIf(request -> filter.test(request) && removed.add(request));
        return removed;
    }
}
