package dev.parley.store.state;

import dev.parley.store.command.Outcome;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.SystemKeys;
import dev.parley.store.view.NameClaims;
import dev.parley.store.view.ProcessClaim;
import java.util.function.Supplier;

/** Keeps the {@link ProcessClaim} of a process in step with the queues of its name. */
final class ProcessTurns {
    private ProcessTurns() {}

    /**
     * Decides a command that may begin or end the claim of a process. A claim that begins goes behind the waiters, and one that ends lets
     * them be served. Without waiters, any turn that the process has is earlier than all that are to come.
     */
    static Outcome around(BatchContext run, String name, Supplier<Outcome> command) {
        if (!NameClaims.hasOneHolder(name, run.formatLevel())
                || !NameClaims.of(run.map(), name).hasWaiters()) {
            return command.get();
        }
        boolean claimed = isClaimed(run, name);
        Outcome outcome = command.get();
        if (!claimed && isClaimed(run, name)) {
            SystemKeys.putNumber(run.map(), SystemKeys.processTurn(name), LockHandler.nextTurn(run.map()));
        }
        LockHandler.grantNext(run, name, NameClaims.of(run.map(), name));
        return outcome;
    }

    private static boolean isClaimed(BatchContext run, String name) {
        return ProcessClaim.of(run.map(), name).state() != ProcessClaim.State.NONE;
    }

    /** For a process that is being removed, whose instances hold the name until they have stopped. */
    static void keep(BatchContext run, String name) {
        if (run.hasOneHolder()) {
            SystemKeys.putNumber(run.map(), SystemKeys.processTurn(name), 0);
        }
    }

    static void forget(BatchContext run, String name) {
        Bytes cell = SystemKeys.processTurn(name);
        if (run.map().cell(cell).isPresent()) {
            run.map().removeCell(cell);
        }
    }
}
