package dev.parley.http.etcd.snapshot;

/** @param leftSeconds of the ttl; 0 when etcd did not write it down, which means all of it */
public record SnapshotLease(long id, long ttlSeconds, long leftSeconds) {
    /** Field numbers of etcd's message. */
    static final int ID = 1;

    static final int TTL = 2;
    static final int LEFT = 3;
}
