package dev.parley.consistency.workload;

/** Ends a probe whose next step would depend on a request that a fault has defeated. */
final class InconclusiveProbe extends RuntimeException {
    private static final long serialVersionUID = 1L;

    InconclusiveProbe(String reason) {
        super(reason, null, false, false);
    }
}
