package dev.parley.http.cli.run;

import static dev.parley.http.cli.run.RunStep.CHECK;
import static dev.parley.http.cli.run.RunStep.INSTALL;
import static dev.parley.http.cli.run.RunStep.PROBE;
import static dev.parley.http.cli.run.RunStep.RELOAD;
import static dev.parley.http.cli.run.RunStep.SPLAY;
import static dev.parley.http.cli.run.RunStep.START;
import static dev.parley.http.cli.run.RunStep.STOP;
import static dev.parley.http.cli.run.RunStep.TURN;
import static dev.parley.http.cli.run.RunStep.VERIFY;
import static java.util.Objects.requireNonNull;

import dev.parley.http.cli.run.RunAction.BeginTurn;
import dev.parley.http.cli.run.RunAction.EndTurn;
import dev.parley.http.cli.run.RunAction.ExitRun;
import dev.parley.http.cli.run.RunAction.LogLine;
import dev.parley.http.cli.run.RunAction.PerformStep;
import dev.parley.http.cli.run.RunAction.ReportApplied;
import dev.parley.http.cli.run.RunAction.ReportCheck;
import dev.parley.http.cli.run.RunAction.ReportRejected;
import dev.parley.http.cli.run.RunAction.SaveConfig;
import dev.parley.http.cli.run.RunAction.StopFollowing;
import dev.parley.http.cli.run.StepResult.ProgramEnded;
import dev.parley.http.cli.run.StepResult.StepBlocked;
import dev.parley.http.cli.run.StepResult.StepFailed;
import dev.parley.http.cli.run.StepResult.StepSucceeded;
import dev.parley.http.cli.run.StepResult.StillWaiting;
import dev.parley.http.cli.shared.terminal.ExitCode;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Decides what {@code parley run} does next. It has no clock, chance, I/O or threads: each method takes an event and returns actions.
 *
 * <p>The machine makes one <em>attempt</em> at a time, a list of steps that give the program one configuration. Reads that arrive during an
 * attempt wait, and only the newest of them is handled. A configuration whose steps all succeed becomes the <em>working</em> one. A
 * configuration that fails is rejected, and a second attempt restores the working one, or at the start the cached one. If that attempt
 * fails too, {@code run} exits. With {@code --once}, a failed start has no second attempt.
 *
 * <p>While the working configuration has values of an unfinished roll-out, it is <em>on trial</em>: every tick probes the program, and each
 * probe that passes confirms it again. If it fails then, the stable configuration is restored. Verdicts are about whole configurations,
 * and the node works out which roll-outs and layers they concern.
 *
 * <p>With {@code --max-restarting}, a change waits for a <em>turn</em> before it restarts the program. The program is probed meanwhile, and
 * a newer read takes over the place in the queue. The turn lasts until the program works again, with the new configuration or the restored
 * one. A restart that restores a configuration, or replaces a program that is not ready, costs the service nothing and does not wait.
 *
 * <p>An application that loses its last entry has <em>vanished</em>, most likely by mistake, so that configuration is rejected untried. It
 * is compared with stable configurations only, so that reverting the roll-out of an application's first values still has an effect.
 */
final class RunStateMachine {
    static final Duration PROBE_INTERVAL = Duration.ofSeconds(2);

    private static final int FAILED_PROBES_MAX = 3;
    private static final int FAILURES_REMEMBERED = 100;

    private static final String VANISHED = "the service has no entries left";

    private enum Purpose {
        /** The first start, with the first read. */
        FIRST_START,
        /** The first start, with the cached configuration. */
        CACHED_START,
        CHANGE,
        REVERT,
        /** A probe of the working configuration. */
        TRIAL
    }

    private enum TurnState {
        NONE,
        WAITING,
        GRANTED
    }

    /** @param steps those that have not succeeded yet; the first one is under way */
    private record Attempt(Purpose purpose, ProgramConfig config, Deque<RunStep> steps) {}

    private final UpdateMode mode;
    private final boolean followsChanges;
    private final boolean takesTurns;
    private final List<RunAction> actions = new ArrayList<>();

    /** The reasons of the most recent rejections, by the digest of the input, so that it is not tried again. */
    private final SequencedMap<String, String> failures = new LinkedHashMap<>();

