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
 * is needed: a write at revision r with token t is valid when t is below r and no token between them was granted.
 * {@link HoldRules} judges the holds by the clients' clock.
 */
final class FencingChecker implements Checker {

    @Override
    public Verdict check(History history, SearchLimits limits) {
        var judgement = new Judgement(Rule.OVERTAKEN, Rule.OVERLAPPING_HOLDS, Rule.TOKEN_ORDER);
        long[] writes = {0};
        List<Operation> holds = Operations.successful(Operations.pair(history), "hold");
        Operations.byKey(holds).forEach((key, operations) -> {
            TreeMap<Long, Operation> grants = new TreeMap<>();
            for (Operation hold : operations) {
                Operation other = grants.putIfAbsent(token(hold), hold);
                if (other != null) {
                    judgement.report("token-twice", "Token " + token(hold) + " was granted twice.", hold, other);
                }
            }
            for (Operation hold : operations) {
                for (Json revision : hold.output().get("revisions").items()) {
                    writes[0]++;
                    check(hold, revision.asLong(0), grants, judgement);
                }
            }
            HoldRules.check(operations, judgement);
        });
        return judgement.verdict(Map.of("held", Json.of(holds.size()), "written", Json.of(writes[0])));
    }

    private static void check(Operation hold, long revision, TreeMap<Long, Operation> grants, Judgement judgement) {
        String write = "A write with token " + token(hold) + " was accepted at revision " + revision;
        Map.Entry<Long, Operation> next = grants.higherEntry(token(hold));
        if (revision <= token(hold)) {
            judgement.report("before-its-grant", write + ", before the token had been granted.", hold);
        } else if (next != null) {
            judgement.apply(
                    Rule.OVERTAKEN,
                    revision <= next.getKey(),
                    () -> write + ", after token " + next.getKey() + " had been granted.",
                    hold,
                    next.getValue());
        }
    }
}
