package dev.parley.coordination.hook;

import dev.parley.coordination.event.Event;
import dev.parley.coordination.event.EventLog;
import dev.parley.store.command.LeaderCommand;
import dev.parley.store.command.RecordHookResult;
import dev.parley.store.command.Submission;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.CountedLimit;
import dev.parley.store.data.Texts;
import dev.parley.store.replica.Replica;
import dev.parley.store.storage.StateStore.Position;
import dev.parley.store.storage.StateView;
import dev.parley.store.view.ClusterEvents;
import dev.parley.store.view.ClusterEvents.ClusterEvent;
import dev.parley.store.view.ClusterEvents.Field;
import dev.parley.store.view.Hooks;
import dev.parley.store.view.Hooks.Hook;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells hooks of events: of those of the cluster the node that leads does, and has it agreed what was taken, so that the next
 * leader goes on from there; of its own events each node does. At least once: an event is told again until somebody takes it,
 * as long as it is listed or in the hook's backlog. An event that is dropped from both counts as missed. Each attempt has a thread of
 * its own.
 */
public final class HookDelivery implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(HookDelivery.class);
    private static final Duration LOOK_EVERY = Duration.ofMillis(200);
    private static final Duration LOOK_EVERY_WITHOUT_HOOKS = Duration.ofMillis(500);
    private static final Duration TOLD_WITHIN = Duration.ofSeconds(10);
    private static final Duration STOPS_WITHIN = Duration.ofSeconds(2);
    private static final int ERROR_CHARS_MAX = 600;

    /** Writes an event in a hook's format. */
    @FunctionalInterface
    public interface Bodies {
        Bytes of(StateView view, Hook hook, Event event);
    }

    /** @param nanos monotonic */
    public record Parts(Replica replica, EventLog events, HookCaller caller, Bodies bodies, LongSupplier nanos) {}

    private record Attempt(Deliveries.Call call, CallResult result) {}

    private final Parts parts;
    private final Deliveries deliveries = new Deliveries();
    private final BlockingQueue<Attempt> done = new ArrayBlockingQueue<>(2 * CountedLimit.HOOKS.ceiling());
    private final CountDownLatch ended = new CountDownLatch(1);
    private volatile boolean closed;
    private volatile Optional<Thread> runs = Optional.empty();
    private long nodePosition;
    private long epoch;

    /** Of the newest state that was seen to have no hook, so that it is not searched again. */
    private Optional<Position> withoutHooks = Optional.empty();

    private HookDelivery(Parts parts) {
        this.parts = parts;
    }

    /** @param loops runs what goes on until {@link #close}, and again when it crashed */
    public static HookDelivery start(Parts parts, Executor loops) {
        HookDelivery delivery = new HookDelivery(parts);
        loops.execute(delivery::run);
        return delivery;
    }

    private void run() {
        runs = Optional.of(Thread.currentThread());
        try {
            while (!closed) {
                look();
                Duration next = withoutHooks.isPresent() ? LOOK_EVERY_WITHOUT_HOOKS : LOOK_EVERY;
                Optional.ofNullable(done.poll(next.toMillis(), TimeUnit.MILLISECONDS))
                        .ifPresent(this::finish);
            }
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
        runs = Optional.empty();
        ended.countDown();
    }

    private void look() {
        long newest = parts.events().newest();
        Optional<StateView> view = parts.replica().view();
        if (view.isEmpty()) {
            return;
        }
        try (StateView state = view.get()) {
            List<EventLog.Positioned> unlisted = parts.events().takeUnlisted();
            if (withoutHooks.equals(Optional.of(state.position()))) {
                nodePosition = newest;
                return;
            }
            long revision = state.position().revision();
            List<Hook> hooks = Hooks.all(state, revision).stream()
                    .filter(hook -> Hooks.silence(state, hook.id(), revision).isEmpty())
                    .toList();
            withoutHooks = hooks.isEmpty() ? Optional.of(state.position()) : Optional.empty();
            long before = nodePosition;
            deliveries.hooks(Event.Scope.NODE, hooks, hook -> before, now());
            keep(unlisted);
            keepOffice();
            deliveries.hooks(
                    Event.Scope.CLUSTER,
                    epoch == 0 ? List.of() : hooks,
                    hook -> Hooks.notified(state, hook.id()),
                    now());
            deliveries.idle(Event.Scope.CLUSTER).forEach(line -> nextOfCluster(state, line));
            deliveries.idle(Event.Scope.NODE).forEach(this::nextOfNode);
            nodePosition = newest;
            sendWhatIsDue(state);
        }
    }

    /** Another epoch goes on from what is agreed. */
    private void keepOffice() {
        var status = parts.replica().status();
        long now = status.ready() && status.leader() ? status.epoch() : 0;
        if (now != epoch) {
            epoch = now;
            deliveries.hooks(Event.Scope.CLUSTER, List.of(), hook -> 0, now());
        }
    }

    private void nextOfCluster(StateView state, RetryQueue line) {
        if (ClusterEvents.next(state) - 1 <= line.position()) {
            return;
        }
        Optional<ClusterEvent> next = Hooks.nextEvent(state, line.hook(), line.position());
        line.passed(next.map(ClusterEvent::sequence).orElseGet(() -> ClusterEvents.next(state)) - 1);
        next.ifPresent(event -> line.offer(Event.of(event), event.sequence()));
    }

    private void keep(List<EventLog.Positioned> unlisted) {
        for (RetryQueue line : deliveries.all(Event.Scope.NODE)) {
            unlisted.stream()
                    .filter(own -> wants(line, own.event()))
                    .forEach(own -> line.unlisted(new RetryQueue.Waiting(own.event(), own.position())));
        }
    }

    private void nextOfNode(RetryQueue line) {
        long newest = parts.events().newest();
        if (line.offerFromBacklog() || newest <= line.position()) {
            return;
        }
        Optional<EventLog.Positioned> next = parts.events().nextOwn(line.position(), event -> wants(line, event));
        line.passed(next.map(own -> own.position() - 1).orElse(newest));
        next.ifPresent(own -> line.offer(own.event(), own.position()));
    }

    /** What is about hooks is not told by hooks: one that fails would be told of that for ever. */
    private static boolean wants(RetryQueue line, Event own) {
        return !own.category().equals(Event.HOOKS) && line.hook().wants(own.name());
    }

    private void sendWhatIsDue(StateView state) {
        Deliveries.Step step = deliveries.next(now());
        tell(step.changes());
        step.held().forEach(held -> recordResult(held.line(), held.hook(), held.event(), held.reason()));
        for (Deliveries.Call call : step.send()) {
            Bytes body = parts.bodies().of(state, call.hook(), call.waiting().event());
            Thread.ofVirtual().name("hook").start(() -> handOver(new Attempt(call, send(call, body))));
        }
    }

    private void handOver(Attempt attempt) {
        try {
            done.put(attempt);
        } catch (InterruptedException nobodyDoesThat) {
            Thread.currentThread().interrupt();
        }
    }

    private CallResult send(Deliveries.Call call, Bytes body) {
        try {
            return parts.caller().call(call.hook(), call.waiting().event(), body);
        } catch (RuntimeException failure) {
            LOG.atWarn()
                    .addKeyValue("hook", call.hook().id())
                    .setCause(failure)
                    .log("could not deliver an event to a hook");
            return new CallResult.NotSent("the call failed unexpectedly; see the node's log");
        }
    }

    private void finish(Attempt attempt) {
        Deliveries.Call call = attempt.call();
        Hook hook = call.hook();
        recordResult(call.line(), hook, call.waiting().event(), attempt.result().error());
        tell(deliveries.finished(call, attempt.result(), now()));
        if (attempt.result() instanceof CallResult.Accepted
                && call.line().scope() == Event.Scope.CLUSTER
                && epoch != 0) {
            var told = new LeaderCommand.HookNotified(
                    epoch, hook.id(), hook.created(), call.waiting().position());
            parts.replica().submit(Submission.of(told), TOLD_WITHIN, result -> {});
        }
    }

    /** A lost result is not sent again, because the next attempt replaces it. */
    private void recordResult(RetryQueue line, Hook hook, Event event, String error) {
        int missed = line.missed();
        var command = new RecordHookResult(
                hook.id(),
                hook.revision(),
                event.name(),
                Texts.shortened(error, ERROR_CHARS_MAX),
                missed,
                missed == 0 ? 0 : line.countedSinceNanos());
        parts.replica().submit(Submission.of(command), TOLD_WITHIN, result -> {});
    }

    private void tell(List<Deliveries.Change> changes) {
        for (Deliveries.Change change : changes) {
            parts.events()
                    .add(
                            Event.HOOKS,
                            change.now().event(),
                            "",
                            new Field("target", change.target().toString()));
            LOG.atInfo()
                    .addKeyValue("event", change.now().event())
                    .addKeyValue("target", change.target())
                    .log("the circuit breaker for a hook's target changed state");
        }
    }

    private long now() {
        return parts.nanos().getAsLong();
    }

    /** Nobody is told any more; attempts under way end by themselves. May be called twice. */
    @Override
    public void close() {
        closed = true;
        runs.ifPresent(Thread::interrupt);
        try {
            ended.await(STOPS_WITHIN.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