    /** The newest stable configuration that is not known to fail. With {@code --cache}, it survives a restart. */
    private Optional<ProgramConfig> cached;

    private @Nullable Attempt attempt;
    private @Nullable ProgramConfig working;

    /** The newest read, until it is handled. */
    private @Nullable ProgramConfig pending;

    /** The read that was handled last. */
    private @Nullable ProgramConfig handled;

    /** The program has read a rejected configuration from Parley, so it needs a reload even when the working one returns. */
    private boolean hasReadRejected;

    /** The names that the program has been given since it was started. A reload may not make it forget them. */
    private final Set<String> loadedNames = new HashSet<>();

    /** False once the roll-outs of the working configuration have ended, or need no further verdict. */
    private boolean isRolloutOpen;

    private int failedProbes;
    private TurnState turn = TurnState.NONE;

    /** The read that could not be installed through no fault of its own. Each tick tries it again. */
    private @Nullable ProgramConfig blocked;

    /** The exit code of a first start that failed. If the program turns out to be a job, a second start must not hide that failure. */
    private int firstExitCode = ExitCode.OK;

    RunStateMachine(UpdateMode mode, boolean followsChanges, boolean takesTurns, Optional<ProgramConfig> cached) {
        this.mode = mode;
        this.followsChanges = followsChanges;
        this.takesTurns = takesTurns;
        this.cached = cached;
    }

    /** A node answered, for the first time or with another ETag than before. */
    List<RunAction> configRead(ProgramConfig config) {
        isRolloutOpen = !config.isStable();
        blocked = null;
        pending = config;
        if (attempt == null) {
            handlePending(true);
        }
        return takeActions();
    }

    /** No node answered in time for the first start. */
    List<RunAction> nodesUnreachable(String cause) {
        if (cached.isPresent()) {
            log("starting from the cache, with " + cached.get() + ": " + cause);
            begin(Purpose.CACHED_START, cached.get(), CHECK, INSTALL, START, VERIFY);
        } else {
            log(cause);
            actions.add(new ExitRun(ExitCode.UNAVAILABLE));
        }
        return takeActions();
    }

    boolean isOnTrial() {
        return isRolloutOpen && working != null && !working.isStable();
    }

    /** Whether the caller must call {@link #tick} once {@link #PROBE_INTERVAL} has passed since the last step. */
    boolean needsTicks() {
        return blocked != null || isOnTrial();
    }

    /** Time has passed, or the program has ended, while no step was under way. */
    List<RunAction> tick() {
        if (needsTicks()) {
            pending = blocked;
            begin(Purpose.TRIAL, requireNonNull(working), PROBE);
        }
        return takeActions();
    }

    /** The step that was asked for last has ended. */
    List<RunAction> stepEnded(StepResult result) {
        Attempt current = requireNonNull(attempt);
        RunStep step = current.steps().removeFirst();
        attempt = null;
        switch (result) {
            case StepSucceeded succeeded -> advance(current, step);
            case StillWaiting waiting -> keepWaiting(current);
            case StepFailed failed
            when step == PROBE && current.purpose() == Purpose.CHANGE ->
                probeFailedWhileWaiting(current, failed.reason());
            case StepFailed failed when step == PROBE -> probeFailed(current.config(), failed.reason());
            case StepFailed failed -> fail(current, failed.reason(), step, Optional.empty());
            case StepBlocked obstacle -> postpone(current, obstacle.reason());
            case ProgramEnded ended -> programEnded(current, step, ended);
        }
        if (attempt == null && actions.stream().noneMatch(ExitRun.class::isInstance)) {
            endTurn(false);
        }
        return takeActions();
    }

    /** @param splays false if the program has already waited for this restart */
    private void handlePending(boolean splays) {
        ProgramConfig read = pending;
        pending = null;
        if (read != null) {
            handled = read;
            apply(read, splays);
        }
        if (!followsChanges && attempt == null && working != null && !isOnTrial()) {
            actions.add(new StopFollowing());
        }
    }

