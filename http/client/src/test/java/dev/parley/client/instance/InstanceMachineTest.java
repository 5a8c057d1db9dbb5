package dev.parley.client.instance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.client.instance.ConfigVersion.Origin;
import dev.parley.client.instance.Poll.Verdict;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class InstanceMachineTest {
    private final InstanceMachine machine = new InstanceMachine(List.of());

    private static ConfigVersion version(String etag, boolean isStable) {
        return new ConfigVersion(Origin.POLL, etag, isStable, 0, Map.of(), Set.of());
    }

    private Poll next() {
        return machine.next().orElseThrow();
    }

    @Test
    void anIdleInstanceReportsOnceAndThenWaitsWithTheNewestReceipt() {
        ConfigVersion stable = version("a", true);
        assertTrue(machine.received(next(), stable, Set.of()));
        Poll trying = next();
        machine.accepted(stable);

        assertTrue(machine.isOutdated(trying));
        assertFalse(next().waits());
        machine.unchanged(next(), "a+receipt");
        assertEquals(new Poll(Verdict.HEALTHY, stable, stable, "", Set.of(), true), next());
        assertEquals("a+receipt", stable.etag);
        assertFalse(machine.needsCheck() || machine.isOutdated(next()));
    }

    @Test
    void aJobConfirmsBeforeItLeaves() {
        ConfigVersion canary = version("a", false);
        machine.received(next(), canary, Set.of());
        machine.accepted(canary);
        machine.checked(canary, true);
        machine.leave();

        List<Verdict> sent = new ArrayList<>();
        while (machine.owesReport()) {
            sent.add(next().verdict());
            machine.unchanged(next(), "a");
        }
        assertEquals(List.of(Verdict.HEALTHY, Verdict.LEAVING), sent);
    }

    @Test
    void anEndingThatTurnsOutToBeOrderlyIsReportedOnceMore() {
        machine.received(next(), version("a", false), Set.of());
        machine.leave();
        Poll unknown = next();
        machine.leaveOrderly();
        machine.unchanged(unknown, "a");

        assertFalse(unknown.isOrderly());
        assertTrue(next().isOrderly());
        machine.unchanged(next(), "a");
        machine.leaveOrderly();
        assertFalse(machine.owesReport());
    }

    @Test
    void theValuesAreStillReadAfterAnInheritedRejectionThatChangesNothing() {
        var heir = new InstanceMachine(List.of(new Rejection(version("a", false), null, "crashed")));

        heir.unchanged(heir.next().orElseThrow(), "a");

        assertEquals(
                new Poll(Verdict.TRYING, null, null, "", Set.of(), false),
                heir.next().orElseThrow());
    }

    @Test
    void overridesAccumulateUpToTheNodesLimit() {
        machine.received(next(), version("a", true), Set.of("PORT"));
        machine.received(next(), version("b", true), Set.of("HOME"));
        assertEquals(Set.of("HOME", "PORT"), next().overrides());

        Set<String> many = IntStream.range(0, 300).mapToObj(i -> "V" + i).collect(Collectors.toSet());
        machine.received(next(), version("c", true), many);
        assertEquals(256, next().overrides().size());
    }

    @Test
    void everyRequestIsTrueAndNoRejectionIsLostWhateverHappens() {
        for (int seed = 0; seed < 3_000; seed++) {
            new Simulation(seed).run();
        }
    }

    /** A program and a network that act at random. The judge keeps its own account of what the program did. */
    private static final class Simulation {
        private final Random random;
        private final String seed;
        private final InstanceMachine machine = new InstanceMachine(List.of());

        /** The rejections that no node has confirmed, each with the version that was running at the time. */
        private final List<Rejection> owed = new ArrayList<>();

        private final Set<ConfigVersion> rejected = new HashSet<>();
        private Poll inFlight;
        private ConfigVersion offered;
        private ConfigVersion trying;
        private ConfigVersion running;
        private boolean hasFreshCheck;
        private boolean isLeaving;
        private Verdict lastDelivered;
        private int versions;

        Simulation(int seed) {
            this.random = new Random(seed);
            this.seed = "seed " + seed;
        }

        void run() {
            for (int step = 0; step < 100; step++) {
                if (random.nextBoolean()) {
                    programActs();
                } else if (inFlight == null) {
                    machine.next().ifPresent(this::send);
                } else {
                    endRequest(random.nextInt(4) > 0);
                }
                if (inFlight != null && inFlight.waits()) {
                    assertTrue(machine.isOutdated(inFlight) || (owed.isEmpty() && !isLeaving), seed);
                    inFlight = machine.isOutdated(inFlight) ? null : inFlight;
                }
            }
            leave();
            for (int requests = 0; machine.next().isPresent() || inFlight != null; requests++) {
                assertTrue(requests < 8, seed);
                if (inFlight == null) {
                    send(machine.next().orElseThrow());
                }
                endRequest(true);
            }
            assertEquals(List.of(), owed, seed);
            assertEquals(Verdict.LEAVING, lastDelivered, seed);
        }

        private void programActs() {
            int dice = random.nextInt(100);
            if (dice == 0) {
                leave();
            } else if (trying != null && dice < 50) {
                machine.accepted(trying);
                running = trying;
                trying = null;
                hasFreshCheck = false;
            } else if (trying != null && dice < 70) {
                reject(trying);
                trying = null;
            } else if (trying == null && offered != null) {
                trying = offered;
                offered = null;
            } else if (running != null && !running.isStable && dice >= 94) {
                reject(running);
                running = null;
            } else if (running != null) {
                hasFreshCheck = random.nextInt(4) > 0;
                machine.checked(running, hasFreshCheck);
                assertFalse(machine.needsCheck(), seed);
            }
        }

        private void leave() {
            isLeaving = true;
            machine.leave();
        }

        private void reject(ConfigVersion version) {
            owed.add(new Rejection(version, running, "failed"));
            rejected.add(version);
            offered = null;
            machine.rejected(version, "failed");
        }

        private void send(Poll poll) {
            if (!owed.isEmpty()) {
                assertEquals(owed.get(0), new Rejection(poll.version(), poll.running(), poll.reason()), seed);
                assertTrue(poll.verdict() == Verdict.REJECTED && !poll.waits() && machine.owesReport(), seed);
            } else if (poll.verdict() == Verdict.HEALTHY) {
                assertSame(running, poll.version(), seed);
                assertTrue(running.isStable || hasFreshCheck, seed);
            } else if (poll.verdict() == Verdict.REJECTED) {
                assertTrue(rejected.contains(poll.version()), seed);
            } else {
                assertEquals(isLeaving ? Verdict.LEAVING : Verdict.TRYING, poll.verdict(), seed);
                assertSame(running, poll.running(), seed);
            }
            assertFalse(machine.isOutdated(poll), seed);
            inFlight = poll;
        }

        private void endRequest(boolean succeeds) {
            Poll poll = inFlight;
            inFlight = null;
            hasFreshCheck = false;
            if (!succeeds) {
                machine.expireCheck();
                return;
            }
            lastDelivered = poll.verdict();
            if (poll.verdict() == Verdict.REJECTED) {
                owed.removeIf(rejection -> rejection.version() == poll.version());
            }
            if (poll.verdict() == Verdict.LEAVING || (poll.version() != null && random.nextInt(3) > 0)) {
                machine.unchanged(poll, "receipt");
                return;
            }
            ConfigVersion version = version("v" + versions++, random.nextInt(3) == 0);
            boolean isOffered = machine.received(poll, version, Set.of());
            assertEquals(owed.isEmpty() && !isLeaving, isOffered, seed);
            offered = isOffered ? version : offered;
        }
    }

    @Test
    void aNodeThatIgnoresRestartsIsNeverToldThatTheirValuesAreHealthy() {
        ConfigVersion canary = version("a", false);
        var request =
                new PollRequest(new Poll(Verdict.HEALTHY, canary, canary, "", Set.of(), false), "s", Duration.ZERO);

        canary.restart = new RestartNeed(List.of("url"), true);
        assertEquals("trying", request.to("/").headers().get("Parley-Verdict"));
        assertEquals("url", request.to("/").headers().get("Parley-Restart"));
        assertFalse(request.forRetry(request.to("/")).headers().containsKey("Parley-Restart"));

        canary.restart = new RestartNeed(List.of("url"), false);
        assertEquals("healthy", request.to("/").headers().get("Parley-Verdict"));
    }
}
