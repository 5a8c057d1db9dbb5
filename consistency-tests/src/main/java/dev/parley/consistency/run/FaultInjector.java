package dev.parley.consistency.run;

import dev.parley.consistency.checker.Finding;
import dev.parley.consistency.checker.Validity;
import dev.parley.consistency.checker.Verdict;
import dev.parley.consistency.client.NodeClient;
import dev.parley.consistency.cluster.ClusterException;
import dev.parley.consistency.fault.Fault;
import dev.parley.consistency.fault.Faults;
import dev.parley.consistency.json.Json;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/**
 * Lets the faults of a plan happen one after the other, each once before any of them is repeated, in an order that the seed decides. Before
 * the first fault and after each recovery, the injector waits until the clients have met a {@link SuccessQuota}.
 */
final class FaultInjector {
    private static final Duration RECOVERY_MAX = Duration.ofSeconds(15);
    private static final Duration FULL_RECOVERY_MAX = Duration.ofMinutes(2);
    private static final int INTERVAL_MILLIS = 200;

    private final TestContext context;
    private final Map<String, Fault> faults = new LinkedHashMap<>();
    private final Map<String, Integer> effects = new LinkedHashMap<>();
    private final Map<String, String> errors = new LinkedHashMap<>();
    private final Set<String> pending = new HashSet<>();
    private final CountDownLatch stopped = new CountDownLatch(1);
    private final Thread thread = Thread.ofPlatform().daemon().name("faults").unstarted(this::inject);
    private final List<Json> stallMillis = new ArrayList<>();
    private Verdict availability = Verdict.valid();
    private long endNanos;
    private boolean isInOutage;
    private Verdict successes = Verdict.valid();

    FaultInjector(TestContext context, Function<String, Optional<Fault>> known) {
        this.context = context;
        context.plan().faults().forEach(name -> {
            faults.put(
                    name, known.apply(name).orElseThrow(() -> new IllegalArgumentException("unknown fault " + name)));
            effects.put(name, 0);
            pending.add(name);
        });
    }

    void start() {
        faults.values().forEach(fault -> fault.attach(context.recorder()));
        context.service().ifPresent(pool -> faults.values().forEach(fault -> fault.aimAt(pool)));
        endNanos = System.nanoTime() + context.plan().time().toNanos();
        if (!faults.isEmpty()) {
            context.clients().beginQuota("before the first fault");
            thread.start();
        }
    }

    /** Ends the fault that is active, and then every other one, in case that one of them could not be ended before. */
    void stop() throws InterruptedException {
        stopped.countDown();
        thread.join();
        faults.forEach((name, fault) -> attempt(name, () -> fault.end(context.cluster())));
        context.recorder().note("healed", Json.NULL, Map.of());
    }

    /** Whether a fault, or the successes after it, are still to come. Any thread may ask. */
    boolean needsClients() {
        return thread.isAlive();
    }

    /** Returns how often each fault was seen to take effect. The verdict is unknown if one never was, or too few operations succeeded. */
    Verdict evidence() {
        Map<String, Json> seen = new LinkedHashMap<>();
        List<Finding> missing = new ArrayList<>();
        effects.forEach((fault, times) -> {
            seen.put(fault, Json.of(times));
            if (times == 0) {
                String error = errors.getOrDefault(fault, "");
                missing.add(new Finding(
                        "no-evidence", "", "The fault " + fault + " was never seen to take effect" + error + "."));
            }
        });
        if (isInOutage) {
            missing.add(new Finding(
                    "no-evidence", "", "The injection of faults ended with an error, before the last recovery."));
        }
        Map<String, Json> facts = Map.of("faults_seen", new Json.Obj(seen));
        return successes.and(new Verdict(missing.isEmpty() ? Validity.VALID : Validity.UNKNOWN, missing, facts));
    }

    /** Returns whether connected majorities stayed available. Call it after {@link #stop}. */
    Verdict availability() {
        return availability.and(Verdict.valid(Map.of("waited_for_majority_ms", new Json.Array(stallMillis))));
    }

    private void inject() {
        Random random = new Random(context.plan().seed());
        int length = Math.clamp(context.plan().time().toMillis() / 12, 200, 8_000);
        List<String> next = new ArrayList<>();
        boolean hasRecovered = true;
        String previous = "";
        while (!pause(capped(length / 2 + random.nextInt(length)))) {
            boolean continuesOutage = isInOutage;
            if (!continuesOutage && !awaitSuccesses()) {
                return;
            }
            if (pending.isEmpty() && System.nanoTime() - endNanos >= 0) {
                break;
            }
            if (next.isEmpty()) {
                next.addAll(faults.keySet());
                Collections.shuffle(next, random);
            }
            String name = next.removeFirst();
            Fault fault = Objects.requireNonNull(faults.get(name));
            inject(name, fault, random, length);
            // Many faults need a leader or a running node. If the cluster was still recovering from the previous
            // fault, this one gets a second attempt, because a run in which it never takes effect has no verdict.
            boolean wasTooEarly = !hasRecovered && pending.contains(name) && effects.getOrDefault(name, 0) == 0;
            if (wasTooEarly && awaitRecovery(previous, FULL_RECOVERY_MAX)) {
                if (!awaitSuccesses()) {
                    return;
                }
                inject(name, fault, random, length);
            }
            pending.remove(name);
            previous = name;
            // One outage in four has a second fault, which hits the cluster in the middle of its recovery.
            boolean endsOutage = random.nextInt(4) != 0 || continuesOutage;
            hasRecovered = endsOutage && awaitRecovery(name, RECOVERY_MAX);
        }
        if (isInOutage) {
            awaitRecovery(previous, RECOVERY_MAX);
        }
        awaitSuccesses();
    }

