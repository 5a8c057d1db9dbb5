package dev.parley.store.view;

import dev.parley.store.command.RenewLogin;
import dev.parley.store.data.BinaryReader;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.MapView;
import dev.parley.store.data.StateMap;
import dev.parley.store.data.SystemKeys;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * When the renewed tokens of password logins expire.
 *
 * <p>The first byte of a token's id assigns it to one of 256 buckets. A renewal that overfills its bucket evicts the token that expires
 * first, which has usually expired long ago. That bounds the state without a sweep, and without trusting any node's clock.
 */
public final class Logins {
    static final int PER_BUCKET_MAX = 256;

    private record Renewal(Bytes cell, long expiresAtMillis) {}

    private Logins() {}

    /** Returns a Unix time, or 0 if no renewal of this token is known. */
    public static long expiresAtMillis(MapView view, long id) {
        return SystemKeys.number(view, SystemKeys.login(id), 0);
    }

    public static void renew(StateMap map, RenewLogin command) {
        Bytes cell = SystemKeys.login(command.id());
        if (map.cell(cell).isEmpty()) {
            makeRoom(map, Bytes.copyOf(cell.unsafeArray(), 0, SystemKeys.LOGINS.size() + 1));
        }
        SystemKeys.putNumber(map, cell, Math.max(command.expiresAtMillis(), expiresAtMillis(map, command.id())));
    }

    private static void makeRoom(StateMap map, Bytes bucket) {
        List<Renewal> renewals = new ArrayList<>();
        map.cells(bucket, (cell, content) -> renewals.add(new Renewal(cell, new BinaryReader(content).i64())));
        if (renewals.size() >= PER_BUCKET_MAX) {
            renewals.sort(Comparator.comparingLong(Renewal::expiresAtMillis));
            map.removeCell(renewals.getFirst().cell());
        }
    }
}
