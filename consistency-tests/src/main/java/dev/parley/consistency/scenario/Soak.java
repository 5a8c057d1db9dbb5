package dev.parley.consistency.scenario;

import dev.parley.consistency.checker.Finding;
import dev.parley.consistency.checker.Validity;
import dev.parley.consistency.checker.Verdict;
import dev.parley.consistency.cluster.Ability;
import dev.parley.consistency.cluster.Cluster;
import dev.parley.consistency.cluster.ClusterException;
import dev.parley.consistency.cluster.NodeBuild;
import dev.parley.consistency.history.HistoryEvent;
import dev.parley.consistency.json.Json;
import dev.parley.consistency.run.RepeatOptions;
import dev.parley.consistency.run.RoundsOutcome;
import dev.parley.consistency.run.RunFiles;
import dev.parley.consistency.run.RunOutcome;
import dev.parley.consistency.run.Runner;
import dev.parley.consistency.run.Scenario;
import dev.parley.consistency.run.TestBed;
import dev.parley.consistency.workload.DurabilityWorkload;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * A scenario that repeats one thing on one cluster while clients write. After each round every acknowledged write must be there, on every node, once.
 *
 * @param summary one line for {@code parley soak --list}
 * @param rounds how many the full form has
 * @param needs {@link Ability#NETWORK} when the soak needs containers, {@link Ability#DISK_DELAYS} when it stalls or slows disks, and
 *     {@link Ability#CLOCK} when it shifts the calendar
 */
public record Soak(String name, String summary, int rounds, Ability needs, Script script) {
    private static final int CLIENTS = 6;
    /** Operations a second of all clients together that the full form of a soak asks for. */
    public static final int RATE = 350;

    /**
     * Creates a soak that repeats one {@link Round} under the durability workload.
     *
     * @param valueBytes how long the values are that clients write, about
     * @param start starts the cluster
     */
    Soak(String name, String summary, int rounds, Ability needs, int valueBytes, Function<TestBed, Start> start) {
        this(name, summary, rounds, needs, order -> {
            Scenario scenario = new Scenario(
                    name,
                    (prefix, jar) -> new DurabilityWorkload(prefix, valueBytes),
                    Duration.ZERO,
                    CLIENTS,
                    order.rate(),
                    bed -> {
                        Start started = start.apply(bed);
                        return new Scenario.Setup(
                                started.cluster(),
                                new Rounds(started.round(), order.rounds(), order.progress(), order.directory()));
                    });
            return new Runner(order.directory(), order.command()).run(scenario, order.bed(), order.seed());
        });
    }

    /**
     * Returns a variation of this soak.
     *
     * @param options are added to the command that repeats it
     * @param rateMax limits the operations a second of all clients together
     */
    Soak with(String options, int rateMax) {
        return new Soak(
                name,
                summary,
                rounds,
                needs,
                order -> script.run(new Order(
                        order.bed(),
                        order.directory(),
                        order.command() + options,
                        order.rounds(),
                        Math.min(order.rate(), rateMax),
                        order.seed(),
                        order.progress())));
    }

    /** Starts a cluster, performs the rounds, and writes the report. */
    interface Script {
        RunOutcome run(Order order) throws InterruptedException;
    }

    /** The arguments of one {@link Soak#run}, and the command that repeats it. */
    record Order(
            TestBed bed, Path directory, String command, int rounds, int rate, long seed, Consumer<String> progress) {

        /** Writes the report of a soak that has performed its own rounds. The options complete the command that repeats it. */
        RunOutcome report(RoundsOutcome result, String options) {
            RunOutcome run = result.outcome();
            Verdict verdict = run.verdict()
                    .and(Verdict.valid(Map.of(
                            Rounds.SHOWN,
                            Json.of(result.rounds()),
                            Rounds.READY_AFTER_MILLIS,
                            new Json.Array(result.readyAfterMillis().stream()
                                    .map(Json::of)
                                    .toList()))));
            var outcome =
                    new RunOutcome(run.plan(), run.cluster(), run.guarantee(), run.history(), verdict, run.took());
            RunFiles.write(directory, outcome, command + options);
            return outcome;
        }
    }

    /** A cluster that was started, and what happens to it in each round. */
    record Start(Cluster cluster, Round round) {}

    /**
     * What a soak showed.
     *
     * @param shown rounds that took effect and that the cluster recovered from
     * @param inDoubt writes whose outcome the client never learned
     * @param replayed acknowledged writes that an earlier attempt had done already
     * @param readyAfterMillis how long it took after each round until every node was ready
     * @param remark the first violation, or why the soak shows nothing; empty when it is valid
     */
    public record Result(
            String name,
            Validity answer,
            int rounds,
            long shown,
            long acknowledged,
            long refused,
            long inDoubt,
            long replayed,
            List<Long> readyAfterMillis,
            long seconds,
            String remark) {}

    /**
     * Runs the soak.
     *
     * @param directory for the report, and for the data of the nodes meanwhile
     * @param rate operations a second of all clients together
     * @param progress gets a line after each round
     */
    public Result run(NodeBuild build, Path directory, int times, int rate, long seed, Consumer<String> progress)
            throws InterruptedException {
        String command = RepeatOptions.launcher() + " soak --only " + name + " --rounds " + times + " --seed " + seed
                + RepeatOptions.ofBuild(build.image(), build.jar());
        try {
            RunOutcome outcome = script.run(new Order(
                    new TestBed(build, directory.resolve("nodes"), false),
                    directory,
                    command,
                    times,
                    rate,
                    seed,
                    line -> progress.accept(name + " " + line)));
            if (outcome.verdict().answer() != Validity.VALID) {
                Files.write(
                        directory.resolve("violations.txt"),
                        outcome.verdict().findings().stream()
                                .map(Finding::sentence)
                                .toList());
            }
            return result(times, outcome);
        } catch (ClusterException notStarted) {
            return new Result(
                    name,
                    Validity.UNKNOWN,
                    times,
                    0,
                    0,
                    0,
                    0,
                    0,
                    List.of(),
                    0,
                    String.valueOf(notStarted.getMessage()));
        } catch (IOException notWritten) {
            throw new UncheckedIOException(notWritten);
        }
    }

    private Result result(int times, RunOutcome outcome) {
        Json facts = new Json.Obj(outcome.verdict().facts());
        List<HistoryEvent> writes = outcome.history().events().stream()
                .filter(event -> event.f().equals("put") || event.f().equals("count"))
                .toList();
        return new Result(
                name,
                outcome.verdict().answer(),
                times,
                facts.get(Rounds.SHOWN).asLong(0),
                count(writes, event -> event.type() == HistoryEvent.Type.OK),
                count(writes, event -> event.type() == HistoryEvent.Type.FAIL),
                count(writes, event -> event.type() == HistoryEvent.Type.INFO),
                count(writes, event -> event.fields().has("replayed")),
                facts.get(Rounds.READY_AFTER_MILLIS).items().stream()
                        .map(millis -> millis.asLong(0))
                        .toList(),
                outcome.took().toSeconds(),
                outcome.verdict().answer() == Validity.VALID ? "" : outcome.remark());
    }

    private static long count(List<HistoryEvent> events, Predicate<HistoryEvent> matches) {
        return events.stream().filter(matches).count();
    }
}
