package dev.parley.http.etcd;

import dev.parley.http.etcd.EtcdFailure.Code;
import dev.parley.http.etcd.message.WatchRequest;
import dev.parley.http.etcd.message.WatchResponse;
import dev.parley.http.message.Problem;
import dev.parley.http.message.Request;
import dev.parley.store.replica.Replica;
import dev.parley.store.storage.DamagedTables;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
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

    private final EtcdExchange exchange;
    private final OpenWatches watches;

    private final ReentrantLock lock = new ReentrantLock();
    private final Condition answersTaken = lock.newCondition();
    private final List<WatchResponse> answers = new ArrayList<>();

    /** Of the heap, taken for the events that are being sent. */
    private long leavingBytes;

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
        this.watches = new OpenWatches(
                exchange.scope().caller(),
                replica,
                new WatchMessages(headers),
                nanos,
                shared,
                exchange.scope().heap(),
                progressInterval,
                this::wake);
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
            Thread.ofVirtual().name("parley-etcd-watch").start(this::send);
        }
    }

    private void send() {
        try {
            List<WatchResponse> next = next();
            while (!next.isEmpty()) {
                exchange.sendAll(next);
                next = next();
            }
        } catch (Request.ClientGone gone) {
            close(); // who reads will find out
        } catch (EtcdFailure failure) {
            end(failure);
        } catch (Problem problem) {
            end(EtcdFailure.of(problem)); // the message is large, and there is no memory for it now
        } catch (DamagedTables damage) {
            end(EtcdFailure.stopped());
        } catch (RuntimeException fault) {
            LOG.atError().setCause(fault).log("A watch ended because of an internal error.");
            end(EtcdFailure.of(Code.INTERNAL, "internal error; see the node's log for details"));
        }
    }

    private void end(EtcdFailure why) {
        exchange.end(why);
        close(); // who hands in requests may wait for room
    }

    /** What is to be sent next; when there is nothing, sending ends. */
    private List<WatchResponse> next() {
        lock.lock();
        try {
            exchange.scope().heap().release(leavingBytes); // of what was sent
            leavingBytes = 0;
            List<WatchResponse> next = nextAnswers();
            leavingBytes = watches.takeGatheredBytes();
            if (next.isEmpty()) {
                sending.set(false);
                if (watches.isAnyWoken()) {
                    sendWhatIsThere(); // the waker may have counted on this thread
                }
            }
            return next;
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
        lock.lock();
        try {
            closed = true;
            watches.clear();
            answersTaken.signalAll();
        } finally {
            lock.unlock();
        }
    }
}
