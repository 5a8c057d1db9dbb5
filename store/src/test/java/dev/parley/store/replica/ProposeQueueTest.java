package dev.parley.store.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.store.command.Command;
import dev.parley.store.command.EntryCodec;
import dev.parley.store.command.LeaseCommand;
import dev.parley.store.command.Submission;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.SystemKeys;
import dev.parley.store.replica.Replica.Refusal;
import dev.parley.store.view.Members.Member;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import org.junit.jupiter.api.Test;

final class ProposeQueueTest {
    private static final int BATCH_BYTES = 96 << 10;
    private static final int LARGE = 400_000;

    private final MemoryStateStore store = MemoryStateStore.empty(new UUID(1, 1));
    private final LogQuota quota = new LogQuota(1_000);
    private final ProposeQueue queue =
            new ProposeQueue(new ReplicaConfig.Waiting(8, 2 << 20, 8, 8), 1 << 20, store, quota);
    private final List<String> evicted = new ArrayList<>();
    private long offered;

    ProposeQueueTest() {
        SystemKeys.putNumber(store.map(), SystemKeys.FORMAT_LEVEL, EntryCodec.FORMAT_LEVEL);
    }

    private Optional<Refusal> put(String user, int valueBytes) {
        return offer(
                user,
                new Command.Put(
                        Key.of("k"),
                        Bytes.wrap(new byte[valueBytes]),
                        "",
                        new Command.LeaseChoice.None(),
                        Command.Precondition.NONE));
    }

    private Optional<Refusal> renew() {
        return offer("holder", new LeaseCommand.KeepLeaseAlive(1));
    }

    /** The deadlines number the requests. */
    private Optional<Refusal> offer(String user, Command command) {
        Submission submission = Submission.of(command).by(user);
        return queue.offer(
                new PendingRequest(submission, EntryCodec.encodeSubmission(submission), ++offered, result -> {
                    assertEquals(new Replica.Result.NotApplied(Refusal.QUEUE_FULL), result);
                    evicted.add(user);
                }));
    }

    private List<String> take(boolean isCongested) {
        return queue.take(BATCH_BYTES, isCongested).stream()
                .map(request -> request.submission().user())
                .toList();
    }

    @Test
    void renewalsGoFirstAndCallersAlternate() {
        List.of("ann", "ann", "ann", "eve").forEach(user -> put(user, 1));
        renew();
        assertEquals(List.of("holder", "ann", "eve", "ann", "ann"), take(false));
    }

    @Test
    void smallWritesOvertakeALoadWhileTheLogIsCongested() {
        put("loader", LARGE);
        put("loader", 1);
        put("eve", 1);
        assertEquals(List.of("eve"), take(true));
    }

    private void seeMember(int tables, long durable, long nowNanos) {
        var member = new Member("n3", new UUID(0, tables), "", EntryCodec.FORMAT_LEVEL, durable);
        quota.throttle().update(List.of(member), 1_000, nowNanos);
    }

    /** Returns whether the second of two large writes has to wait. */
    private boolean isLoadSlowed() {
        put("loader", LARGE);
        put("loader", LARGE);
        assertEquals(List.of("loader"), take(false));
        return take(false).isEmpty();
    }

    @Test
    void aLoadIsSlowedOnlyOnceItHasOutrunASnapshot() {
        seeMember(1, 10, 0);
        assertFalse(isLoadSlowed(), "the member is merely away");
        seeMember(2, 0, 0);
        assertFalse(isLoadSlowed(), "the member is fetching its first snapshot");
        seeMember(3, 900, 0);
        assertTrue(isLoadSlowed());

        put("eve", 1);
        assertEquals(List.of("eve"), take(false));
        seeMember(4, 1_000, 0);
        assertEquals(List.of("loader"), take(false));
    }

    @Test
    void aMemberThatStopsAfterItsSnapshotSlowsALoadForALimitedTime() {
        seeMember(1, 10, 0);
        seeMember(2, 900, 0);
        assertTrue(isLoadSlowed());
        seeMember(2, 900, LoadThrottle.DURATION_MAX.toNanos());
        assertEquals(List.of("loader"), take(false));
    }

    @Test
    void aSlowedLoadMayFillTheLogIn32Seconds() {
        seeMember(1, 10, 0);
        seeMember(2, 900, 0);
        quota.throttle().sent(1_000);
        seeMember(2, 900, 31_000_000_000L);
        assertTrue(quota.throttle().holdsBack());
        seeMember(2, 900, 33_000_000_000L);
        assertFalse(quota.throttle().holdsBack());
    }

    @Test
    void aFillingLogHoldsBackLoadsFirstAndRenewalsLast() {
        put("loader", LARGE);
        put("eve", 1);
        renew();
        quota.update(900, 0, 0);
        assertEquals(List.of(), take(false));
        quota.update(800, 0, 0);
        assertEquals(List.of("holder"), take(false));
        quota.update(700, 0, 0);
        assertEquals(List.of("eve"), take(false));
        quota.update(699, 0, 0);
        assertEquals(List.of("loader"), take(false));
    }

    @Test
    void renewalsDoNotStarveALargeWrite() {
        put("loader", LARGE);
        renew();
        assertEquals(List.of("holder"), take(false));
        renew();
        assertEquals(List.of("loader"), take(false));
    }

    @Test
    void aFullQueueRefusesOnlyTheHeaviestCaller() {
        for (int i = 0; i < 8; i++) {
            assertEquals(Optional.empty(), put("ann", 1));
        }
        assertEquals(Optional.of(Refusal.QUEUE_FULL), put("ann", 1));
        assertEquals(Optional.empty(), renew());
        assertEquals(Optional.empty(), put("eve", 1));
        assertEquals(List.of("ann"), evicted);
    }

    @Test
    void everyRequestIsEitherRefusedOrTakenInItsCallersOrder() {
        Random random = new Random(1);
        Map<String, Long> last = new HashMap<>();
        long gone = 0;
        for (int i = 0; i < 2_000; i++) {
            Optional<Refusal> refusal =
                    random.nextInt(5) == 0 ? renew() : put("u" + random.nextInt(4), 1 << random.nextInt(20));
            gone += refusal.isPresent() ? 1 : 0;
            if (random.nextInt(3) == 0) {
                quota.update(random.nextInt(1_000), 0, 0);
                boolean isCongested = random.nextBoolean();
                boolean hasSendable = queue.hasSendable(isCongested);
                List<PendingRequest> batch = queue.take(BATCH_BYTES, isCongested);
                assertEquals(hasSendable, !batch.isEmpty());
                for (PendingRequest request : batch) {
                    assertEquals(
                            request.deadlineNanos(),
                            last.merge(request.submission().user(), request.deadlineNanos(), Math::max));
                }
                gone += batch.size();
            }
            assertEquals(offered, gone + evicted.size() + queue.size());
        }
    }
}
