package dev.parley.consistency.cli;

import dev.parley.consistency.history.HistoryEvent;
import dev.parley.consistency.run.Steps;
import dev.parley.consistency.run.TestContext;
import java.io.PrintWriter;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** Says on standard error what a run is doing, because a run can take minutes before it prints its verdict. */
final class RunProgress {
    private static final int COUNT_EVERY_SECONDS = 10;
    private static final int WAITING_AFTER_SECONDS = 2;

    private final TestContext context;
    private final PrintWriter err;
    private int seconds;
    private int nextPosition;

    private RunProgress(TestContext context, PrintWriter err) {
        this.context = context;
        this.err = err;
    }

    /** Returns steps that report the progress of the given ones. */
    static Steps around(Steps steps, PrintWriter err) {
        return context -> {
            var progress = new RunProgress(context, err);
            try (ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor()) {
                var unused = timer.scheduleAtFixedRate(progress::report, 1, 1, TimeUnit.SECONDS);
                steps.perform(context);
            }
        };
    }

    private void report() {
        seconds++;
        for (HistoryEvent note : context.recorder().notesFrom(nextPosition)) {
            nextPosition = note.position() + 1;
            String phase = note.fields().get("phase").asText();
            if (phase.equals("begin")) {
                say("the fault " + note.f() + " begins (" + note.value().plainText() + ")");
            } else if (phase.equals("end")) {
                say("the fault " + note.f() + " has ended");
            } else if (note.f().equals("healed")) {
                say("the clients have stopped; reading every node");
            }
        }
        long acknowledged = context.clients().acknowledged();
        if (acknowledged > 0 && seconds % COUNT_EVERY_SECONDS == 0) {
            say(acknowledged + " operations have succeeded");
        } else if (!context.isPrepared() && seconds % COUNT_EVERY_SECONDS == WAITING_AFTER_SECONDS) {
            String urls = context.cluster().machines().stream()
                    .map(machine -> machine.url().toString())
                    .collect(Collectors.joining(", "));
            say("waiting for the nodes at " + urls);
        }
    }

    private void say(String news) {
        err.printf("%4d s  %s%n", seconds, news);
        err.flush();
    }
}
