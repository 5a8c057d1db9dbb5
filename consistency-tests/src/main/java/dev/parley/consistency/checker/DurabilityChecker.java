package dev.parley.consistency.checker;

import dev.parley.consistency.history.History;
import dev.parley.consistency.history.Operation;
import dev.parley.consistency.history.Operations;
import dev.parley.consistency.json.Json;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Whether everything acknowledged stays, and nothing else. {@code put} writes a key that is written once, {@code count} one that is written again and again,
 * {@code get} reads the former; {@code list} shows keys with revision, version and whether the value is the one that was written, {@code total} how many there are.
 */
public final class DurabilityChecker implements Checker {
    private final List<Finding> findings = new ArrayList<>();
    private final Map<String, Operation> puts = new HashMap<>();
    private final Map<String, Map<String, Operation>> putsByDirectory = new HashMap<>();
    private final Map<String, List<Operation>> counts = new TreeMap<>();

    @Override
    public Verdict check(History history, SearchLimits limits) {
        List<Operation> operations = Operations.pair(history);
        for (Operation operation : operations) {
            if (operation.f().equals("put")) {
                puts.put(operation.key(), operation);
                putsByDirectory
                        .computeIfAbsent(directory(operation.key()), none -> new TreeMap<>())
                        .put(operation.key(), operation);
            } else if (operation.f().equals("count")) {
                counts.computeIfAbsent(operation.key(), none -> new ArrayList<>())
                        .add(operation);
            }
        }
        for (Operation operation : operations) {
            switch (operation.f()) {
                case "get" -> get(operation);
                case "list" -> list(operation);
                case "total" -> total(operation);
                case "count" -> {
                    if (operation.failed()) {
                        report(
                                "mistaken",
                                "A write that was retried with its Idempotency-Key was mistaken for a"
                                        + " different write",
                                operation);
                    }
                }
                default -> {}
            }
        }
        return Verdict.of(findings, Map.of("keys", Json.of(puts.size())));
    }

    private static String directory(String key) {
        return key.substring(0, key.lastIndexOf('/') + 1);
    }

    private void report(String kind, String sentence, Operation read) {
        String node = read.result().get("node") instanceof Json.Text(String name) ? " (" + name + ")" : "";
        findings.add(new Finding(kind, read.key(), sentence + ", line " + read.line() + node + ".", read.line()));
    }

    private static boolean isAcknowledgedBefore(Operation write, Operation read) {
        return write.ok() && write.completed() < read.invoked();
    }

    private void get(Operation read) {
        if (read.ok() && read.output().equals(Json.of("missing")) && isAcknowledgedBefore(puts.get(read.key()), read)) {
            report("missing", "Acknowledged key " + read.key() + " was missing when it was read", read);
        } else if (read.ok() && read.output().equals(Json.of("wrong"))) {
            report("wrong-value", "Key " + read.key() + " had a value that nobody wrote", read);
        }
    }

    private void list(Operation read) {
        if (!read.ok() || !(read.output() instanceof Json.Obj(Map<String, Json> shown))) {
            return;
        }
        putsByDirectory.getOrDefault(read.key(), Map.of()).forEach((key, put) -> {
            if (isAcknowledgedBefore(put, read) && !shown.containsKey(key)) {
                report("missing", "Key " + key + ", acknowledged at line " + put.line() + ", is missing", read);
            }
        });
        counts.forEach((key, writes) -> {
            if (directory(key).equals(read.key())) {
                counted(key, writes, shown.containsKey(key) ? number(shown.get(key), 1) : 0, read);
            }
        });
        shown.forEach((key, item) -> {
            if (!counts.containsKey(key)) {
                once(key, item, read);
            }
            if (item instanceof Json.Array(List<Json> members) && members.get(2).equals(Json.of(false))) {
                report("wrong-value", "Key " + key + " has a value that nobody wrote", read);
            }
        });
    }

    private void once(String key, Json item, Operation read) {
        Operation put = puts.get(key);
        if (put == null || put.failed()) {
            report("unexpected", "Key " + key + " exists, although its write was refused or never sent", read);
        } else if (number(item, 1) != 1) {
            report("written-twice", "Key " + key + " was written once, but has version " + number(item, 1), read);
        } else if (put.ok() && !put.result().get("revision").equals(Json.of(number(item, 0)))) {
            report(
                    "wrong-revision",
                    "Key " + key + " was acknowledged at revision "
                            + put.result().get("revision").text() + ", but is stored at revision " + number(item, 0),
                    read);
        }
    }

    private void counted(String key, List<Operation> writes, long version, Operation read) {
        long acknowledged = writes.stream()
                .filter(write -> isAcknowledgedBefore(write, read))
                .count();
        long sent = writes.stream()
                .filter(write -> write.invoked() < read.completed() && !write.failed())
                .count();
        if (version < acknowledged) {
            report(
                    "missing",
                    "For key " + key + ", " + acknowledged + " writes were acknowledged, but only " + version
                            + " were applied",
                    read);
        } else if (version > sent) {
            report(
                    "written-twice",
                    "For key " + key + ", only " + sent + " writes were sent, but " + version + " were applied",
                    read);
        }
    }

    private void total(Operation read) {
        Collection<Operation> all =
                putsByDirectory.getOrDefault(read.key(), Map.of()).values();
        long acknowledged =
                all.stream().filter(put -> isAcknowledgedBefore(put, read)).count();
        long possible = all.stream().filter(put -> !put.failed()).count();
        if (read.ok() && read.output() instanceof Json.Int(long count) && (count < acknowledged || count > possible)) {
            report(
                    count < acknowledged ? "missing" : "unexpected",
                    "For " + read.key() + ", " + acknowledged + " keys were acknowledged and at most " + possible
                            + " can exist, but " + count + " were found",
                    read);
        }
    }

    private static long number(Json item, int place) {
        return item instanceof Json.Array(List<Json> members) && members.get(place) instanceof Json.Int(long number)
                ? number
                : -1;
    }
}
