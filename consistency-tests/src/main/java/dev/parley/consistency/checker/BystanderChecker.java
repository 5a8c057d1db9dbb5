package dev.parley.consistency.checker;

import dev.parley.consistency.history.History;
import dev.parley.consistency.history.Operation;
import dev.parley.consistency.history.Operations;
import dev.parley.consistency.json.Json;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Judges what ordinary clients felt of planned maintenance and greedy neighbours. Unlike in the other checkers, an honest refusal is a
 * violation. Every operation has the field {@code api}, and a {@code put} returns its revision.
 */
public final class BystanderChecker implements Checker {
    /** The operation that probes the node in its key. */
    public static final String LIVEZ = "livez";

    /** The operation that returns the revisions of all events that one watch has delivered. */
    public static final String WATCHED = "watched";

    /** The error of a renewal that found its lease or its lock gone. */
    public static final String LOCK_LOST = "the lock was lost";

    /** The period from a node's SIGTERM to its exit. The node is not probed again until it is ready. */
    public static final String STOP = "stop";

    /** The period in which the suite pauses a node for a full garbage collection, in order to measure the live heap. */
    public static final String FORCED_COLLECTION = "forced-collection";

    /** The period in which late watches resume. No call may take longer than a second then. */
    public static final String CATCH_UP = "catch-up";

    /** The period that shows the usual latency. */
    public static final String BASELINE = "baseline";

    /** A period in which the latency must be as usual again. */
    public static final String SETTLED = "settled";

    /** The phase of an action that the cluster did not serve. */
    public static final String FAILURE = "failure";

    /** The note that the suite has just been paused for so many nanoseconds. */
    public static final String SUITE_PAUSE = "suite-pause";

    private static final long PROMPT_MILLIS = 1_000;
    private static final int USUAL_FACTOR = 3;
    private static final long USUAL_MARGIN_MILLIS = 20;

    /** Calls with the same complaint make one finding. */
    private record Complaint(String kind, String text) {}

    @Override
    public Verdict check(History history, SearchLimits limits) {
        var periods = new MaintenancePeriods(history);
        List<Operation> calls = Operations.pair(history).stream()
                .filter(call -> call.completedLine() > 0 && !probesDuring(STOP, call, periods))
                .toList();
        List<Finding> findings = Stream.of(
                        missedEvents(calls, periods),
                        failedActions(history),
                        badCalls(calls, periods),
                        slowRecoveries(calls, periods))
                .flatMap(Function.identity())
                .toList();
        Verdict evidence = succeeded(calls, WATCHED).findAny().isPresent()
                ? new StatsChecker().check(history, limits)
                : Verdict.unknown(new Finding("no-evidence", "", "No watch has reported its events."));
        return new DurabilityChecker()
                .check(history, limits)
                .and(Verdict.of(findings, latencies(calls, periods)))
                .and(evidence);
    }

    private static boolean probesDuring(String name, Operation call, MaintenancePeriods periods) {
        return call.f().equals(LIVEZ)
                && periods.named(name).anyMatch(period -> period.node().equals(call.key()) && period.overlaps(call));
    }

    private static Stream<Operation> succeeded(List<Operation> calls, String f) {
        return calls.stream().filter(call -> call.ok() && call.f().equals(f));
    }

    private static String subject(Operation call) {
        return call.f().equals(LIVEZ) ? "/livez of " + call.key() : "a " + call.f() + " by " + api(call);
    }

    private static String api(Operation call) {
        return "the " + call.result().get("api").asText() + " API";
    }

    private static Stream<Finding> badCalls(List<Operation> calls, MaintenancePeriods periods) {
        Map<Complaint, List<Operation>> grouped = new LinkedHashMap<>();
        calls.forEach(call -> complaint(call, periods)
                .ifPresent(complaint -> grouped.computeIfAbsent(complaint, none -> new ArrayList<>())
                        .add(call)));
        return grouped.entrySet().stream().map(group -> {
            List<Operation> same = group.getValue();
            String count = same.size() == 1 ? "once, after " : same.size() + " times, after up to ";
            String sentence = group.getKey().text() + " (" + count + slowest(same.stream(), periods) + " ms).";
            return new Finding(
                    group.getKey().kind(), "", sentence, same.getFirst().line());
        });
    }

