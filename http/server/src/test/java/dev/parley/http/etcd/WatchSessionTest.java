package dev.parley.http.etcd;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import dev.parley.http.api.caller.Caller;
import dev.parley.http.api.settings.EtcdCompatibility;
import dev.parley.http.etcd.message.Empty;
import dev.parley.http.etcd.message.Event;
import dev.parley.http.etcd.message.WatchCreateRequest;
import dev.parley.http.etcd.message.WatchRequest;
import dev.parley.http.etcd.message.WatchResponse;
import dev.parley.http.message.HeapShare;
import dev.parley.http.message.StreamMemory;
import dev.parley.store.command.Command;
import dev.parley.store.command.Command.LeaseChoice;
import dev.parley.store.command.Command.Precondition;
import dev.parley.store.command.Submission;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.replica.Replica;
import dev.parley.store.replica.SingleNode;
import dev.parley.store.storage.StateView;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Watches whose client is slow, and whose replica tells of changes when the test wants it to. */
class WatchSessionTest {
    private static final WatchRequest PROGRESS = WatchRequest.newBuilder()
            .setProgressRequest(Empty.getDefaultInstance())
            .build();

    private final SingleNode node = SingleNode.start();
    private final BlockingQueue<Consumer<Replica.Change>> resting = new LinkedBlockingQueue<>();
    private final ReentrantLock views = new ReentrantLock();
    private final BlockingQueue<WatchResponse> sent = new LinkedBlockingQueue<>();
    private final Semaphore taken = new Semaphore(0);
    private volatile Consumer<Consumer<Replica.Change>> onWait = resting::add;
    private volatile Thread sender;
    private final HeapShare heap = new HeapShare(1 << 20);
    private final WatchSession session = new WatchSession(
            new Told(),
            new Headers(node()),
            new Client(),
            System::nanoTime,
            new SharedEvents(),
            EtcdCompatibility.DEFAULT.progressInterval());

    @AfterEach
    void stop() {
        taken.release(1_000_000);
        session.close();
        node.close();
    }

    private EtcdNode node() {
        return TestEtcdNodes.of(node.replica());
    }

    /** Leaves it to the test to tell of changes, and to hold up who reads. */
    private final class Told implements Replica {
        @Override
        public void submit(Submission submission, Duration timeout, Consumer<Result> answered) {
            node.replica().submit(submission, timeout, answered);
        }

        @Override
        public void read(boolean stale, long revisionMin, Duration timeout, Consumer<Reading> answered) {
            node.replica().read(stale, revisionMin, timeout, answered);
        }

        @Override
        public Registration awaitFirstChange(
                Keyspace keyspace, KeyRange range, long since, Duration timeout, Consumer<Change> answered) {
            onWait.accept(answered);
            return Registration.NONE;
        }

        @Override
        public Optional<StateView> view() {
            views.lock();
            try {
                return node.replica().view();
            } finally {
                views.unlock();
            }
        }

        @Override
        public Status status() {
            return node.replica().status();
        }
    }

    /** Takes as many messages as the test allows. */
    private final class Client implements EtcdExchange {
        private final CallScope scope = new CallScope(Caller.ANYBODY, Optional.empty(), heap.part(), () -> false);

        @Override
        public <M extends Message> Optional<M> next(M type) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void send(Message message) {
            sender = Thread.currentThread();
            sent.add((WatchResponse) message);
            taken.acquireUninterruptibly();
        }

        @Override
        public void end(EtcdFailure why) {
            throw why;
        }

        @Override
        public CallScope scope() {
            return scope;
        }
    }

    private WatchResponse next() throws InterruptedException {
        WatchResponse next = sent.poll(1, TimeUnit.MINUTES);
        if (next == null) {
            throw new AssertionError("nothing was sent");
        }
        return next;
    }

    private long put(String key, int bytes) {
        var put = new Command.Put(
                Key.of(key), Bytes.wrap(new byte[bytes]), "text/plain", new LeaseChoice.None(), Precondition.NONE);
        return submit(put);
    }

    private long submit(Command command) {
        var result = node.replica().submit(Submission.of(command), Duration.ofSeconds(10));
        return ((Replica.Result.Decided) result).revision();
    }

    /** @param from 0 for what comes from now on */
    private void watch(String key, long from) {
        session.take(WatchRequest.newBuilder()
                .setCreateRequest(WatchCreateRequest.newBuilder()
                        .setKey(ByteString.copyFromUtf8(key))
                        .setStartRevision(from))
                .build());
    }

    @Test
    void watchesOfOneRevisionShareEventsOnlyIfTheyWantTheSame() throws Exception {
        put("a", 1);
        put("b", 1);
        long deleted = submit(new Command.DeleteRange(KeyRange.ALL, false));
        taken.release(1_000);
        var onlyA = WatchCreateRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8("a"))
                .setStartRevision(deleted)
                .build();

        List<Event> first = firstEvents(onlyA);
        List<Event> ofWiderRange = firstEvents(
                onlyA.toBuilder().setRangeEnd(ByteString.copyFromUtf8("b")).build());
        List<Event> ofBothKeys = firstEvents(
                onlyA.toBuilder().setRangeEnd(ByteString.copyFromUtf8("c")).build());
        List<Event> withPrevious = firstEvents(onlyA.toBuilder().setPrevKv(true).build());

