package dev.parley.consistency.workload;

import dev.parley.consistency.checker.Checker;
import dev.parley.consistency.checker.Checkers;
import dev.parley.consistency.json.Json;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;

/**
 * Reads and writes registers whose values take 8 to 512 KiB. Each value is generated from a number, which stands for it in the history. The workload
 * finds stale reads, and values that were truncated or mixed up.
 */
final class LargeValuesWorkload implements Workload {
    static final String GUARANTEE = "values of up to 512 KiB stay intact and are linearizable";

    private static final int KEYS = 2;

    /** The pauses keep a run of a minute within the small disks of the fault {@code disk-full}. */
    private static final Duration PAUSE_MAX = Duration.ofSeconds(1);

    private final String prefix;
    private final AtomicLong numbers = new AtomicLong();

    LargeValuesWorkload(String prefix) {
        this.prefix = prefix + "/large/";
    }

    @Override
    public Call next(int client, Random random) {
        LockSupport.parkNanos(random.nextLong(PAUSE_MAX.toNanos()));
        String key = prefix + random.nextInt(KEYS);
        if (random.nextInt(4) > 0) {
            return read(key);
        }
        long number = numbers.incrementAndGet();
        return new Call("write", key, Json.of(number), node -> Store.of(node)
                .put(key, valueOf(number))
                .completion(Json.of(number)));
    }

    private static Call read(String key) {
        return new Call("read", key, Json.NULL, node -> Store.of(node)
                .get(key)
                .then(item -> Completion.ok(numberOf(item.value()))));
    }

    /** The padding is random, so that compression cannot make the value small. */
    static Json valueOf(long number) {
        byte[] padding = new byte[(6 * 1024) << Math.floorMod(number, 7)];
        new Random(number).nextBytes(padding);
        return Json.array(Json.of(number), Json.of(Base64.getEncoder().encodeToString(padding)));
    }

    /** Returns the number of an intact value. A corrupt value becomes a text that nobody wrote, so the checker rejects the read. */
    static Json numberOf(Json value) {
        if (value.isNull()) {
            return value;
        }
        return value.items().stream()
                .findFirst()
                .filter(number -> value.equals(valueOf(number.asLong(0))))
                .orElse(Json.of("corrupt"));
    }

    @Override
    public List<Call> lastReads() {
        return IntStream.range(0, KEYS).mapToObj(key -> read(prefix + key)).toList();
    }

    @Override
    public String guarantee() {
        return GUARANTEE;
    }

    @Override
    public List<RequiredOperation> requiredOperations() {
        return List.of(RequiredOperation.named("write"), RequiredOperation.named("read"));
    }

    @Override
    public Checker checker() {
        return Checkers.named("register").orElseThrow();
    }
}
