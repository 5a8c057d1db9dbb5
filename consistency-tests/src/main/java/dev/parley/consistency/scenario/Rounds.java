package dev.parley.consistency.scenario;

import dev.parley.consistency.checker.Finding;
import dev.parley.consistency.checker.Validity;
import dev.parley.consistency.checker.Verdict;
import dev.parley.consistency.cluster.ClusterException;
import dev.parley.consistency.json.Json;
import dev.parley.consistency.run.RunFiles;
import dev.parley.consistency.run.Steps;
import dev.parley.consistency.run.TestContext;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * The steps of a soak: the same round again and again. Clients write until all nodes are ready again; then every node is read. A soak ends at the first round
 * that is not valid.
 *
 * @param count how many rounds
 * @param progress gets a line after each round
 * @param directory for the logs of rounds after which a node took more than 12 s to be ready
 */
record Rounds(Round round, int count, Consumer<String> progress, Path directory) implements Steps {
    private static final Duration SLOW = Duration.ofSeconds(12);
    private static final Duration WRITTEN_WITHIN = Duration.ofMinutes(3);
    private static final int WRITES_BETWEEN = 20;

    static final String SHOWN = "rounds";
    static final String READY_AFTER_MILLIS = "ready_after_ms";

    @Override
    public void perform(TestContext context) throws InterruptedException {
        List<Json> readyAfterMillis = new ArrayList<>();
        Validity answer = Validity.VALID;
        int shown = 0;
        while (shown < count && answer == Validity.VALID) {
            try {
                String evidence = perform(context, shown + 1, readyAfterMillis);
                answer = context.judge(context.history()).answer();
                shown++;
                progress.accept(shown + "/" + count + ": " + evidence + "; all ready after "
                        + readyAfterMillis.getLast().text() + " ms");
            } catch (ClusterException nothingShown) {
                context.clients().stop();
                answer = Validity.UNKNOWN;
                context.conclude(Verdict.unknown(
                        new Finding("no-evidence", "", "round " + (shown + 1) + ": " + nothingShown.getMessage())));
            }
        }
        if (shown > 0 && !round.summary().isEmpty()) {
            progress.accept(round.summary());
        }
        context.addFact(SHOWN, Json.of(shown));
        context.addFact(READY_AFTER_MILLIS, new Json.Array(readyAfterMillis));
    }

    private String perform(TestContext context, int number, List<Json> readyAfterMillis) throws InterruptedException {
        context.prepare();
        context.clients().start();
        awaitWrites(context);
        String evidence = round.perform(context, number);
        context.awaitReady();
        Duration ready = context.sinceHealed();
        readyAfterMillis.add(Json.of(ready.toMillis()));
        awaitWrites(context);
        context.clients().stop();
        if (ready.compareTo(SLOW) > 0) {
            RunFiles.logs(directory.resolve("slow-round-" + number), context.cluster());
        }
        round.verify(context);
        context.readEveryNode(Verdict.valid());
        return evidence;
    }

    private static void awaitWrites(TestContext context) {
        long wanted = context.clients().acknowledged() + WRITES_BETWEEN;
        context.await(
                () -> context.clients().acknowledged() >= wanted,
                WRITTEN_WITHIN,
                WRITES_BETWEEN + " operations did not succeed");
    }
}
