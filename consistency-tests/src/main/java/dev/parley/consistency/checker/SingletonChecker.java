package dev.parley.consistency.checker;

import dev.parley.consistency.history.History;
import dev.parley.consistency.history.Operation;
import dev.parley.consistency.history.Operations;
import dev.parley.consistency.history.RealTimeOrder;
import dev.parley.consistency.json.Json;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Decides whether each singleton had one instance at a time, and runs in the end. {@code owner} returns the instance
 * that was shown, {@code act} a write that was accepted with its token, and {@code beats} all accepted heartbeats and
 * whether the singleton runs. A {@code failover} returns the wait for a heartbeat of a singleton whose node has failed,
 * and a {@code cut-off} how long an instance kept running on a node without a quorum.
 *
 * <p>The token of an instance is the revision at which it was placed, so no search is needed: a write was accepted too
 * late when another instance was placed between its token and its revision.
 */
public final class SingletonChecker implements Checker {

    /**
     * A write that was accepted with the token of an instance.
     *
     * @param revision revision of the write
     * @param token revision at which the instance was placed
     * @param node node that ran the instance
     */
    public record Write(long revision, long token, String node) {}

    @Override
    public Verdict check(History history, SearchLimits limits) {
        List<Finding> findings = new ArrayList<>();
        long[] count = {0};
        Set<Long> tokens = new HashSet<>();
        List<Operation> completed =
                Operations.pair(history).stream().filter(Operation::ok).toList();
        Operations.byKey(completed).forEach((name, operations) -> {
            Map<Write, Integer> lines = new LinkedHashMap<>();
            operations.forEach(operation -> operation.output().get("deeds").items().stream()
                    .filter(write -> write.items().size() == 3)
                    .map(write -> new Write(
                            write.items().get(0).asLong(0),
                            write.items().get(1).asLong(0),
                            write.items().get(2).asText()))
                    .forEach(write -> lines.putIfAbsent(write, operation.line())));
            List<Write> writes = List.copyOf(lines.keySet());
            writes.forEach(write -> tokens.add(write.token()));
            count[0] += writes.size();
            findings.addAll(overlaps(name, writes, lines));
            findings.addAll(formerInstances(name, operations));
            operations.stream()
                    .filter(operation -> operation.f().equals("beats")
                            && !operation.output().get("running").isTrue())
                    .forEach(operation -> findings.add(new Finding(
                            "not-running",
                            name,
                            "The singleton did not run again after all faults had ended.",
                            operation.line())));
        });
        return Verdict.of(findings, Map.of("deeds", Json.of(count[0]), "instances", Json.of(tokens.size())))
                .and(outages(completed));
    }

    private static Verdict outages(List<Operation> completed) {
        var judgement = new Judgement(Rule.NO_FAILOVER, Rule.STILL_RUNNING);
        for (Operation watch : Operations.successful(completed, "cut-off")) {
            long ranMillis = watch.outputNumber("ran_ms");
            long sessionMillis = watch.outputNumber("session_ms");
            if (watch.output().get("decided").isTrue()) {
                judgement.apply(
                        Rule.STILL_RUNNING,
                        ranMillis < sessionMillis,
                        () -> "The instance on " + watch.input().plainText() + " was still running " + ranMillis
                                + " ms after that node had been cut off. Another node may start the singleton after "
                                + sessionMillis + " ms.",
                        watch);
            }
        }
        for (Operation failover : Operations.successful(completed, "failover")) {
            judgement.applyDeadline(
                    Rule.NO_FAILOVER,
                    failover.output(),
                    "After the failure of its node " + failover.input().plainText()
                            + ", a healthy majority did not run the singleton",
                    failover);
        }
        return judgement.verdict(Map.of());
    }

    /** Finds writes of one singleton that were accepted from two instances at the same time. */
    public static List<Finding> overlaps(String name, List<Write> writes) {
        return overlaps(name, writes, Map.of());
    }

    private static List<Integer> linesOf(Map<Write, Integer> lines, Write... writes) {
        return Stream.of(writes)
                .filter(lines::containsKey)
                .map(lines::get)
                .distinct()
                .toList();
    }

    /** @param lines the line of the history that first shows each write */
    private static List<Finding> overlaps(String name, List<Write> writes, Map<Write, Integer> lines) {
        TreeMap<Long, Write> placed = new TreeMap<>();
        List<Finding> findings = new ArrayList<>();
        for (Write write : writes) {
            Write other = placed.putIfAbsent(write.token(), write);
            if (other != null && !other.node().equals(write.node())) {
                findings.add(new Finding(
                        "token-twice",
                        name,
                        "Token " + write.token() + " was given to " + other.node() + " and to " + write.node() + ".",
                        linesOf(lines, write, other)));
            }
        }
        for (Write write : writes) {
            Map.Entry<Long, Write> next = placed.higherEntry(write.token());
            boolean late = next != null && next.getKey() < write.revision();
            if (late || write.revision() <= write.token()) {
                findings.add(new Finding(
                        "two-instances",
                        name,
                        "A write of the instance with token " + write.token() + " on " + write.node()
                                + " was accepted at revision " + write.revision()
                                + (late
                                        ? ", after " + next.getValue().node() + " had been given token " + next.getKey()
                                                + "."
                                        : ", before the instance was placed."),
                        late ? linesOf(lines, write, next.getValue()) : linesOf(lines, write)));
            }
        }
        return findings;
    }

    /** Nobody may be shown an instance after a later one was shown. */
    private static List<Finding> formerInstances(String name, List<Operation> operations) {
        List<Operation> reads = operations.stream()
                .filter(operation -> operation.f().equals("owner") && token(operation) > 0)
                .toList();
        List<Finding> findings = new ArrayList<>();
        RealTimeOrder.forEachAfterHighest(reads, SingletonChecker::token, (read, earlier) -> {
            if (token(read) < token(earlier)) {
                findings.add(new Finding(
                        "former-instance",
                        name,
                        "The instance with token " + token(read) + " was shown after the one with token "
                                + token(earlier) + ".",
                        read.line(),
                        earlier.line()));
            }
        });
        return findings;
    }

    private static long token(Operation operation) {
        return operation.outputNumber("token");
    }
}
