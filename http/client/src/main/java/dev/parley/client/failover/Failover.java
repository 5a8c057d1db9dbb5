package dev.parley.client.failover;

import dev.parley.client.failover.RequestFailure.Reason;
import dev.parley.client.failover.SilenceDetector.Verdict;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;

/**
 * Sends each request to the node that served last, and moves on if that node is unreachable, silent or unable to serve. A write is sent
 * again only if it is idempotent, or if no earlier attempt can have been applied. Thread-safe.
 */
public final class Failover {
    private static final long PAUSE_MAX_MILLIS = 1_000;

    private final List<URI> nodes;
    private final NodeTransport transport;
    private final AtomicInteger current;

    public Failover(List<URI> nodes, NodeTransport transport) {
        this(nodes, transport, new AtomicInteger());
    }

    /** @param current the index of the node to try first, which several instances for the same nodes can share */
    public Failover(List<URI> nodes, NodeTransport transport, AtomicInteger current) {
        this.nodes = List.copyOf(nodes);
        this.transport = transport;
        this.current = current;
    }

    /** A silent node is noticed only after a long poll's time is up, so polls are shorter if another node could take over. */
    public static Duration longPoll(int nodeCount) {
        return Duration.ofSeconds(nodeCount > 1 ? 10 : 30);
    }

    /** Returns a successful response with its whole body, or throws {@link RequestFailure}. */
    public NodeResponse send(ClientRequest request, RequestTimeouts timeouts) {
        return send(request, timeouts, UnaryOperator.identity());
    }

    /** @param forRetry makes the request of the later attempts, if the first one says something that does not stay true */
    public NodeResponse send(ClientRequest request, RequestTimeouts timeouts, UnaryOperator<ClientRequest> forRetry) {
        return execute(request.withPathCheck(), timeouts, false, forRetry);
    }

    /** Like {@link #send}, for a route that only the upgraded nodes have. It fails with 404 only after it has asked every node. */
    public NodeResponse sendToUpgraded(ClientRequest request, RequestTimeouts timeouts) {
        int first = current.get();
        for (int offset = 0; ; offset++) {
            var route = offset == 0
                    ? this
                    : new Failover(nodes, transport, new AtomicInteger((first + offset) % nodes.size()));
            try {
                return route.send(request, timeouts);
            } catch (RequestFailure failure) {
                if (offset == nodes.size() - 1
                        || failure.rejection()
                                .filter(refusal -> refusal.status() == 404)
                                .isEmpty()) {
                    throw failure;
                }
            }
        }
    }

    /** Like {@link #send}, but returns the body as a stream. Reading from the stream fails if the node goes silent. */
    public NodeResponse open(ClientRequest request, RequestTimeouts timeouts) {
        return execute(request.withPathCheck(), timeouts, true, UnaryOperator.identity());
    }

    private NodeResponse execute(
            ClientRequest request, RequestTimeouts timeouts, boolean streamed, UnaryOperator<ClientRequest> forRetry) {
        long began = System.nanoTime();
        var history = new AttemptHistory(request, transport);
        if (!request.isRepeatable() && nodes.size() > 1) {
            findResponsiveNode(timeouts);
        }
        int index = current.get();
        for (int attempts = 1; ; attempts++) {
            Duration limit = timeouts.hold().plus(timeouts.attempt());
            if (!timeouts.isOnePass()) {
                limit = RequestTimeouts.min(limit, timeouts.total().minusNanos(System.nanoTime() - began));
            }
            ClientRequest sent = attempts == 1 ? request : forRetry.apply(request);
            Attempt attempt = prepare(index, sent, limit, streamed, history).run(timeouts.hold());
            if (attempt instanceof Attempt.Answered answered
                    && answered.response().status() < 400) {
                current.set(index);
                return answered.response();
            }
            history.add(nodes.get(index), attempt);
            if (Thread.currentThread().isInterrupted()) {
                throw RequestFailure.interrupted(history.isInDoubt());
            }
            leave(index);
            index = current.get();
            if (timeouts.isOnePass()) {
                index = nextInPass(index, attempt, attempts, history);
            } else {
                long pause = attempts % nodes.size() == 0 ? backoffMillis(attempts / nodes.size()) : 0;
                if (System.nanoTime() - began
                        >= timeouts.total().minusMillis(pause).toNanos()) {
                    throw history.failure(Reason.UNAVAILABLE);
                }
                pause(pause, history.isInDoubt());
            }
        }
    }

    /** A write that cannot be repeated would be lost on a silent node, so a harmless read goes first. */
    private void findResponsiveNode(RequestTimeouts timeouts) {
        try {
            send(ClientRequest.get("/livez"), timeouts);
        } catch (RequestFailure failure) {
            if (failure.rejection().isEmpty()) {
                throw failure;
            }
        }
    }

    private MonitoredExchange prepare(
            int index, ClientRequest request, Duration limit, boolean streamed, AttemptHistory history) {
        try {
            return new MonitoredExchange(this, index, request, limit, streamed);
        } catch (RuntimeException local) {
            // A failure within the client, such as an unreadable access file, says nothing about earlier attempts.
            throw history.isInDoubt()
                    ? new RequestFailure(Reason.LOCAL, String.valueOf(local.getMessage()), true, null)
                    : local;
        }
    }

    /** Returns a node that has not been tried yet, or one that has just proved healthier than the last node. */
    private int nextInPass(int preferred, Attempt last, int attempts, AttemptHistory history) {
        Verdict verdict = last instanceof Attempt.Unanswered unanswered ? unanswered.verdict() : Verdict.WAIT;
        if (verdict == Verdict.GIVE_UP) {
            throw history.failure(Reason.SILENT);
        }
        if (verdict == Verdict.MOVE && attempts < 2 * nodes.size()) {
            return preferred;
        }
        for (int offset = 0; offset < nodes.size(); offset++) {
            int index = (preferred + offset) % nodes.size();
            if (!history.includes(nodes.get(index))) {
                return index;
            }
        }
        throw history.failure(Reason.UNAVAILABLE);
    }

    static long backoffMillis(int failures) {
        return Math.min(PAUSE_MAX_MILLIS, 50L << Math.min(failures, 5));
    }

    /** @param inDoubt what to report about the current write if the thread is interrupted */
    public static void pause(long millis, boolean inDoubt) {
        try {
            Thread.sleep(millis);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw RequestFailure.interrupted(inDoubt);
        }
    }

    void leave(int index) {
        move(index, (index + 1) % nodes.size());
    }

    /** Does nothing if another request has left the node already. */
    void move(int from, int to) {
        current.compareAndSet(from, to);
    }

    List<URI> nodes() {
        return nodes;
    }

    NodeTransport transport() {
        return transport;
    }
}
