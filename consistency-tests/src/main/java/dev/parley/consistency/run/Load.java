package dev.parley.consistency.run;

import java.util.List;

/**
 * How hard the clients of a run work, unless the user decides.
 *
 * @param rate operations per second of all clients together
 */
public record Load(int clients, int rate) {
    /**
     * A client has one operation at a time, so a few clients are all blocked early in a pause. With this many clients, requests arrive
     * until the pause ends, and ask for what the other nodes have written meanwhile.
     */
    public static final Load DENSE = new Load(120, 900);

    /** The workloads whose clients are cheap, and whose checkers cope with many concurrent operations. */
    static final List<String> DENSE_WORKLOADS = List.of("versioned-register", "list-append");

    static final String DENSE_FAULT = "short-pauses";

    /** Returns this load, or the dense one for short pauses. Any other fault would leave hundreds of writes with an unknown outcome. */
    public Load adaptedTo(String workload, List<String> faults) {
        return DENSE_WORKLOADS.contains(workload) && faults.equals(List.of(DENSE_FAULT)) ? DENSE : this;
    }
}
