package dev.parley.http.cli.run;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.http.cli.run.RunAction.EndTurn;
import dev.parley.http.cli.run.RunAction.ExitRun;
import dev.parley.http.cli.run.RunAction.PerformStep;
import dev.parley.http.cli.run.RunAction.ReportRejected;
import dev.parley.http.cli.run.StepResult.ProgramEnded;
import dev.parley.http.cli.run.StepResult.StillWaiting;
import dev.parley.http.cli.run.TurnPolicy.QueueState;
import dev.parley.store.Tier;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Random fleets of {@link RunStateMachine} and {@link TurnPolicy} around a model of the semaphore, in steps of one second. */
@Tag("slow")
final class RestartFleetTest {
    private static final int SETTLE = 5;
    private static final int CHANGES_END = 120;
    private static final int FAILURE_TTL = (int) TurnPolicy.FAILURE_TTL.toSeconds();

    enum Trouble {
        NONE,
        /** The instances disagree on the limit. */
        MIXED_LIMITS,
        /** Some instances die during their turns. */
        DEATHS,
        /** Somebody holds the whole semaphore forever. */
        STUCK_HOLDER,
        /** The cluster stops responding for good after the last change. */
        OUTAGE,
        NO_PERMISSION,
        /** No program can start until a correction arrives, not even with its former configuration. */
        NO_WAY_BACK
    }

    @Test
    void oneTurnMoreThanTheLimitNeverFits() {
        for (int limit = 1; limit <= TurnPolicy.PERMITS; limit++) {
            int fitting = TurnPolicy.PERMITS / TurnPolicy.permits(limit);
            assertTrue(limit <= 30 ? fitting == limit : fitting <= limit && 2 * fitting >= limit, "limit " + limit);
        }
    }

    @ParameterizedTest
    @EnumSource
    void everyInstanceGetsTheLastValueWhileTheOthersServe(Trouble trouble) {
        for (int seed = 0; seed < Tier.seeds(100); seed++) {
            new ModelFleet(trouble, seed).run();
        }
    }

    private static final class ModelPlace {
        final int permits;
        long token;
        int endsAt = Integer.MAX_VALUE;

        ModelPlace(int permits) {
            this.permits = permits;
        }
    }

    private static final class ModelFleet {
        private final Trouble trouble;
        private final Random random;
        private final String seed;
        private final List<ModelInstance> instances = new ArrayList<>();
        private final List<ModelPlace> places = new ArrayList<>();
        private final Map<Long, Integer> failureEnds = new HashMap<>();
        private final int limit;
        private ProgramConfig newest = RunStateMachineTest.offered("0=a,x");
        private long revision;
        private int now;
        private boolean canStart = true;

        ModelFleet(Trouble trouble, int seed) {
            this.trouble = trouble;
            this.random = new Random(seed);
            this.seed = "seed " + seed;
            this.limit = 1 + random.nextInt(3);
            for (int count = 2 + random.nextInt(10); count > 0; count--) {
                instances.add(new ModelInstance(trouble == Trouble.MIXED_LIMITS ? 1 + random.nextInt(limit) : limit));
            }
            if (trouble == Trouble.STUCK_HOLDER) {
                places.add(new ModelPlace(TurnPolicy.PERMITS));
            }
        }

        void run() {
            instances.forEach(ModelInstance::read);
            pass(30);
            if (trouble == Trouble.NO_WAY_BACK) {
                canStart = false;
                publish("y");
                pass(FAILURE_TTL - 10);
                assertTrue(instances.stream().filter(each -> each.isDead).count() <= limit, seed);
                canStart = true;
            } else if (trouble != Trouble.OUTAGE && trouble != Trouble.STUCK_HOLDER) {
                while (now < CHANGES_END) {
                    publish(List.of("x", "y", "w", "z").get(random.nextInt(4)));
                    pass(1 + random.nextInt(30));
                }
            }
            publish("last");
            int began = now;
            while (!instances.stream().allMatch(each -> each.isDead || each.serves(newest))) {
                pass(1);
                // Enough for two turns of each instance and for the timeouts, but not for a failure to expire.
                assertTrue(now - began < 150 + 60 * instances.size(), seed);
                assertTrue(trouble != Trouble.NO_WAY_BACK || now - began < 20 * instances.size(), seed);
            }
            pass(30);
            if (trouble != Trouble.OUTAGE) {
                assertEquals(trouble == Trouble.STUCK_HOLDER ? 1 : 0, places.size(), seed);
            }
        }

        private void publish(String value) {
            newest = RunStateMachineTest.offered(++revision + "=a," + value);
            instances.forEach(ModelInstance::read);
        }

        private void pass(int seconds) {
            for (int end = now + seconds; now < end; now++) {
                grantTurns();
                instances.forEach(ModelInstance::work);
                long unavailable = instances.stream()
                        .filter(each -> !each.isDead && now < each.inServiceAt)
                        .count();
                assertTrue(now < 30 || trouble == Trouble.NO_PERMISSION || unavailable <= limit, seed + " at " + now);
            }
        }

