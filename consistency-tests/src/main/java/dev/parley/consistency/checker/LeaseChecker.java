package dev.parley.consistency.checker;

import dev.parley.consistency.history.History;
import dev.parley.consistency.history.Operation;
import dev.parley.consistency.history.Operations;
import dev.parley.consistency.history.RunTime;
import dev.parley.consistency.json.Json;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Decides whether keys live exactly as long as their lease, by the clients' clock. A {@code live} renews and revokes a lease, and returns
 * its own conclusion. An {@code expire} abandons a lease with two keys, and returns the wait for their deletion, {@code lasted_ms} since
 * the last acknowledged renewal was sent, {@code ttl_ms}, and whether a read showed only one of the keys ({@code partly}).
 *
 * <p>The field {@code lease} of a completion has the lease's {@code id} and {@code ttl_ms}, and times in nanoseconds since the invocation:
 * when the grant was {@code requested}, when each acknowledged renewal was sent ({@code renewed}), when the lease was seen to be
 * {@code gone}, and when a {@code read_after_revocation} was answered. Without that field, the conclusion of a {@code live} is trusted.
 *
 * <p>A {@code renew-late} renews several {@code leases} once, as their TTL ends, and then reads the key of each. These leases also have the
 * time at which the {@code read} was answered, and {@code has_key}. A lease without an acknowledged renewal is read only after a refusal.
 * A {@code tend} has such {@code leases} too, whose times may lie before its invocation.
 */
final class LeaseChecker implements Checker {

    @Override
    public Verdict check(History history, SearchLimits limits) {
        var judgement = new Judgement(
                Rule.EARLY, Rule.OUTLIVED, Rule.ENDLESS, Rule.PARTLY_EXPIRED, Rule.IGNORED_RENEWAL, Rule.REVIVED_LEASE);
        List<Operation> operations = Operations.pair(history);
        List<Operation> lives = Operations.successful(operations, "live");
        lives.forEach(life -> checkRevoked(life, judgement));
        Operations.successful(operations, "expire").forEach(expiry -> checkExpired(expiry, judgement));
        for (Operation operation : operations) {
            operation.result().get("leases").items().forEach(lease -> checkRenewedLate(operation, lease, judgement));
        }
        return judgement.verdict(Map.of("lived", Json.of(lives.size())));
    }

    private static void checkRenewedLate(Operation operation, Json lease, Judgement judgement) {
        List<Json> renewals = lease.get("renewed").items();
        long begun = (renewals.isEmpty() ? lease.get("requested") : renewals.getLast()).asLong(0);
        long end = begun + TimeUnit.MILLISECONDS.toNanos(operation.number(lease, "ttl_ms", 0));
        boolean hasKey = lease.get("has_key").isTrue();
        if (!renewals.isEmpty()) {
            // A response after the end of the new TTL proves nothing, however late the read was sent.
            if (lease.get("read").asLong(end) < end) {
                judgement.apply(
                        Rule.IGNORED_RENEWAL,
                        hasKey,
                        () -> "The key vanished although a late renewal had been acknowledged."
                                + describeLease(operation, lease),
                        operation);
            }
        } else if (!lease.get("gone").isNull()) {
            judgement.apply(
                    Rule.EARLY,
                    lease.get("gone").asLong(end) >= end,
                    () -> "A renewal was refused before the lease had expired." + describeLease(operation, lease),
                    operation);
            if (!lease.get("read").isNull()) {
                judgement.apply(
                        Rule.REVIVED_LEASE,
                        !hasKey,
                        () -> "The key was still there after a renewal had been refused."
                                + describeLease(operation, lease),
                        operation);
            }
        }
    }

    private static void checkRevoked(Operation life, Judgement judgement) {
        String conclusion = life.output().asText();
        if (!Set.of("as-promised", "early", "outlived").contains(conclusion)) {
            judgement.report(
                    conclusion.isEmpty() ? "malformed" : conclusion, "The lease did not behave as promised.", life);
        }
        Json lease = life.result().get("lease");
        boolean isEarly = conclusion.equals("early");
        boolean hasOutlived = conclusion.equals("outlived");
        if (isEarly || lease.isNull() || !lease.get("renewed").items().isEmpty()) {
            judgement.apply(
                    Rule.EARLY,
                    !isEarly,
                    () -> "The key vanished before its lease expired." + describeLease(life),
                    life);
        }
        if (hasOutlived
                || (lease.isNull()
                        ? !isEarly
                        : !lease.get("read_after_revocation").isNull())) {
            judgement.apply(
                    Rule.OUTLIVED,
                    !hasOutlived,
                    () -> "The key was still there after its lease had been revoked." + describeLease(life),
                    life);
        }
    }

    private static void checkExpired(Operation expiry, Judgement judgement) {
        Json seen = expiry.output();
        judgement.applyDeadline(
                Rule.ENDLESS,
                seen,
                "After their lease had run out, a healthy cluster kept the keys",
                () -> describeLease(expiry),
                expiry);
        boolean isPartlyGone = seen.get("partly").isTrue();
        if (isPartlyGone || seen.get("happened").isTrue()) {
            judgement.apply(
                    Rule.PARTLY_EXPIRED,
                    !isPartlyGone,
                    () -> "A read showed only one of the two keys of a lease." + describeLease(expiry),
                    expiry);
        }
        if (seen.get("happened").isTrue()) {
            long lasted = expiry.outputNumber("lasted_ms");
            long ttl = expiry.outputNumber("ttl_ms");
            judgement.apply(
                    Rule.EARLY,
                    lasted >= ttl,
                    () -> "The keys of a lease of " + ttl + " ms were gone after " + lasted + " ms."
                            + describeLease(expiry),
                    expiry);
        }
    }

    private static String describeLease(Operation operation) {
        return describeLease(operation, operation.result().get("lease"));
    }

    /** Returns sentences about a lease of an operation, each with a leading space. */
    private static String describeLease(Operation operation, Json lease) {
        if (!(lease.get("requested") instanceof Json.Int)) {
            return "";
        }
        List<String> renewals = lease.get("renewed").items().stream()
                .map(sent -> time(operation, sent))
                .toList();
        Json gone = lease.get("gone");
        Json read = lease.get("read_after_revocation");
        return " The lease " + lease.get("id").plainText() + " has a TTL of "
                + lease.get("ttl_ms").text()
                + " ms, and was requested at " + time(operation, lease.get("requested")) + "."
                + (renewals.isEmpty()
                        ? " No renewal was acknowledged."
                        : " The client sent acknowledged renewals at " + String.join(", ", renewals) + ".")
                + (gone.isNull()
                        ? ""
                        : " A response at " + time(operation, gone) + " showed that the lease or its keys were gone.")
                + (read.isNull()
                        ? ""
                        : " The read after the revocation was answered at " + time(operation, read) + ".");
    }

    private static String time(Operation operation, Json nanos) {
        return RunTime.text(RunTime.within(operation, nanos.asLong(0)));
    }
}
