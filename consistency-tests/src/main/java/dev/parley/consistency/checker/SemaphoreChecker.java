package dev.parley.consistency.checker;

import dev.parley.consistency.history.History;
import dev.parley.consistency.history.Operation;
import dev.parley.consistency.history.Operations;
import java.util.List;
import java.util.Map;

/**
 * Judges semaphores, shared locks and the queue of a lock. {@link HoldRules} describes the result of a {@code hold}. A {@code queue}
 * returns the tokens of clients in the order in which they had queued. An {@code abandon} acquires a lock without releasing it, and
 * returns the wait for its release.
 */
final class SemaphoreChecker implements Checker {

    @Override
    public Verdict check(History history, SearchLimits limits) {
        var judgement = new Judgement(Rule.OVERLAPPING_HOLDS, Rule.TOKEN_ORDER, Rule.QUEUE_ORDER, Rule.ENDLESS);
        List<Operation> operations = Operations.pair(history);
        Operations.byKey(Operations.successful(operations, "hold"))
                .values()
                .forEach(holds -> HoldRules.check(holds, judgement));
        for (Operation queue : Operations.successful(operations, "queue")) {
            List<Long> tokens =
                    queue.outputItems().stream().map(token -> token.asLong(0)).toList();
            judgement.apply(
                    Rule.QUEUE_ORDER,
                    tokens.equals(tokens.stream().sorted().toList()),
                    () -> "In the order in which they had queued, the clients got the tokens " + tokens + ".",
                    queue);
        }
        for (Operation abandoned : Operations.successful(operations, "abandon")) {
            judgement.applyDeadline(
                    Rule.ENDLESS,
                    abandoned.output(),
                    "After its lease had run out, a healthy cluster kept the lock held",
                    abandoned);
        }
        return judgement.verdict(Map.of());
    }
}
