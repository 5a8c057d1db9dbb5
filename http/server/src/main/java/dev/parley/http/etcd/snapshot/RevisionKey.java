package dev.parley.http.etcd.snapshot;

import java.nio.ByteBuffer;

/**
 * The key of a change in the bucket {@code key}: its revision, an underscore, and its place in the revision, both in 8 bytes; behind a
 * deletion a {@code t}.
 */
record RevisionKey(long revision, long place, boolean isDeletion) {
    private static final int BYTES = 17;

    byte[] encode() {
        ByteBuffer bytes = ByteBuffer.allocate(isDeletion ? BYTES + 1 : BYTES)
                .putLong(revision)
                .put((byte) '_')
                .putLong(place);
        return isDeletion ? bytes.put((byte) 't').array() : bytes.array();
    }

    static RevisionKey decode(byte[] key) throws DamagedSnapshot {
        if (key.length < BYTES || key.length > BYTES + 1) {
            throw new DamagedSnapshot("a revision key has an invalid length of " + key.length + " bytes");
        }
        ByteBuffer bytes = ByteBuffer.wrap(key);
        return new RevisionKey(bytes.getLong(0), bytes.getLong(Long.BYTES + 1), key.length > BYTES);
    }
}
