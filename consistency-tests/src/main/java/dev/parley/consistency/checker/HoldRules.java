package dev.parley.consistency.checker;

import dev.parley.consistency.history.Operation;
import dev.parley.consistency.history.RealTimeOrder;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;

/**
 * The rules in time for the successful {@code hold} operations of one lock, election or semaphore.
 *
 * <p>A hold returns its {@code token} and may return the period in which the client certainly {@code held} it: {@code from} the receipt of
 * the grant {@code until} the sending of the release, but no longer than the TTL from the sending of the request. A slow client or node
 * only shortens that period, so the rule is safe on a busy machine. A hold takes {@code permits} out of a {@code limit}; both default to 1.
 */
final class HoldRules {
    private record Boundary(long nanos, boolean isStart, Operation hold) {}

    private HoldRules() {}

    static void check(List<Operation> holds, Judgement judgement) {
        RealTimeOrder.forEachAfterHighest(
                holds,
                HoldRules::token,
                (hold, earlier) -> judgement.apply(
                        Rule.TOKEN_ORDER,
                        token(hold) > token(earlier),
                        () -> "Token " + token(hold) + " was requested after token " + token(earlier)
                                + " had been granted.",
                        hold,
                        earlier));
        checkOverlaps(holds, judgement);
    }

    private static void checkOverlaps(List<Operation> holds, Judgement judgement) {
        SequencedMap<Integer, Operation> current = new LinkedHashMap<>();
        long taken = 0;
        boolean isFirst = true;
        for (Boundary boundary : boundaries(holds)) {
            Operation hold = boundary.hold();
            long permits = permits(hold);
            if (!boundary.isStart()) {
                current.remove(hold.id());
                taken -= permits;
                continue;
            }
            Operation oldest = current.isEmpty() ? hold : current.firstEntry().getValue();
            current.put(hold.id(), hold);
            taken += permits;
            boolean fits = taken <= limit(hold);
            // The first hold has nothing that it could overlap.
            if (!isFirst || !fits) {
                judgement.apply(
                        Rule.OVERLAPPING_HOLDS,
                        fits,
                        () -> "Token " + token(hold) + " was granted although there was no room: the holder of token "
                                + token(oldest)
                                + " had not released it, and its lease had not run out. Both held it for "
                                + overlapMillis(hold, oldest) + " ms.",
                        hold,
                        oldest);
            }
            isFirst = false;
        }
    }

    /** Whether two holders fit into the limit together. */
    static boolean mayShare(Operation one, Operation other) {
        return permits(one) + permits(other) <= limit(one);
    }

    private static long permits(Operation hold) {
        return hold.number(hold.output(), "permits", 1);
    }

    private static long limit(Operation hold) {
        return hold.number(hold.output(), "limit", 1);
    }

    static long overlapMillis(Operation later, Operation earlier) {
        long nanos = Math.min(held(later, "until"), held(earlier, "until")) - held(later, "from");
        return Math.ceilDiv(nanos, 1_000_000);
    }

    static long held(Operation hold, String boundary) {
        return hold.number(hold.output().get("held"), boundary, 0);
    }

    /** Returns the starts and ends in the order of time. A period that ends at a moment does not overlap one that starts then. */
    private static List<Boundary> boundaries(List<Operation> holds) {
        List<Boundary> boundaries = new ArrayList<>();
        for (Operation hold : holds) {
            long from = held(hold, "from");
            long until = held(hold, "until");
            if (from < until) {
                boundaries.add(new Boundary(from, true, hold));
                boundaries.add(new Boundary(until, false, hold));
            }
        }
        boundaries.sort(Comparator.comparingLong(Boundary::nanos).thenComparing(Boundary::isStart));
        return boundaries;
    }

    static long token(Operation hold) {
        return hold.outputNumber("token");
    }
}
