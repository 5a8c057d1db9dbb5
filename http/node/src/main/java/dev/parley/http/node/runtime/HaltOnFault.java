package dev.parley.http.node.runtime;

import dev.parley.store.replica.FaultHandler;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The one door by which a broken invariant leaves: a line in the log, and the process ends where it stands. */
public final class HaltOnFault implements FaultHandler {
    private static final Logger LOG = LoggerFactory.getLogger(HaltOnFault.class);

    /** Told apart from every other end of the process. */
    static final int EXIT_CODE = 70;

    @Override
    public void fault(String invariant, Throwable cause) {
        LOG.atError().setCause(cause).addKeyValue("invariant", invariant).log("halting");
        QueuedAppender.flush();
        Runtime.getRuntime().halt(EXIT_CODE);
    }
}
