package dev.parley.http.cli.run;

import java.util.Optional;

/** What {@link RunStateMachine} asks its caller to do. */
sealed interface RunAction {
    /** The last action of a list. The caller passes its result to {@link RunStateMachine#stepEnded}. */
    record PerformStep(RunStep step, ProgramConfig config) implements RunAction {}

    /** @param rejection the reason, or empty if the layer is applied */
    record ReportLayer(String prefix, long revision, Optional<String> rejection) implements RunAction {}

    /** The program has just been found healthy with the roll-out's values. */
    record ConfirmRollout(long rollout) implements RunAction {}

    record RejectRollout(long rollout, String reason) implements RunAction {}

    /** The configuration is stable, and belongs in the cache. */
    record SaveConfig(ProgramConfig config) implements RunAction {}

    /** A line for standard error. */
    record LogLine(String text) implements RunAction {}

    /** The last action of all. The caller stops the program if it is still running. */
    record ExitRun(int exitCode) implements RunAction {}
}
