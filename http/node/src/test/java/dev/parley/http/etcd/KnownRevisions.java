package dev.parley.http.etcd;

import java.util.TreeMap;

/** Which revision of this server is R+n of a recorded case. This server may skip revisions, as long as their order is the same. */
final class KnownRevisions {
    private final TreeMap<Long, Long> known = new TreeMap<>();

    KnownRevisions(long newest) {
        known.put(0L, newest);
    }

    long actual(long distance) {
        var nearest = known.floorEntry(distance);
        return nearest.getValue() + distance - nearest.getKey();
    }

    /** @param newest whether it is told as the newest one, so that others may lie between */
    boolean matches(long distance, long revision, boolean newest) {
        if (distance < 0) {
            return true;
        }
        if (!known.containsKey(distance) && isInOrder(distance, revision)) {
            known.put(distance, revision);
        }
        if (!known.containsKey(distance)) {
            return false;
        }
        var later = known.higherEntry(distance);
        long at = known.get(distance);
        return revision == at || newest && at < revision && (later == null || revision < later.getValue());
    }

    private boolean isInOrder(long distance, long revision) {
        var before = known.lowerEntry(distance);
        var behind = known.higherEntry(distance);
        return (before == null || before.getValue() < revision) && (behind == null || revision < behind.getValue());
    }
}
