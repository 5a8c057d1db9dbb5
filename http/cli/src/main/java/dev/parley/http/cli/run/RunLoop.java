package dev.parley.http.cli.run;

import dev.parley.client.failover.Failover;
import dev.parley.client.instance.InstanceSession;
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
import dev.parley.http.cli.run.StepResult.StillWaiting;
import dev.parley.http.cli.shared.child.ChildProcess;
import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.http.cli.shared.terminal.ExitCode;
import dev.parley.http.node.config.Units;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/** Feeds events to the {@link RunStateMachine}, and carries out its actions. */
final class RunLoop implements AutoCloseable {
    /** How long the exit waits for reports, because a rejection just before the exit is what stops a roll-out. */
    private static final Duration FLUSH_TIMEOUT = Duration.ofSeconds(10);

    private final RunOptions options;
    private final ConfigNodes nodes;
    private final Consumer<String> log;
    private final Wakeups wakeups = new Wakeups();
    private final ProgramRunner runner;
    private final Optional<RestartLimiter> limiter;
    private final ConfigFeed feed;
    private final InstanceSession<ProgramConfig> session;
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
        var cleanup = new SecretFileCleanup();
        runner = new ProgramRunner(options, environment, wakeups, cleanup, log);
        limiter = options.maxRestarting().map(limit -> new RestartLimiter(options, limit, nodes, wakeups, log));
        feed = new ConfigFeed(nodes, options, parser::parse, cleanup, log);
        cache = options.cache().map(directory -> ConfigCacheFile.in(directory, options, log));
        Optional<ProgramConfig> cached = cache.flatMap(file -> file.load(parser::parse));
        hasCachedConfig = cached.isPresent();
        machine = new RunStateMachine(options.mode(), !options.once(), limiter.isPresent(), cached);
        JsonNode rejections =
                rejectionsFile().map(ConfigCacheFile::loadRejections).orElse(MissingNode.getInstance());
        var setup = new InstanceSession.Setup(
                options.client(),
                Failover.longPoll(nodes.count()),
                cached.map(ProgramConfig::layers).orElse(Map.of()),
                rejections);
        session = new InstanceSession<>(feed, setup, wakeups::wake);
    }

    /** A one-off command leaves the rejections to the service whose cache it shares. */
    private Optional<ConfigCacheFile> rejectionsFile() {
        return cache.filter(file -> !options.isOneOff());
    }

    /** Any thread. */
    void signalReceived(String name) {
        runner.signalReceived(name);
        if (runner.isStopRequested()) {
            // The supervisor may kill this process before the program has finished stopping.
            session.leaveOrderly();
            limiter.ifPresent(RestartLimiter::cancel);
        }
    }

    /**
     * Runs the program until it ends for good.
     *
     * @return the exit code of {@code run}
     * @throws CommandFailure if a node refuses the first read
     */
    int run() throws InterruptedException {
        session.start("config", !options.isOneOff());
        awaitFirstRead();
        limiter.ifPresent(RestartLimiter::checkAccess);
        int exitCode = carryOutActions();
        if (exitCode == ExitCode.OK) {
            session.leaveOrderly();
        } else if (!runner.isStopRequested() && !session.hasOffer()) {
            limiter.ifPresent(RestartLimiter::programFailed);
        }
        return exitCode;
    }

    private int carryOutActions() throws InterruptedException {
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
                    Optional<StepResult> result =
                            runner.perform(perform.step(), perform.config(), () -> awaitTurn(perform.config()));
                    if (result.isEmpty()) {
                        return runner.finish();
                    }
                    passOnNews();
                    actions.addAll(machine.stepEnded(result.get()));
                    nextTickAt = System.nanoTime() + RunStateMachine.PROBE_INTERVAL.toNanos();
                }
                case ReportApplied applied -> applied.config().version().ifPresent(session::accepted);
                case ReportRejected rejected ->
                    rejected.config().version().ifPresent(version -> session.rejected(version, rejected.reason()));
                case ReportCheck check ->
                    check.config().version().ifPresent(version -> session.checked(version, check.passed()));
                case BeginTurn begin -> limiter.orElseThrow().beginTurn(begin.config());
                case EndTurn end -> limiter.orElseThrow().endTurn(end.hasRestarted());
                case StopFollowing stop -> session.leaveOrderly();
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

    private StepResult awaitTurn(ProgramConfig config) throws InterruptedException {
        return limiter.orElseThrow().awaitTurn(config, runner.startup(), () -> runner.isOver() || session.hasOffer())
                ? StepResult.SUCCEEDED
                : new StillWaiting();
    }

    private void awaitEvent() throws InterruptedException {
        Duration timeout = machine.needsTicks() ? Duration.ofNanos(nextTickAt - System.nanoTime()) : Wakeups.FOREVER;
        wakeups.await(
                () -> runner.isOver() || session.hasOffer() || (machine.isOnTrial() && session.needsCheck()), timeout);
        if (session.hasOffer() && !runner.isOver()) {
            passOnNews();
        } else {
            // During a roll-out, the probe that follows also finds out how the program has ended.
            actions.addAll(machine.tick());
        }
    }

    @SuppressWarnings("try") // a notice only has to be closed
    private void awaitFirstRead() throws InterruptedException {
        try (var notice = nodes.firstReadNotice()) {
            if (hasCachedConfig) {
                wakeups.await(this::isStartDecided, ConfigFeed.START_TIMEOUT);
            } else {
                awaitCluster();
            }
        }
        if (runner.isOver()) {
            return;
        }
        Optional<RuntimeException> failure = session.failure();
        if (session.hasOffer()) {
            passOnNews();
        } else if (failure.filter(ConfigFeed::isRefusal).isPresent()) {
            throw failure.get();
        } else {
            actions.addAll(machine.nodesUnreachable(failure.map(RuntimeException::getMessage)
                    .orElse("no node responded within " + ConfigFeed.START_TIMEOUT.toSeconds() + " s")));
        }
        feed.programStarted();
    }

    /** There is nothing else to start from, so a slow node gets the time that its request allows, even beyond {@code --wait}. */
    private void awaitCluster() throws InterruptedException {
        long deadline = System.nanoTime() + options.clusterWait().toNanos();
        wakeups.await(() -> isStartDecided() || session.failure().isPresent(), Wakeups.FOREVER);
        if (!isStartDecided() && options.clusterWait().compareTo(ConfigFeed.START_TIMEOUT) > 0) {
            session.failure()
                    .ifPresent(failure -> log.accept("waiting up to " + Units.format(options.clusterWait())
                            + " for the cluster: " + failure.getMessage()));
        }
        wakeups.await(this::isStartDecided, Duration.ofNanos(deadline - System.nanoTime()));
    }

    private boolean isStartDecided() {
        return session.hasOffer()
                || session.failure().filter(ConfigFeed::isRefusal).isPresent()
                || runner.isOver();
    }

    private void passOnNews() {
        session.take().ifPresent(offer -> {
            limiter.ifPresent(it -> it.configRead(offer.config()));
            actions.addAll(machine.configRead(offer.config().offeredAs(offer.version())));
        });
    }

    private void logWarnings(ProgramConfig config) {
        List<String> warnings = new ArrayList<>(config.input().warnings());
        warnings.addAll(UnknownNames.warnings(options, config.layers().keySet()));
        warnings.stream().filter(warning -> !loggedWarnings.contains(warning)).forEach(log);
        loggedWarnings = warnings;
    }

    @Override
    public void close() {
        session.leave();
        runner.close();
        if (!session.close(FLUSH_TIMEOUT)) {
            log.accept("no node confirmed this instance's last status report");
        }
        // After the last report, so that a rejection stops its roll-out before the next instance gets the turn.
        limiter.ifPresent(RestartLimiter::close);
        rejectionsFile().ifPresent(file -> file.saveRejections(session.undelivered()));
    }
}
