package dev.parley.store.data;

import java.util.Comparator;

/**
 * The number that identifies a request in the queue of a lock. Its low bits are the <em>turn</em>, which the cluster counts across all
 * locks and processes, so that the queues of different kinds can be served in one order.
 *
 * <pre>
 *   1 bit zero | 1 bit exempt | 14 bits takeovers | 48 bits turn
 * </pre>
 *
 * <p>A request that takes over a place keeps the turn and counts a takeover. That count may wrap around, because it only has to tell the
 * request from those that might still be open. A request is <em>exempt</em> if it comes from the program of the process that has the same
 * name. Below format level 28, every request got a new turn and nothing else.
 */
public final class Asks {
    private static final long TURN = (1L << 48) - 1;
    private static final long EXEMPT = 1L << 62;
    private static final long TAKEOVERS = EXEMPT - 1 - TURN;

    /** Exempt requests go first. They would otherwise wait for requests that in turn wait for the end of their process. */
    public static final Comparator<Long> ORDER =
            Comparator.comparing((Long ask) -> !isExempt(ask)).thenComparingLong(Asks::turn);

    private Asks() {}

    public static long of(long turn, boolean exempt) {
        return exempt ? turn | EXEMPT : turn;
    }

    /** For a request that has no place yet, and so comes after all that have one. */
    public static long newcomer(boolean exempt) {
        return of(TURN, exempt);
    }

    /** Returns the number for a repeated request, which keeps the original position in the queue. */
    public static long successor(long ask, boolean exempt) {
        return of(turn(ask), exempt) | ((ask + TURN + 1) & TAKEOVERS);
    }

    public static long turn(long ask) {
        return ask & TURN;
    }

    public static boolean isExempt(long ask) {
        return (ask & EXEMPT) != 0;
    }
}
