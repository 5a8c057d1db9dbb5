package dev.parley.consistency.checker;

import static dev.parley.consistency.checker.HoldRules.token;

import dev.parley.consistency.history.History;
import dev.parley.consistency.history.Operation;
import dev.parley.consistency.history.Operations;
import dev.parley.consistency.json.Json;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Decides whether a write was accepted with a fencing token after a later token had been granted. Each {@code hold}
 * returns its token and the revisions of the writes that were accepted with it. Tokens are revisions too, so no search
 * is needed: a write at revision r with token t is valid when t is below r and no token between them was granted
 * to a holder that excludes t. {@link HoldRules} judges the holds by the clients' clock.
 */
final class FencingChecker implements Checker {

    @Override
    public Verdict check(History history, SearchLimits limits) {
        var judgement = new Judgement(Rule.OVERTAKEN, Rule.OVERLAPPING_HOLDS, Rule.TOKEN_ORDER);
        List<Operation> holds = Operations.successful(Operations.pair(history), "hold");
        Operations.byKey(holds).values().forEach(operations -> checkHolds(operations, judgement));
        long writes = holds.stream()
                .mapToLong(hold -> hold.output().get("revisions").items().size())
                .sum();
        return judgement.verdict(Map.of("held", Json.of(holds.size()), "written", Json.of(writes)));
    }

    /** Judges the successful holds of one lock, semaphore, election or process. */
    static void checkHolds(List<Operation> holds, Judgement judgement) {
        TreeMap<Long, Operation> grants = new TreeMap<>();
        for (Operation hold : holds) {
            Operation other = grants.putIfAbsent(token(hold), hold);
            if (other != null) {
                judgement.report("token-twice", "Token " + token(hold) + " was granted twice.", hold, other);
            }
        }
        for (Operation hold : holds) {
            for (Json revision : hold.output().get("revisions").items()) {
                check(hold, revision.asLong(0), grants, judgement);
            }
        }
        HoldRules.check(holds, judgement);
    }

    private static void check(Operation hold, long revision, TreeMap<Long, Operation> grants, Judgement judgement) {
        String write = "A write with token " + token(hold) + " was accepted at revision " + revision;
        if (revision <= token(hold)) {
            judgement.report("before-its-grant", write + ", before the token had been granted.", hold);
            return;
        }
        // The first grant from the write on ends the search, because a history may have only holders that share.
        for (Operation next : grants.tailMap(token(hold), false).values()) {
            if (revision <= token(next) || !HoldRules.mayShare(hold, next)) {
                judgement.apply(
                        Rule.OVERTAKEN,
                        revision <= token(next),
                        () -> write + ", after token " + token(next) + " had been granted.",
                        hold,
                        next);
                return;
            }
        }
    }
}
