package dev.parley.consistency.checker;

import dev.parley.consistency.history.History;
import dev.parley.consistency.history.Operation;
import dev.parley.consistency.history.Operations;
import dev.parley.consistency.json.Json;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Decides whether keys live exactly as long as their lease, by the clients' clock. A {@code live} renews and revokes a lease, and returns
 * its own conclusion. An {@code expire} abandons a lease with two keys, and returns the wait for their deletion, {@code lasted_ms} since
 * the last acknowledged renewal was sent, {@code ttl_ms}, and whether a read showed only one of the keys ({@code partly}).
 */
final class LeaseChecker implements Checker {

    @Override
    public Verdict check(History history, SearchLimits limits) {
        var judgement = new Judgement(Rule.EARLY, Rule.OUTLIVED, Rule.ENDLESS, Rule.PARTLY_EXPIRED);
        List<Operation> operations = Operations.pair(history);
        List<Operation> lives = Operations.successful(operations, "live");
        lives.forEach(life -> checkRevoked(life, judgement));
        Operations.successful(operations, "expire").forEach(expiry -> checkExpired(expiry, judgement));
        return judgement.verdict(Map.of("lived", Json.of(lives.size())));
    }

    private static void checkRevoked(Operation life, Judgement judgement) {
        String conclusion = life.output().asText();
        if (!Set.of("as-promised", "early", "outlived").contains(conclusion)) {
            judgement.report(
                    conclusion.isEmpty() ? "malformed" : conclusion, "The lease did not behave as promised.", life);
        }
        judgement.apply(
                Rule.EARLY, !conclusion.equals("early"), () -> "The key vanished before its lease expired.", life);
        judgement.apply(
                Rule.OUTLIVED,
                !conclusion.equals("outlived"),
                () -> "The key was still there after its lease had been revoked.",
                life);
    }

    private static void checkExpired(Operation expiry, Judgement judgement) {
        Json seen = expiry.output();
        judgement.applyDeadline(
                Rule.ENDLESS, seen, "After their lease had run out, a healthy cluster kept the keys", expiry);
        judgement.apply(
                Rule.PARTLY_EXPIRED,
                !seen.get("partly").isTrue(),
                () -> "A read showed only one of the two keys of a lease.",
                expiry);
        if (seen.get("happened").isTrue()) {
            long lasted = expiry.outputNumber("lasted_ms");
            long ttl = expiry.outputNumber("ttl_ms");
            judgement.apply(
                    Rule.EARLY,
                    lasted >= ttl,
                    () -> "The keys of a lease of " + ttl + " ms were gone after " + lasted + " ms.",
                    expiry);
        }
    }
}
