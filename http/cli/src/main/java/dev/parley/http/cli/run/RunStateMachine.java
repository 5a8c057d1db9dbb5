package dev.parley.http.cli.run;

import static dev.parley.http.cli.run.RunStep.CHECK;
import static dev.parley.http.cli.run.RunStep.INSTALL;
import static dev.parley.http.cli.run.RunStep.RELOAD;
import static dev.parley.http.cli.run.RunStep.SPLAY;
import static dev.parley.http.cli.run.RunStep.START;
import static dev.parley.http.cli.run.RunStep.STOP;
import static dev.parley.http.cli.run.RunStep.VERIFY;
import static java.util.Objects.requireNonNull;

import dev.parley.http.cli.console.ExitCode;
import dev.parley.http.cli.run.RunAction.ExitRun;
import dev.parley.http.cli.run.RunAction.LogLine;
import dev.parley.http.cli.run.RunAction.PerformStep;
import dev.parley.http.cli.run.RunAction.ReportLayer;
import dev.parley.http.cli.run.RunAction.SaveConfig;
import dev.parley.http.cli.run.StepResult.ProgramEnded;
import dev.parley.http.cli.run.StepResult.StepFailed;
import dev.parley.http.cli.run.StepResult.StepSucceeded;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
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
 * <p>Reports are per layer, because a rejection stops every roll-out below its prefix. A layer is rejected only if it differs from the
 * working configuration, and is reported as applied only while the program runs its entries.
 */
final class RunStateMachine {
    static final int FAILURES_REMEMBERED = 100;

    private enum Purpose {
        /** The first start, with the first read. */
        FIRST_START,
        /** The first start, with the cached configuration. */
        CACHED_START,
        CHANGE,
        REVERT
    }

    /** @param steps those that have not succeeded yet; the first one is under way */
    private record Attempt(Purpose purpose, ProgramConfig config, Deque<RunStep> steps) {}

    private final UpdateMode mode;
    private final boolean followsChanges;
    private final Optional<ProgramConfig> cached;
    private final List<RunAction> actions = new ArrayList<>();

    /** Why inputs failed, by their digest, oldest first. */
    private final Map<String, String> failures = new LinkedHashMap<>();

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

    /** The step that was asked for last has ended. */
    List<RunAction> stepEnded(StepResult result) {
        Attempt current = requireNonNull(attempt);
        RunStep step = current.steps().removeFirst();
        attempt = null;
        switch (result) {
            case StepSucceeded succeeded -> advance(current, step);
            case StepFailed failed -> fail(current, failed.reason(), step, Optional.empty());
            case ProgramEnded ended -> programEnded(current, step, ended);
        }
        return takeActions();
    }

    /** @param splays false if the program has already waited its turn */
    private void handlePending(boolean splays) {
        ProgramConfig config = pending;
        if (config == null) {
            return;
        }
        pending = null;
        handled = config;
        unconfirmedLayers.addAll(pendingLayers);
        pendingLayers.clear();

        String knownFailure = failures.get(config.input().digest());
        if (working == null) {
            begin(Purpose.FIRST_START, config, CHECK, INSTALL, START, VERIFY);
        } else if (knownFailure != null) {
            reject(config, knownFailure);
            confirmWorkingLayers();
        } else if (config.looksLike(working) && !hasReadRejected) {
            accept(config);
        } else if (mode != UpdateMode.RESTART) {
            begin(Purpose.CHANGE, config, CHECK, INSTALL, RELOAD, VERIFY);
        } else if (splays) {
            begin(Purpose.CHANGE, config, CHECK, SPLAY, INSTALL, STOP, START, VERIFY);
        } else {
            begin(Purpose.CHANGE, config, CHECK, INSTALL, STOP, START, VERIFY);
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
        actions.add(new PerformStep(next.steps().getFirst(), next.config()));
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
        }
    }

    private void programEnded(Attempt current, RunStep step, ProgramEnded ended) {
        boolean isFirstStart = working == null;
        if (step == CHECK || step == SPLAY) {
            // The program has not seen the new configuration, which is therefore not to blame.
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
        Optional<ProgramConfig> former = former();
        if (former.filter(config::looksLike).isPresent()) {
            log("the configuration that worked before fails now: " + reason);
            actions.add(exit);
            return;
        }
        reject(config, reason);
        if (former.isEmpty()) {
            actions.add(exit);
        } else if (working == null) {
            log("starting from the cache, with " + former.get());
            begin(Purpose.CACHED_START, former.get(), STOP, CHECK, INSTALL, START, VERIFY);
        } else if (step == CHECK || step == INSTALL) {
            keepRunning();
        } else if (mode != UpdateMode.RELOAD_FROM_PARLEY) {
            log("reverting to " + working);
            if (mode == UpdateMode.RESTART || programExit.isPresent()) {
                begin(Purpose.REVERT, working, INSTALL, STOP, START, VERIFY);
            } else {
                begin(Purpose.REVERT, working, INSTALL, RELOAD, VERIFY);
            }
        } else if (programExit.isEmpty()) {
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
        hasReadRejected = false;
        // Saved first, so that a client that is reported as having applied a value also has it after an outage.
        actions.add(new SaveConfig(config));
        confirmWorkingLayers();
    }

    private void reject(ProgramConfig config, String reason) {
        log("rejected " + config + ": " + reason);
        failures.put(config.input().digest(), reason);
        if (failures.size() > FAILURES_REMEMBERED) {
            failures.remove(failures.keySet().iterator().next());
        }
        for (String prefix : config.layersChangedSince(formerLayers())) {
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
