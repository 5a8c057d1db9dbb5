package dev.parley.store.config;

import dev.parley.store.data.BinaryReader;
import dev.parley.store.data.BinaryWriter;
import dev.parley.store.data.Limits;
import dev.parley.store.data.MapView;
import dev.parley.store.data.StateMap;
import dev.parley.store.data.SystemKeys;
import dev.parley.store.view.ClusterClock;
import java.util.List;
import java.util.Set;

/**
 * A place in the cluster-wide order of conflicting configuration changes. Reservations are advisory: nodes wait for them, but the state
 * machine refuses nothing because of them.
 *
 * @param turnMillis how long conflicting changes wait once this reservation is first
 * @param expiryAgeMillis the age of {@link ClusterClock} at which the reservation is dropped, in case its node has died
 * @param proposal the latest proposal under this reservation; 0 if there is none
 */
public record ChangeReservation(
        Id id, ChangeFootprint footprint, long turnMillis, long expiryAgeMillis, long proposal) {
    /** All reservations share one cell. A node reserves only for the first of its conflicting changes, so there are few. */
    public static final int COUNT_MAX = 64;

    public record Id(String node, long number) {}

    /** The unexpired reservations, oldest first. */
    public static List<ChangeReservation> all(MapView view) {
        return view.cell(SystemKeys.RESERVATIONS)
                .map(content -> {
                    var in = new BinaryReader(content);
                    long ageMillis = ClusterClock.ageMillis(view);
                    return in.list(COUNT_MAX, () -> read(in)).stream()
                            .filter(reservation -> reservation.expiryAgeMillis >= ageMillis)
                            .toList();
                })
                .orElse(List.of());
    }

    public static void replaceAll(StateMap map, List<ChangeReservation> reservations) {
        if (reservations.isEmpty()) {
            map.removeCell(SystemKeys.RESERVATIONS);
            return;
        }
        BinaryWriter out = new BinaryWriter(256).i32(reservations.size());
        reservations.forEach(reservation -> reservation.writeTo(out));
        map.putCell(SystemKeys.RESERVATIONS, out.toBytes());
    }

    public ChangeReservation withProposal(long pending) {
        return new ChangeReservation(id, footprint, turnMillis, expiryAgeMillis, pending);
    }

    private void writeTo(BinaryWriter out) {
        out.text(id.node()).i64(id.number());
        // The order of a set differs between JVMs, and all nodes must store the same bytes.
        out.texts(footprint.reads().stream().sorted().toList());
        out.texts(footprint.invalidates().stream().sorted().toList());
        out.i64(turnMillis).i64(expiryAgeMillis).i64(proposal);
    }

    private static ChangeReservation read(BinaryReader in) {
        return new ChangeReservation(
                new Id(in.text(), in.i64()),
                new ChangeFootprint(readSubjects(in), readSubjects(in)),
                in.i64(),
                in.i64(),
                in.i64());
    }

    private static Set<String> readSubjects(BinaryReader in) {
        return Set.copyOf(in.list(Limits.LABELS_MAX, in::text));
    }
}
