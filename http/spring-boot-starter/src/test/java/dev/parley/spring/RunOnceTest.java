package dev.parley.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.client.InMemoryParley;
import dev.parley.client.ParleyClient;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.beans.factory.BeanCreationException;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.config.ScheduledTaskHolder;
import org.springframework.scheduling.support.CronExpression;

@Timeout(120)
class RunOnceTest {
    static class Jobs {
        private int runs;

        @Scheduled(cron = "0 0 0 29 2 *")
        @RunOnce("${spring.application.name}/leap")
        void byCron() {
            runs++;
        }

        @Scheduled(fixedDelayString = "1h")
        @RunOnce("orders-hourly")
        void failing() throws IOException {
            runs++;
            throw new IOException("disk full");
        }

        int runs() {
            return runs;
        }
    }

    @EnableScheduling
    static class Billing {
        private final BlockingQueue<String> events = new LinkedBlockingQueue<>();

        @Scheduled(fixedRateString = "1h", initialDelayString = "1h")
        @RunOnce("orders-billing")
        void bill() throws InterruptedException {
            events.add(CurrentRun.term().orElseThrow().name() + " on "
                    + Thread.currentThread().getName());
            try {
                new Semaphore(0).acquire();
            } finally {
                events.add("interrupted");
            }
        }

        String nextEvent() throws InterruptedException {
            return events.take();
        }
    }

    static class Final {
        @Scheduled(fixedRate = 1000)
        @RunOnce("job")
        final void run() {}
    }

    static class Unscheduled {
        @RunOnce("job")
        void run() {}
    }

    static class TooFast {
        @Scheduled(fixedRate = 500)
        @RunOnce("job")
        void run() {}
    }

    static class Unresolved {
        @Scheduled(fixedRate = 1000)
        @RunOnce("${region}/job")
        void run() {}
    }

    static class BlankAtTheEnd {
        @Scheduled(fixedRate = 1000)
        @RunOnce("job ")
        void run() {}
    }

    static class SameName extends Jobs {
        @Scheduled(fixedRate = 1000)
        @RunOnce("orders-hourly")
        void run() {}
    }

    @AutoClose
    private final InMemoryParley cluster = new InMemoryParley(Clock.fixed(Instant.now(), ZoneId.of("UTC")));

    private ConfigurableApplicationContext instance(Class<?> beans) {
        return TestService.builder(beans)
                .initializers(context -> context.getBeanFactory().registerSingleton("client", cluster.client()))
                .run();
    }

    @Test
    void eachRunBelongsToOneInstanceEvenIfItFails() throws IOException {
        try (var one = instance(Jobs.class);
                var other = instance(Jobs.class)) {
            Jobs first = one.getBean(Jobs.class);
            Jobs second = other.getBean(Jobs.class);
            first.byCron();
            second.byCron();
            assertThrows(IOException.class, first::failing);
            second.failing();
            assertEquals(List.of(2, 0), List.of(first.runs(), second.runs()));

            cluster.advance(Duration.ofHours(1));
            assertThrows(IOException.class, second::failing);
        }
    }

    @Test
    void aScheduledRunWaitsOutAnOutageOffTheSchedulerAndEndsWithItsTerm() throws InterruptedException {
        try (var service = instance(Billing.class)) {
            Billing billing = service.getBean(Billing.class);
            Runnable scheduledCall = service.getBean(ScheduledTaskHolder.class)
                    .getScheduledTasks()
                    .iterator()
                    .next()
                    .getTask()
                    .getRunnable();
            cluster.setAvailable(false);
            // A call that waited for the cluster would throw. The second call makes up for a first one that times out.
            scheduledCall.run();
            scheduledCall.run();
            cluster.setAvailable(true);

            String began = billing.nextEvent();
            assertTrue(began.startsWith("orders-billing on pool-"), began);
            cluster.expireLeases();
            assertEquals("interrupted", billing.nextEvent());
            service.getBean(ParleyClient.class).close();
            String run = cluster.client()
                    .keys()
                    .get("once-per/orders-billing")
                    .orElseThrow()
                    .value()
                    .text();
            assertTrue(run.contains("\"state\":\"failed\"") && run.contains("\"next\":"), run);
        }
    }

    @Test
    void inMemoryEveryCallRuns() {
        try (var service = new TestService(Jobs.class)) {
            service.bean(Jobs.class).byCron();
            service.bean(Jobs.class).byCron();
            assertEquals(2, service.bean(Jobs.class).runs());
        }
    }

    @Test
    void aMethodThatCannotBeGuardedFailsTheStart() {
        Map.of(
                        Final.class,
                        "or final",
                        Unscheduled.class,
                        "one @Scheduled",
                        TooFast.class,
                        "whole number of seconds",
                        Unresolved.class,
                        "placeholder",
                        BlankAtTheEnd.class,
                        "white space",
                        SameName.class,
                        "already used")
                .forEach((beans, expected) -> {
                    String failure = assertThrows(BeanCreationException.class, () -> instance(beans))
                            .toString();
                    assertTrue(failure.contains(expected), failure);
                });
    }

    @Test
    void earlyAndLateTimersAgreeOnTheScheduledTime() {
        var random = new Random(1);
        ZoneId zone = ZoneId.of("Europe/Berlin");
        for (String text : List.of(
                "* * * * * *", "0 */7 * * * *", "0 30 2 * * *", "0 0 9,10 * * MON-FRI", "0 0 0 L * *", "@yearly")) {
            var cron = new JobSchedule.Cron(CronExpression.parse(text), zone);
            for (int i = 0; i < 100; i++) {
                // Half of the cases lie around the changes of daylight saving time.
                Instant base = Instant.parse(random.nextBoolean() ? "2027-03-28T00:00:00Z" : "2027-10-31T00:00:00Z");
                Instant from = base.plusSeconds(random.nextInt(i % 2 == 0 ? 7_200 : 30_000_000));
                Instant due = Objects.requireNonNull(cron.expression().next(from.atZone(zone)))
                        .toInstant();
                Instant fired = due.plusMillis(
                        text.startsWith("*") ? random.nextInt(-499, 500) : random.nextInt(-5_000, 200_000));
                assertEquals(due, cron.due(fired), text + " at " + fired);
            }
        }
    }
}