    private void apply(ProgramConfig config, boolean splays) {
        // A new roll-out gets a new attempt, because the cause may have been fixed since.
        String knownFailure = config.isStable() ? failures.get(config.input().digest()) : null;
        if (working == null && hasVanished(config)) {
            startDespiteVanished(config);
        } else if (working == null) {
            begin(Purpose.FIRST_START, config, CHECK, INSTALL, START, VERIFY);
        } else if (!followsChanges && (!config.looksLike(working) || hasReadRejected)) {
            isRolloutOpen = false;
        } else if (hasVanished(config)) {
            keepDespiteVanished(config, working);
        } else if (knownFailure != null) {
            reject(config, knownFailure);
        } else if (config.looksLike(working) && !hasReadRejected) {
            accept(config);
        } else if (canReload(config)) {
            begin(Purpose.CHANGE, config, CHECK, INSTALL, RELOAD, VERIFY);
        } else {
            beginRestart(config, splays);
        }
    }

    private void beginRestart(ProgramConfig config, boolean splays) {
        List<RunStep> steps = new ArrayList<>(List.of(CHECK, SPLAY, TURN, INSTALL, STOP, START, VERIFY));
        if (!splays || turn != TurnState.NONE) {
            steps.remove(SPLAY);
        }
        if (!takesTurns || turn == TurnState.GRANTED) {
            steps.remove(TURN);
        }
        begin(Purpose.CHANGE, config, steps.toArray(RunStep[]::new));
    }

    private void keepWaiting(Attempt current) {
        current.steps().addFirst(TURN);
        current.steps().addFirst(PROBE);
        continueUnlessReplaced(current);
    }

    private void probeFailedWhileWaiting(Attempt current, String reason) {
        if (++failedProbes < FAILED_PROBES_MAX) {
            continueUnlessReplaced(current);
        } else if (failTrial("no longer ready; " + reason)) {
            restoreStable(requireNonNull(working));
        } else {
            log("restarting without a turn: the program is not ready; " + reason);
            turn = TurnState.GRANTED;
            current.steps().remove(TURN);
            continueUnlessReplaced(current);
        }
    }

    /** Another client may have stopped the roll-out during a wait, which spares this program two restarts. */
    private void continueUnlessReplaced(Attempt current) {
        if (pending == null) {
            perform(current);
        } else {
            handlePending(false);
        }
    }

    private void endTurn(boolean hasRestarted) {
        if (turn != TurnState.NONE) {
            turn = TurnState.NONE;
            actions.add(new EndTurn(hasRestarted));
        }
    }

    private boolean hasVanished(ProgramConfig config) {
        return !config.hasOwnEntries()
                && (config.stable().hasOwnEntries()
                        || cached.filter(ProgramConfig::hasOwnEntries).isPresent());
    }

    private void startDespiteVanished(ProgramConfig config) {
        reportRejection(config, VANISHED);
        if (config.stable().hasOwnEntries()) {
            log("starting with the stable configuration");
            begin(Purpose.FIRST_START, config.stable(), CHECK, INSTALL, START, VERIFY);
        } else {
            log("starting from the cache, with " + cached.orElseThrow()
                    + "; delete the cache to start without entries");
            begin(Purpose.CACHED_START, cached.orElseThrow(), CHECK, INSTALL, START, VERIFY);
        }
    }

    private void keepDespiteVanished(ProgramConfig config, ProgramConfig running) {
        reportRejection(config, VANISHED);
        if (!running.stable().hasOwnEntries() && followsChanges) {
            // A roll-out that was to bring the application back has been reverted.
            restoreStable(running);
        } else {
            log("the program keeps its configuration of " + running);
        }
    }

    private boolean canReload(ProgramConfig config) {
        return mode != UpdateMode.RESTART && config.input().names().containsAll(loadedNames);
    }

    /** Does not wait for the roll-out to stop: it may tolerate some rejections, or the cluster may be unreachable. */
    private void restoreStable(ProgramConfig rejected) {
        ProgramConfig stable = cached.orElse(rejected.stable());
        working = stable;
        if (rejected.looksLike(stable)) {
            return;
        }
        if (mode == UpdateMode.RELOAD_FROM_PARLEY) {
            hasReadRejected = true;
        } else {
            log("reverting to the stable configuration");
            if (canReload(stable)) {
                begin(Purpose.REVERT, stable, CHECK, INSTALL, RELOAD, VERIFY);
            } else {
                begin(Purpose.REVERT, stable, CHECK, INSTALL, STOP, START, VERIFY);
            }
        }
    }

