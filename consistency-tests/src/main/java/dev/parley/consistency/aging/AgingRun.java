package dev.parley.consistency.aging;

import dev.parley.consistency.checker.Finding;
import dev.parley.consistency.checker.Verdict;
import dev.parley.consistency.client.MachineProbe;
import dev.parley.consistency.client.NodeClient;
import dev.parley.consistency.client.Reply;
import dev.parley.consistency.cluster.BackdatedCluster;
import dev.parley.consistency.cluster.Cluster;
import dev.parley.consistency.cluster.ClusterException;
import dev.parley.consistency.cluster.Directories;
import dev.parley.consistency.cluster.LocalProcesses;
import dev.parley.consistency.cluster.Machine;
import dev.parley.consistency.cluster.Polling;
import dev.parley.consistency.cluster.Restoration;
import dev.parley.consistency.history.HistoryEvent;
import dev.parley.consistency.json.Json;
import dev.parley.consistency.maintenance.NodeInspection;
import dev.parley.consistency.run.Plan;
import dev.parley.consistency.run.Recorder;
import dev.parley.consistency.run.RoundsOutcome;
import dev.parley.consistency.run.RunFiles;
import dev.parley.consistency.run.RunOutcome;
import dev.parley.consistency.run.TestBed;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.function.Consumer;

/** Ages one cluster in steps, the last of which reaches today. A subject that fails is reported and left out from then on. */
public final class AgingRun {
    public static final String NAME = "aging";
    public static final int STEPS_OF_TWO_YEARS = 10;

    /** More than 2^32 ms, and less than the 90 days for which the chat keeps a message. */
    static final Duration STEP = Duration.ofDays(73);

    /** In one step, all clocks overshoot and are then corrected. The error is too small to expire anything. */
    private static final int STEP_WITH_WRONG_DATE = 3;

    private static final Duration DATE_ERROR = Duration.ofDays(5);

    /** Certificates last a year, which is five steps. */
    private static final int STEPS_PER_CERTIFICATE = 4;

    private static final Duration READY_TIMEOUT = Duration.ofMinutes(3);
    private static final String GUARANTEE =
            "Everything that works on a cluster's first day keeps working as the cluster ages.";

    /** Compaction counts the time for which the cluster has really run, which no calendar can shift. */
    private static final Map<String, String> SETTINGS = Map.of(
            "PARLEY_COMPACTION_AGE", "20s",
            "PARLEY_ZOOKEEPER_SESSION_TIMEOUT", "10s",
            "PARLEY_HOOKS_NETWORKS", "127.0.0.1/32");

    private final BackdatedCluster cluster;
    private final Consumer<String> progress;
    private final Recorder recorder = new Recorder();
    private final List<AgingSubject> subjects = new CopyOnWriteArrayList<>();
    private final List<Finding> findings = new CopyOnWriteArrayList<>();
    private final List<Long> readyAfterMillis = new ArrayList<>();
    private final Set<Machine> replaced = new HashSet<>();
    private int step;

    private AgingRun(BackdatedCluster cluster, Consumer<String> progress) {
        this.cluster = cluster;
        this.progress = progress;
    }

    /**
     * @param directory gets the nodes' logs
     * @param seed decides which node restarts first
     */
    public static RoundsOutcome run(TestBed bed, Path directory, int steps, long seed, Consumer<String> progress) {
        long begun = System.nanoTime();
        try (var job = new AgingJob();
                var cluster = new BackdatedCluster(
                        bed.build(), bed.directory(), TestBed.withDefaults(SETTINGS), STEP.multipliedBy(steps))) {
            var run = new AgingRun(cluster, progress);
            Verdict evidence = Verdict.valid();
            try {
                run.begin(job);
                while (run.step < steps) {
                    run.age(
                            cluster.machines()
                                    .get(Math.floorMod(
                                            seed + run.step, cluster.machines().size())),
                            directory);
                }
                run.finish(bed);
            } catch (ClusterException | BrokenByAge stuck) {
                evidence = Verdict.unknown(new Finding("not-recovered", "", stuck.getMessage() + "."));
            } finally {
                RunFiles.logs(directory, cluster);
            }
            var plan = new Plan(NAME, List.of("clock", "stop", "wipe"), Duration.ZERO, 1, 1, seed, AgingSite.TIMEOUT);
            var outcome = new RunOutcome(
                    plan,
                    cluster.describe(),
                    GUARANTEE,
                    run.recorder.history(),
                    Verdict.of(run.findings, Map.of()).and(evidence),
                    Duration.ofNanos(System.nanoTime() - begun));
            return new RoundsOutcome(outcome, run.readyAfterMillis.size(), run.readyAfterMillis);
        }
    }

    private void begin(AgingJob job) {
        subjects.addAll(List.of(
                new AgingKeys(),
                new AgingConfig(),
                new AgingLocks(),
                new AgingSingleton(),
                job,
                new AgingTokens(cluster),
                new AgingChat(),
                new AgingChannel(),
                new AgingGroup()));
        subjects.addAll(FullCollections.all());
        awaitHealthy();
        progress.accept("is filling its collections");
        try (AgingSite site = site(cluster)) {
            subjects.forEach(subject -> attempt(subject.name(), () -> subject.begin(site)));
        }
    }

