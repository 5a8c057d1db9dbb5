package dev.parley.coordination.hook;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.coordination.event.Event;
import dev.parley.coordination.event.Event.Scope;
import dev.parley.store.command.HookOptions;
import dev.parley.store.command.HookScope;
import dev.parley.store.view.Hooks.Hook;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

final class DeliveriesTest {
    private static final long SECOND = Duration.ofSeconds(1).toNanos();

    private final Deliveries deliveries = new Deliveries();
    private long now;

    private static Hook hook(String id, String host, int priority) {
        return new Hook(id, "*", "http://" + host + "/", priority, HookScope.UNLIMITED, HookOptions.DEFAULT, 1, 1);
    }

    private static Event event(int number) {
        return new Event(
                "n-" + number, Scope.NODE, "system", "e", "n1", 0, number, OptionalLong.empty(), "", List.of());
    }

    private void hooks(Hook... hooks) {
        deliveries.hooks(Scope.NODE, List.of(hooks), hook -> 0, now);
    }

    /** Everybody who waits for an event gets this one. */
    private void offer(int number) {
        deliveries.idle(Scope.NODE).forEach(line -> line.offer(event(number), number));
    }

    private List<String> ids(List<RetryQueue> lines) {
        return lines.stream().map(line -> line.hook().id()).toList();
    }

    private List<RetryQueue> send() {
        return deliveries.next(now).send().stream().map(Deliveries.Call::line).toList();
    }

    private List<Deliveries.Change> finish(RetryQueue line, CallResult result) {
        var call = new Deliveries.Call(
                line, line.hook(), line.waiting().orElseThrow(), line.target().orElseThrow());
        return deliveries.finished(call, result, now);
    }

    private List<Deliveries.Change> fail(RetryQueue line) {
        return finish(line, new CallResult.Unreachable("refused"));
    }

    private List<Deliveries.Change> take(RetryQueue line) {
        return finish(line, new CallResult.Accepted(200));
    }

    @Test
    void aFullBacklogDropsAndCountsItsOldestEvents() {
        hooks(hook("a", "chat", 0));
        RetryQueue line = deliveries.all(Scope.NODE).getFirst();
        IntStream.rangeClosed(1, RetryQueue.BACKLOG_MAX + 2)
                .forEach(i -> line.unlisted(new RetryQueue.Waiting(event(i), i)));

        assertTrue(line.offerFromBacklog());
        assertEquals(3, line.waiting().orElseThrow().position());
        assertEquals(2, line.missed());
    }

    @Test
    void retryAfterHoldsBothQueuesOfItsHookAndNoOtherHook() {
        hooks(hook("a", "chat", 0));
        offer(1);
        finish(send().getFirst(), new CallResult.Refused(429, "HTTP 429", "", Duration.ofSeconds(1)));
        deliveries.hooks(Scope.CLUSTER, List.of(hook("a", "chat", 0), hook("b", "chat", 0)), hook -> 0, now);
        now += SECOND;
        finish(send().getFirst(), new CallResult.Refused(429, "HTTP 429", "", Duration.ofSeconds(90)));
        deliveries.idle(Scope.CLUSTER).forEach(line -> line.offer(event(2), 2));

        now += 89 * SECOND;
        assertEquals(List.of("b"), ids(send()));
        now += SECOND;
        assertEquals(List.of("a", "a"), ids(send()));
    }

    @Test
    void aLateRefusalOfTheFormerUrlDoesNotDelayTheNewOne() {
        hooks(hook("a", "old", 0));
        offer(1);
        Deliveries.Call call = deliveries.next(now).send().getFirst();
        hooks(hook("a", "new", 0));
        deliveries.finished(call, new CallResult.Refused(429, "HTTP 429", "", Duration.ofHours(1)), now);

        assertEquals(List.of("a"), ids(send()));
    }

    @Test
    @DisplayName("higher priorities first, and of one hook one event at a time")
    void higherPrioritiesComeFirstAndEachHookHasOneEventUnderWay() {
        hooks(hook("low", "a", 1), hook("high", "b", 9), hook("b-mid", "c", 5), hook("a-mid", "d", 5));
        offer(1);
        List<RetryQueue> sent = send();
        assertEquals(List.of("high", "a-mid", "b-mid", "low"), ids(sent));
        assertEquals(List.of(), send());
        take(sent.getFirst());
        offer(2);
        assertEquals(List.of("high"), ids(send()));
    }