    private static Optional<Complaint> complaint(Operation call, MaintenancePeriods periods) {
        boolean probe = call.f().equals(LIVEZ);
        if (!call.ok()) {
            String error = call.result().get("err").asText();
            String kind = error.equals(LOCK_LOST) ? "lost-lease" : "failed-call";
            return Optional.of(new Complaint(
                    probe ? "not-live" : kind, periods.when(call) + ", " + subject(call) + " failed: " + error));
        }
        if (periods.latencyMillis(call) > PROMPT_MILLIS
                && (probe || periods.named(CATCH_UP).anyMatch(period -> period.overlaps(call)))
                && !probesDuring(FORCED_COLLECTION, call, periods)) {
            return Optional.of(new Complaint(
                    probe ? "not-live" : "delayed", periods.when(call) + ", " + subject(call) + " was answered late"));
        }
        return Optional.empty();
    }

    private static Stream<Finding> missedEvents(List<Operation> calls, MaintenancePeriods periods) {
        return succeeded(calls, WATCHED).flatMap(watched -> {
            List<Json> events = watched.outputItems();
            Set<Json> delivered = new HashSet<>(events);
            Stream<Finding> missed = succeeded(calls, "put")
                    .filter(put -> !delivered.contains(put.output()))
                    .map(put -> new Finding(
                            "missed-event",
                            "",
                            periods.when(put) + ", the watch by " + api(watched) + " missed revision "
                                    + put.output().text() + ".",
                            put.line()));
            Stream<Finding> disordered = IntStream.range(1, events.size())
                    .filter(at -> events.get(at).asLong(0) <= events.get(at - 1).asLong(0))
                    .mapToObj(at -> new Finding(
                            "out-of-order",
                            "",
                            "The watch by " + api(watched) + " delivered revision "
                                    + events.get(at).text() + " after "
                                    + events.get(at - 1).text() + ".",
                            watched.line()));
            return Stream.concat(missed.limit(1), disordered.limit(1));
        });
    }

    private static Stream<Finding> failedActions(History history) {
        return history.faults().stream()
                .filter(event -> event.fields().get("phase").asText().equals(FAILURE))
                .map(event -> new Finding(
                        "failed-action",
                        "",
                        "The action " + event.f() + " failed: " + event.value().asText() + ".",
                        event.line()));
    }

    /** Only puts and gets are frequent enough to compare. */
    private static Stream<Finding> slowRecoveries(List<Operation> calls, MaintenancePeriods periods) {
        Map<String, List<Operation>> bySubject = Stream.concat(succeeded(calls, "put"), succeeded(calls, "get"))
                .collect(Collectors.groupingBy(BystanderChecker::subject, TreeMap::new, Collectors.toList()));
        List<Finding> findings = new ArrayList<>();
        periods.named(BASELINE)
                .findFirst()
                .ifPresent(baseline -> bySubject.forEach((subject, same) -> {
                    long usual = upperQuartile(same, baseline, periods);
                    periods.named(SETTLED).forEach(settled -> {
                        long now = upperQuartile(same, settled, periods);
                        if (now > USUAL_FACTOR * usual + USUAL_MARGIN_MILLIS) {
                            findings.add(new Finding(
                                    "still-slow",
                                    "",
                                    periods.after(settled.fromNanos()) + ", " + subject + " still took " + now
                                            + " ms instead of " + usual + " ms."));
                        }
                    });
                }));
        return findings.stream();
    }

    /** The median would hide one slow node among three that take turns. */
    private static long upperQuartile(
            List<Operation> calls, MaintenancePeriods.Period period, MaintenancePeriods periods) {
        long[] sorted = calls.stream()
                .filter(period::overlaps)
                .mapToLong(periods::latencyMillis)
                .sorted()
                .toArray();
        return sorted.length == 0 ? 0 : sorted[sorted.length * 3 / 4];
    }

    private static long slowest(Stream<Operation> calls, MaintenancePeriods periods) {
        return calls.mapToLong(periods::latencyMillis).max().orElse(0);
    }

    /** Returns the slowest call of each kind in each kind of period. */
    private static Map<String, Json> latencies(List<Operation> calls, MaintenancePeriods periods) {
        Map<String, Json> facts = new LinkedHashMap<>();
        periods.all().map(MaintenancePeriods.Period::name).distinct().forEach(name -> {
            Map<String, Json> slowest = new TreeMap<>();
            periods.named(name)
                    .flatMap(period -> calls.stream().filter(period::overlaps))
                    .collect(Collectors.groupingBy(Operation::f))
                    .forEach((f, same) -> slowest.put(f, Json.of(slowest(same.stream(), periods))));
            facts.put("slowest_ms_during_" + name, new Json.Obj(slowest));
        });
        return facts;
    }
}