    private void begin(Purpose purpose, ProgramConfig config, RunStep... steps) {
        var next = new Attempt(purpose, config, new ArrayDeque<>(List.of(steps)));
        config.input()
                .problem()
                .ifPresentOrElse(problem -> fail(next, problem, CHECK, Optional.empty()), () -> perform(next));
    }

    private void perform(Attempt next) {
        attempt = next;
        RunStep step = next.steps().getFirst();
        if (step == START) {
            loadedNames.clear();
        }
        if (step == START || step == RELOAD) {
            ProgramConfig loaded = mode == UpdateMode.RELOAD_FROM_PARLEY ? requireNonNull(handled) : next.config();
            loadedNames.addAll(loaded.input().names());
        }
        if (step == TURN) {
            turn = TurnState.WAITING;
        } else if (step == INSTALL && turn == TurnState.GRANTED && next.purpose() == Purpose.CHANGE) {
            actions.add(new BeginTurn(next.config()));
        }
        actions.add(new PerformStep(step, step == PROBE ? requireNonNull(working) : next.config()));
    }

    private void advance(Attempt current, RunStep succeeded) {
        if (succeeded == TURN) {
            turn = TurnState.GRANTED;
        } else if (succeeded == PROBE) {
            failedProbes = 0;
        }
        if (current.steps().isEmpty()) {
            complete(current);
            endTurn(true);
            handlePending(true);
        } else if (succeeded == SPLAY || succeeded == TURN || succeeded == PROBE) {
            continueUnlessReplaced(current);
        } else {
            perform(current);
        }
    }

    private void complete(Attempt current) {
        ProgramConfig config = current.config();
        switch (current.purpose()) {
            case FIRST_START -> accept(config);
            case CHANGE -> {
                log("applied " + config);
                accept(config);
            }
            case CACHED_START, REVERT -> working = config;
            case TRIAL -> {}
        }
        failedProbes = 0;
        if (isOnTrial()) {
            actions.add(new ReportCheck(config, true));
        }
    }

    private void probeFailed(ProgramConfig config, String reason) {
        actions.add(new ReportCheck(config, false));
        if (++failedProbes >= FAILED_PROBES_MAX && failTrial("no longer ready; " + reason) && followsChanges) {
            restoreStable(config);
        } else {
            handlePending(true);
        }
    }

    /**
     * The program has failed with the working configuration. Outside a roll-out, no value is blamed for that.
     *
     * @return whether the configuration was rejected
     */
    private boolean failTrial(String reason) {
        if (working == null || !working.isCanary() || !isOnTrial()) {
            return false;
        }
        isRolloutOpen = false;
        reject(working, reason);
        return true;
    }

    private void postpone(Attempt current, String reason) {
        ProgramConfig config = current.config();
        boolean canRetry = current.purpose() == Purpose.CHANGE;
        if (blocked == null || !canRetry) {
            log(config + " cannot be applied" + (canRetry ? " yet: " : ": ") + reason);
            if (config.isStable() && pending == null && current.purpose() != Purpose.REVERT) {
                // The report shows why this instance is behind. During a roll-out, it would count against the value.
                actions.add(new ReportRejected(config, reason));
            }
        }
        if (canRetry) {
            blocked = pending == null ? config : null;
            handlePending(true);
        } else {
            actions.add(new ExitRun(ExitCode.FAILED));
        }
    }

    private void programEnded(Attempt current, RunStep step, ProgramEnded ended) {
        boolean isFirstStart = working == null;
        if (step == CHECK || step == SPLAY || step == TURN || step == PROBE) {
            // The program has ended with the working configuration. It may be a job, so it is not started again.
            if (ended.exitCode() != ExitCode.OK) {
                failTrial(ended.reason());
            }
            actions.add(new ExitRun(ended.exitCode()));
        } else if (isFirstStart && ended.exitCode() == ExitCode.OK) {
            // A short job that has done its work.
            complete(current);
            actions.add(new ExitRun(firstExitCode));
        } else {
            if (isFirstStart) {
                firstExitCode = ended.exitCode();
            }
            fail(current, ended.reason(), step, Optional.of(ended.exitCode()));
        }
    }

