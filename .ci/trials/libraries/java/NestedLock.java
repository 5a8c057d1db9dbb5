import dev.parley.client.HeldLock;
import dev.parley.client.ParleyClient;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import tools.jackson.databind.JsonNode;

/** The adapter's operation {@code nested-lock}. */
final class NestedLock {
    private static final Duration WAIT = Duration.ofMinutes(1);

    private NestedLock() {}

    static void attempt(ParleyClient parley, JsonNode request) throws Exception {
        String name = request.path("name").asString("");
        boolean isSemaphore = request.path("inner").asString("").equals("semaphore");
        boolean isElsewhere = request.path("elsewhere").asBoolean(false);
        var inner = new FutureTask<>(() -> {
            try (HeldLock lock = isSemaphore ? parley.locks().semaphore(name, 2, WAIT) : parley.locks().exclusive(name, WAIT)) {
                return lock.token();
            }
        });
        var hasAsked = new CountDownLatch(1);
        Runnable ask = () -> {
            if (isElsewhere) {
                Thread.startVirtualThread(inner);
            } else {
                inner.run();
            }
            hasAsked.countDown();
        };
        boolean isSingleton = request.path("outer").asString("").equals("singleton");
        try (AutoCloseable _ = isSingleton ? parley.singleton(name, _ -> ask.run()) : parley.locks().exclusive(name, WAIT)) {
            if (!isSingleton) {
                ask.run();
            }
            hasAsked.await();
            Thread.sleep(isElsewhere ? 1_000 : 0);
        }
        inner.get();
    }
}
