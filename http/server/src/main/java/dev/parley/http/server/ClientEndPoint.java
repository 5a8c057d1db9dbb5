package dev.parley.http.server;

import dev.parley.http.message.ClientProgress;
import dev.parley.http.server.grpc.AuthorityMask;
import dev.parley.http.server.grpc.GrpcConnection;
import dev.parley.store.turns.Mutex;
import dev.parley.store.turns.Party;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import javax.net.ssl.SSLPeerUnverifiedException;
import org.eclipse.jetty.http2.HTTP2Connection;
import org.eclipse.jetty.io.Connection;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.io.ManagedSelector;
import org.eclipse.jetty.io.SocketChannelEndPoint;
import org.eclipse.jetty.io.ssl.SslConnection;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.internal.HttpConnection;
import org.eclipse.jetty.util.BufferUtil;
import org.eclipse.jetty.util.thread.Invocable;
import org.eclipse.jetty.util.thread.Invocable.InvocationType;
import org.eclipse.jetty.util.thread.Scheduler;
import org.jspecify.annotations.Nullable;

/** The connection of a client, which belongs to the first user who proves themselves on it. */
final class ClientEndPoint extends SocketChannelEndPoint implements Strangers.Stranger, ClientProgress {
    /** Shorter gaps lie within one request, or within a burst of requests. */
    private static final long PAUSE_MILLIS_MIN = 500;

    private final Mutex lock = new Mutex();
    private final AtomicReference<@Nullable Admission> unclaimed = new AtomicReference<>();
    private final AuthorityMask authority = new AuthorityMask();
    private final TransferClock clock = new TransferClock();
    private final Strangers strangers;
    private final ManagedSelector selector;
    private final String address;
    private final Party party;
    private volatile boolean belongs;
    private volatile boolean neverBlocks;
    private volatile long lastPauseMillis;

    /** Whether the selector goes on watching for input although it has reported some. */
    private volatile boolean staysWatched;

    /** Whether the selector has reported this connection since the last read. */
    private volatile boolean hasTurn;

    /** See {@link #expectNoInput}. */
    private int readsToSkip;

    private final AtomicReference<@Nullable Runnable> inputListener = new AtomicReference<>();
    private volatile boolean isAdmitted;
    private volatile boolean isRevoked;
    private final List<Runnable> atEnd = new ArrayList<>(2);
    private boolean ended;

    ClientEndPoint(
            SocketChannel channel,
            ManagedSelector selector,
            SelectionKey key,
            Scheduler scheduler,
            Strangers strangers) {
        super(channel, selector, key, scheduler);
        this.strangers = strangers;
        this.selector = selector;
        this.address = getRemoteSocketAddress() instanceof InetSocketAddress remote && remote.getAddress() != null
                ? remote.getAddress().getHostAddress()
                : "";
        this.party = Party.ofConnection(address, channel.socket().getPort());
    }

    /** That of a request, also inside TLS; empty when Jetty itself made the request. */
    static Optional<ClientEndPoint> of(Request request) {
        return of(request.getConnectionMetaData().getConnection().getEndPoint());
    }

    /** The connection of a request, as a caller that takes turns. */
    static Party partyOf(Request request) {
        return of(request).map(client -> client.party).orElseGet(() -> Party.ofConnection("", 0));
    }

    /** The progress of the client of an HTTP/1.1 request. */
    static ClientProgress progressOf(Request request) {
        return of(request).map(ClientProgress.class::cast).orElse(ClientProgress.NEVER_STALLS);
    }

    /** The end point itself, or the one around it when it is inside TLS. */
    static Optional<ClientEndPoint> of(EndPoint end) {
        EndPoint outer = end instanceof SslConnection.SslEndPoint secure
                ? secure.getSslConnection().getEndPoint()
                : end;
        return outer instanceof ClientEndPoint client ? Optional.of(client) : Optional.empty();
    }

    /** What speaks HTTP on a connection, also inside TLS. */
    static @Nullable Connection within(@Nullable Connection outer) {
        return outer instanceof SslConnection secure ? secure.getSslEndPoint().getConnection() : outer;
    }

