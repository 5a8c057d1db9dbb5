package dev.parley.coordination.process.callback;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.store.command.WorkerCommand;
import dev.parley.store.data.LeaseId;
import dev.parley.store.view.Workers.Worker;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

final class StopScheduleTest {
    private static Worker worker(long token, String obstacle) {
        return new Worker("p", token, "n1", 1, "http://service/", "", LeaseId.NONE, obstacle);
    }

    @Test
    void repeatedStopsReachEveryWorkerBehindARoundRobinBalancerAndThenEnd() {
        for (int seed = 0; seed < 100; seed++) {
            var random = new SplittableRandom(seed);
            var schedule = new StopSchedule();
            Set<Worker> working = new HashSet<>();
            random.longs(random.nextInt(1, 30)).forEach(token -> working.add(worker(token, "unknown lease")));
            List<StopSchedule.Replaced> replaced = new ArrayList<>();
            working.forEach(worker -> replaced.add(new StopSchedule.Replaced(worker, true, false)));
            int requests = 0;
            for (int second = 0; second < 600; second++) {
                List<StopSchedule.Step> steps = schedule.due(replaced, TimeUnit.SECONDS.toNanos(second));
                assertTrue(steps.size() <= StopSchedule.STEPS_MAX);
                for (StopSchedule.Step step : steps) {
                    if (step.sendsStop()) {
                        schedule.confirmed(step.worker());
                        if (requests++ % 2 == Math.floorMod(step.worker().token(), 2)) {
                            working.remove(step.worker());
                        }
                    } else {
                        assertInstanceOf(
                                WorkerCommand.ForgetWorker.class, step.command().orElseThrow());
                        replaced.removeIf(each -> each.worker().equals(step.worker()));
                    }
                }
            }
            assertEquals(Set.of(), working, "seed " + seed);
            assertEquals(List.of(), replaced, "seed " + seed);
        }
    }

    @Test
    void thousandsOfFailedStartsDoNotDelayTheEndOfAKnownLease() {
        var schedule = new StopSchedule();
        List<StopSchedule.Replaced> replaced = new ArrayList<>();
        for (int token = 1; token <= 2_000; token++) {
            replaced.add(new StopSchedule.Replaced(worker(token, ""), false, false));
        }
        schedule.due(replaced, 0);
        Worker running = worker(2_001, "").withLease(7);
        replaced.add(new StopSchedule.Replaced(running, true, false));
        schedule.due(replaced, TimeUnit.SECONDS.toNanos(10));

        assertEquals(
                running,
                schedule.due(replaced, TimeUnit.SECONDS.toNanos(12)).getFirst().worker());
    }

    @Test
    void aServiceThatNeverRespondsIsGivenUp() {
        var schedule = new StopSchedule();
        var replaced = List.of(new StopSchedule.Replaced(worker(7, "unknown lease"), true, false));
        assertTrue(schedule.due(replaced, 0).getFirst().sendsStop());
        assertEquals(
                Optional.of(new WorkerCommand.ForgetWorker("p", 7)),
                schedule.due(replaced, StopSchedule.GIVE_UP_AFTER.toNanos())
                        .getFirst()
                        .command());
    }

    @Test
    void aStartingSuccessorPostponesTheEndOfTheLeaseButNotForEver() {
        var schedule = new StopSchedule();
        var replaced = List.of(new StopSchedule.Replaced(worker(7, ""), false, true));
        assertEquals(List.of(), schedule.due(replaced, 0));
        assertEquals(List.of(), schedule.due(replaced, TimeUnit.SECONDS.toNanos(9)));
        assertEquals(
                Optional.of(new WorkerCommand.RetireWorker("p", 7)),
                schedule.due(replaced, TimeUnit.SECONDS.toNanos(10)).getFirst().command());
    }
}
