package dev.parley.coordination.hook;

import dev.parley.coordination.event.Event;
import dev.parley.store.view.Hooks.Hook;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToLongFunction;

/**
 * Decides which hooks are called next. Each hook has its own retries, and hooks affect each other in only two ways. They share the circuit
 * breaker of their host, which counts only failed connections. And they share a few slots, which pace a burst of events and give priorities
 * their meaning. A retry needs no slot, and a slow call soon loses its slot, so hooks that fail or hang cannot starve the others. A queue has
 * one call at a time, which bounds the connections.
 *
 * <p>No clock, no thread, no I/O: time comes in. Not thread-safe.
 */
final class Deliveries {
    static final int SLOTS = 8;
    static final Duration SLOT_TIME_MAX = Duration.ofMillis(200);

    /** Failing hooks come last, so that they do not take the trial call of a host from a hook that may work. */
    private static final Comparator<RetryQueue> ORDER = Comparator.comparing(RetryQueue::isFailing)
            .thenComparingInt(line -> -line.hook().priority())
            .thenComparing(line -> line.hook().id())
            .thenComparing(RetryQueue::scope);

    private record Name(String hook, long created, Event.Scope scope) {}

    /** A target's breaker is another one now. */
    record Change(HookTarget target, CircuitBreaker now) {}

    /** One attempt, with the hook as it was when the attempt began. */
    record Call(RetryQueue line, Hook hook, RetryQueue.Waiting waiting, HookTarget target) {}

    /** An event has begun to wait because its hook's host cannot be reached. */
    record Held(RetryQueue line, Hook hook, Event event, String reason) {}

    /** @param send to be sent now, in this order */
    record Step(List<Call> send, List<Held> held, List<Change> changes) {}

    private final Map<Name, RetryQueue> lines = new HashMap<>();
    private final Map<HookTarget, CircuitBreaker> breakers = new HashMap<>();
    private final Map<HookTarget, String> connectionErrors = new HashMap<>();

    /**
     * From now on these hooks are told of what is in this scope, and no others.
     *
     * @param begin where one that was not told of it before begins
     */
    void hooks(Event.Scope scope, List<Hook> hooks, ToLongFunction<Hook> begin, long nowNanos) {
        List<Name> named = hooks.stream().map(hook -> name(hook, scope)).toList();
        lines.keySet().removeIf(name -> name.scope() == scope && !named.contains(name));
        for (Hook hook : hooks) {
            lines.computeIfAbsent(
                            name(hook, scope), name -> new RetryQueue(hook, scope, begin.applyAsLong(hook), nowNanos))
                    .changed(hook, nowNanos);
        }
        List<HookTarget> targets = lines.values().stream()
                .map(RetryQueue::target)
                .flatMap(Optional::stream)
                .toList();
        breakers.keySet().retainAll(targets);
        connectionErrors.keySet().retainAll(targets);
    }

    private static Name name(Hook hook, Event.Scope scope) {
        return new Name(hook.id(), hook.created(), scope);
    }

    List<RetryQueue> all(Event.Scope scope) {
        return lines.values().stream().filter(line -> line.scope() == scope).toList();
    }

    /** Those of a scope that wait for an event. */
    List<RetryQueue> idle(Event.Scope scope) {
        return lines.values().stream()
                .filter(line -> line.scope() == scope && line.waiting().isEmpty() && !line.isUnderWay())
                .toList();
    }

    /** The calls of the step are under way until {@link #finished}. */
    Step next(long nowNanos) {
        List<Change> changes = new ArrayList<>();
        breakers.replaceAll((target, breaker) -> changed(target, breaker, breaker.at(nowNanos), changes));
        List<Call> send = new ArrayList<>();
        List<Held> held = new ArrayList<>();
        long usedSlots = lines.values().stream()
                .filter(line -> line.isStarting(nowNanos, SLOT_TIME_MAX))
                .count();
        for (RetryQueue line : lines.values().stream()
                .filter(line -> line.isDue(nowNanos) && line.target().isPresent())
                .sorted(ORDER)
                .toList()) {
            HookTarget target = line.target().orElseThrow();
            RetryQueue.Waiting waiting = line.waiting().orElseThrow();
            if (!admits(target)) {
                if (line.noteOutage()) {
                    String reason =
                            "waiting for " + target + ", which cannot be reached: " + connectionErrors.get(target);
                    held.add(new Held(line, line.hook(), waiting.event(), reason));
                }
            } else if (line.isFailing() || usedSlots < SLOTS) {
                usedSlots += line.isFailing() ? 0 : 1;
                line.sent(nowNanos);
                send.add(new Call(line, line.hook(), waiting, target));
            }
        }
        return new Step(List.copyOf(send), List.copyOf(held), List.copyOf(changes));
    }

    private boolean admits(HookTarget target) {
        CircuitBreaker breaker = breaker(target);
        return breaker instanceof CircuitBreaker.Closed || breaker.admits(underWay(target));
    }

    private CircuitBreaker breaker(HookTarget target) {
        return breakers.getOrDefault(target, CircuitBreaker.NEW);
    }

    private int underWay(HookTarget target) {
        return (int) lines.values().stream()
                .filter(line -> line.isUnderWay() && line.target().equals(Optional.of(target)))
                .count();
    }

    List<Change> finished(Call call, CallResult result, long nowNanos) {
        if (result instanceof CallResult.Accepted) {
            call.line().taken(call.waiting());
        } else if (call.hook().equals(call.line().hook())) {
            retryLater(call, result, nowNanos);
        } else {
            call.line().abandoned();
        }
        HookTarget target = call.target();
        return switch (result) {
            case CallResult.NotSent notSent -> List.of();
            case CallResult.Unreachable(String error) -> {
                connectionErrors.put(target, error);
                yield become(target, breaker(target).failed(nowNanos));
            }
            case CallResult.Accepted accepted -> reached(target);
            case CallResult.Refused refused -> reached(target);
            case CallResult.Unanswered unanswered -> reached(target);
        };
    }

    private List<Change> reached(HookTarget target) {
        return become(target, breaker(target).succeeded());
    }

    private void retryLater(Call call, CallResult result, long nowNanos) {
        call.line().failed(nowNanos);
        if (result instanceof CallResult.Unreachable) {
            call.line().noteOutage();
        } else if (result instanceof CallResult.Refused refused) {
            // The receiver's request covers both queues of the hook.
            lines.values().stream()
                    .filter(line -> line.hook().equals(call.hook()))
                    .forEach(line ->
                            line.postpone(nowNanos + refused.retryAfter().toNanos()));
        }
    }

    private List<Change> become(HookTarget target, CircuitBreaker next) {
        List<Change> changes = new ArrayList<>();
        breakers.put(target, changed(target, breaker(target), next, changes));
        return changes;
    }

    private static CircuitBreaker changed(
            HookTarget target, CircuitBreaker before, CircuitBreaker next, List<Change> changes) {
        if (!before.event().equals(next.event())) {
            changes.add(new Change(target, next));
        }
        return next;
    }
}
