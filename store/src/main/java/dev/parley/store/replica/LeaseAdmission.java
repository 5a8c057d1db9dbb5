package dev.parley.store.replica;

import dev.parley.store.command.Command;
import dev.parley.store.command.Command.LeaseChoice;
import dev.parley.store.command.EtcdGrantLease;
import dev.parley.store.command.LeaseCommand;
import dev.parley.store.command.LockCommand;
import dev.parley.store.data.MapView;
import dev.parley.store.data.MemoryBudget;
import dev.parley.store.view.Leases;

/**
 * Refuses new leases whose timers would not fit into this node's heap. The check runs before a command reaches the log, because heaps differ
 * between nodes and the state machine must decide identically everywhere. Grants that are still in flight can exceed the limit, but
 * each of them belongs to an open request, and those are limited too.
 */
final class LeaseAdmission {
    /** What {@link LeaseClocks} keeps for one lease. */
    private static final int BYTES_PER_LEASE = 144;

    private static final long LEASES_MAX = MemoryBudget.LEASES.bytes() / BYTES_PER_LEASE;

    private LeaseAdmission() {}

    static boolean hasRoom(Command command, MapView state) {
        return !createsLease(command) || Leases.count(state) < LEASES_MAX;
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
