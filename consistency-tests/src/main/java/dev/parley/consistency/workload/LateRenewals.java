package dev.parley.consistency.workload;

import dev.parley.consistency.client.NodeClient;
import dev.parley.consistency.history.RecordedRequest;
import dev.parley.consistency.json.Json;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/**
 * The operation {@code renew-late}. A renewal races with an expiry for only a few milliseconds, and a client cannot know which ones. The
 * operation therefore takes many leases at once, and renews each at another offset from the end of its TTL.
 */
@NullMarked
final class LateRenewals {
    static final String NAME = "renew-late";

    private static final int LEASES = 12;

    /** An expiry that has ignored a renewal needs a moment to delete the key. */
    private static final Duration OBSERVED = Duration.ofMillis(250);

    private LateRenewals() {}

    static Call call(String key, Duration ttl, Random random) {
        List<Duration> offsets = Deadline.offsetsAroundExpiry(LEASES, random);
        return new Call(NAME, key, Json.NULL, node -> {
            try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
                List<CompletableFuture<Completion>> lives = IntStream.range(0, LEASES)
                        .mapToObj(index -> CompletableFuture.supplyAsync(
                                () -> renewLate(node, key + "/" + index, ttl, offsets.get(index)), threads))
                        .toList();
                return combine(lives.stream().map(CompletableFuture::join).toList());
            }
        });
    }

    /** The completion's value says whether a read has tested an acknowledged renewal. */
    private static Completion renewLate(NodeClient node, String key, Duration ttl, Duration offset) {
        var life = new LeaseLife(node, ttl);
        return life.run(lease -> {
            Deadline expiry = Deadline.in(ttl);
            Store.Written put = life.store().put(key, Json.of(1), lease);
            if (!put.isDone()) {
                return Completion.fail(Json.NULL, put.reply());
            }
            expiry.await(offset);
            return Completion.ok(Json.of(
                    switch (life.renew(lease)) {
                        case KEPT -> readAfterRenewal(life, key, lease);
                        case GONE -> {
                            readAfterRefusal(life, key);
                            yield false;
                        }
                        case UNKNOWN -> false;
                    }));
        });
    }

    private static boolean readAfterRenewal(LeaseLife life, String key, String lease) {
        LockSupport.parkNanos(OBSERVED.toNanos());
        boolean isAnswered = life.readKey(key).isPresent();
        boolean isInTime = life.isWithinTtl();
        if (life.hasEndedEarly()) {
            life.noteViolation();
        }
        life.store().revoke(lease);
        return isAnswered && isInTime;
    }

    private static void readAfterRefusal(LeaseLife life, String key) {
        life.noteGone();
        if (life.hasEndedEarly() || life.readKey(key).orElse(false)) {
            life.noteViolation();
        }
    }

    /** The operation succeeds only if it has tested a renewal, so that a run in which none was in time has no verdict. */
    private static Completion combine(List<Completion> lives) {
        Completion completion = lives.stream().anyMatch(life -> life.value().isTrue())
                ? Completion.ok(Json.NULL)
                : Completion.fail(Json.NULL, "no renewal was acknowledged and tested in time");
        Completion whole = completion.with("leases", new Json.Array(field(lives, "lease")));
        return field(lives, RecordedRequest.FIELD).stream()
                .findFirst()
                .map(requests -> whole.with(RecordedRequest.FIELD, requests))
                .orElse(whole);
    }

    private static List<Json> field(List<Completion> lives, String name) {
        return lives.stream()
                .map(life -> life.fields().getOrDefault(name, Json.NULL))
                .filter(value -> !value.isNull())
                .toList();
    }
}
