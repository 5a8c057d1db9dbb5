package dev.parley.consistency.checker;

import dev.parley.consistency.history.History;
import dev.parley.consistency.history.Operation;
import dev.parley.consistency.history.Operations;
import dev.parley.consistency.json.Json;
import java.util.List;
import java.util.Map;

/**
 * Judges who is in a group or a chat room. Each client asks the node that holds its own member or connection, so no failure of another
 * node excuses a departure.
 *
 * <p>A {@code member} joins with {@code ttl_ms} and stops renewing. It returns the wait for its removal, and {@code left_after_ms} since the
 * last acknowledged renewal was sent, if the stream reported {@code left}. A {@code tabs} opens two connections of one user and closes one.
 * It returns whether the user was {@code absent} while the other connection was open, and then the wait for the user's departure. An
 * {@code orphan} asks a surviving node, and returns the wait for the removal of a failed node's member.
 */
final class PresenceChecker implements Checker {

    @Override
    public Verdict check(History history, SearchLimits limits) {
        var judgement = new Judgement(Rule.EARLY_LEFT, Rule.ENDLESS_MEMBER, Rule.FALSE_LEFT);
        List<Operation> operations = Operations.pair(history);
        for (Operation member : Operations.successful(operations, "member")) {
            Json seen = member.output();
            long ttl = member.outputNumber("ttl_ms");
            if (!seen.get("left_after_ms").isNull()) {
                long lasted = member.outputNumber("left_after_ms");
                judgement.apply(
                        Rule.EARLY_LEFT,
                        lasted >= ttl,
                        () -> "A member with a TTL of " + ttl + " ms left " + lasted
                                + " ms after the sending of its last acknowledged renewal.",
                        member);
            }
            judgement.applyDeadline(
                    Rule.ENDLESS_MEMBER, seen, "After its TTL had run out, the node listed the member", member);
        }
        for (Operation tabs : Operations.successful(operations, "tabs")) {
            String user = "the user " + tabs.input().plainText();
            judgement.apply(
                    Rule.FALSE_LEFT,
                    !tabs.output().get("absent").isTrue(),
                    () -> "A node reported that " + user
                            + " had left, although it had an open connection of that user.",
                    tabs);
            judgement.applyDeadline(
                    Rule.ENDLESS_MEMBER,
                    tabs.output(),
                    "After both connections had been closed, the node listed " + user,
                    tabs);
        }
        for (Operation orphan : Operations.successful(operations, "orphan")) {
            judgement.applyDeadline(
                    Rule.ENDLESS_MEMBER,
                    orphan.output(),
                    "After the node " + orphan.input().plainText()
                            + " had stopped responding, another node listed its member",
                    orphan);
        }
        return judgement.verdict(Map.of());
    }
}
