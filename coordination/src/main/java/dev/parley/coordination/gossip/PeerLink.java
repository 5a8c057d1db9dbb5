package dev.parley.coordination.gossip;

import dev.parley.store.data.Malformed;
import java.time.Duration;
import java.util.Iterator;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One lane to one peer: connects, says hello, sends what is offered, and begins anew when the connection breaks, until it
 * is closed. Has a thread of its own.
 */
final class PeerLink implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(PeerLink.class);
    private static final Duration HELLO_WITHIN = Duration.ofSeconds(3);

    /** Who hears of it. */
    interface Owner {
        void connected(PeerIdentity peer, LinkType lane);

        void answered(String node, LinkType lane);
    }

    private final PeerAddress peer;
    private final LinkType lane;
    private final Frame.Hello hello;
    private final Transport transport;
    private final Backoff backoff;
    private final Owner owner;
    private final AtomicReference<Session> session;
    private final Thread thread;
    private boolean told;

    PeerLink(PeerAddress peer, LinkType lane, Frame.Hello hello, Transport transport, Backoff backoff, Owner owner) {
        this.peer = peer;
        this.lane = lane;
        this.hello = hello;
        this.transport = transport;
        this.backoff = backoff;
        this.owner = owner;
        this.session = new AtomicReference<>(new Session());
        this.thread = Thread.ofVirtual()
                .name("link-" + lane.text() + "-" + peer.node())
                .unstarted(this::run);
    }

    void start() {
        thread.start();
    }

    PeerAddress peer() {
        return peer;
    }

    /** @return false when the message was not taken */
    boolean offer(Priority priority, byte[] message) {
        return session.get().outbox.offer(priority, message);
    }

    /** See {@link Outbox#offer(Priority, Iterator, int)}. */
    boolean offer(Priority priority, Iterator<byte[]> series, int size) {
        return session.get().outbox.offer(priority, series, size);
    }

    /** As {@link #offer}, but an idle link sends the message on the calling thread, which does not wait for the network. */
    boolean offerUrgent(Priority priority, byte[] message) {
        Session now = session.get();
        if (!now.outbox.borrowWire()) {
            return now.outbox.offer(priority, message);
        }
        // If the send hangs, the probes behind it do not leave, and the failure detector resets the link.
        now.wire.join().beginSend(message).whenComplete((sent, failure) -> {
            if (failure != null) {
                now.end();
            }
            now.outbox.returnWire();
        });
        return true;
    }

    /** Gives the present connection up. */
    void reset() {
        session.get().end();
    }

    @Override
    public void close() {
        thread.interrupt();
        reset();
    }

    private void run() {
        try {
            while (!Thread.currentThread().isInterrupted()) {
                try {
                    session();
                } catch (Transport.LinkFailure | Malformed failure) {
                    tellOnce(failure.getMessage());
                }
                Thread.sleep(backoff.next());
            }
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
        }
    }

    private void tellOnce(String why) {
        if (!told) {
            told = true;
            LOG.atInfo()
                    .addKeyValue("peer", peer.node())
                    .addKeyValue("lane", lane.text())
                    .addKeyValue("reason", why)
                    .log("the connection to a peer is down");
        }
    }

    private void session() throws InterruptedException {
        Session now = new Session();
        session.set(now);
        try (Transport.Wire wire = transport.connect(peer, lane, now)) {
            now.wire.complete(wire);
            wire.send(hello.encode());
            PeerIdentity identity = greeted(now.theirs);
            if (!identity.node().equals(peer.node())) {
                throw new Transport.LinkFailure(
                        "a different node, " + identity.node() + ", responded at the peer's address");
            }
            backoff.succeeded();
            told = false;
            now.outbox.open();
            owner.connected(identity, lane);
            for (Optional<byte[]> next = now.outbox.take(); next.isPresent(); next = now.outbox.take()) {
                wire.send(next.get());
            }
        } finally {
            now.end();
        }
    }

    private static PeerIdentity greeted(CompletableFuture<PeerIdentity> theirs) throws InterruptedException {
        try {
            return theirs.get(HELLO_WITHIN.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException silent) {
            throw new Transport.LinkFailure("the peer did not complete the handshake");
        }
    }

    /** One connection, and what the acceptor says on it. */
    private final class Session implements Transport.Receiver {
        private final Outbox outbox = new Outbox(lane);
        private final CompletableFuture<PeerIdentity> theirs = new CompletableFuture<>();
        private final CompletableFuture<Transport.Wire> wire = new CompletableFuture<>();

        @Override
        public void received(byte[] message) {
            switch (Frame.decode(message)) {
                case Frame.Hello(String cluster, PeerIdentity identity) -> {
                    if (!cluster.equals(hello.cluster())) {
                        throw new Malformed("received a handshake from another cluster");
                    }
                    theirs.complete(identity);
                }
                case Frame.Pong(long sequence) -> owner.answered(peer.node(), lane);
                case Frame.Ping ping -> throw new Malformed("expected a response, but received a ping");
                case Frame.Letter letter -> throw new Malformed("expected a response, but received a gossip message");
            }
        }

        @Override
        public void closed() {
            theirs.completeExceptionally(new Transport.LinkFailure("closed"));
            outbox.shut();
        }

        void end() {
            closed();
            wire.thenAccept(Transport.Wire::close);
        }
    }
}
