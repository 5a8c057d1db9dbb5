package dev.parley.coordination.hook;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.coordination.event.Event;
import dev.parley.store.Tier;
import dev.parley.store.command.HookOptions;
import dev.parley.store.command.HookScope;
import dev.parley.store.view.Hooks.Hook;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.Random;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Working, dead, hanging and throttling receivers share two hosts, of which one is down for a while. Time is simulated. */
@Tag("slow")
final class DeliveriesModelTest {
    private static final long TICK = Deliveries.SLOT_TIME_MAX.toNanos();
    private static final long SECOND = Duration.ofSeconds(1).toNanos();
    private static final long OUTAGE_FROM = 200 * SECOND;
    private static final long OUTAGE_UNTIL = 260 * SECOND;
    private static final long EVENTS_UNTIL = 400 * SECOND;
    private static final long END = 500 * SECOND;

    private enum Behavior {
        WORKS,
        DEAD,
        HANGS,
        THROTTLES
    }

    private final Deliveries deliveries = new Deliveries();
    private final List<Receiver> receivers = new ArrayList<>();

    /** The time of each event. Positions begin at 1. */
    private final List<Long> events = new ArrayList<>();

    private final class Receiver {
        final Behavior behavior;
        final Hook hook;
        Deliveries.@Nullable Call call;
        long sentAt;
        long idleSince;
        long notBefore;
        long accepted;
        boolean showsError;

        Receiver(int number, Random random) {
            behavior = Behavior.values()[random.nextInt(Behavior.values().length)];
            String url = "http://" + (random.nextBoolean() ? "steady" : "flaky") + "/" + number;
            hook = new Hook("" + number, "*", url, random.nextInt(3), HookScope.UNLIMITED, HookOptions.DEFAULT, 1, 1);
        }

        boolean isOnSteadyHost() {
            return hook.url().contains("steady");
        }

        void begin(Deliveries.Call next, long now) {
            assertNull(call, "two calls at once");
            assertEquals(accepted + 1, next.waiting().position(), "out of order");
            assertTrue(now >= notBefore, "before Retry-After");
            call = next;
            sentAt = now;
        }

        void respond(long now, Random random) {
            boolean isDown = !isOnSteadyHost() && sentAt >= OUTAGE_FROM && sentAt < OUTAGE_UNTIL;
            if (call == null || (behavior == Behavior.HANGS && !isDown && now - sentAt < 5 * SECOND)) {
                return;
            }
            CallResult result = isDown ? new CallResult.Unreachable("refused") : response(now, random);
            deliveries
                    .finished(call, result, now)
                    .forEach(change -> assertEquals("flaky", change.target().host()));
            showsError = !result.error().isEmpty();
            accepted += showsError ? 0 : 1;
            call = null;
            idleSince = now;
        }

        private CallResult response(long now, Random random) {
            if (behavior == Behavior.THROTTLES && random.nextBoolean()) {
                Duration delay = Duration.ofSeconds(random.nextInt(90));
                notBefore = now + delay.toNanos();
                return new CallResult.Refused(429, "HTTP 429", "", delay);
            }
            return switch (behavior) {
                case DEAD -> new CallResult.Refused(410, "HTTP 410", "", Duration.ZERO);
                case HANGS -> new CallResult.Unanswered("no response");
                default -> new CallResult.Accepted(200);
            };
        }

        /** Each slot is free again after one tick, so a burst takes as many ticks as it has rounds. */
        void checkWait(long now) {
            if (behavior != Behavior.WORKS || call != null || accepted == events.size()) {
                return;
            }
            long waited = now - Math.max(idleSince, events.get((int) accepted));
            long patience = isOnSteadyHost() ? (receivers.size() / Deliveries.SLOTS + 1) * TICK : 10 * SECOND;
            boolean mayMeetBacklog = now >= OUTAGE_UNTIL && waited <= 10 * SECOND;
            assertTrue(
                    waited <= patience || mayMeetBacklog || (!isOnSteadyHost() && showsError),
                    () -> hook + " has waited " + waited / SECOND + " s");
        }
    }

    static IntStream seeds() {
        return IntStream.range(0, Tier.seeds(25));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void aWorkingHookGetsEveryEventPromptlyOrShowsWhyNot(int seed) {
        Random random = new Random(seed);
        IntStream.range(0, 2 + random.nextInt(60)).forEach(number -> receivers.add(new Receiver(number, random)));
        deliveries.hooks(
                Event.Scope.NODE, receivers.stream().map(each -> each.hook).toList(), hook -> 0, 0);
        long nextEvent = 0;
        for (long now = 0; now < END; now += TICK) {
            if (now >= nextEvent && now < EVENTS_UNTIL) {
                events.add(now);
                nextEvent = now + (5 + random.nextInt(40)) * SECOND;
            }
            step(now, random);
        }
        receivers.stream()
                .filter(receiver -> receiver.behavior == Behavior.WORKS)
                .forEach(receiver -> assertEquals(events.size(), receiver.accepted, receiver.hook::toString));
    }

    private void step(long now, Random random) {
        receivers.forEach(receiver -> receiver.respond(now, random));
        deliveries.idle(Event.Scope.NODE).stream()
                .filter(line -> line.position() < events.size())
                .forEach(line -> line.offer(
                        new Event(
                                "n", Event.Scope.NODE, "system", "e", "n1", 0, 0, OptionalLong.empty(), "", List.of()),
                        line.position() + 1));
        Deliveries.Step step = deliveries.next(now);
        step.send().forEach(call -> receiverOf(call.hook()).begin(call, now));
        step.held().forEach(held -> receiverOf(held.hook()).showsError = true);
        receivers.forEach(receiver -> receiver.checkWait(now));
    }

    private Receiver receiverOf(Hook hook) {
        return receivers.get(Integer.parseInt(hook.id()));
    }
}
