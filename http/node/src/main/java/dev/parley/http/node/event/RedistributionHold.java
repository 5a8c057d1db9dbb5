package dev.parley.http.node.event;

import dev.parley.coordination.event.Event;
import dev.parley.coordination.event.EventLog;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * Holds events back while processes move between nodes, on each node from when it learns of it: whoever acts on a move would
 * act on places that are about to change again. One thread.
 */
public final class RedistributionHold {
    /** A leader that dies in the middle does not say that it is over. */
    static final Duration OVER_WITHIN = Duration.ofMinutes(1);

    private final EventLog events;
    private final LongSupplier nanos;
    private Optional<EventLog.Hold> hold = Optional.empty();

    /** @param nanos the clock by which {@code events} expires holds */
    public RedistributionHold(EventLog events, LongSupplier nanos) {
        this.events = events;
        this.nanos = nanos;
    }

    /** @param news the cluster's events since the last call */
    public void follow(List<Event> news) {
        news.forEach(event -> {
            switch (event.name()) {
                case "redistribution_begun" -> raise();
                case "redistribution_ended" -> lower();
                default -> {}
            }
        });
    }

    private void raise() {
        lower();
        hold = Optional.of(events.raise("redistribution", Event.PRIORITY_MAX, OVER_WITHIN, nanos.getAsLong()));
    }

    private void lower() {
        hold.ifPresent(EventLog.Hold::close);
        hold = Optional.empty();
    }
}
