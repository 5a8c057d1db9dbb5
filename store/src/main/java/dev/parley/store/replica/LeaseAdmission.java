package dev.parley.store.replica;

import dev.parley.store.command.Command;
import dev.parley.store.command.Command.LeaseChoice;
import dev.parley.store.command.EtcdGrantLease;
import dev.parley.store.command.LeaseCommand;
import dev.parley.store.command.LockCommand;
import dev.parley.store.command.Submission;
import dev.parley.store.data.CountedLimit;
import dev.parley.store.data.MapView;
import dev.parley.store.data.MemoryBudget;
import dev.parley.store.view.Access;
import dev.parley.store.view.Holdings;
import dev.parley.store.view.Leases;

/**
 * Refuses new leases whose timers would not fit into this node's heap. The check runs before a command reaches the log, because heaps differ
 * between nodes and the state machine must decide identically everywhere. Grants that are still in flight can exceed the limit, but
 * each of them belongs to an open request, and those are limited too.
 */
public final class LeaseAdmission {
    /** What {@link LeaseClocks} keeps for one lease. */
    private static final int BYTES_PER_LEASE = 144;

    private static final long LEASES_MAX = MemoryBudget.LEASES.bytes() / BYTES_PER_LEASE;

    private LeaseAdmission() {}

    /** How many leases the cluster can have before this node grants no more. */
    public static long leasesMax() {
        return Math.min(LEASES_MAX, CountedLimit.LEASES.max());
    }

    static boolean hasRoom(Submission submission, MapView state) {
        return !createsLease(submission.command()) || hasRoom(submission.user(), state, LEASES_MAX);
    }

    /** A user who holds a tenth of the leases cannot take the last tenth, so one service that leaks leases does not stop everybody's locks. */
    static boolean hasRoom(String user, MapView state, long fitting) {
        long count = Leases.count(state);
        long tenth = Math.min(fitting, CountedLimit.LEASES.max()) / 10;
        return count < fitting
                && (count < 9 * tenth
                        || Access.state(state).mode() != Access.Mode.ENFORCE
                        || Holdings.LEASES.of(state, user) < tenth);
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
