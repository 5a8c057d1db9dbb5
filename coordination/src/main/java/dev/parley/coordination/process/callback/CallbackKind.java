package dev.parley.coordination.process.callback;

import dev.parley.coordination.process.Assignment;
import dev.parley.coordination.process.Effects;
import dev.parley.coordination.process.Kind;
import dev.parley.coordination.process.Requirements;
import dev.parley.coordination.process.RunningProcess;
import dev.parley.coordination.process.callback.Calls.Reply;
import dev.parley.coordination.process.kind.ArgumentReader;
import dev.parley.store.command.WorkerCommand;
import dev.parley.store.view.Workers.Worker;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Kind {@code callback}: a service outside of the cluster that is told to start and to stop. It answers the start with the
 * lease under which it lives; the end of the lease is its end. Arguments: {@code url}, {@code timeout_ms}.
 */
public final class CallbackKind implements Kind {
    private static final int URL_CHARS_MAX = 2_048;
    private static final long TIMEOUT_MILLIS = 5_000;
    private static final long TIMEOUT_MIN_MILLIS = 100;
    private static final long TIMEOUT_MAX_MILLIS = 60_000;
    private static final Duration LOOK_AGAIN = Duration.ofMillis(50);
    private static final Duration ORPHANS_STOP_WITHIN = Duration.ofMillis(500);

    private final Hosts hosts;
    private final Calls calls;
    private final WorkerLog log;
    private final LongSupplier nanos;

    /** @param nanos monotonic */
    public CallbackKind(Hosts hosts, Calls calls, WorkerLog log, LongSupplier nanos) {
        this.hosts = hosts;
        this.calls = calls;
        this.log = log;
        this.nanos = nanos;
    }

    private record Wanted(String url, Duration timeout, List<Fault> faults) {}

    private Wanted wanted(String json) {
        ArgumentReader arguments = new ArgumentReader(json);
        Optional<String> url = arguments.text("url", URL_CHARS_MAX);
        url.flatMap(hosts::refusal).ifPresent(rule -> arguments.fault("/url", rule));
        long timeout = arguments.number("timeout_ms", TIMEOUT_MILLIS, TIMEOUT_MIN_MILLIS, TIMEOUT_MAX_MILLIS);
        return new Wanted(url.orElse(""), Duration.ofMillis(timeout), arguments.faults());
    }

    @Override
    public String name() {
        return "callback";
    }

    @Override
    public List<String> abilities() {
        return hosts.allowed().stream().map(Requirements::hostAbility).toList();
    }

    @Override
    public boolean runsInNode() {
        return false;
    }

    @Override
    public List<Fault> faults(String argumentsJson) {
        return wanted(argumentsJson).faults();
    }

    @Override
    public RunningProcess start(Assignment assignment, Effects effects, LogSink output) {
        Wanted wanted = wanted(assignment.argumentsJson());
        if (!wanted.faults().isEmpty()) {
            throw new StartFault(wanted.faults().getFirst().field() + " "
                    + wanted.faults().getFirst().rule());
        }
        stopOrphans(assignment.name());
        long token = log.begin(assignment, wanted.url());
        if (token != assignment.token()) {
            output.line("parley", "starting the service with the new token " + token);
        }
        String stop = Message.stop(assignment.name(), token, assignment.node());
        Reply reply = calls.post(wanted.url(), Message.start(assignment, token), wanted.timeout());
        try {
            var worker = new WorkerCommand.RecordWorkerLease(assignment.name(), token, wanted.url(), lease(reply));
            CompletableFuture<Boolean> recorded = log.write(worker);
            awaitLease(worker.lease(), wanted.timeout());
            var service = new CalledService(wanted.url(), wanted.timeout(), stop, calls, nanos, output);
            service.watch(log, worker, recorded);
            return service;
        } catch (StartFault failure) {
            if (Message.refusesStart(reply)) {
                // If this write is lost, the service merely gets needless stop requests.
                var unused = log.write(new WorkerCommand.ForgetWorker(assignment.name(), token));
            }
            takeBack(wanted, stop);
            throw failure;
        }
    }

    /** A responsive service sees the stop before the next start. One that hangs delays the failover only briefly. */
    private void stopOrphans(String name) {
        CompletableFuture<?>[] stops = log.orphans(name).stream()
                .map(worker -> CompletableFuture.supplyAsync(() -> askToStop(worker), Thread::startVirtualThread))
                .toArray(CompletableFuture[]::new);
        CompletableFuture.allOf(stops)
                .completeOnTimeout(null, ORPHANS_STOP_WITHIN.toMillis(), TimeUnit.MILLISECONDS)
                .join();
    }

    /** Sends one stop request, if this node may call the worker's host. Returns whether the service confirmed it. */
    boolean askToStop(Worker worker) {
        String stop = Message.stop(worker.name(), worker.token(), worker.node());
        return hosts.refusal(worker.url()).isEmpty()
                && Message.confirmsStop(calls.post(worker.url(), stop, Duration.ofMillis(TIMEOUT_MILLIS)));
    }

    private static long lease(Reply reply) {
        return switch (reply) {
            case Reply.Nothing nothing -> throw new StartFault("the service did not respond: " + nothing.why());
            case Reply.Answered answer -> Message.lease(answer);
        };
    }

    /** It may have started all the same. Done before the next start, so that the two cannot change places. */
    private void takeBack(Wanted wanted, String request) {
        Runnable stop = () -> calls.post(wanted.url(), request, wanted.timeout());
        if (Thread.currentThread().isInterrupted()) {
            Thread.ofVirtual().start(stop); // there is no next start here
        } else {
            stop.run();
        }
    }

    /** This node may not have heard yet of a lease that another has just granted. */
    private void awaitLease(long lease, Duration atMost) {
        long until = nanos.getAsLong() + atMost.toNanos();
        while (!log.isLeaseLive(lease)) {
            if (nanos.getAsLong() - until >= 0 || !Pauses.pause(LOOK_AGAIN)) {
                throw new StartFault("lease " + lease + " does not exist");
            }
        }
    }
}
