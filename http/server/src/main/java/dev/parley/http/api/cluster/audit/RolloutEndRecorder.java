package dev.parley.http.api.cluster.audit;

import dev.parley.coordination.event.Event;
import dev.parley.http.api.cluster.event.EventSentences;
import dev.parley.http.audit.AuditEntry;
import dev.parley.http.audit.AuditLog;
import dev.parley.store.replica.Replica;
import dev.parley.store.storage.StateView;
import dev.parley.store.view.ClusterEvents;
import dev.parley.store.view.ClusterEvents.ClusterEvent;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Records the end of each roll-out in the audit log. Most roll-outs end without a request, so it follows the cluster's events. */
public final class RolloutEndRecorder {
    private static final Logger LOG = LoggerFactory.getLogger(RolloutEndRecorder.class);
    private static final Set<String> ENDS = Set.of("rollout_finished", "rollout_stopped");
    private static final long POLL_MILLIS = 200;

    private final Replica replica;
    private final AuditLog log;
    private final BooleanSupplier isAuditOff;
    private final LongSupplier epochMillis;

    /** The cluster also keeps events from before this process started, and from while auditing was off. */
    private long auditedSinceMillis;

    private long nextSequence = 1;
    private boolean isFailureLogged;

    public RolloutEndRecorder(Replica replica, AuditLog log, BooleanSupplier isAuditOff, LongSupplier epochMillis) {
        this.replica = replica;
        this.log = log;
        this.isAuditOff = isAuditOff;
        this.epochMillis = epochMillis;
        this.auditedSinceMillis = epochMillis.getAsLong();
    }

    /** Returns when the node stops. */
    public void run(CountDownLatch end) {
        try {
            while (log != AuditLog.NONE && !end.await(POLL_MILLIS, TimeUnit.MILLISECONDS)) {
                poll();
            }
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
    }

    /** Records the ends that are new since the last call. One thread at a time. */
    public void poll() {
        long now = epochMillis.getAsLong();
        if (isAuditOff.getAsBoolean()) {
            auditedSinceMillis = now;
            return;
        }
        try {
            replica.view().ifPresent(this::recordFrom);
            isFailureLogged = false;
        } catch (RuntimeException unreadable) {
            if (!isFailureLogged) {
                LOG.atWarn().setCause(unreadable).log("Could not read the cluster's events for the audit log.");
            }
            isFailureLogged = true;
        }
    }

    private void recordFrom(StateView newest) {
        try (StateView view = newest) {
            for (ClusterEvent agreed : ClusterEvents.from(view, nextSequence)) {
                nextSequence = agreed.sequence() + 1;
                if (ENDS.contains(agreed.name()) && agreed.atMillis() >= auditedSinceMillis) {
                    Event event = Event.of(agreed);
                    log.addEvent(
                            new AuditEntry.Happened(event.atMillis(), event.id(), EventSentences.ofRolloutEnd(event)));
                }
            }
        }
    }
}