    /** Of the client, or of the proxy before it. */
    String address() {
        return address;
    }

    /** As {@link dev.parley.http.message.Request.Client#belongTo}. */
    void belongTo(Supplier<Runnable> take) {
        if (belongs) {
            return;
        }
        lock.run(() -> {
            if (!belongs && !ended) {
                atEnd.add(take.get());
                belongs = true;
            }
        });
        strangers.remove(this);
    }

    /** Whether {@link ConnectionAdmission} has reserved memory for this connection. */
    boolean isAdmitted() {
        return isAdmitted;
    }

    /**
     * What has been reserved for an admitted connection.
     *
     * @param release idempotent
     */
    record Admission(long bytes, Runnable release) {}

    /** Admits the connection until it closes. No user's share is charged for it yet. */
    void admit(Admission admission) {
        isAdmitted = true;
        unclaimed.set(admission);
        whenClosed(admission.release());
    }

    /** Returns the admission to the first caller only, who charges it to a user's share or {@linkplain #revoke revokes} it. */
    @Nullable
    Admission claim() {
        return unclaimed.get() == null ? null : unclaimed.getAndSet(null);
    }

    /** The connection is not admitted again, and must close soon. */
    void revoke(Admission admission) {
        isRevoked = true;
        isAdmitted = false;
        admission.release().run();
    }

    boolean isRevoked() {
        return isRevoked;
    }

    /** @param release runs when the connection closes, or at once if it is already closed */
    void whenClosed(Runnable release) {
        lock.run(() -> {
            if (ended) {
                release.run();
            } else {
                atEnd.add(release);
            }
        });
    }

    @Override
    public boolean isBusy() {
        Connection speaking = within(getConnection());
        if (speaking instanceof HttpConnection http) {
            return http.getHttpChannel().getRequest() != null;
        }
        return speaking instanceof HTTP2Connection many
                && !many.getSession().getStreams().isEmpty();
    }

    /** Whether a request is in progress, or the connection has become a WebSocket. */
    boolean isInUse() {
        if (isBusy()) {
            return true;
        }
        Connection speaking = within(getConnection());
        return !(speaking instanceof HttpConnection || speaking instanceof HTTP2Connection);
    }

    @Override
    public boolean hasCertificate() {
        try {
            return getConnection() instanceof SslConnection secure
                    && secure.getSSLEngine().getSession().getPeerCertificates().length > 0;
        } catch (SSLPeerUnverifiedException none) {
            return false;
        }
    }

    /**
     * A gRPC client keeps idle connections to all nodes. After a GOAWAY it repeats a call that it has just sent; after a bare close it
     * cannot know whether that call happened.
     */
    @Override
    public void dismiss() {
        if (within(getConnection()) instanceof GrpcConnection grpc
                && !grpc.getSession().isClosed()) {
            grpc.getSession().refuseNewCalls();
        } else {
            close();
        }
    }

    /** Runs a task that never waits on the thread that reads from this client, and from many others. */
    void runOnSelector(Runnable task) {
        selector.submit(selecting -> task.run());
    }

    /**
     * Jetty stops watching a connection while its request is served, which takes two system calls and wakes the selector once more. But
     * clients hardly ever send before they have their answer, so this one stops only when input comes that nobody waits for.
     */
    @Override
    public @Nullable Runnable onSelected() {
        staysWatched = false; // first, so that whoever begins to wait from now on tells the selector
        hasTurn = true;
        Runnable task = withoutHandOver(super.onSelected());
        if (!isFillInterested()) {
            if (isWriteInterested()) {
                return task;
            }
            notifyInputListener();
            return null;
        }
        if (task != null && Invocable.getInvocationType(task) == InvocationType.NON_BLOCKING) {
            // The selector runs this task itself, so it does not find the same input again.
            super.needsFillInterest();
            staysWatched = true;
        }
        return task;
    }

