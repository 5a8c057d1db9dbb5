package dev.parley.consistency.run;

import dev.parley.consistency.checker.Finding;
import dev.parley.consistency.cluster.Cluster;
import dev.parley.consistency.cluster.Directories;
import dev.parley.consistency.cluster.Machine;
import dev.parley.consistency.history.History;
import dev.parley.consistency.history.HistoryEvent;
import dev.parley.consistency.json.Json;
import dev.parley.consistency.report.HtmlReport;
import dev.parley.consistency.workload.Workloads;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Writes the files of a run: {@code history.jsonl}, {@code verdict.json}, {@code report.html} and the logs of the nodes. */
public final class RunFiles {
    private RunFiles() {}

    /** @param command the command line that repeats the run */
    public static void write(Path directory, RunOutcome outcome, String command) {
        try {
            Files.createDirectories(directory);
            history(directory.resolve("history.jsonl"), outcome.history());
            Files.writeString(
                    directory.resolve("verdict.json"), verdict(outcome, command).text() + "\n");
            Files.writeString(directory.resolve("report.html"), HtmlReport.of(page(outcome, command)));
        } catch (IOException notWritten) {
            throw new UncheckedIOException(notWritten);
        }
    }

    /** Writes the ends of the logs of all nodes and ZooKeeper servers. */
    public static void logs(Path directory, Cluster cluster) {
        List<Machine> all = new ArrayList<>(cluster.machines());
        all.addAll(cluster.servers());
        Directories.create(directory);
        Map<String, String> logs = new HashMap<>(cluster.logsOfFormerGuests());
        all.forEach(machine -> logs.put(machine.name(), machine.log()));
        logs.forEach((name, log) -> {
            if (!log.isEmpty()) {
                try {
                    Files.writeString(directory.resolve(name + ".log"), log);
                } catch (IOException notWritten) {
                    throw new UncheckedIOException(notWritten);
                }
            }
        });
    }

    private static void history(Path file, History history) throws IOException {
        try (BufferedWriter out = Files.newBufferedWriter(file)) {
            for (HistoryEvent event : history.events()) {
                out.write(event.fields().text());
                out.newLine();
            }
        }
    }

    private static Json verdict(RunOutcome outcome, String command) {
        Map<String, Json> members = new LinkedHashMap<>();
        members.put("verdict", Json.of(outcome.verdict().answer().toString()));
        members.put("workload", Json.of(outcome.plan().name()));
        members.put(
                "faults",
                new Json.Array(outcome.plan().faults().stream().map(Json::of).toList()));
        members.put("seed", Json.of(outcome.plan().seed()));
        members.put("command", Json.of(command));
        members.put(
                "findings",
                new Json.Array(outcome.verdict().findings().stream()
                        .map(RunFiles::finding)
                        .toList()));
        members.put("facts", new Json.Obj(outcome.verdict().facts()));
        return new Json.Obj(members);
    }

    private static Json finding(Finding finding) {
        Map<String, Json> members = new LinkedHashMap<>();
        members.put("kind", Json.of(finding.kind()));
        members.put("key", Json.of(finding.key()));
        members.put("sentence", Json.of(finding.sentence()));
        members.put(
                "lines",
                new Json.Array(finding.lines().stream()
                        .map(line -> Json.of((long) line))
                        .toList()));
        return new Json.Obj(members);
    }

    /** The steps of a soak may inject faults that its plan does not name, and so may the user of a running cluster. */
    private static String conditions(RunOutcome outcome) {
        List<String> faults = outcome.plan().faults();
        if (!faults.isEmpty()) {
            return ", with the fault" + (faults.size() == 1 ? " " : "s ") + String.join(", ", faults);
        }
        boolean hasFaults = outcome.history().faults().stream()
                .anyMatch(note -> note.fields().has("phase"));
        return hasFaults ? "" : ", with no recorded fault";
    }

    private static HtmlReport.Page page(RunOutcome outcome, String command) {
        Plan plan = outcome.plan();
        Map<String, String> facts = new LinkedHashMap<>();
        facts.put("cluster", outcome.cluster());
        facts.put("workload", plan.name());
        facts.put("faults", plan.faults().isEmpty() ? "none" : String.join(", ", plan.faults()));
        facts.put("clients", plan.clients() + ", " + plan.rate() + " operations per second in total");
        facts.put(
                "time",
                (plan.time().isZero() ? "" : plan.time().toSeconds() + " s, ")
                        + outcome.took().toSeconds() + " s, including startup, recovery and checking");
        facts.put("seed", Long.toString(plan.seed()));
        String title = plan.name()
                + (plan.faults().isEmpty() ? " without faults" : " with " + String.join(", ", plan.faults()));
        String tester =
                (Workloads.all().containsKey(plan.name()) ? "The workload “" : "The scenario “") + plan.name() + "”";
        return new HtmlReport.Page(
                title,
                tester,
                conditions(outcome),
                outcome.guarantee(),
                facts,
                command,
                outcome.history(),
                outcome.verdict());
    }
}
