package dev.parley.http.node.integrity;

import dev.parley.coordination.event.Event;
import dev.parley.coordination.event.EventLog;
import dev.parley.coordination.gossip.chat.Chat;
import dev.parley.http.node.directory.StoreFiles;
import dev.parley.http.node.runtime.StopSignal;
import dev.parley.store.log.LogIndex;
import dev.parley.store.storage.StoreFailure;
import dev.parley.store.table.Checkpoint;
import dev.parley.store.table.FoundDamage;
import dev.parley.store.table.Scrub;
import dev.parley.store.view.ClusterEvents;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Slowly reads all tables at intervals, so that damage in data that nobody reads is found while other nodes still have a good copy. Tables
 * in which a scrub or a merge has found damage are given up as soon as another node can replace them.
 */
public final class BackgroundScrub {
    private static final Logger LOG = LoggerFactory.getLogger(BackgroundScrub.class);

    /** Without an early first scrub, a node that restarts more often than the interval would never have one. */
    private static final Duration FIRST_AFTER = Duration.ofMinutes(10);

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

    /** With {@link #BYTES_PER_PAUSE}, this allows 8 MiB a second. */
    private static final Duration PAUSE = Duration.ofMillis(125);

    private static final int BYTES_PER_PAUSE = 1 << 20;

    private final StoreFiles files;
    private final Chat chat;
    private final BooleanSupplier isAnotherNodeReady;
    private final EventLog events;
    private final StopSignal stop;
    private int bytesSincePause;
    private Optional<FoundDamage> reported = Optional.empty();
    private Optional<FoundDamage> givenUp = Optional.empty();

    public BackgroundScrub(
            StoreFiles files, Chat chat, BooleanSupplier isAnotherNodeReady, EventLog events, StopSignal stop) {
        this.files = files;
        this.chat = chat;
        this.isAnotherNodeReady = isAnotherNodeReady;
        this.events = events;
        this.stop = stop;
    }

    /** Runs until the node stops. */
    public void run(Duration interval) {
        Duration untilDue = interval.compareTo(FIRST_AFTER) < 0 ? interval : FIRST_AFTER;
        while (stop.of(POLL_INTERVAL)) {
            untilDue = untilDue.minus(POLL_INTERVAL);
            if (files.takeScrubRequest() || !untilDue.isPositive()) {
                scrub();
                untilDue = interval;
            }
            handleDamage();
        }
    }

    private void scrub() {
        try {
            files.durable(LogIndex.BEFORE_FIRST, Duration.ZERO).ifPresent(this::scrubState);
            handleDamage();
            chat.scrub(this::pace).ifPresent(damage -> report("the chat's " + damage.describe()));
        } catch (StoreFailure | IllegalStateException failure) {
            if (!stop.isOver()) {
                LOG.atWarn().setCause(failure).log("could not finish a scrub of the tables");
            }
        }
    }

    private void scrubState(Checkpoint checkpoint) {
        try (checkpoint) {
            files.scrubbed(Scrub.of(checkpoint, bytes -> {}, this::pace).stream()
                    .findFirst()
                    .map(damage -> new FoundDamage(checkpoint.store(), damage.describe())));
            // Damage that remains is reported again by each scrub.
            reported = Optional.empty();
        }
    }

    private void handleDamage() {
        Optional<FoundDamage> found = files.damage();
        if (found.isEmpty()) {
            return;
        }
        if (!found.equals(reported)) {
            reported = found;
            report(found.get().what());
        }
        // Without a source for a copy, giving up the tables would also take their intact data out of service.
        if (!found.equals(givenUp) && isAnotherNodeReady.getAsBoolean()) {
            givenUp = found;
            files.giveUp(
                    found.get().store(),
                    "a scrub or a merge found damage in " + found.get().what());
        }
    }

    private void report(String damage) {
        LOG.atError().addKeyValue("what", damage).log("found a damaged file");
        events.add(Event.INTEGRITY, "file_damaged", "", new ClusterEvents.Field("what", damage));
    }

    private void pace(int bytes) {
        bytesSincePause += bytes;
        if (bytesSincePause >= BYTES_PER_PAUSE) {
            bytesSincePause = 0;
            if (!stop.of(PAUSE)) {
                throw new CancellationException("the node is stopping");
            }
        }
    }
}
