package dev.parley.consistency.checker;

import static dev.parley.consistency.checker.HoldRules.held;
import static dev.parley.consistency.checker.HoldRules.token;

import dev.parley.consistency.history.History;
import dev.parley.consistency.history.Operation;
import dev.parley.consistency.history.Operations;
import dev.parley.consistency.json.Json;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/**
 * Decides whether each name was held as one kind at a time. The name of an operation is its kind, and a {@code shared-lock} is a
 * {@code lock}. Its result is that of a {@code hold}, and {@link FencingChecker} judges the holds of one kind among themselves.
 *
 * <p>Two clocks can each prove that holds of different kinds overlap. By revisions, a hold lasts from its token to its last accepted
 * write. By the clients' time, it lasts for the period that {@link HoldRules} describes, which also covers a holder that did not write.
 */
@NullMarked
final class OneHolderChecker implements Checker {
    private static final Set<String> HOLDS = Set.of("lock", "shared-lock", "semaphore", "election", "process");

    /** @param until the last moment of the hold, inclusive */
    private record Period(Operation hold, long from, long until) {}

    @Override
    public Verdict check(History history, SearchLimits limits) {
        var judgement = new Judgement(Rule.TWO_KINDS, Rule.OVERTAKEN, Rule.OVERLAPPING_HOLDS, Rule.TOKEN_ORDER);
        List<Operation> all = Operations.pair(history).stream()
                .filter(operation -> operation.ok() && HOLDS.contains(operation.f()))
                .toList();
        for (List<Operation> holds : Operations.byKey(all).values()) {
            checkKinds(
                    periods(holds, HoldRules::token, OneHolderChecker::lastRevision),
                    (later, earlier) -> "The " + describe(later) + " was granted while the " + describe(earlier)
                            + " held the same name, as its write at revision " + lastRevision(earlier) + " shows.",
                    judgement);
            checkKinds(
                    periods(holds, hold -> held(hold, "from"), hold -> held(hold, "until") - 1),
                    (later, earlier) -> "The " + describe(later) + " and the " + describe(earlier)
                            + " both held the same name for " + HoldRules.overlapMillis(later, earlier) + " ms.",
                    judgement);
            holds.stream()
                    .collect(Collectors.groupingBy(OneHolderChecker::kind, TreeMap::new, Collectors.toList()))
                    .values()
                    .forEach(ofOneKind -> FencingChecker.checkHolds(ofOneKind, judgement));
        }
        return judgement.verdict(Map.of("held", Json.of(all.size())));
    }

    /** Compares each hold with the one that lasts longest among the earlier holds of other kinds. */
    private static void checkKinds(
            List<Period> periods, BiFunction<Operation, Operation, String> violation, Judgement judgement) {
        Map<String, Period> longest = new HashMap<>();
        for (Period period : periods) {
            Operation hold = period.hold();
            longest.values().stream()
                    .filter(other -> !kind(other.hold()).equals(kind(hold)))
                    .max(Comparator.comparingLong(Period::until))
                    .ifPresent(other -> judgement.apply(
                            Rule.TWO_KINDS,
                            other.until() < period.from(),
                            () -> violation.apply(hold, other.hold()),
                            hold,
                            other.hold()));
            longest.merge(kind(hold), period, (former, next) -> next.until() > former.until() ? next : former);
        }
    }

    /** Returns the periods that are not empty, in the order of their starts. */
    private static List<Period> periods(
            List<Operation> holds, ToLongFunction<Operation> from, ToLongFunction<Operation> until) {
        return holds.stream()
                .map(hold -> new Period(hold, from.applyAsLong(hold), until.applyAsLong(hold)))
                .filter(period -> period.from() != 0 && period.from() <= period.until())
                .sorted(Comparator.comparingLong(Period::from))
                .toList();
    }

    private static long lastRevision(Operation hold) {
        return hold.output().get("revisions").items().stream()
                .mapToLong(revision -> revision.asLong(0))
                .reduce(token(hold), Math::max);
    }

    private static String kind(Operation hold) {
        return hold.f().equals("shared-lock") ? "lock" : hold.f();
    }

    private static String describe(Operation hold) {
        return hold.f().replace('-', ' ') + " with token " + token(hold);
    }
}
