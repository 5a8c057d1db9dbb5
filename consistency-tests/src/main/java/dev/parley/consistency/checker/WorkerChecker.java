package dev.parley.consistency.checker;

import dev.parley.consistency.history.History;
import dev.parley.consistency.history.Operation;
import dev.parley.consistency.history.Operations;
import dev.parley.consistency.json.Json;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Judges what the workers of a service did for processes of the kinds {@code callback} and {@code cron}. All rules of the {@link
 * SingletonChecker} apply. Here, {@code beats} also returns the {@code jobs} that remain after recovery, the {@code ticks} that the workers
 * received, the process's argument {@code unfinished}, and the number of {@code refused} writes. {@code exits} returns the exit codes of each node.
 */
public final class WorkerChecker implements Checker {

    /** The exit code of a node that halts itself. */
    private static final long HALTED = 70;

    @Override
    public Verdict check(History history, SearchLimits limits) {
        List<Operation> operations = Operations.pair(history);
        List<Finding> findings = new ArrayList<>();
        long ticks = 0;
        long refused = 0;
        for (Operation read : lastOfEachKey(operations, "beats")) {
            surplusJobs(read).ifPresent(findings::add);
            findings.addAll(repeatedTicks(read));
            ticks += read.output().get("ticks").items().size();
            refused += read.output().get("refused").asLong(0);
        }
        lastOfEachKey(operations, "exits").forEach(read -> findings.addAll(halts(read)));
        return Verdict.of(findings, Map.of("ticks", Json.of(ticks), "refused_writes", Json.of(refused)))
                .and(new SingletonChecker().check(history, limits));
    }

    private static List<Operation> lastOfEachKey(List<Operation> operations, String f) {
        Map<String, Operation> last = new TreeMap<>();
        operations.stream()
                .filter(operation -> operation.ok() && operation.f().equals(f))
                .forEach(operation -> last.put(operation.key(), operation));
        return List.copyOf(last.values());
    }

    private static Optional<Finding> surplusJobs(Operation read) {
        List<String> jobs = read.output().get("jobs").items().stream()
                .map(WorkerChecker::describe)
                .toList();
        String sentence = "After all faults had ended, several jobs kept running: " + String.join(", ", jobs) + ".";
        return jobs.size() > 1
                ? Optional.of(new Finding("two-workers", read.key(), sentence, read.line()))
                : Optional.empty();
    }

    /** With {@code retry}, a tick may run again, but only as another attempt. */
    private static List<Finding> repeatedTicks(Operation read) {
        boolean retries = read.output().get("unfinished").asText().equals("retry");
        Map<String, Json> seen = new HashMap<>();
        List<Finding> findings = new ArrayList<>();
        for (Json tick : read.output().get("ticks").items()) {
            String run = tick.get("tick").plainText()
                    + (retries ? " (attempt " + tick.get("attempt").text() + ")" : "");
            Json other = seen.putIfAbsent(run, tick);
            if (other != null) {
                String sentence = "The tick " + run + " ran on " + describe(other) + " and on " + describe(tick) + ".";
                findings.add(new Finding("tick-twice", read.key(), sentence, read.line()));
            }
        }
        return findings;
    }

    private static List<Finding> halts(Operation read) {
        return read.output().members().entrySet().stream()
                .filter(node -> node.getValue().items().contains(Json.of(HALTED)))
                .map(node -> new Finding(
                        "halted", "", "Node " + node.getKey() + " halted with exit code " + HALTED + ".", read.line()))
                .toList();
    }

    private static String describe(Json record) {
        return record.get("worker").asText() + " with token "
                + record.get("token").text();
    }
}
