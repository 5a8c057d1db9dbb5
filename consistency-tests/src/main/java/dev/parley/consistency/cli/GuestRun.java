package dev.parley.consistency.cli;

import dev.parley.consistency.run.Steps;
import dev.parley.consistency.run.TestContext;
import dev.parley.consistency.workload.Workloads;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * The manners of a run in somebody else's cluster: it says beforehand what it cannot take back, ends by the ordinary path after a signal,
 * and says afterwards what stays.
 */
final class GuestRun implements AutoCloseable {
    private static final Duration ENDED_WITHIN = Duration.ofMinutes(3);

    private final String workload;
    private final PrintWriter err;
    private final CountDownLatch ended = new CountDownLatch(1);
    private Optional<TestContext> run = Optional.empty();

    GuestRun(String workload, PrintWriter err) {
        this.workload = workload;
        this.err = err;
    }

    Steps around(Steps steps) {
        return context -> {
            run = Optional.of(context);
            Runtime.getRuntime().addShutdownHook(new Thread(() -> endEarly(context)));
            warning().ifPresent(this::say);
            steps.perform(context);
        };
    }

    /** The JVM exits when this hook returns, with the exit code of the signal. */
    private void endEarly(TestContext context) {
        if (ended.getCount() == 0) {
            return;
        }
        say("The run was interrupted. It now finishes its operations, cleans up and writes its report.");
        if (!context.isPrepared()) {
            context.abandon("a signal ended the run before its clients had started");
        } else if (Workloads.WITH_PROGRAMS.contains(workload)) {
            context.abandon("a signal also ended the programs that the workload had started");
        } else {
            context.clients().endEarly();
        }
        try {
            if (!ended.await(ENDED_WITHIN.toSeconds(), TimeUnit.SECONDS)) {
                say("The run did not end in time. Remove any process whose name begins with " + context.prefix() + ".");
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private Optional<String> warning() {
        return switch (workload) {
            case "config", "rollout", "probes" ->
                Optional.of("This workload's changes stay in the history of the configuration, even after a deletion.");
            case "backup" ->
                Optional.of("This workload downloads backups of the whole cluster, with everybody's data, and restores"
                        + " them on this machine. The copies run no process and call no hook.");
            default -> Optional.empty();
        };
    }

    private static String leftovers(String workload, String prefix) {
        return switch (workload) {
            case "ledger" -> "The ledgers whose names begin with " + prefix + " stay in the cluster.";
            case "rollout" -> leftovers("config", prefix) + " && parley config delete --prefix application/" + prefix;
            case "config" ->
                "The run's entries stay in the cluster. To delete them, run: parley config delete --prefix " + prefix;
            case "probes" -> leftovers("config", prefix) + " && parley kv del --prefix " + prefix;
            case "chat" ->
                "The rooms chat-" + prefix
                        + "-0 to -2 stay in the cluster. Delete each with DELETE /v1/chat/rooms/<id>.";
            case "resumed-readers", "presence" -> "The run has left no data in the cluster.";
            default -> "The run's keys stay in the cluster. To delete them, run: parley kv del --prefix " + prefix;
        };
    }

    private void say(String sentence) {
        err.println(sentence);
        err.flush();
    }

    /** Call this method when the verdict has been printed. */
    @Override
    public void close() {
        run.filter(TestContext::isPrepared).ifPresent(context -> say(leftovers(workload, context.prefix())));
        ended.countDown();
    }
}
