package dev.parley.http.etcd;

import dev.parley.http.etcd.EtcdFailure.Code;
import dev.parley.http.etcd.message.WatchRequest;
import dev.parley.http.etcd.message.WatchResponse;
import dev.parley.http.message.Problem;
import dev.parley.http.message.Request;
import dev.parley.http.message.StreamMemory;
import dev.parley.store.replica.Replica;
import dev.parley.store.storage.DamagedTables;
import dev.parley.store.turns.Turns;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves one stream of watches. One thread hands in the client's requests. Everything is sent by one other thread, which exists only while
 * there is something to send; so answers and events come in their order, and a slow client delays nobody else.
 */
final class WatchSession implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(WatchSession.class);

    /** Answers that may wait to be sent. A client that reads slowly has to wait with its next request. */
    private static final int ANSWERS_MAX = 128;

    /** What the sending thread does next. It waits for memory if there are no messages. */
    private record Batch(List<WatchResponse> messages, Runnable release) {}

    private final EtcdExchange exchange;
    private final StreamMemory memory;
    private final OutgoingEvents outgoing;
    private final Executor inTurns = Turns.continuation();
    private final OpenWatches watches;

    private final ReentrantLock lock = new ReentrantLock();
    private final Condition answersTaken = lock.newCondition();
    private final List<WatchResponse> answers = new ArrayList<>();

    private final AtomicBoolean sending = new AtomicBoolean();
    private volatile boolean closed;

    WatchSession(
            Replica replica,
            Headers headers,
            EtcdExchange exchange,
            LongSupplier nanos,
            SharedEvents shared,
            Duration progressInterval) {
        this.exchange = exchange;
        this.memory = new StreamMemory(exchange.scope().heap(), nanos, () -> closed);
        this.outgoing = new OutgoingEvents(shared, memory, exchange::bytesToSend);
        this.watches = new OpenWatches(
                exchange.scope().caller(),
                replica,
                new WatchMessages(headers),
                nanos,
                outgoing,
                exchange.scope().heap(),
                progressInterval,
                this::wake,
                () -> closed);
    }

    void take(WatchRequest request) {
        lock.lock();
        try {
            while (!closed && isFull()) {
                answersTaken.awaitUninterruptibly();
            }
            if (closed) {
                return;
            }
            switch (request.getRequestCase()) {
                case CREATE_REQUEST -> answers.add(watches.open(request.getCreateRequest()));
                case CANCEL_REQUEST ->
                    watches.cancel(request.getCancelRequest().getWatchId()).ifPresent(answers::add);
                case PROGRESS_REQUEST -> {
                    watches.askForProgress();
                    answers.addAll(watches.nextEvents()); // before the answers to what the client asks next
                }
                case REQUEST_NOT_SET -> {}
            }
            sendWhatIsThere();
        } catch (RuntimeException failure) {
            close(); // a failed read has dropped its events, so the sending thread must not continue after them
            throw failure;
        } finally {
            lock.unlock();
        }
    }

    private boolean isFull() {
        return answers.size() >= ANSWERS_MAX
                || answers.stream().mapToLong(WatchResponse::getSerializedSize).sum() >= OpenWatches.BYTES_AT_ONCE;
    }

    /** Starts the sending thread unless it runs. Needs no lock. */
    private void sendWhatIsThere() {
        if (!closed && sending.compareAndSet(false, true)) {
            Thread.ofVirtual().name("parley-etcd-watch").start(() -> inTurns.execute(this::send));
        }
    }

    private void send() {
        try {
            for (Optional<Batch> next = next(); next.isPresent(); next = next()) {
                send(next.get());
            }
        } catch (Request.ClientGone gone) {
            close(); // who reads will find out
        } catch (EtcdFailure failure) {
            end(failure);
        } catch (Problem problem) {
            end(EtcdFailure.of(problem)); // the message is larger than all the memory for responses
        } catch (DamagedTables damage) {
            end(EtcdFailure.stopped());
        } catch (RuntimeException fault) {
            LOG.atError().setCause(fault).log("A watch ended because of an internal error.");
            end(EtcdFailure.of(Code.INTERNAL, "internal error; see the node's log for details"));
        }
    }

    private void send(Batch batch) {
        try {
            if (!batch.messages().isEmpty()) {
                exchange.sendReserved(batch.messages());
            } else if (!memory.await() && !closed) {
                // Clients resume their watches after this code, whereas RESOURCE_EXHAUSTED would be final.
                throw EtcdFailure.of(Code.UNAVAILABLE, "the node has had no memory for the next event for too long");
            }
        } finally {
            batch.release().run();
        }
    }

    private void end(EtcdFailure why) {
        exchange.end(why);
        close(); // who hands in requests may wait for room
    }

    /** What is to be sent next; when there is nothing, sending ends. */
    private Optional<Batch> next() {
        Turns.pause();
        lock.lock();
        try {
            var batch = new Batch(nextAnswers(), outgoing.endBatch());
            if (!batch.messages().isEmpty() || (!closed && watches.hasPending())) {
                return Optional.of(batch);
            }
            sending.set(false);
            if (watches.isAnyWoken()) {
                sendWhatIsThere(); // the waker may have counted on this thread
            }
            return Optional.empty();
        } finally {
            lock.unlock();
        }
    }

    private List<WatchResponse> nextAnswers() {
        if (!answers.isEmpty()) {
            List<WatchResponse> all = List.copyOf(answers);
            answers.clear();
            answersTaken.signalAll();
            return all;
        }
        // Closing drops unsent events. A progress notification would make the client resume after them.
        return closed ? List.of() : watches.nextEvents();
    }

    private void wake(boolean ended) {
        if (ended) {
            Thread.ofVirtual().name("parley-etcd-watch").start(() -> end(EtcdFailure.stopped()));
        } else {
            sendWhatIsThere();
        }
    }

    /** Events that were found are not sent any more. */
    @Override
    public void close() {
        closed = true; // stops watches that are catching up under the lock
        lock.lock();
        try {
            watches.clear();
            outgoing.endBatch().run();
            answersTaken.signalAll();
        } finally {
            lock.unlock();
        }
    }
}
