package dev.parley.consistency.checker;

import dev.parley.consistency.history.History;
import dev.parley.consistency.history.Operation;
import dev.parley.consistency.history.Operations;
import dev.parley.consistency.json.Json;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/**
 * Says which operations give a model something to judge. A store that refuses every request violates no guarantee, and neither do writes
 * that nobody reads, or the operations of another model. Each model of {@link Checkers} names its evidence. The verdicts of the suite's own
 * runs do not depend on it, because those runs have {@link StatsChecker}.
 *
 * @param lack says that a history has no evidence, as the beginning of a sentence
 * @param isJudged whether the model can refute an operation that the store has answered
 * @param minimum how many such operations the model needs
 */
@NullMarked
public record Evidence(String lack, Predicate<Operation> isJudged, int minimum) {
    /** For a model that judges only by its {@link Rule rules}, whose applications are evidence in every model. */
    static final Evidence RULES = of("No operation has a result to which a rule of the model applies", any -> false);

    static final Evidence ANY = of("No operation has succeeded", any -> true);

    static Evidence of(String lack, Predicate<Operation> isJudged) {
        return new Evidence(lack, isJudged, 1);
    }

    /** For a model that can refute the operations with these names. */
    static Evidence named(String... names) {
        Set<String> judged = Set.of(names);
        return of("No " + String.join(" or ", names) + " has succeeded", operation -> judged.contains(operation.f()));
    }

    /** For a model that can refute an operation only by comparing it with another one. */
    static Evidence twoOf(String operations, Predicate<Operation> isJudged) {
        return new Evidence("Fewer than two " + operations, isJudged, 2);
    }

    /** Returns a checker whose verdict also says how many operations the model has judged. */
    Checker countedIn(String model, Checker checker) {
        return equals(RULES)
                ? checker
                : (history, limits) -> checker.check(history, limits)
                        .and(Verdict.valid(Map.of(Verdict.JUDGED, new Json.Obj(Map.of(model, count(history))))));
    }

    private Json count(History history) {
        long judged = Operations.pairLeniently(history).stream()
                .filter(operation -> isAnswered(operation) && isJudged.test(operation))
                .count();
        return Json.of(judged < minimum ? 0 : judged);
    }

    /**
     * Returns the model's verdict, or {@code unknown} in place of a {@code valid} that rests on nothing.
     *
     * @param verdict of the checker that {@link Checkers#named} returns
     */
    public static Verdict require(String model, History history, Verdict verdict) {
        if (verdict.answer() != Validity.VALID || verdict.hasEvidence()) {
            return verdict;
        }
        String reason = Operations.pairLeniently(history).isEmpty()
                ? "The history has no operations, so it proves nothing."
                : Checkers.entry(model).evidence().lack() + ", so the history proves nothing.";
        return verdict.and(Verdict.unknown(new Finding("no-evidence", "", reason)));
    }

    /** In published histories, a cas that fails without an error is the store's answer to the comparison. Some have no other answer. */
    private static boolean isAnswered(Operation operation) {
        boolean hasError = operation.result().has("err") || operation.result().has("error");
        return operation.ok() || (operation.failed() && operation.f().equals("cas") && !hasError);
    }
}
