package dev.parley.http.cli.run;

import static dev.parley.http.cli.run.RunStep.CHECK;
import static dev.parley.http.cli.run.RunStep.INSTALL;
import static dev.parley.http.cli.run.RunStep.PROBE;
import static dev.parley.http.cli.run.RunStep.RELOAD;
import static dev.parley.http.cli.run.RunStep.SPLAY;
import static dev.parley.http.cli.run.RunStep.START;
import static dev.parley.http.cli.run.RunStep.STOP;
import static dev.parley.http.cli.run.RunStep.VERIFY;
import static java.util.Objects.requireNonNull;

import dev.parley.http.cli.run.RunAction.ConfirmRollout;
import dev.parley.http.cli.run.RunAction.ExitRun;
import dev.parley.http.cli.run.RunAction.LogLine;
import dev.parley.http.cli.run.RunAction.PerformStep;
import dev.parley.http.cli.run.RunAction.RejectRollout;
import dev.parley.http.cli.run.RunAction.ReportLayer;
import dev.parley.http.cli.run.RunAction.SaveConfig;
import dev.parley.http.cli.run.StepResult.ProgramEnded;
import dev.parley.http.cli.run.StepResult.StepBlocked;
import dev.parley.http.cli.run.StepResult.StepFailed;
import dev.parley.http.cli.run.StepResult.StepSucceeded;
import dev.parley.http.cli.shared.terminal.ExitCode;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Decides what {@code parley run} does next. It has no clock, chance, I/O or threads: each method takes an event and returns actions.
 *
 * <p>The machine makes one <em>attempt</em> at a time, a list of steps that give the program one configuration. Reads that arrive during an
 * attempt wait, and only the newest of them is handled. A configuration whose steps all succeed becomes the <em>working</em> one. A
 * configuration that fails is rejected, and a second attempt restores the working one, or at the start the cached one. If that attempt
 * fails too, {@code run} exits.
 *
 * <p>While the working configuration has values of an unfinished roll-out, it is <em>on trial</em>: every tick probes the program, and each
 * probe that passes confirms the roll-out again. A failure during an attempt is blamed on the roll-outs that the attempt added. A later
 * failure is blamed on all roll-outs on trial, because nothing tells which of them caused it, and the stable configuration is restored.
 *
 * <p>Reports are per layer, because a rejection stops every roll-out below its prefix. A layer is rejected only if it differs from the
 * working configuration, and is reported as applied only while the program runs its entries.
 */
final class RunStateMachine {
    static final Duration PROBE_INTERVAL = Duration.ofSeconds(2);

    private static final int FAILED_PROBES_MAX = 3;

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

    /** @param steps those that have not succeeded yet; the first one is under way */
    private record Attempt(Purpose purpose, ProgramConfig config, Deque<RunStep> steps) {}

    private final UpdateMode mode;
    private final boolean followsChanges;
    private final List<RunAction> actions = new ArrayList<>();
    private final RejectionMemory rejections = new RejectionMemory();

    /** The newest stable configuration that is not known to fail. With {@code --cache}, it survives a restart. */
    private Optional<ProgramConfig> cached;

    private @Nullable Attempt attempt;
    private @Nullable ProgramConfig working;

    /** The newest read, until it is handled. */
    private @Nullable ProgramConfig pending;

    /** The read that was handled last. Reports carry its revision. */
    private @Nullable ProgramConfig handled;

    private Map<String, String> lastReadLayers = Map.of();

    /** Layers that changed in any read since {@link #handled}. One that changed back counts: a new roll-out may await its report. */
    private final Set<String> pendingLayers = new TreeSet<>();

    /** Layers of {@link #handled} that have not been reported as applied. */
    private final Set<String> unconfirmedLayers = new TreeSet<>();

    /** The program has read a rejected configuration from Parley, so it needs a reload even when the working one returns. */
    private boolean hasReadRejected;

    /** The names that the program has been given since it was started. A reload may not make it forget them. */
    private final Set<String> loadedNames = new HashSet<>();

    /** The roll-outs of the newest read that still need reports. */
    private final Set<Long> openRollouts = new TreeSet<>();

    private int failedProbes;

    /** The read that could not be installed through no fault of its own. Each tick tries it again. */
    private @Nullable ProgramConfig blocked;

    RunStateMachine(UpdateMode mode, boolean followsChanges, Optional<ProgramConfig> cached) {
        this.mode = mode;
        this.followsChanges = followsChanges;
        this.cached = cached;
    }