    @Test
    void whenFewMayBeUnderWayThoseOfHigherPriorityAreTheOnes() {
        hooks(IntStream.range(0, 2 * Deliveries.SLOTS)
                .mapToObj(i -> hook("h" + i, "host" + i, i))
                .toArray(Hook[]::new));
        offer(1);
        List<RetryQueue> sent = send();
        assertEquals(Deliveries.SLOTS, sent.size());
        assertTrue(sent.stream().allMatch(line -> line.hook().priority() >= Deliveries.SLOTS), sent::toString);
        take(sent.getFirst());
        assertEquals(1, send().size());
    }

    @Test
    void anEventIsToldAgainLaterAndLaterUntilItIsTakenAndOnlyThenTheNextOne() {
        hooks(hook("a", "a", 0));
        offer(1);
        RetryQueue line = send().getFirst();
        long[] waits = {1, 2};
        for (long wait : waits) {
            fail(line);
            offer(2);
            assertEquals(1, line.waiting().orElseThrow().position(), "the first one still");
            now += wait * SECOND - 1;
            assertEquals(List.of(), send());
            now += 1;
            assertEquals(List.of(line), send());
        }
        take(line);
        assertEquals(1, line.position());
        offer(2);
        assertEquals(List.of(line), send(), "without a wait: the target is well");
    }

    @Test
    void aTargetThatFailsIsLeftAloneForAllItsHooksAndOthersAreToldAllTheSame() {
        hooks(hook("x", "bad", 0));
        offer(1);
        RetryQueue x = send().getFirst();
        List<Deliveries.Change> changes = List.of();
        for (int i = 0; i < CircuitBreaker.FAILURES_MAX; i++) {
            assertEquals(List.of(), changes);
            changes = fail(x);
        }
        assertEquals(List.of("breaker_opened bad:80"), told(changes));
        hooks(hook("x", "bad", 0), hook("y", "bad", 0), hook("y2", "bad", 0), hook("z2", "good", 0));
        offer(1);
        Deliveries.Step step = deliveries.next(now);
        assertEquals(
                List.of("z2"),
                step.send().stream().map(call -> call.hook().id()).toList());
        assertEquals(
                List.of("y", "y2"),
                step.held().stream().map(held -> held.hook().id()).toList());
        assertEquals(
                "waiting for bad:80, which cannot be reached: refused",
                step.held().getFirst().reason());
        assertEquals(List.of(), deliveries.next(now).held(), "once is enough");
        now += CircuitBreaker.OPEN_FIRST.toNanos();
        assertEquals(
                List.of("breaker_half_opened bad:80"), told(deliveries.next(now).changes()));
    }

    private static List<String> told(List<Deliveries.Change> changes) {
        return changes.stream()
                .map(change -> change.now().event() + " " + change.target())
                .toList();
    }

    @Test
    void aBreakerThatIsHalfOpenLetsOneThroughAndClosesOnAnyResponse() {
        hooks(hook("x", "bad", 1));
        offer(1);
        RetryQueue x = send().getFirst();
        for (int i = 0; i < CircuitBreaker.FAILURES_MAX; i++) {
            fail(x);
        }
        hooks(hook("x", "bad", 1), hook("y", "bad", 0));
        offer(1);
        assertEquals(List.of(), send());
        now += RetryQueue.AGAIN_LAST.toNanos();
        List<RetryQueue> trial = send();
        assertEquals(List.of("y"), ids(trial), "the hook that has not failed yet");
        assertEquals(List.of(), send(), "one is enough to know");
        assertEquals(
                List.of("breaker_closed bad:80"),
                told(finish(trial.getFirst(), new CallResult.Refused(410, "HTTP 410", "", Duration.ZERO))));
        assertEquals(List.of("x"), ids(send()));
    }

    @Test
    void aHookThatIsGoneIsToldNothingAndOneMadeAnewBeginsAnew() {
        hooks(hook("a", "a", 0));
        offer(1);
        hooks();
        assertEquals(List.of(), send());
        deliveries.hooks(
                Scope.NODE,
                List.of(new Hook("a", "*", "http://a/", 0, HookScope.UNLIMITED, HookOptions.DEFAULT, 2, 2)),
                hook -> 40,
                now);
        assertEquals(40, deliveries.idle(Scope.NODE).getFirst().position());
    }

    @Test
    void aChangedAddressIsToldAtOnceWhatTheOldOneDidNotTake() {
        hooks(hook("a", "old", 0));
        offer(1);
        RetryQueue line = send().getFirst();
        fail(line);
        deliveries.hooks(
                Scope.NODE,
                List.of(new Hook("a", "*", "http://new/", 0, HookScope.UNLIMITED, HookOptions.DEFAULT, 1, 2)),
                hook -> 0,
                now);
        assertEquals(List.of(line), send());
        assertEquals("new:80", line.target().orElseThrow().toString());
    }
}
