package dev.parley.consistency.checker;

import dev.parley.consistency.history.History;
import dev.parley.consistency.history.Operation;
import dev.parley.consistency.history.Operations;
import dev.parley.consistency.json.Json;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * Judges programs that fail over between nodes by themselves. The argument of {@code hold} and {@code watched} is the kind of program.
 *
 * <ul>
 *   <li>A {@code write} has a unique value, and returns its {@code revision}.
 *   <li>{@code watched} returns every [revision, value] that one watcher received, and whether it {@code ended} for a documented reason.
 *   <li>A {@code hold} returns its token, its {@code ttl_ms}, and whether the job was {@code completed}.
 *   <li>{@code journal} returns the tokens that the jobs of a lock appended to a shared file while they ran.
 * </ul>
 */
final class RealClientsChecker implements Checker {
    private static final Duration SLOW_WRITE = Duration.ofMillis(50);

    @Override
    public Verdict check(History history, SearchLimits limits) {
        List<Operation> operations = Operations.pair(history);
        List<Operation> writes = operations.stream()
                .filter(operation -> operation.f().equals("write"))
                .toList();
        List<Finding> findings = new ArrayList<>();
        Map<String, Json> acquired = new TreeMap<>();
        for (Operation operation : operations) {
            switch (operation.f()) {
                case "write" -> {}
                case "watched" -> watched(operation, writes).ifPresent(findings::add);
                case "journal" -> journal(operation).ifPresent(findings::add);
                case "hold" -> {
                    hold(operation, writes).ifPresent(findings::add);
                    acquired.merge(
                            operation.input().asText(),
                            Json.of(operation.ok() ? 1 : 0),
                            (sum, one) -> Json.of(sum.asLong(0) + one.asLong(0)));
                }
                default -> throw operation.unknownTo("real-clients");
            }
        }
        Verdict verdict = Verdict.of(findings, Map.of("locks_acquired", new Json.Obj(acquired)));
        return acquired.containsValue(Json.of(0))
                ? verdict.and(
                        Verdict.unknown(new Finding("no-evidence", "", "One kind of client never acquired a lock.")))
                : verdict;
    }

    private static Optional<Finding> watched(Operation watched, List<Operation> writes) {
        if (!watched.ok()) {
            return Optional.empty();
        }
        String watcher = "A " + watched.input().asText() + " watcher ";
        Set<Json> possible = writes.stream()
                .filter(write -> !write.failed())
                .map(Operation::input)
                .collect(Collectors.toSet());
        Map<Long, Json> received = new HashMap<>();
        long newest = 0;
        for (Json change : watched.outputItems()) {
            if (change.items().size() != 2) {
                throw watched.malformed("a change must be [revision, value], not " + change.text());
            }
            long revision = change.items().getFirst().asLong(0);
            Json value = change.items().getLast();
            if (revision <= newest) {
                return finding(
                        "out-of-order", watched, watcher + "received revision " + revision + " after " + newest + ".");
            }
            if (!possible.contains(value)) {
                return finding("phantom", watched, watcher + "received " + value.text() + ", which was never written.");
            }
            received.put(revision, value);
            newest = revision;
        }
        long dueUntil = watched.result().get("ended").isTrue() ? newest : Long.MAX_VALUE;
        for (Operation write : writes) {
            long revision = write.result().get("revision").asLong(0);
            boolean due = write.ok() && write.completed() < watched.invoked() && revision <= dueUntil;
            if (due && !write.input().equals(received.get(revision))) {
                return finding("missed-change", watched, watcher + "missed the write at revision " + revision + ".");
            }
        }
        return Optional.empty();
    }

    private static Optional<Finding> journal(Operation journal) {
        long newest = 0;
        for (Json entry : journal.output().items()) {
            long token = entry.asLong(0);
            if (token < newest) {
                return finding(
                        "two-holders",
                        journal,
                        "The job with token " + token + " still ran after the job with token " + newest
                                + " had started.");
            }
            newest = token;
        }
        return Optional.empty();
    }

    /** An outage or an overloaded cluster excuses a job that was not completed. */
    private static Optional<Finding> hold(Operation hold, List<Operation> writes) {
        if (hold.unknown() || hold.result().get("completed").isTrue()) {
            return Optional.empty();
        }
        long outageMillis = TimeUnit.NANOSECONDS.toMillis(longestOutageNanos(hold, writes));
        if (outageMillis >= hold.result().get("ttl_ms").asLong(0) / 4 || wasOverloaded(hold, writes)) {
            return Optional.empty();
        }
        return finding(
                "gave-up",
                hold,
                "A " + hold.input().asText() + " client " + (hold.ok() ? "lost" : "did not get")
                        + " its lock, although writes never paused for more than " + outageMillis + " ms.");
    }

    /** Nodes that lack processor time still serve open connections slowly, while the TLS handshake of a failover times out. */
    private static boolean wasOverloaded(Operation hold, List<Operation> writes) {
        List<Operation> concurrent = writes.stream()
                .filter(write ->
                        write.ok() && write.completed() > hold.invoked() && write.completed() < hold.completed())
                .toList();
        long slow = concurrent.stream()
                .filter(write -> write.completedNanos() - write.invokedNanos() > SLOW_WRITE.toNanos())
                .count();
        return 10 * slow > concurrent.size();
    }

    private static long longestOutageNanos(Operation hold, List<Operation> writes) {
        long[] acknowledgements = writes.stream()
                .filter(Operation::ok)
                .mapToLong(Operation::completedNanos)
                .filter(time -> time > hold.invokedNanos() && time < hold.completedNanos())
                .sorted()
                .toArray();
        if (acknowledgements.length == 0) {
            return Long.MAX_VALUE;
        }
        long longest = 0;
        long previous = hold.invokedNanos();
        for (long time : acknowledgements) {
            longest = Math.max(longest, time - previous);
            previous = time;
        }
        return Math.max(longest, hold.completedNanos() - previous);
    }

    private static Optional<Finding> finding(String kind, Operation operation, String sentence) {
        return Optional.of(new Finding(kind, operation.key(), sentence, operation.line()));
    }
}
