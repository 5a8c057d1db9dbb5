package dev.parley.consistency.run;

import dev.parley.consistency.client.Api;
import java.time.Duration;
import java.util.List;

/**
 * The numbers of a run.
 *
 * @param name of the workload or the scenario, for reports
 * @param faults names of the faults, for reports and evidence; none for an undisturbed run
 * @param time how long clients work while faults happen; 0 when the steps of the run decide it
 * @param clients how many work at the same time, at least 1
 * @param rate operations a second of all clients together, at least 1
 * @param seed decides which operations and faults are chosen
 * @param timeout how long a client waits for an answer, more than 0
 * @param operationsMax clients stop before the time is over when they have begun so many, all together
 * @param apis by which clients ask nodes; with several, clients take turns
 */
public record Plan(
        String name,
        List<String> faults,
        Duration time,
        int clients,
        int rate,
        long seed,
        Duration timeout,
        long operationsMax,
        List<Api> apis) {

    public Plan(String name, List<String> faults, Duration time, int clients, int rate, long seed, Duration timeout) {
        this(name, faults, time, clients, rate, seed, timeout, Long.MAX_VALUE);
    }

    public Plan(
            String name,
            List<String> faults,
            Duration time,
            int clients,
            int rate,
            long seed,
            Duration timeout,
            long operationsMax) {
        this(name, faults, time, clients, rate, seed, timeout, operationsMax, List.of(Api.PARLEY));
    }

    /** Returns the same plan with clients of these APIs. */
    public Plan by(List<Api> others) {
        return new Plan(name, faults, time, clients, rate, seed, timeout, operationsMax, others);
    }

    public Plan {
        faults = List.copyOf(faults);
        apis = List.copyOf(apis);
        if (clients < 1 || rate < 1 || time.isNegative() || !timeout.isPositive()) {
            throw new IllegalArgumentException(
                    "the timeout, the number of clients and the rate must be greater than 0");
        }
    }
}