        private void grantTurns() {
            places.removeIf(place -> place.endsAt <= now);
            failureEnds.values().removeIf(end -> end <= now);
            int used = 0;
            for (ModelPlace place : places) {
                used += place.permits;
                if (used <= TurnPolicy.PERMITS && place.token == 0) {
                    place.token = ++revision;
                }
            }
        }

        private QueueState stateFor(ModelPlace own) {
            return new QueueState(
                    own.token > 0,
                    places.stream().filter(place -> place.token == 0).toList().indexOf(own),
                    places.stream()
                            .map(place -> place.token)
                            .filter(token -> token > 0)
                            .collect(Collectors.toSet()),
                    failureEnds.keySet().stream().collect(Collectors.toMap(token -> token, token -> "other")));
        }

        /** Its program crashes on the value z. */
        private final class ModelInstance {
            private final RunStateMachine machine =
                    new RunStateMachine(UpdateMode.RESTART, true, true, Optional.empty());
            private final Deque<RunAction> actions = new ArrayDeque<>();
            private final int ownLimit;
            private @Nullable ModelPlace place;
            private @Nullable TurnPolicy policy;
            private @Nullable ProgramConfig running;
            private int enteredAt;
            private int stepEndsAt = -1;

            /** When the load balancer sends requests to the program again. */
            private int inServiceAt = Integer.MAX_VALUE;

            private boolean isDead;

            ModelInstance(int ownLimit) {
                this.ownLimit = ownLimit;
            }

            boolean serves(ProgramConfig config) {
                return running != null && running.looksLike(config) && now >= inServiceAt;
            }

            void read() {
                if (!isDead) {
                    actions.addAll(machine.configRead(newest));
                }
            }

            void work() {
                while (!isDead && !actions.isEmpty()) {
                    if (actions.element() instanceof PerformStep perform && !hasEnded(perform.step())) {
                        return;
                    }
                    switch (actions.remove()) {
                        case PerformStep perform -> actions.addAll(machine.stepEnded(result(perform)));
                        case EndTurn end -> leave(end.hasRestarted() ? SETTLE : 0);
                        case ReportRejected rejected when rejected.config().revision() < newest.revision() -> read();
                        case ExitRun exit -> {
                            assertEquals(Trouble.NO_WAY_BACK, trouble, seed);
                            failureEnds.put(++revision, now + FAILURE_TTL);
                            isDead = true;
                            leave(0);
                        }
                        default -> {}
                    }
                }
            }

            private boolean hasEnded(RunStep step) {
                if (stepEndsAt < 0) {
                    stepEndsAt = now
                            + switch (step) {
                                case TURN -> 1;
                                case SPLAY -> random.nextInt(6);
                                case VERIFY -> 1 + random.nextInt(8);
                                default -> 0;
                            };
                }
                if (now < stepEndsAt) {
                    return false;
                }
                stepEndsAt = -1;
                return true;
            }

            private StepResult result(PerformStep perform) {
                switch (perform.step()) {
                    case TURN -> {
                        return mayRestart(perform.config()) ? StepResult.SUCCEEDED : new StillWaiting();
                    }
                    case STOP -> {
                        inServiceAt = Integer.MAX_VALUE;
                        if (trouble == Trouble.DEATHS && random.nextInt(8) == 0) {
                            isDead = true;
                            leave((int) TurnPolicy.LEASE_TTL.toSeconds());
                        }
                    }
                    case VERIFY -> {
                        if (!canStart || perform.config().input().digest().contains("z")) {
                            return new ProgramEnded(1, "crash");
                        }
                        running = perform.config();
                        inServiceAt = now + random.nextInt(SETTLE + 1);
                    }
                    default -> {}
                }
                return StepResult.SUCCEEDED;
            }

            private boolean mayRestart(ProgramConfig config) {
                if (place == null) {
                    place = new ModelPlace(TurnPolicy.permits(ownLimit));
                    places.add(place);
                    grantTurns();
                    var settings = new TurnPolicy.Settings(ownLimit, Duration.ofSeconds(26), Duration.ofSeconds(60));
                    policy = new TurnPolicy(settings, random.nextInt(10));
                    enteredAt = now;
                }
                TurnPolicy own = requireNonNull(policy);
                Duration waited = Duration.ofSeconds(now - enteredAt);
                if (trouble == Trouble.NO_PERMISSION) {
                    own.refused("403");
                } else if (trouble != Trouble.OUTAGE || now < 37) {
                    own.read(stateFor(place), waited);
                }
                return own.decide(config.revision(), waited).mayRestart();
            }

            private void leave(int seconds) {
                requireNonNull(place).endsAt = now + seconds;
                place = null;
            }
        }
    }
}
