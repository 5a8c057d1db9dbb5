package dev.parley.consistency.workload;

import dev.parley.consistency.checker.Checker;
import dev.parley.consistency.checker.Checkers;
import dev.parley.consistency.history.HistoryEvent;
import dev.parley.consistency.json.Json;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;

/**
 * Clients in pairs: one writes a register of its own, and the other one, at another node, reads it as soon as a write was acknowledged. This finds reads that
 * are only a little behind. Both pause at random between two operations, because reads in step would share what they wait for.
 */
public final class RelayWorkload implements Workload {
    private static final int WRITES_PER_KEY = 100;
    private static final Duration ACKNOWLEDGED_WITHIN = Duration.ofMillis(300);
    private static final long INTERVAL_NANOS = 200_000;

    private final String prefix;
    private final Duration writerPauseMax;
    private final Duration readerPauseMax;
    private final boolean writersEverywhere;
    private final Map<Integer, Long> begun = new ConcurrentHashMap<>();
    private final Map<Integer, Long> completed = new ConcurrentHashMap<>();
    private final Map<Integer, Long> acknowledged = new ConcurrentHashMap<>();

    /** @param writersEverywhere swaps the roles in every other pair, so that nodes with readers have writes of their own in flight */
    public RelayWorkload(String prefix, Duration writerPauseMax, Duration readerPauseMax, boolean writersEverywhere) {
        this.prefix = prefix + "/relay/";
        this.writerPauseMax = writerPauseMax;
        this.readerPauseMax = readerPauseMax;
        this.writersEverywhere = writersEverywhere;
    }

    private String key(int pair, long number) {
        return prefix + pair + "/" + number / WRITES_PER_KEY;
    }

    @Override
    public Call next(int client, Random random) {
        int pair = client / 2;
        int writer = writersEverywhere ? pair % 2 : 0;
        return client % 2 == writer ? write(pair, random) : read(pair, random);
    }

    private static void pause(Duration max, Random random) {
        LockSupport.parkNanos((long) (max.toNanos() * random.nextDouble()));
    }

    /** The client's previous write is in the history by now, so that its partner may begin to read. */
    private Call write(int pair, Random random) {
        acknowledged.put(pair, completed.getOrDefault(pair, 0L));
        pause(writerPauseMax, random);
        long number = begun.merge(pair, 1L, Long::sum);
        String key = key(pair, number);
        return new Call("write", key, Json.of(number), node -> {
            Completion completion = Store.of(node).put(key, Json.of(number)).completion(Json.of(number));
            if (completion.type() == HistoryEvent.Type.OK) {
                completed.put(pair, number);
            }
            return completion;
        });
    }

    private Call read(int pair, Random random) {
        pause(readerPauseMax, random);
        long before = acknowledged.getOrDefault(pair, 0L);
        long end = System.nanoTime() + ACKNOWLEDGED_WITHIN.toNanos();
        while (acknowledged.getOrDefault(pair, 0L) == before && System.nanoTime() - end < 0) {
            LockSupport.parkNanos(INTERVAL_NANOS);
        }
        return RegisterWorkload.read(key(pair, acknowledged.getOrDefault(pair, 0L)));
    }

    @Override
    public List<Call> lastReads() {
        return begun.entrySet().stream()
                .map(pair -> RegisterWorkload.read(key(pair.getKey(), pair.getValue())))
                .toList();
    }

    @Override
    public String guarantee() {
        return "a read through any node sees every write that was acknowledged before it";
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