    private void age(Machine node, Path directory) {
        step++;
        if (step == STEP_WITH_WRONG_DATE) {
            moveCalendar(STEP.plus(DATE_ERROR));
            moveCalendar(DATE_ERROR.negated());
        } else {
            moveCalendar(STEP);
        }
        if (step % STEPS_PER_CERTIFICATE == 0) {
            cluster.renewCertificates();
        }
        boolean replacesDisk = step % 2 == 0;
        if (replacesDisk && replaced.add(node)) {
            attempt("audit", () -> verifyAuditLog(node));
        }
        String fault = replacesDisk ? "wipe" : "stop";
        recorder.note(fault, Json.of(node.name()), Map.of("phase", Json.of("begin")));
        node.stop();
        if (replacesDisk) {
            // The node's log is about to be deleted.
            inspectLog(node);
            RunFiles.logs(directory.resolve("day-" + day()), cluster);
            Directories.delete(cluster.dataDirectory(node));
        }
        long begun = System.nanoTime();
        node.start();
        awaitHealthy();
        readyAfterMillis.add(Duration.ofNanos(System.nanoTime() - begun).toMillis());
        String evidence = "day " + day() + ": " + (replacesDisk ? "replaced the disk of " : "restarted ") + node.name();
        recorder.note(fault, Json.of(evidence), Map.of("phase", Json.of("evidence")));
        recorder.note(fault, Json.NULL, Map.of("phase", Json.of("end")));
        try (AgingSite site = site(cluster);
                var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            subjects.stream()
                    .map(subject -> CompletableFuture.runAsync(
                            () -> attempt(subject.name(), () -> subject.check(site, step)), threads))
                    .toList()
                    .forEach(CompletableFuture::join);
        }
        progress.accept(evidence + "; " + subjects.size() + " subjects work");
    }

    private void moveCalendar(Duration time) {
        cluster.advance(time);
        try (AgingSite site = site(cluster)) {
            site.awaitEverywhere(() -> {
                Reply reply = site.nextNode().send("GET", "/livez");
                Optional<Instant> date = reply.header("date")
                        .map(DateTimeFormatter.RFC_1123_DATE_TIME::parse)
                        .map(Instant::from);
                BrokenByAge.require(
                        date.filter(site::isToday).isPresent(),
                        "a node has not followed the calendar: " + reply.describe());
            });
            attempt(
                    "dates",
                    () -> AgingSite.await(() -> {
                        site.call("PUT", "/v1/kv/date", "1");
                        site.requireToday(
                                "a new write",
                                site.get("/v1/history/date?limit=1")
                                        .get("items")
                                        .items()
                                        .getFirst()
                                        .get("at"));
                    }));
        }
    }

    /** Waits as the manual tells an operator to wait before the next node is stopped. */
    private void awaitHealthy() {
        for (Machine node : cluster.machines()) {
            try (var client = new NodeClient(node, AgingSite.TIMEOUT)) {
                Polling.require(
                        () -> MachineProbe.isReady(client)
                                && client.send("GET", "/v1/health")
                                        .member("status")
                                        .asText()
                                        .equals("healthy"),
                        READY_TIMEOUT,
                        "on day " + day() + ", " + node.name() + " was not healthy");
            }
        }
    }

    private void finish(TestBed bed) {
        for (Machine node : cluster.machines()) {
            attempt("doctor", () -> {
                String report = cluster.ask(node, "doctor");
                BrokenByAge.require(
                        report.startsWith("ok") && report.lines().noneMatch(line -> line.matches("(warning|error).*")),
                        report);
            });
            inspectLog(node);
        }
        attempt("backup", () -> backUpAndRestore(bed));
    }

    /** Once a node has lost a disk, the command rightly reports that files are missing. */
    private void verifyAuditLog(Machine node) {
        String report = cluster.ask(
                node,
                "audit",
                "verify",
                cluster.dataDirectory(node).resolve("audit").toString());
        BrokenByAge.require(report.startsWith("sound"), report);
    }

    private void inspectLog(Machine node) {
        findings.addAll(NodeInspection.loggedErrors(List.of(node)));
    }

    private void backUpAndRestore(TestBed bed) {
        Path backup = bed.directory().resolve("aged.backup");
        Path target = bed.directory().resolve("restored");
        String printed = cluster.ask(cluster.machines().getFirst(), "backup", "--out", backup.toString());
        BrokenByAge.require(Files.exists(backup), printed);
        cluster.machines().forEach(Machine::kill);
        var restoration = new Restoration(bed.build(), LocalProcesses.CLUSTER_ID);
        restoration.restore(backup, target).ifPresent(refusal -> {
            throw new BrokenByAge(refusal);
        });
        try (Cluster restored = restoration.start(target);
                AgingSite site = site(restored)) {
            Polling.require(
                    () -> MachineProbe.isReady(site.nextNode()), READY_TIMEOUT, "the restored node was not ready");
            subjects.forEach(subject -> attempt("restored-" + subject.name(), () -> subject.checkRestored(site)));
        }
    }

    /** A restored cluster has the id of the aged one, and so accepts its tokens. */
    private AgingSite site(Cluster nodes) {
        return new AgingSite(nodes.machines(), cluster.machines().getFirst().credentials(), cluster.now());
    }

    /** Records a check as an operation of the history, and its failure as a finding. */
    private void attempt(String name, Runnable check) {
        String process = Long.toString(Thread.currentThread().threadId());
        recorder.record(process, HistoryEvent.Type.INVOKE, name, "", Json.of(day()), Map.of());
        try {
            check.run();
            recorder.record(process, HistoryEvent.Type.OK, name, "", Json.of(day()), Map.of());
        } catch (BrokenByAge broken) {
            recorder.record(process, HistoryEvent.Type.FAIL, name, "", Json.of(day()), Map.of());
            String sentence = "On day " + day() + ", the check '" + name + "' failed: "
                    + String.valueOf(broken.getMessage()).strip().replaceAll("\\s+", " ");
            findings.add(new Finding("broken-by-age", "", sentence));
            subjects.removeIf(subject -> subject.name().equals(name));
            progress.accept(sentence);
        }
    }

    private long day() {
        return STEP.toDays() * step;
    }
}