    /** Runs the listener once, when the connection closes or gets input that nobody is reading, which is usually the client's hang-up. */
    void onUnexpectedInput(Runnable listener) {
        inputListener.set(listener);
        needsFillInterest();
    }

    void forgetInputListener() {
        inputListener.set(null);
    }

    private void notifyInputListener() {
        Runnable listener = inputListener.getAndSet(null);
        if (listener != null) {
            listener.run();
        }
    }

    /** Declares that whatever is read from this connection is handled without blocking, although Jetty assumes otherwise. */
    void readOnSelector() {
        neverBlocks = true;
    }

    /**
     * Before Jetty runs a task that may block, it wakes another thread to take over the selector, which costs more than a small message.
     * It prefers that for HTTP/2 as well, although {@link GrpcHandler} never blocks.
     */
    private @Nullable Runnable withoutHandOver(@Nullable Runnable task) {
        if (task == null) {
            return null;
        }
        return neverBlocks || Invocable.getInvocationType(task) == InvocationType.EITHER && isHttp2()
                ? Invocable.from(InvocationType.NON_BLOCKING, () -> Invocable.invokeNonBlocking(task))
                : task;
    }

    private boolean isHttp2() {
        return within(getConnection()) instanceof HTTP2Connection;
    }

    @Override
    protected void needsFillInterest() {
        if (!staysWatched) {
            super.needsFillInterest();
        }
    }

    /** The client has yet to read its answer. Jetty would try twice to read the next request, which takes as long as to parse one. */
    void expectNoInput() {
        readsToSkip = isOutputShutdown() || isInputShutdown() ? 0 : 2;
    }

    /** Whether the next read is one of those, and is to find nothing. Then Jetty has the selector watch for something. */
    boolean skipsRead() {
        if (readsToSkip == 0) {
            return false;
        }
        readsToSkip--;
        return true;
    }

    @Override
    public int fill(ByteBuffer buffer) throws IOException {
        // Jetty reads HTTP/2 until nothing is left, so a fast client could keep the selector to itself.
        if (skipsRead() || !hasTurn && isHttp2()) {
            return 0;
        }
        hasTurn = false;
        long idleMillis = getIdleFor();
        int filled = super.fill(buffer);
        if (filled > 0 && idleMillis >= PAUSE_MILLIS_MIN) {
            lastPauseMillis = idleMillis;
        }
        authority.apply(buffer, filled);
        clock.transferred(filled);
        return filled;
    }

    @Override
    public boolean flush(ByteBuffer... buffers) throws IOException {
        long before = BufferUtil.remaining(buffers);
        boolean flushed = super.flush(buffers);
        clock.transferred(before - BufferUtil.remaining(buffers));
        return flushed;
    }

    /** How long the client's latest pause lasted; 0 if it has made none. */
    long lastPauseMillis() {
        return lastPauseMillis;
    }

    /** Whether a write is waiting for the client to read. */
    boolean isWriteBlocked() {
        return getWriteFlusher().isPending();
    }

    /** For HTTP/1.1 only, where Jetty waits for input during a request only if the request's body is being read. */
    @Override
    public Duration stalledFor() {
        // A WebSocket always listens, even while its client is waiting for the node.
        boolean awaitsBody = isFillInterested() && within(getConnection()) instanceof HttpConnection;
        return awaitsBody || isWriteBlocked() ? clock.sinceProgress() : Duration.ZERO;
    }

    @Override
    public void restartClock() {
        clock.restart();
    }

    @Override
    public void disconnect() {
        close(new TimeoutException("the client stalled while other requests needed its memory"));
    }

    @Override
    public void onOpen() {
        super.onOpen();
        strangers.add(this);
    }

    @Override
    public void onClose(@Nullable Throwable failure) {
        super.onClose(failure);
        strangers.remove(this);
        List<Runnable> releases = lock.get(() -> {
            ended = true;
            List<Runnable> due = List.copyOf(atEnd);
            atEnd.clear();
            return due;
        });
        releases.forEach(Runnable::run);
        notifyInputListener();
    }
}
