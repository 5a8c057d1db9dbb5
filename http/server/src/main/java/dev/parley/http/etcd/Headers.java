package dev.parley.http.etcd;

import dev.parley.http.etcd.message.HeaderResponse;
import dev.parley.http.etcd.message.ResponseHeader;
import dev.parley.store.data.MapView;
import dev.parley.store.proof.RevisionGap;
import dev.parley.store.storage.StateView;
import dev.parley.store.view.Leadership;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Optional;

/** Makes the headers that answers begin with, and the numbers that etcd has in place of names. Any thread. */
final class Headers {
    private static final long TERM_KNOWN_NANOS = 1_000_000_000L;

    private final EtcdNode node;
    private final long cluster;
    private final long member;
    private volatile Term term = new Term(1, 0, false);

    /** Read once a second, because it is in every answer and changes with the leader only. */
    private record Term(long number, long readNanos, boolean known) {}

    Headers(EtcdNode node) {
        this.node = node;
        this.cluster = idOf(node.cluster());
        this.member = idOf(node.name());
    }

    /** The number that stands for a node or a cluster. It is the same everywhere, and never 0, which means nobody. */
    static long idOf(String name) {
        try {
            byte[] hash = MessageDigest.getInstance("SHA-256").digest(name.getBytes(StandardCharsets.UTF_8));
            return Math.max(1, ByteBuffer.wrap(hash).getLong() >>> 1);
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    /** @param revision of the store after the command, or of the state that was read */
    ResponseHeader at(long revision) {
        return withoutRevision().toBuilder().setRevision(revision).build();
    }

    ResponseHeader withoutRevision() {
        return ResponseHeader.newBuilder()
                .setClusterId(cluster)
                .setMemberId(member)
                .setRaftTerm(term())
                .build();
    }

    /** An answer that says no more than that it was done. */
    HeaderResponse only(long revision) {
        return HeaderResponse.newBuilder().setHeader(at(revision)).build();
    }

    /** Never falls, not even while nobody leads, because Patroni rejects a node whose term is lower than one that it has seen. */
    long term() {
        long now = node.environment().nanos().getAsLong();
        Term last = term;
        if (!last.known() || now - last.readNanos() > TERM_KNOWN_NANOS) {
            return raiseTerm(currentTerm(), now);
        }
        return last.number();
    }

    private synchronized long raiseTerm(long current, long nowNanos) {
        var raised = new Term(Math.max(term.number(), current), nowNanos, true);
        term = raised;
        return raised.number();
    }

    private long currentTerm() {
        Optional<StateView> newest = node.replica().view();
        if (newest.isEmpty()) {
            return 0;
        }
        try (StateView view = newest.get()) {
            return termOf(view);
        }
    }

    /** A restore takes the leader's epoch back with the log, so the term jumps with the revision. */
    static long termOf(MapView view) {
        return RevisionGap.lastJump(view)
                + Leadership.in(view).map(Leadership::epoch).orElse(0L);
    }
}
