package dev.parley.consistency.checker;

import dev.parley.consistency.history.History;
import dev.parley.consistency.history.Operation;
import dev.parley.consistency.history.Operations;
import dev.parley.consistency.json.Json;
import java.util.List;
import java.util.Map;

/**
 * Judges the observations of probes. An operation of any name returns a list of observations; a failed one has those that it made before
 * its end in the field {@code observations}. Each names its {@code rule} and {@code subject}. It has either the {@code expected} and the
 * {@code seen} result, or the result of a wait. The field {@code item} names what the probe worked on.
 */
final class ProbeChecker implements Checker {
    /** The rules that the probes try. The verdict lists them all, so that a report can name those that a run never reached. */
    private static final List<Rule> RULES = List.of(
            Rule.BELOW_MIN_REVISION,
            Rule.DEPARTED_WAITER,
            Rule.EARLY,
            Rule.EARLY_LEFT,
            Rule.ENDLESS,
            Rule.ENDLESS_MEMBER,
            Rule.FOREIGN_LEASE,
            Rule.IGNORED_ABORT,
            Rule.IGNORED_CONDITION,
            Rule.IGNORED_PRECONDITION,
            Rule.IGNORED_QUORUM,
            Rule.INVALID_COMMIT,
            Rule.MESSAGE_ORDER,
            Rule.MISSED_MESSAGE,
            Rule.NOT_APPLIED,
            Rule.OUTLIVED,
            Rule.OVERLAPPING_HOLDS,
            Rule.OVERTAKEN,
            Rule.QUEUE_ORDER,
            Rule.REFUSED_AND_COMMITTED,
            Rule.REORDERED_LOAD,
            Rule.REPEATED_WRITE,
            Rule.REVIVED_PROCESS,
            Rule.SLEEPING_READ,
            Rule.STALE_READ,
            Rule.STUCK_WAITER,
            Rule.TIMED_OUT_WAITER,
            Rule.TOKEN_ORDER,
            Rule.TOO_FEW_COPIES,
            Rule.TORN_LISTING,
            Rule.TORN_TRANSACTION,
            Rule.UNDELETED_MESSAGE,
            Rule.UNGUARDED_WRITE,
            Rule.WRONG_ELECTION_STREAM,
            Rule.WRONG_GROUP_EVENTS,
            Rule.WRONG_HISTORY,
            Rule.WRONG_OUTCOME,
            Rule.WRONG_PAST,
            Rule.WRONG_WATCH);

    @Override
    public Verdict check(History history, SearchLimits limits) {
        var judgement = new Judgement(RULES.toArray(Rule[]::new));
        for (Operation probe : Operations.pair(history)) {
            List<Json> observations = probe.ok()
                    ? probe.outputItems()
                    : probe.result().get("observations").items();
            observations.forEach(observation -> check(observation, probe, judgement));
        }
        return judgement.verdict(Map.of());
    }

    private static void check(Json observation, Operation probe, Judgement judgement) {
        String kind = observation.get("rule").plainText();
        Rule rule = Rule.ofKind(kind).orElseThrow(() -> probe.malformed("there is no rule " + kind));
        String subject = observation.get("subject").asText();
        Json expected = observation.get("expected");
        Json seen = observation.get("seen");
        if (expected.isNull()) {
            judgement.applyDeadline(rule, observation, subject, probe);
        } else {
            judgement.apply(
                    rule,
                    seen.equals(expected),
                    () -> subject + ": the client expected " + expected.plainText() + ", but saw " + seen.plainText()
                            + ".",
                    probe);
        }
    }
}
