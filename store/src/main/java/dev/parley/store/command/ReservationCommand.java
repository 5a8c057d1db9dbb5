package dev.parley.store.command;

import dev.parley.store.data.Bounds;
import dev.parley.store.data.Limits;
import java.util.List;
import java.util.stream.Stream;

/** Orders the conflicting configuration changes of different nodes. Neither command makes a revision. */
public sealed interface ReservationCommand extends Command.SystemCommand {
    @Override
    default int sinceLevel() {
        return EntryCodec.LEVEL_OF_SERIAL_CHANGES;
    }

    /**
     * Appends a reservation to the cluster's list.
     *
     * @param number identifies the reservation among those of the sending node
     * @param reads together with {@code invalidates}, the footprint of the change
     * @param turnMillis how long conflicting changes wait once this reservation is first
     * @param lifetimeMillis when the turn is over at the latest
     */
    @StoredAs(233)
    record ReserveTurn(long number, List<String> reads, List<String> invalidates, long turnMillis, long lifetimeMillis)
            implements ReservationCommand {
        public ReserveTurn {
            reads = Bounds.list("subjects", reads, Limits.LABELS_MAX);
            invalidates = Bounds.list("subjects", invalidates, Limits.LABELS_MAX);
            Stream.concat(reads.stream(), invalidates.stream()).forEach(subject -> Bounds.text("subject", subject));
            Bounds.notNegative("turn", turnMillis);
            Bounds.notNegative("lifetime", lifetimeMillis);
        }
    }

    @StoredAs(234)
    record CancelReservation(long number) implements ReservationCommand {}
}
