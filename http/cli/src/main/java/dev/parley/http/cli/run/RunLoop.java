package dev.parley.http.cli.run;

import dev.parley.http.cli.console.CommandFailure;
import dev.parley.http.cli.run.RunAction.ExitRun;
import dev.parley.http.cli.run.RunAction.LogLine;
import dev.parley.http.cli.run.RunAction.PerformStep;
import dev.parley.http.cli.run.RunAction.ReportLayer;
import dev.parley.http.cli.run.RunAction.SaveConfig;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** Feeds events to the {@link RunStateMachine}, and carries out its actions. */
final class RunLoop implements AutoCloseable {
    private final RunOptions options;
    private final ConfigNodes nodes;
    private final Consumer<String> log;
    private final Wakeups wakeups = new Wakeups();
    private final ProgramRunner runner;
    private final ConfigFeed feed;
    private final ReportSender reports;
    private final Optional<ConfigCacheFile> cache;
    private final boolean hasCachedConfig;
    private final RunStateMachine machine;
    private final Deque<RunAction> actions = new ArrayDeque<>();
    private List<String> loggedWarnings = List.of();

    /** @param inherited the environment of {@code run} */
    RunLoop(RunOptions options, Map<String, String> inherited, ConfigNodes nodes, Consumer<String> log) {
        this.options = options;
        this.nodes = nodes;
        this.log = log;
        Map<String, String> environment = ProgramEnvironment.of(inherited, options);
        var parser = new ProgramConfigParser(options, environment.keySet(), ChildProcess.environmentCharset());
        runner = new ProgramRunner(options, environment, wakeups);
        feed = new ConfigFeed(nodes, options, parser::parse, wakeups, log);
        reports = new ReportSender(nodes, options.clientName(), log);
        cache = options.cache().map(directory -> ConfigCacheFile.in(directory, options, log));
        Optional<ProgramConfig> cached = cache.flatMap(file -> file.load(parser::parse));
        hasCachedConfig = cached.isPresent();
        machine = new RunStateMachine(options.mode(), !options.once(), cached);
    }

    /** Any thread. */
    void signalReceived(String name) {
        runner.signalReceived(name);
    }

    /**
     * Runs the program until it ends for good.
     *
     * @return the exit code of {@code run}
     * @throws CommandFailure if a node refuses the first read
     */
    int run() throws InterruptedException {
        feed.start();
        reports.start();
        awaitFirstRead();
        while (true) {
            switch (actions.poll()) {
                case null -> {
                    wakeups.await(() -> runner.isOver() || feed.hasNews(), Wakeups.FOREVER);
                    if (runner.isOver()) {
                        return runner.finish();
                    }
                    passOnNews();
                }
                case PerformStep perform -> {
                    logWarnings(perform.config());
                    Optional<StepResult> result = runner.perform(perform.step(), perform.config());
                    if (result.isEmpty()) {
                        return runner.finish();
                    }
                    passOnNews();
                    actions.addAll(machine.stepEnded(result.get()));
                }
                case ReportLayer report -> reports.submit(report);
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
        feed.take().map(machine::configRead).ifPresent(actions::addAll);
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
        runner.close();
        reports.close();
    }
}
