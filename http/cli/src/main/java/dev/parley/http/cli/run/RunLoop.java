package dev.parley.http.cli.run;

import dev.parley.http.cli.run.RunAction.ConfirmRollout;
import dev.parley.http.cli.run.RunAction.ExitRun;
import dev.parley.http.cli.run.RunAction.LogLine;
import dev.parley.http.cli.run.RunAction.PerformStep;
import dev.parley.http.cli.run.RunAction.RejectRollout;
import dev.parley.http.cli.run.RunAction.ReportLayer;
import dev.parley.http.cli.run.RunAction.SaveConfig;
import dev.parley.http.cli.shared.child.ChildProcess;
import dev.parley.http.cli.shared.terminal.CommandFailure;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** Feeds events to the {@link RunStateMachine}, and carries out its actions. */
final class RunLoop implements AutoCloseable {
    /** How long the exit waits for reports, because a rejection just before the exit is what stops a roll-out. */
    private static final Duration FLUSH_TIMEOUT = Duration.ofSeconds(10);

    private final RunOptions options;
    private final ConfigNodes nodes;
    private final Consumer<String> log;
    private final Wakeups wakeups = new Wakeups();
    private final ProgramRunner runner;
    private final ConfigFeed feed;
    private final ReportSender reports;
    private final TrialSender trials;
    private final Optional<ConfigCacheFile> cache;
    private final boolean hasCachedConfig;
    private final RunStateMachine machine;
    private final Deque<RunAction> actions = new ArrayDeque<>();
    private List<String> loggedWarnings = List.of();
    private long nextTickAt = System.nanoTime();

    /** @param inherited the environment of {@code run} */
    RunLoop(RunOptions options, Map<String, String> inherited, ConfigNodes nodes, Consumer<String> log) {
        this.options = options;
        this.nodes = nodes;
        this.log = log;
        Map<String, String> environment = ProgramEnvironment.of(inherited, options);
        var parser = new ProgramConfigParser(options, environment.keySet(), ChildProcess.environmentCharset());
        runner = new ProgramRunner(options, environment, wakeups);
        trials = new TrialSender(nodes, options.client(), wakeups, log);
        feed = new ConfigFeed(nodes, options, parser::parse, trials, wakeups, log);
        reports = new ReportSender(nodes, options.clientName(), log);
        cache = options.cache().map(directory -> ConfigCacheFile.in(directory, options, log));
        Optional<ProgramConfig> cached = cache.flatMap(file -> file.load(parser::parse));
        hasCachedConfig = cached.isPresent();
        machine = new RunStateMachine(options.mode(), !options.once(), cached);
    }

    /** Any thread. */
    void signalReceived(String name) {
        runner.signalReceived(name);
        if (runner.isStopRequested()) {
            // The supervisor may kill this process before the program has finished stopping.
            trials.leave();
        }
    }

    /**
     * Runs the program until it ends for good.
     *
     * @return the exit code of {@code run}
     * @throws CommandFailure if a node refuses the first read
     */
    int run() throws InterruptedException {
        resendRejections();
        feed.start();
        reports.start();
        awaitFirstRead();
        while (true) {
            switch (actions.poll()) {
                case null -> {
                    if (runner.isOver() && !machine.needsTicks()) {
                        return runner.finish();
                    }
                    awaitEvent();
                }
                case PerformStep perform -> {
                    logWarnings(perform.config());
                    Optional<StepResult> result = runner.perform(perform.step(), perform.config());
                    if (result.isEmpty()) {
                        return runner.finish();
                    }
                    passOnNews();
                    actions.addAll(machine.stepEnded(result.get()));
                    nextTickAt = System.nanoTime() + RunStateMachine.PROBE_INTERVAL.toNanos();
                }
                case ReportLayer report -> reports.submit(report);
                case ConfirmRollout confirm -> trials.confirm(confirm.rollout());
                case RejectRollout reject -> trials.reject(reject.rollout(), reject.reason());
                case SaveConfig save -> {
                    logWarnings(save.config());
                    cache.ifPresent(file -> file.save(save.config()));
                }
                case LogLine line -> log.accept(line.text());
                case ExitRun exit -> {
                    return exit.exitCode();
                }
            }
        }
    }

    private void resendRejections() {
        cache.map(ConfigCacheFile::loadRejections).orElse(Map.of()).forEach((rollout, reason) -> {
            trials.reject(rollout, reason);
            actions.addAll(machine.trialEnded(new TrialVerdict(rollout, Optional.of(reason))));
        });
    }

    private void awaitEvent() throws InterruptedException {
        Duration timeout = machine.needsTicks() ? Duration.ofNanos(nextTickAt - System.nanoTime()) : Wakeups.FOREVER;
        boolean hasEvent = wakeups.await(() -> runner.isOver() || feed.hasNews() || trials.hasVerdicts(), timeout);
        if (hasEvent && !runner.isOver()) {
            passOnNews();
        } else {
            // During a roll-out, the probe that follows also finds out how the program has ended.
            actions.addAll(machine.tick());
        }
    }

    @SuppressWarnings("try") // a notice only has to be closed
    private void awaitFirstRead() throws InterruptedException {
        try (var notice = nodes.firstReadNotice()) {
            if (!wakeups.await(this::isStartDecided, ConfigFeed.START_TIMEOUT) && !hasCachedConfig) {
                // There is nothing else to start from, so a slow node gets the time that its request allows.
                wakeups.await(() -> isStartDecided() || feed.haveAllNodesFailed(), Wakeups.FOREVER);
            }
        }
        if (runner.isOver()) {
            return;
        }
        Optional<ProgramConfig> first = feed.take();
        Optional<CommandFailure> refusal = feed.refusal();
        if (first.isEmpty() && refusal.isPresent()) {
            throw refusal.get();
        }
        passOnVerdicts();
        actions.addAll(first.map(machine::configRead).orElseGet(() -> machine.nodesUnreachable(feed.outageCause())));
        if (options.once()) {
            feed.close();
        } else {
            feed.programStarted();
        }
    }

    private boolean isStartDecided() {
        return feed.hasNews() || feed.refusal().isPresent() || runner.isOver();
    }

    private void passOnNews() {
        // The read is taken first but passed on last, so that the machine knows every verdict that preceded it.
        Optional<ProgramConfig> read = feed.take();
        passOnVerdicts();
        read.map(machine::configRead).ifPresent(actions::addAll);
    }

    private void passOnVerdicts() {
        trials.takeVerdicts().forEach(verdict -> actions.addAll(machine.trialEnded(verdict)));
    }

    private void logWarnings(ProgramConfig config) {
        List<String> warnings = new ArrayList<>(config.input().warnings());
        warnings.addAll(UnknownNames.warnings(options, config.layers().keySet()));
        warnings.stream().filter(warning -> !loggedWarnings.contains(warning)).forEach(log);
        loggedWarnings = warnings;
    }

    @Override
    public void close() {
        feed.close();
        trials.leave();
        runner.close();
        long deadline = System.nanoTime() + FLUSH_TIMEOUT.toNanos();
        Map<Long, String> undelivered = trials.flush(deadline);
        cache.ifPresent(file -> file.saveRejections(undelivered));
        reports.flush(deadline);
    }
}
