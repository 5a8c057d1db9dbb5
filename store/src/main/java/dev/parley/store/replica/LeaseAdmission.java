package dev.parley.store.replica;

import dev.parley.store.command.Command;
import dev.parley.store.command.Command.LeaseChoice;
import dev.parley.store.command.EtcdGrantLease;
import dev.parley.store.command.LeaseCommand;
import dev.parley.store.command.LockCommand;
import dev.parley.store.data.Claimant;
import dev.parley.store.data.CountedLimit;
import dev.parley.store.data.HolderAccount;
import dev.parley.store.data.MapView;
import dev.parley.store.data.MemoryBudget;
import dev.parley.store.data.Reserve;
import dev.parley.store.replica.Replica.Refusal;
import dev.parley.store.view.Access;
import dev.parley.store.view.Holdings;
import dev.parley.store.view.Leases;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Refuses new leases whose timers would not fit into this node's heap. The check runs before a command reaches the log, because heaps differ
 * between nodes and the state machine must decide identically everywhere.
 *
 * <p>While access control is enforced, the last of the room is a {@link Reserve}, so that a service that leaks leases does not stop
 * everybody's locks. The leases of deleted users count toward a new user of the same name, and so do the grants that this node still has
 * in flight: one client can have more of those than a small reserve holds. Only the replica's thread uses this class.
 */
public final class LeaseAdmission {
    /** What {@link LeaseClocks} keeps for one lease. */
    private static final int BYTES_PER_LEASE = 144;

    /** How many leases fit into this heap. */
    static final long FITTING = MemoryBudget.LEASES.bytes() / BYTES_PER_LEASE;

    private final Reserve.Within reserve;
    private final HolderAccount inFlight = new HolderAccount();

    LeaseAdmission(long fitting) {
        this.reserve = Reserve.within(CountedLimit.LEASES, fitting);
    }

    /** How many leases the cluster can have before this node grants no more. */
    public static long leasesMax() {
        return Math.min(FITTING, CountedLimit.LEASES.max());
    }

    /** @param enqueue queues the request if it passes this check, and returns any refusal of its own */
    Optional<Refusal> admit(PendingRequest request, MapView state, Supplier<Optional<Refusal>> enqueue) {
        String user = request.submission().user();
        if (!createsLease(request.submission().command())) {
            return enqueue.get();
        }
        if (user.isEmpty() || Access.state(state).mode() != Access.Mode.ENFORCE) {
            return Leases.count(state) < reserve.capacity() ? enqueue.get() : Optional.of(Refusal.LEASES_FULL);
        }
        Optional<Refusal> refusal =
                refusal(user, request.submission().command(), state).or(enqueue);
        if (refusal.isEmpty()) {
            inFlight.add(user, 1);
            request.releaseWhenAnswered(inFlight.release(user, 1));
        }
        return refusal;
    }

    private Optional<Refusal> refusal(String user, Command command, MapView state) {
        long total = Leases.count(state) + inFlight.total();
        if (total < reserve.max()) {
            return Optional.empty();
        }
        // A lease without an owner counts toward nobody's share, so one user could fill the reserve with such leases.
        if (command instanceof EtcdGrantLease grant && grant.isUnowned()) {
            return Optional.of(Refusal.LEASES_FULL);
        }
        var claimant =
                new Claimant(user, Access.rights(state, user, Long.MAX_VALUE).isUnlimited());
        return reserve.check(claimant, Holdings.LEASES.ofName(state, user) + inFlight.of(user), total, 1)
                .map(shortage -> shortage.isOwnShare() ? Refusal.LEASE_SHARE_USED : Refusal.LEASES_FULL);
    }

    private static boolean createsLease(Command command) {
        return switch (command) {
            case Command.Put put -> put.lease() instanceof LeaseChoice.Own;
            case LockCommand.Acquire acquire -> acquire.lease() instanceof LeaseChoice.Own;
            case LeaseCommand.GrantLease grant -> true;
            case EtcdGrantLease grant -> true;
            default -> false;
        };
    }
}