        assertEquals(1, first.size());
        assertSame(first.getFirst(), ofWiderRange.getFirst());
        assertEquals(2, ofBothKeys.size());
        assertTrue(withPrevious.getFirst().hasPrevKv() && !first.getFirst().hasPrevKv());
    }

    private List<Event> firstEvents(WatchCreateRequest request) throws Exception {
        session.take(WatchRequest.newBuilder().setCreateRequest(request).build());
        assertTrue(next().getCreated());
        return next().getEventsList();
    }

    @Test
    void whoTellsOfAChangeNeverWaits() throws Exception {
        put("first", 1);
        taken.release(1_000);
        watch("a", 0);
        assertTrue(next().getCreated());
        Consumer<Replica.Change> change = resting.take();
        long revision = put("a", 1);
        Thread reading = Thread.ofPlatform().unstarted(() -> session.take(PROGRESS));
        views.lock();
        try {
            reading.start();
            await().until(() -> views.hasQueuedThread(reading)); // with the lock of the session
            assertTimeoutPreemptively(
                    Duration.ofMinutes(1), () -> change.accept(new Replica.Change(true, revision - 1)));
        } finally {
            views.unlock();
        }
        assertEquals(revision, next().getEvents(0).getKv().getModRevision());
        reading.join();
    }

    @Test
    void whoAsksMuchAndReadsNothingHasToWait() throws Exception {
        int all = 1_000;
        AtomicInteger asked = new AtomicInteger();
        Thread asking = Thread.ofPlatform().start(() -> {
            while (asked.get() < all) {
                session.take(PROGRESS);
                asked.incrementAndGet();
            }
        });
        // On the way it waits for locks, too, but not for long.
        await().during(Duration.ofMillis(300)).until(() -> asking.getState() == Thread.State.WAITING);
        assertTrue(asked.get() > 100 && asked.get() < all, asked::toString);
        taken.release(all);
        asking.join();
        for (int i = 0; i < all; i++) {
            assertEquals(-1, next().getWatchId());
        }
    }

    @Test
    void aWatchWhoseNextEventIsCompactedWhileItsClientIsSlowEndsAndSaysSo() throws Exception {
        long first = put("a", 100_000);
        put("b", 1);
        watch("a", first);
        watch("b", first);
        taken.release(2);
        next();
        next();
        assertEquals(first, next().getEvents(0).getKv().getModRevision());
        put("b", 1);
        long newest = put("c", 1);
        submit(new Command.Compact(newest));
        taken.release(1_000);
        WatchResponse end = next();
        assertEquals(newest, end.getCompactRevision(), end::toString);
        assertEquals(1, end.getWatchId());

        long later = put("a", 1); // the other watch had sent everything, so it goes on
        resting.take().accept(new Replica.Change(true, later - 1));
        assertEquals(later, next().getEvents(0).getKv().getModRevision());
    }

    @Test
    void aChangeThatArrivesWhileTheSendingThreadEndsIsSent() throws Exception {
        long before = put("first", 1);
        onWait = answered -> {
            onWait = resting::add;
            answered.accept(new Replica.Change(true, put("a", 1) - 1));
        };
        taken.release(1_000);
        watch("a", 0);

        assertTrue(next().getCreated());
        assertEquals(before + 1, next().getEvents(0).getKv().getModRevision());
    }

    @Test
    void aClosedStreamReportsNoProgressBeyondItsLastEvent() throws Exception {
        long first = put("a", OpenWatches.BYTES_AT_ONCE);
        put("a", 1);
        watch("a", first);
        assertTrue(next().getCreated());
        session.take(PROGRESS); // reads only the first event
        session.close();

        assertEquals(List.of(first), remainingRevisions());
    }

    @Test
    void nothingFollowsTheEventsThatAFailedReadHasDropped() throws Exception {
        watch("a", put("a", 1));
        assertTrue(next().getCreated());
        onWait = answered -> {
            throw EtcdFailure.stopped();
        };
        assertThrows(EtcdFailure.class, () -> session.take(PROGRESS));
        onWait = resting::add;
        put("a", 1);
        session.take(PROGRESS);

        assertEquals(List.of(), remainingRevisions());
    }

    /** Lets the blocked sending thread finish, and returns the revisions of its further messages. */
    private List<Long> remainingRevisions() throws InterruptedException {
        taken.release(1_000);
        assertTrue(sender.join(Duration.ofMinutes(1)));
        return sent.stream().map(response -> response.getHeader().getRevision()).toList();
    }

    @Test
    void progressDoesNotOvertakeTheEventOfAWatchThatRests() throws Exception {
        long first = put("b", 40_000);
        put("b", 40_000);
        put("b", 1);
        taken.release(1);
        watch("a", 0);
        assertTrue(next().getCreated());
        resting.take();
        watch("b", first);
        assertTrue(next().getCreated());
        session.take(PROGRESS); // reads a part of the events, and leaves the rest to who sends
        long revision = put("a", 1);
        taken.release(1_000);
        long seen = 0;
        WatchResponse next = next();
        while (next.getWatchId() >= 0) {
            seen = next.getHeader().getRevision();
            next = next();
        }
        assertEquals(revision, next.getHeader().getRevision());
        assertEquals(revision, seen);
    }

    @Test
    void aWatchKeepsItsPlaceWhileItWaitsForMemory() throws Exception {
        long large = put("a", 100_000);
        long small = put("a", 1);
        taken.release(1_000);
        try (HeapShare.Part others = heap.part()) {
            others.require(1 << 20);
            watch("a", large);
            assertTrue(next().getCreated());
            await().atMost(Duration.ofMinutes(1)).until(() -> LockSupport.getBlocker(sender) instanceof StreamMemory);
            assertTrue(sent.isEmpty());
        }
        assertEquals(List.of(large, small), remainingRevisions());
        assertTrue(heap.part().take(1 << 20));
    }
}
