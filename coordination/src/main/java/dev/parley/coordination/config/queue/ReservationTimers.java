package dev.parley.coordination.config.queue;

import dev.parley.store.config.ChangeReservation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** Decides which reservations this node still waits for. Each node times their turns with its own clock. Thread-safe. */
final class ReservationTimers {
    private final Map<ChangeReservation.Id, Long> firstSinceNanos = new HashMap<>();

    /** Leaves out the reservations of unreachable nodes, and those that have been first for longer than their turn. */
    synchronized List<ChangeReservation> binding(List<ChangeReservation> all, Set<String> unreachable, long nowNanos) {
        firstSinceNanos
                .keySet()
                .retainAll(all.stream().map(ChangeReservation::id).toList());
        List<ChangeReservation> binding = new ArrayList<>();
        for (ChangeReservation reservation : all) {
            if (binding.stream().noneMatch(earlier -> earlier.footprint().conflictsWith(reservation.footprint()))) {
                firstSinceNanos.putIfAbsent(reservation.id(), nowNanos);
            }
            long usedMillis =
                    TimeUnit.NANOSECONDS.toMillis(nowNanos - firstSinceNanos.getOrDefault(reservation.id(), nowNanos));
            if (usedMillis < reservation.turnMillis()
                    && !unreachable.contains(reservation.id().node())) {
                binding.add(reservation);
            }
        }
        return binding;
    }
}
