package dev.parley.http.node.runtime;

import dev.parley.store.replica.FaultHandler;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The one door by which a broken invariant leaves: a line in the log, and the process ends where it stands. */
public final class HaltOnFault implements FaultHandler {
    private static final Logger LOG = LoggerFactory.getLogger(HaltOnFault.class);

    /** Told apart from every other end of the process. */
    static final int EXIT_CODE = 70;

    private final Duration flushTimeout;

    public HaltOnFault() {
        this(QueuedAppender.FLUSH_TIMEOUT);
    }

    /** @param flushTimeout how long the process waits for its last line to be written */
    public HaltOnFault(Duration flushTimeout) {
        this.flushTimeout = flushTimeout;
    }

    @Override
    public void fault(String invariant, Throwable cause) {
        try {
            LOG.atError().setCause(cause).addKeyValue("invariant", invariant).log("halting");
            QueuedAppender.flush(flushTimeout);
        } finally {
            // Even if there is no memory left for the line.
            Runtime.getRuntime().halt(EXIT_CODE);
        }
    }
}
