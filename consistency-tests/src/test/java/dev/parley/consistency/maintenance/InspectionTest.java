package dev.parley.consistency.maintenance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.parley.consistency.checker.Validity;
import dev.parley.consistency.cluster.Machine;
import dev.parley.consistency.json.Json;
import java.lang.reflect.Proxy;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.LongUnaryOperator;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

final class InspectionTest {
    private static Validity trendOf(LongUnaryOperator sample) {
        var trend = new ResourceTrend("threads", 10);
        LongStream.range(0, 90).map(sample).forEach(trend::add);
        return trend.verdict().answer();
    }

    private static List<Json> runs(String state, int missed) {
        return List.of(new Json.Obj(Map.of("state", Json.of(state), "missed", Json.of(missed))));
    }

    private static int errorsIn(String line) {
        var node = (Machine) Proxy.newProxyInstance(
                Machine.class.getClassLoader(),
                new Class<?>[] {Machine.class},
                (proxy, method, arguments) -> method.getName().equals("searchLog")
                        ? line.lines()
                                .filter(text -> text.contains((String) arguments[0]))
                                .toList()
                        : "n1");
        return NodeInspection.loggedErrors(List.of(node)).size();
    }

    @Test
    void aLeakIsFoundBeneathGarbageButACacheThatFillsIsNoLeak() {
        assertEquals(Validity.INVALID, trendOf(step -> step + step % 7 * 100));
        assertEquals(Validity.VALID, trendOf(step -> Math.min(step, 30) + step % 7 * 100));
    }

    @Test
    void everyDueRunMustHaveHappened() {
        CronJobs.requireNoGap(List.of(Instant.EPOCH, Instant.ofEpochSecond(2)));
        CronJobs.requireNoFailure(runs("started", 0));
        assertThrows(FailedCall.class, () -> CronJobs.requireNoGap(List.of(Instant.EPOCH, Instant.ofEpochSecond(4))));
        assertThrows(FailedCall.class, () -> CronJobs.requireNoFailure(runs("done", 1)));
        assertThrows(FailedCall.class, () -> CronJobs.requireNoFailure(runs("failed", 0)));
    }

    @Test
    void aLoggedErrorCountsButAWarningDoesNot() {
        assertEquals(1, errorsIn("level=ERROR node=n1 msg=failed"));
        assertEquals(0, errorsIn("level=WARN node=n1 msg=slow"));
        assertEquals(0, errorsIn("level=ERROR node=n1 msg=\"Unsuccessful handshake with session 0x0\""));
    }
}
