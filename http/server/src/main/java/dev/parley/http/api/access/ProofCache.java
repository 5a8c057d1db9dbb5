package dev.parley.http.api.access;

import dev.parley.http.api.access.Authenticator.Proof;
import dev.parley.store.data.MemoryBudget;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** The tokens that were accepted since access control last changed, by the text that carried them. Thread-safe. */
final class ProofCache {
    /** What an entry takes in addition to its text. */
    private static final int ENTRY_BYTES = 320;

    private final Map<String, Proof> proofs = new ConcurrentHashMap<>();
    private long bytes;

    Optional<Proof> get(String authorization) {
        return Optional.ofNullable(proofs.get(authorization));
    }

    /** A full cache starts over, which also drops the tokens that have expired. */
    synchronized void put(String authorization, Proof proof) {
        long size = (long) authorization.length() + ENTRY_BYTES;
        if (bytes + size > MemoryBudget.VERIFIED_TOKENS.bytes()) {
            proofs.clear();
            bytes = 0;
        }
        if (proofs.put(authorization, proof) == null) {
            bytes += size;
        }
    }
}
