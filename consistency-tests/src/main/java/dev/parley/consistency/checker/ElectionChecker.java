package dev.parley.consistency.checker;

import static dev.parley.consistency.checker.HoldRules.token;

import dev.parley.consistency.history.History;
import dev.parley.consistency.history.Operation;
import dev.parley.consistency.history.Operations;
import dev.parley.consistency.history.RealTimeOrder;
import dev.parley.consistency.json.Json;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Decides whether each election had one leader at a time, and whether clients saw the leaders in order. A {@code hold}
 * returns the token of a leader and its writes, which {@link FencingChecker} judges; a {@code leader} returns who
 * leads. Tokens rise, so nobody may be shown a leader after a later one was seen or after it had resigned.
 */
final class ElectionChecker implements Checker {

    @Override
    public Verdict check(History history, SearchLimits limits) {
        var judgement = new Judgement(Rule.FORMER_LEADER);
        List<Operation> seen = Operations.pair(history).stream()
                .filter(operation -> operation.ok() && token(operation) > 0)
                .toList();
        Operations.byKey(seen).values().forEach(operations -> check(operations, judgement));
        long reads = seen.stream().filter(ElectionChecker::isRead).count();
        return new FencingChecker().check(history, limits).and(judgement.verdict(Map.of("seen", Json.of(reads))));
    }

    private static void check(List<Operation> operations, Judgement judgement) {
        Map<Long, Operation> leaders = new HashMap<>();
        for (Operation operation : operations) {
            Operation other = leaders.putIfAbsent(token(operation), operation);
            if (other != null && !candidate(other).equals(candidate(operation))) {
                judgement.report(
                        "two-leaders",
                        "Both " + candidate(other).text() + " and "
                                + candidate(operation).text() + " were leader with token " + token(operation) + ".",
                        operation,
                        other);
            }
        }
        RealTimeOrder.forEachAfterHighest(operations, ElectionChecker::lowestTokenAfter, (operation, earlier) -> {
            if (isRead(operation)) {
                judgement.apply(
                        Rule.FORMER_LEADER,
                        token(operation) >= lowestTokenAfter(earlier),
                        () -> "The leader with token " + token(operation) + " was shown after "
                                + (token(earlier) == token(operation)
                                        ? "it had resigned."
                                        : "the leader with token " + token(earlier) + " had been seen."),
                        operation,
                        earlier);
            }
        });
    }

    /** The lowest token that a leader may have once the operation has completed. */
    private static long lowestTokenAfter(Operation operation) {
        return token(operation) + (operation.output().get("resigned").isTrue() ? 1 : 0);
    }

    private static boolean isRead(Operation operation) {
        return operation.f().equals("leader");
    }

    private static Json candidate(Operation operation) {
        return operation.output().get("candidate");
    }
}
