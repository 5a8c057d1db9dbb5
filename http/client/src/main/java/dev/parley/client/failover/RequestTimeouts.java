package dev.parley.client.failover;

import java.time.Duration;

/**
 * The time limits of one request.
 *
 * @param hold how long a node may hold the request on purpose, as in a long poll
 * @param attempt how much longer than that one attempt may take
 * @param total how long to keep trying; zero to stop once every node has been tried
 */
public record RequestTimeouts(Duration hold, Duration attempt, Duration total) {
    static final Duration ATTEMPT_MAX = Duration.ofSeconds(4);

    /** Gives each node one attempt. */
    public static RequestTimeouts onePass(Duration attempt) {
        return new RequestTimeouts(Duration.ZERO, attempt, Duration.ZERO);
    }

    /** Keeps trying for {@code total}, in attempts that leave time for other nodes. */
    public static RequestTimeouts within(Duration total) {
        return new RequestTimeouts(Duration.ZERO, min(total.dividedBy(3), ATTEMPT_MAX), total);
    }

    /** Extends these limits by the time for which a node may hold the request. */
    public RequestTimeouts holding(Duration wait) {
        return new RequestTimeouts(wait, attempt, isOnePass() ? total : total.plus(wait));
    }

    boolean isOnePass() {
        return total.isZero();
    }

    static Duration min(Duration first, Duration second) {
        return first.compareTo(second) < 0 ? first : second;
    }
}
