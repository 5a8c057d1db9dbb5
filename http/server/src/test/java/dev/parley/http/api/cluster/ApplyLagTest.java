package dev.parley.http.api.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.parley.store.replica.Replica;
import dev.parley.store.replica.SingleNode;
import java.lang.reflect.Proxy;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ApplyLagTest {
    private final SingleNode node = SingleNode.start();
    private final AtomicLong seconds = new AtomicLong();
    private final Deque<Consumer<Replica.Reading>> confirmations = new ArrayDeque<>();
    private final ApplyLag lag =
            new ApplyLag(quietReplica(), () -> TimeUnit.SECONDS.toNanos(seconds.get()), () -> false);

    @AfterEach
    void stop() {
        node.close();
    }

    /** Its state is always a minute old, and its linearizable reads wait for the test. */
    @SuppressWarnings("unchecked")
    private Replica quietReplica() {
        return (Replica) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {Replica.class},
                (proxy, method, arguments) -> method.getName().equals("readStale")
                        ? reading()
                        : confirmations.add((Consumer<Replica.Reading>) arguments[3]));
    }

    private Replica.Reading reading() {
        return new Replica.Reading.Ready(node.replica().view().orElseThrow(), 60_000);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 8})
    void theLagIsTheTimeOfAConfirmationAndNotTheScrapeInterval(int taken) {
        lag.seconds();
        seconds.set(taken);
        confirmations.remove().accept(reading());
        seconds.set(60);
        assertEquals(taken, lag.seconds());
    }

    @Test
    void anUnansweredConfirmationKeepsCounting() {
        lag.seconds();
        seconds.set(15);
        assertEquals(15, lag.seconds());
        assertEquals(1, confirmations.size());
    }
}