    /** A node answered, for the first time or with another ETag than before. */
    List<RunAction> configRead(ProgramConfig config) {
        boolean hasStarted = attempt != null || working != null;
        if (followsChanges || !hasStarted) {
            Set<String> changed = config.layersChangedSince(lastReadLayers);
            // A secret that was sealed again looks unchanged once it is opened, but its roll-out awaits a report.
            pendingLayers.addAll(changed.isEmpty() ? config.layers().keySet() : changed);
            lastReadLayers = config.layers();
            openRollouts.clear();
            openRollouts.addAll(config.rollouts());
            blocked = null;
            pending = config;
            if (attempt == null) {
                handlePending(true);
            }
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

    List<RunAction> trialEnded(TrialVerdict verdict) {
        openRollouts.remove(verdict.rollout());
        verdict.rejection().ifPresent(reason -> rejections.addRollout(verdict.rollout(), reason));
        if (attempt == null) {
            handlePending(true);
        }
        return takeActions();
    }

    /** Whether the caller must call {@link #tick} once {@link #PROBE_INTERVAL} has passed since the last step. */
    boolean needsTicks() {
        return blocked != null || !onTrial().isEmpty();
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
            case StepFailed failed when step == PROBE -> probeFailed(failed.reason());
            case StepFailed failed -> fail(current, failed.reason(), step, Optional.empty());
            case StepBlocked obstacle -> postpone(current, obstacle.reason());
            case ProgramEnded ended -> programEnded(current, step, ended);
        }
        return takeActions();
    }

    /** @param splays false if the program has already waited its turn */
    private void handlePending(boolean splays) {
        if (followsChanges && working != null && isInRejectedRollout(working)) {
            restoreStable(working);
            return;
        }
        ProgramConfig read = pending;
        if (read == null) {
            return;
        }
        pending = null;
        handled = read;
        unconfirmedLayers.addAll(pendingLayers);
        pendingLayers.clear();

        if (!isInRejectedRollout(read)) {
            apply(read, splays);
            return;
        }
        reportRejectedRollouts(read);
        if (working != null && mode == UpdateMode.RELOAD_FROM_PARLEY) {
            // A reload would make the program read the rejected values.
            confirmWorkingLayers();
        } else {
            apply(read.stable(), splays);
        }
    }

    private void apply(ProgramConfig config, boolean splays) {
        Optional<String> knownFailure = rejections.reasonForConfig(config);
        if (working == null) {
            begin(Purpose.FIRST_START, config, CHECK, INSTALL, START, VERIFY);
        } else if (knownFailure.isPresent()) {
            reject(config, formerLayers(), knownFailure.get());
            confirmWorkingLayers();
        } else if (config.looksLike(working) && !hasReadRejected) {
            accept(config);
        } else if (canReload(config)) {
            begin(Purpose.CHANGE, config, CHECK, INSTALL, RELOAD, VERIFY);
        } else if (splays) {
            begin(Purpose.CHANGE, config, CHECK, SPLAY, INSTALL, STOP, START, VERIFY);
        } else {
            begin(Purpose.CHANGE, config, CHECK, INSTALL, STOP, START, VERIFY);
        }
    }

    private boolean canReload(ProgramConfig config) {
        return mode != UpdateMode.RESTART && config.input().names().containsAll(loadedNames);
    }

    /** Does not wait for the roll-out to stop: it may tolerate some rejections, or the cluster may be unreachable. */
    private void restoreStable(ProgramConfig rejected) {
        reportRejectedRollouts(rejected);
        ProgramConfig stable = cached.orElse(rejected.stable());
        working = stable;
        if (rejected.looksLike(stable)) {
            keepRunning();
        } else if (mode == UpdateMode.RELOAD_FROM_PARLEY) {
            hasReadRejected = true;
            keepRunning();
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
        actions.add(new PerformStep(step, next.config()));
    }

    private void advance(Attempt current, RunStep succeeded) {
        if (succeeded == SPLAY && pending != null) {
            // Another client may have stopped the roll-out in the meantime, which spares this program two restarts.
            handlePending(false);
        } else if (!current.steps().isEmpty()) {
            perform(current);
        } else {
            complete(current);
            handlePending(true);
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
            case CACHED_START, REVERT -> {
                working = config;
                confirmWorkingLayers();
            }
            case TRIAL -> {}
        }
        failedProbes = 0;
        onTrial().forEach(rollout -> actions.add(new ConfirmRollout(rollout)));
    }

    private void probeFailed(String reason) {
        if (++failedProbes >= FAILED_PROBES_MAX) {
            failTrial("no longer ready; " + reason);
        }
        handlePending(true);
    }

    /** The program has failed with the working configuration. Outside a roll-out, no value is blamed for that. */
    private void failTrial(String reason) {
        Set<Long> suspects = onTrial();
        if (working != null && working.isCanary() && !suspects.isEmpty()) {
            rejectRollouts(suspects, reason);
            reject(working, working.stable().layers(), reason);
        }
    }

    private Set<Long> onTrial() {
        Set<Long> rollouts = new TreeSet<>(openRollouts);
        rollouts.retainAll(working == null ? Set.of() : working.rollouts());
        return rollouts;
    }

    private void postpone(Attempt current, String reason) {
        ProgramConfig config = current.config();
        boolean canRetry = current.purpose() == Purpose.CHANGE;
        if (blocked == null || !canRetry) {
            log(config + " cannot be applied" + (canRetry ? " yet: " : ": ") + reason);
            if (openRollouts.isEmpty()) {
                // The report shows why this instance is behind. During a roll-out, it would count against the value.
                reportLayers(config, formerLayers(), reason);
            }
        }
        if (canRetry) {
            blocked = pending == null ? handled : null;
            keepRunning();
        } else {
            actions.add(new ExitRun(ExitCode.FAILED));
        }
    }

    private void programEnded(Attempt current, RunStep step, ProgramEnded ended) {
        boolean isFirstStart = working == null;
        if (step == CHECK || step == SPLAY || step == PROBE) {
            // The program has ended with the working configuration. It may be a job, so it is not started again.
            if (ended.exitCode() != ExitCode.OK) {
                failTrial(ended.reason());
            }
            actions.add(new ExitRun(ended.exitCode()));
        } else if (isFirstStart && ended.exitCode() == ExitCode.OK) {
            // A short job that has done its work.
            complete(current);
            actions.add(new ExitRun(ExitCode.OK));
        } else {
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
            if (working != null) {
                Set<Long> added = new TreeSet<>(config.rollouts());
                added.removeAll(working.rollouts());
                rejectRollouts(added, reason);
            }
            blocked = null;
            reject(config, formerLayers(), reason);
            recover(step, programExit.isEmpty() && step != START, exit);
        }
    }

    /** Without a cache, a failed first start is never followed by a second one, so that no job runs twice. */
    private void failCanaryStart(ProgramConfig config, String reason, ExitRun exit) {
        rejectRollouts(config.rollouts(), reason);
        reject(config, config.stable().layers(), reason);
        if (cached.isPresent()) {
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
        if (former().isEmpty()) {
            actions.add(exit);
        } else if (working == null) {
            log("starting from the cache, with " + cached.orElseThrow());
            begin(Purpose.CACHED_START, cached.orElseThrow(), STOP, CHECK, INSTALL, START, VERIFY);
        } else if (failedStep == CHECK) {
            keepRunning();
        } else if (mode != UpdateMode.RELOAD_FROM_PARLEY) {
            log("reverting to " + working);
            if (isProgramRunning && canReload(working)) {
                begin(Purpose.REVERT, working, INSTALL, RELOAD, VERIFY);
            } else {
                begin(Purpose.REVERT, working, INSTALL, STOP, START, VERIFY);
            }
        } else if (isProgramRunning) {
            hasReadRejected = true;
            keepRunning();
        } else {
            // A restarted program would only read the rejected configuration again.
            actions.add(exit);
        }
    }

    private void keepRunning() {
        confirmWorkingLayers();
        handlePending(true);
    }

    private Optional<ProgramConfig> former() {
        return working == null ? cached : Optional.of(working);
    }

    private Map<String, String> formerLayers() {
        return former().map(ProgramConfig::layers).orElse(Map.of());
    }

    private void accept(ProgramConfig config) {
        working = config;
        blocked = null;
        hasReadRejected = mode == UpdateMode.RELOAD_FROM_PARLEY && isInRejectedRollout(requireNonNull(handled));
        rejections.forgetConfig(config);
        ProgramConfig stable = config.stable();
        if (rejections.reasonForConfig(stable).isEmpty()
                && stable.input().problem().isEmpty()) {
            cached = Optional.of(stable);
            // Saved first, so that a client that has reported a stable value also has it after an outage.
            actions.add(new SaveConfig(stable));
        }
        confirmWorkingLayers();
    }

    /** @param goodLayers layers with the same entries as these are not blamed */
    private void reject(ProgramConfig config, Map<String, String> goodLayers, String reason) {
        log("rejected " + config + ": " + reason);
        rejections.addConfig(config, reason);
        reportLayers(config, goodLayers, reason);
    }

    private void rejectRollouts(Set<Long> rollouts, String reason) {
        for (long rollout : rollouts) {
            openRollouts.remove(rollout);
            rejections.addRollout(rollout, reason);
            actions.add(new RejectRollout(rollout, reason));
        }
    }

    private boolean isInRejectedRollout(ProgramConfig config) {
        return rejections.reasonForRollouts(config).isPresent();
    }

    /** Reports a rejection that was decided elsewhere: by the cluster, before a restart, or for an earlier read. */
    private void reportRejectedRollouts(ProgramConfig config) {
        if (rejections.reasonForConfig(config).isEmpty()) {
            String reason = rejections.reasonForRollouts(config).orElseThrow();
            log(config + " contains values from a roll-out that this instance has rejected: " + reason);
            // The layers do not tell which roll-out changed them, so a report could otherwise stop an innocent one.
            if (rejections.hasAllRollouts(config)) {
                reportLayers(config, config.stable().layers(), reason);
            }
        }
    }

    private void reportLayers(ProgramConfig config, Map<String, String> goodLayers, String reason) {
        for (String prefix : config.layersChangedSince(goodLayers)) {
            unconfirmedLayers.add(prefix);
            actions.add(new ReportLayer(prefix, config.revision(), Optional.of(reason)));
        }
    }

    /** Reports as applied each unconfirmed layer whose entries the program runs. */
    private void confirmWorkingLayers() {
        if (handled == null) {
            return;
        }
        Set<String> rejected = handled.layersChangedSince(formerLayers());
        for (String prefix : unconfirmedLayers) {
            if (!rejected.contains(prefix)) {
                actions.add(new ReportLayer(prefix, handled.revision(), Optional.empty()));
            }
        }
        unconfirmedLayers.retainAll(rejected);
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
