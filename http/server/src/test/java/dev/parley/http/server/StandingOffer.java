package dev.parley.http.server;

import dev.parley.http.api.cluster.peer.SnapshotOffers;
import java.util.Optional;
import java.util.UUID;

/** The snapshots of a {@link TestServer}: it makes no new offer, but one offer with a generated file always exists. */
final class StandingOffer implements SnapshotOffers {
    static final String ID = "standing";
    static final int FILE_BYTES = 2_500_000;

    static byte[] content(long from, int bytesMax) {
        byte[] part = new byte[Math.clamp(FILE_BYTES - from, 0, bytesMax)];
        for (int i = 0; i < part.length; i++) {
            part[i] = (byte) ((from + i) % 251);
        }
        return part;
    }

    @Override
    public Offered offer(UUID log, long above) {
        return SnapshotOffers.none().offer(log, above);
    }

    @Override
    public Optional<byte[]> read(String offer, String file, long from, int bytesMax) {
        return offer.equals(ID) ? Optional.of(content(from, bytesMax)) : Optional.empty();
    }

    @Override
    public void release(String offer) {}
}
