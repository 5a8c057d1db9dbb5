package dev.parley.http.server;

import dev.parley.http.message.WebSocketClosing;
import dev.parley.http.message.WebSocketHandler;
import dev.parley.http.message.WebSocketSession;
import dev.parley.store.data.Texts;
import java.nio.ByteBuffer;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.eclipse.jetty.websocket.api.Callback;
import org.eclipse.jetty.websocket.api.Session;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One WebSocket connection, between Jetty and a handler. Public because Jetty calls it by reflection. */
public final class WebSocketConnection implements Session.Listener.AutoDemanding, WebSocketSession {
    private static final Logger LOG = LoggerFactory.getLogger(WebSocketConnection.class);

    /** What a close frame has room for. */
    private static final int REASON_BYTES_MAX = 123;

    private final WebSocketHandler handler;
    private final Set<WebSocketConnection> open;
    private final AtomicBoolean closing = new AtomicBoolean();
    private final AtomicBoolean ended = new AtomicBoolean();

    /**
     * What must end before the handler hears of the close: the connection, and the handler's opening while that runs. A revoked
     * permission closes the connection from another thread, and the handler would never release what it takes afterwards.
     */
    private final AtomicInteger unfinished = new AtomicInteger(1);

    @SuppressWarnings("NullAway.Init") // Jetty opens a connection before it reports anything else of it.
    private volatile Session session;

    /** @param open holds this connection for as long as it is open */
    WebSocketConnection(WebSocketHandler handler, Set<WebSocketConnection> open) {
        this.handler = handler;
        this.open = open;
    }

    // -- what Jetty reports ---------------------------------------------------------------------------------------

    @Override
    public void onWebSocketOpen(Session opened) {
        WebSocketHandler.Limits limits = handler.limits();
        opened.setMaxTextMessageSize(limits.messageBytesMax());
        opened.setMaxBinaryMessageSize(limits.messageBytesMax());
        opened.setMaxFrameSize(limits.messageBytesMax());
        opened.setIdleTimeout(limits.idleMax());
        session = opened;
        if (unfinished.getAndUpdate(count -> count == 0 ? 0 : count + 1) == 0) {
            return;
        }
        open.add(this);
        try {
            handler.opened(this);
        } finally {
            finishOne();
        }
    }

    @Override
    public void onWebSocketText(String message) {
        handle(() -> handler.text(message));
    }

    @Override
    public void onWebSocketBinary(ByteBuffer payload, Callback callback) {
        byte[] message = new byte[payload.remaining()];
        payload.get(message);
        handle(() -> handler.binary(message));
        callback.succeed();
    }

    @Override
    public void onWebSocketPong(ByteBuffer payload) {
        handler.pong();
    }

    private void handle(Runnable message) {
        if (isClosing()) {
            return;
        }
        try {
            message.run();
        } catch (WebSocketClosing asked) {
            close(asked.code(), asked.reason());
        } catch (RuntimeException fault) {
            LOG.atError().setCause(fault).log("Closed a WebSocket because a message could not be handled.");
            close(WebSocketClosing.FAULT, "the node had an internal error; see the node's log");
        }
    }

    @Override
    public void onWebSocketClose(int statusCode, String reason, Callback callback) {
        callback.succeed();
        end();
    }

    @Override
    public void onWebSocketError(Throwable cause) {
        end();
    }

    private void end() {
        if (ended.compareAndSet(false, true)) {
            finishOne();
        }
    }

    private void finishOne() {
        if (unfinished.decrementAndGet() == 0) {
            open.remove(this);
            handler.closed();
        }
    }

    // -- what the handler sends -----------------------------------------------------------------------------------

    @Override
    public boolean send(String message, long patienceMillis) {
        CompletableFuture<Void> sent = new CompletableFuture<>();
        session.sendText(message, completing(sent));
        return isDone(sent, patienceMillis);
    }

    @Override
    public boolean sendPart(String part, boolean last, long patienceMillis) {
        CompletableFuture<Void> sent = new CompletableFuture<>();
        session.sendPartialText(part, last, completing(sent));
        return isDone(sent, patienceMillis);
    }

    @Override
    public void offer(byte[] message) {
        session.sendBinary(ByteBuffer.wrap(message), orDisconnect());
    }

    @Override
    public void ping() {
        session.sendPing(ByteBuffer.allocate(0), orDisconnect());
    }

    @Override
    public void close(int code, String reason) {
        if (closing.compareAndSet(false, true)) {
            session.close(code, Texts.beginningInUtf8(reason, REASON_BYTES_MAX), orDisconnect());
        }
    }

    @Override
    public boolean isClosing() {
        return closing.get() || !session.isOpen();
    }

    @Override
    public void cut() {
        if (!isClosing()) {
            session.disconnect();
        }
    }

    private Callback orDisconnect() {
        return Callback.from(() -> {}, failure -> session.disconnect());
    }

    private static Callback completing(CompletableFuture<Void> sent) {
        return Callback.from(() -> sent.complete(null), sent::completeExceptionally);
    }

    private static boolean isDone(CompletableFuture<Void> sent, long patienceMillis) {
        try {
            sent.get(patienceMillis, TimeUnit.MILLISECONDS);
            return true;
        } catch (ExecutionException | TimeoutException broken) {
            return false;
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