    /** @param programExit present if the program has ended */
    private void fail(Attempt failed, String reason, RunStep step, Optional<Integer> programExit) {
        ProgramConfig config = failed.config();
        var exit = new ExitRun(programExit.filter(code -> code != ExitCode.OK).orElse(ExitCode.FAILED));
        if (working == null && config.isCanary()) {
            failCanaryStart(config, reason, exit);
        } else if (isLastResort(config, step)) {
            log("the last working configuration now fails too: " + reason);
            failTrial(reason);
            actions.add(exit);
        } else {
            reject(config, reason);
            recover(step, programExit.isEmpty() && step != START, exit);
        }
    }

    /** Only a server with a cache gets a second start, so that no job runs twice, or with other values than it was meant to. */
    private boolean mayStartAgain() {
        return followsChanges && cached.isPresent();
    }

    private void failCanaryStart(ProgramConfig config, String reason, ExitRun exit) {
        reject(config, reason);
        if (mayStartAgain()) {
            log("starting with the stable configuration");
            begin(Purpose.FIRST_START, config.stable(), STOP, CHECK, INSTALL, START, VERIFY);
        } else {
            actions.add(exit);
        }
    }

    /** Whether nothing is left to fall back to. The values of a roll-out that was reverted are no fallback for the stable ones. */
    private boolean isLastResort(ProgramConfig config, RunStep failedStep) {
        return former().filter(config::looksLike).isPresent()
                || (failedStep != CHECK && cached.filter(config::looksLike).isPresent());
    }

    private void recover(RunStep failedStep, boolean isProgramRunning, ExitRun exit) {
        if (working == null && !mayStartAgain()) {
            actions.add(exit);
        } else if (working == null) {
            log("starting from the cache, with " + cached.orElseThrow());
            begin(Purpose.CACHED_START, cached.orElseThrow(), STOP, CHECK, INSTALL, START, VERIFY);
        } else if (failedStep == CHECK) {
            handlePending(true);
        } else if (mode != UpdateMode.RELOAD_FROM_PARLEY) {
            log("reverting to " + working);
            if (isProgramRunning && canReload(working)) {
                begin(Purpose.REVERT, working, INSTALL, RELOAD, VERIFY);
            } else {
                begin(Purpose.REVERT, working, INSTALL, STOP, START, VERIFY);
            }
        } else if (isProgramRunning) {
            hasReadRejected = true;
            handlePending(true);
        } else {
            // A restarted program would only read the rejected configuration again.
            actions.add(exit);
        }
    }

    private Optional<ProgramConfig> former() {
        return working == null ? cached : Optional.of(working);
    }

    private void accept(ProgramConfig config) {
        working = config;
        blocked = null;
        hasReadRejected = false;
        failures.remove(config.input().digest());
        ProgramConfig stable = config.stable();
        if (!failures.containsKey(stable.input().digest())
                && stable.input().problem().isEmpty()
                && !hasVanished(stable)) {
            cached = Optional.of(stable);
            // Saved first, so that a client that has reported a stable value also has it after an outage.
            actions.add(new SaveConfig(stable));
        }
        actions.add(new ReportApplied(config));
    }

    private void reject(ProgramConfig config, String reason) {
        failures.putLast(config.input().digest(), reason);
        if (failures.size() > FAILURES_REMEMBERED) {
            failures.pollFirstEntry();
        }
        reportRejection(config, reason);
    }

    /** Rejects a configuration without holding that against its input, which another configuration may share. */
    private void reportRejection(ProgramConfig config, String reason) {
        log("rejected " + config + ": " + reason);
        blocked = null;
        if (config.version().isPresent()) {
            // A newer read may still contain the rejected values. The response to the rejection takes its place.
            pending = null;
            actions.add(new ReportRejected(config, reason));
        }
    }

    private void log(String text) {
        actions.add(new LogLine(text));
    }

    private List<RunAction> takeActions() {
        List<RunAction> taken = List.copyOf(actions);
        actions.clear();
        return taken;
    }
}