    /** Once every fault has happened, a pause ends just after the plan's time. */
    private long capped(long millis) {
        return pending.isEmpty()
                ? Math.min(millis, TimeUnit.NANOSECONDS.toMillis(endNanos - System.nanoTime()) + 1)
                : millis;
    }

    /** Ends an outage, and returns whether all nodes became ready in time. */
    private boolean awaitRecovery(String fault, Duration timeout) {
        boolean areReady = await(context::areReady, timeout);
        context.clients().beginQuota("after the fault " + fault);
        isInOutage = false;
        return areReady;
    }

    private boolean awaitSuccesses() {
        SuccessQuota quota = context.clients().quota();
        await(quota::isMet, TestContext.READY_WITHIN);
        successes = quota.verdict();
        return successes.answer() == Validity.VALID;
    }

    /** Returns whether the condition became true before the timeout and before the clients stopped. */
    private boolean await(BooleanSupplier condition, Duration timeout) {
        long deadline = System.nanoTime() + timeout.toNanos();
        while (!condition.getAsBoolean()) {
            if (pause(INTERVAL_MILLIS) || System.nanoTime() - deadline >= 0) {
                return false;
            }
        }
        return true;
    }

    private void inject(String name, Fault fault, Random random, int length) {
        // Judging prolongs a fault until the failover is complete. Every third time, the fault may end during it.
        boolean judged = effects.getOrDefault(name, 0) % 3 != 2
                && availability.answer() == Validity.VALID
                && !Faults.canChangeQuorum(context.plan().faults())
                && context.areReady();
        if (judged) {
            context.workload().beforeOutage();
        }
        isInOutage = true;
        boolean begun = attempt(name, () -> {
            context.recorder().note(name, Json.of("begins"), Map.of());
            note(name, "begin", Json.of(fault.begin(context.cluster(), random)));
        });
        if (pending.size() == faults.size()) {
            context.clients().resetEvidence();
        }
        long earliestEnd = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(length / 2 + random.nextInt(length));
        if (begun && judged) {
            // The watch of a node that is cut off counts from the start of the fault, so it must not wait for the
            // failover.
            try (ExecutorService watchers = Executors.newVirtualThreadPerTaskExecutor()) {
                fault.cutOff(context.cluster()).stream().map(context::client).forEach(node -> context.workload()
                        .whileCutOff(node)
                        .forEach(
                                call -> watchers.execute(() -> context.clients().perform(call, node))));
                awaitMajority(name, fault);
            }
        }
        pause(capped(TimeUnit.NANOSECONDS.toMillis(earliestEnd - System.nanoTime())));
        attempt(name, () -> {
            String proof = begun ? fault.evidence(context.cluster()) : "";
            effects.merge(name, proof.isEmpty() ? 0 : 1, Integer::sum);
            note(name, "evidence", Json.of(proof));
        });
        attempt(name, () -> fault.end(context.cluster()));
        note(name, "end", Json.NULL);
    }

    private void awaitMajority(String name, Fault fault) {
        List<NodeClient> majority = Availability.majority(context.cluster(), fault.victims()).stream()
                .map(machine -> context.client(machine).by(context.plan().apis().getFirst()))
                .toList();
        if (majority.isEmpty()) {
            return;
        }
        long begunNanos = System.nanoTime();
        availability = Availability.STANDARD.await(majority, name);
        note(name, "availability", Json.of(availability.answer().toString()));
        if (availability.answer() == Validity.VALID) {
            stallMillis.add(Json.of(TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - begunNanos)));
            fault.victims().stream()
                    .filter(context.cluster().machines()::contains)
                    .flatMap(victim ->
                            context.workload().duringOutage(context.client(victim), majority.getFirst()).stream())
                    .forEach(check -> context.clients().perform(check.call(), check.node()));
        }
    }

    private void note(String name, String phase, Json value) {
        context.recorder().note(name, value, Map.of("phase", Json.of(phase)));
    }

    private boolean attempt(String name, Runnable action) {
        try {
            action.run();
            return true;
        } catch (ClusterException | NumberFormatException failed) {
            errors.putIfAbsent(name, " (" + name + ": " + failed.getMessage() + ")");
            note(name, "trouble", Json.of(String.valueOf(failed.getMessage())));
            return false;
        }
    }

    /** Waits, and returns true when the run is over. */
    private boolean pause(long millis) {
        try {
            return stopped.await(millis, TimeUnit.MILLISECONDS);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return true;
        }
    }
}
