package dev.parley.http.cli.process;

import dev.parley.http.cli.shared.client.AskingCommand;
import dev.parley.http.cli.shared.client.FailureMessages;
import dev.parley.http.cli.shared.output.Fields;
import dev.parley.http.cli.shared.output.WaitNotice;
import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.http.cli.shared.terminal.ExitCode;
import dev.parley.http.message.Percent;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/** {@code parley process run}: runs a cron job outside its schedule. */
@Command(name = "run", description = "Runs a cron job now, or as soon as its current run has ended.")
final class ProcessRunCommand extends AskingCommand {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(250);
    private static final Duration RETRY_DELAY = Duration.ofSeconds(1);

    @Option(
            names = "--wait",
            description = "Wait until the run has ended, and exit with 1 if it failed or was skipped.")
    boolean waits;

    @Parameters(paramLabel = "<name>", description = "The name of the job.")
    String name = "";

    @Override
    public void run() {
        String path = ProcessCommands.PROCESSES + Percent.encodeName(name);
        if (!waits) {
            print(post(path + ":run"), "requested a run of " + name);
            return;
        }
        List<JsonNode> earlier = get(path).json().path("runs").findValues("at");
        post(path + ":run");
        JsonNode run = awaitEnd(path, earlier);
        String result = Fields.cell(run.path("result"));
        if (!run.path("state").asString("").equals("done")) {
            throw new CommandFailure(ExitCode.FAILED, "the run of " + name + " failed: " + result);
        }
        print(run, "the run of " + name + " succeeded: " + result);
    }

    /** @param earlier the times of the runs that began before the request */
    @SuppressWarnings("try") // the notice only has to be open
    private JsonNode awaitEnd(String path, List<JsonNode> earlier) {
        try (var notice = WaitNotice.start(terminal, "the run of " + name + " to end")) {
            while (true) {
                JsonNode job = readThroughOutages(path);
                boolean isQueued = job.path("run_requested").asBoolean(false);
                if (!isQueued) {
                    JsonNode run = job.path("runs")
                            .valueStream()
                            .filter(each -> each.path("manual").asBoolean(false) && !earlier.contains(each.path("at")))
                            .findFirst()
                            .orElseThrow(
                                    () -> undetermined("the run was cancelled, or is no longer in the job's history"));
                    if (!run.path("state").asString("").equals("started")) {
                        return run;
                    }
                }
                String state = job.path("state").asString("");
                if (state.equals("stopped") || state.equals("failed") || job.has("reason")) {
                    throw undetermined("the job's state is " + state + ", and the run "
                            + (isQueued ? "remains requested" : "was interrupted"));
                }
                LockSupport.parkNanos(POLL_INTERVAL.toNanos());
            }
        }
    }

    /** A failure would make a script think that the run has ended, although it goes on during an election or a restart. */
    private JsonNode readThroughOutages(String path) {
        while (true) {
            try {
                return get(path).json();
            } catch (CommandFailure failure) {
                if (!FailureMessages.isTemporary(failure)
                        || Thread.currentThread().isInterrupted()) {
                    throw failure;
                }
                warn("the cluster does not answer; still waiting for the run of " + name);
                LockSupport.parkNanos(RETRY_DELAY.toNanos());
            }
        }
    }

    private CommandFailure undetermined(String reason) {
        return new CommandFailure(ExitCode.UNDETERMINED, "stopped waiting for " + name + ": " + reason);
    }
}
