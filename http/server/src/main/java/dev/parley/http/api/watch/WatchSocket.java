package dev.parley.http.api.watch;

import dev.parley.http.api.caller.Caller;
import dev.parley.http.api.settings.Environment;
import dev.parley.http.message.HeapShare;
import dev.parley.http.message.JsonObject;
import dev.parley.http.message.JsonWriter;
import dev.parley.http.message.Problem;
import dev.parley.http.message.ProblemType;
import dev.parley.http.message.WebSocketClosing;
import dev.parley.http.message.WebSocketHandler;
import dev.parley.http.message.WebSocketSession;
import dev.parley.store.replica.Replica;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Many watches on one WebSocket. Each has a thread that reads the history from its own place and waits for the connection
 * to take what it found, so nothing is queued for a client: a slow one delays only its own watches.
 */
final class WatchSocket implements WebSocketHandler {
    private static final Logger LOG = LoggerFactory.getLogger(WatchSocket.class);
    static final int WATCHES_MAX = 1_024;

    private static final int MESSAGE_BYTES_MAX = 64 << 10;
    private static final int HEARTBEATS_MISSED_MAX = 2;
    /** The heap that a watch takes, including the stack of its thread. */
    private static final int IDLE_WATCH_BYTES = 4_000;

    /** @param requestId of the handshake */
    record Parts(
            WatchService desk, Caller caller, HeapShare.Part heap, String requestId, String node, Executor inTurns) {
        Replica replica() {
            return desk.replica();
        }

        Environment ambient() {
            return desk.ambient();
        }

        Duration silenceMax() {
            return desk.silenceMax();
        }
    }

    private final Parts parts;
    private final Map<WatchId, SocketWatch> open = new ConcurrentHashMap<>();
    private final ReentrantLock sending = new ReentrantLock();
    private final AtomicBoolean ended = new AtomicBoolean();
    private volatile Connection connection = new Connection(Optional.empty(), 0);

    /**
     * A client that reconnects creates all its watches at once. They start one after the other, each in a turn, because together their
     * threads would occupy every carrier. Only the thread that handles the current message uses this field.
     */
    private CompletableFuture<Void> lastStart = CompletableFuture.completedFuture(null);

    /** @param heardNanos when the client gave a sign of life */
    private record Connection(Optional<WebSocketSession> session, long heardNanos) {}

    WatchSocket(Parts parts) {
        this.parts = parts;
    }

    @Override
    public Limits limits() {
        return new Limits(MESSAGE_BYTES_MAX, parts.silenceMax().multipliedBy(HEARTBEATS_MISSED_MAX + 2));
    }

    private long nowNanos() {
        return parts.ambient().nanos().getAsLong();
    }

    @Override
    public void opened(WebSocketSession session) {
        connection = new Connection(Optional.of(session), nowNanos());
        Thread.ofVirtual().name("parley-watch-heartbeat").start(() -> beat(session));
    }

    /** A client that answers no ping is gone, whatever its connection looks like. */
    private void beat(WebSocketSession session) {
        long silence = parts.silenceMax().toNanos();
        while (!ended.get()) {
            long next = nowNanos() + silence;
            while (!ended.get() && next - nowNanos() > 0) {
                LockSupport.parkNanos(
                        this, Math.min(next - nowNanos(), Duration.ofSeconds(1).toNanos()));
            }
            if (nowNanos() - connection.heardNanos() >= HEARTBEATS_MISSED_MAX * silence) {
                session.cut();
                end();
            } else if (!ended.get()) {
                session.ping();
            }
        }
    }

    private void heard() {
        connection = new Connection(connection.session(), nowNanos());
    }

    @Override
    public void pong() {
        heard();
    }

    @Override
    public void binary(byte[] message) {
        throw new WebSocketClosing(WebSocketClosing.UNSUPPORTED, "only text messages are supported");
    }

    @Override
    public void text(String message) {
        heard();
        Optional<WatchId> id = Optional.empty();
        try {
            JsonObject request = JsonObject.parse(dev.parley.store.data.Bytes.utf8(message));
            String kind = request.singleField(List.of("create", "cancel"));
            JsonObject body = request.object(kind);
            id = Optional.of(WatchId.of(body));
            if (kind.equals("create")) {
                create(id.get(), body.only(SocketFeeds.FIELDS));
            } else {
                cancel(id.get(), body.only(List.of("id")));
            }
        } catch (Problem problem) {
            cancelled(id, Optional.of(problem));
        }
    }

    private void cancel(WatchId id, JsonObject body) {
        SocketWatch watch = open.get(id);
        if (watch == null) {
            throw Problem.field(body.pointer("id"), "This connection has no watch with that id.");
        }
        watch.end();
    }

    private void create(WatchId id, JsonObject body) {
        if (open.size() >= WATCHES_MAX) {
            throw Problem.of(
                    ProblemType.LIMIT_REACHED, "This connection has reached its limit of " + WATCHES_MAX + " watches.");
        }
        if (open.containsKey(id)) {
            throw Problem.field(
                    body.pointer("id"),
                    "This connection already has a watch with that id. The existing watch continues; choose"
                            + " another id.");
        }
        SocketFeeds.Wanted wanted = SocketFeeds.read(body, parts.replica());
        Runnable right = parts.caller().hold(wanted.need());
        try {
            beginIfRoom(id, wanted, right);
        } catch (Problem refused) {
            right.run();
            throw refused;
        }
    }

    private void beginIfRoom(WatchId id, SocketFeeds.Wanted wanted, Runnable right) {
        Runnable memory = parts.heap().reserveWatch(IDLE_WATCH_BYTES);
        try {
            begin(id, wanted.open().get(), () -> {
                memory.run();
                right.run();
            });
        } catch (RuntimeException failure) {
            memory.run();
            throw failure;
        }
    }

    /** @param right runs when the watch has ended */
    private void begin(WatchId id, SocketFeeds.Opened wanted, Runnable right) {
        AtomicBoolean over = new AtomicBoolean();
        Watcher watcher = parts.desk()
                .watches()
                .open(
                        parts.caller(),
                        WatcherRegistry.Kind.WEBSOCKET,
                        wanted.range(),
                        wanted.feed(),
                        parts.ambient().epochMillis().getAsLong(),
                        over::get);
        PositionCheck.Deadline deadline = parts.desk().position().begin(wanted.isStale());
        SocketWatch opened = new SocketWatch(parts, id, watcher, deadline, over, this, (same, problem) -> {
            right.run();
            gone(same, problem);
        });
        open.put(id, opened);
        lastStart = lastStart.thenCompose(previous -> opened.start());
        if (ended.get()) {
            opened.end();
        }
    }

    private void gone(WatchId id, Optional<Problem> problem) {
        open.remove(id);
        cancelled(Optional.of(id), problem);
    }

    private void cancelled(Optional<WatchId> id, Optional<Problem> problem) {
        JsonWriter json = new JsonWriter(256);
        json.object().name("id");
        id.ifPresentOrElse(known -> known.writeTo(json), json::nothing);
        json.name("cancelled").bool(true);
        problem.ifPresent(why -> why.writeTo(json.name("problem"), parts.requestId(), parts.node(), false));
        json.end();
        send(json);
    }

    private void send(JsonWriter json) {
        send(json::writeTo, () -> {});
    }

    /** Writes one message, or nothing. */
    @FunctionalInterface
    interface Message {
        void writeTo(OutputStream out) throws IOException;
    }

    /** One message at a time; waits until the connection has taken it. @param beforeWaiting runs if another message is being sent */
    void send(Message message, Runnable beforeWaiting) {
        Optional<WebSocketSession> session = connection.session();
        if (ended.get() || session.isEmpty()) {
            return;
        }
        Frames frames = new Frames(session.get(), parts.silenceMax().multipliedBy(HEARTBEATS_MISSED_MAX));
        boolean whole = false;
        if (!sending.tryLock()) {
            beforeWaiting.run();
            sending.lock();
        }
        try {
            message.writeTo(frames);
            frames.finish();
            whole = true;
        } catch (IOException broken) {
            LOG.atDebug().setCause(broken).log("Could not send a message to a WebSocket client.");
        } finally {
            sending.unlock();
            if (!whole) { // half a message is none, whatever comes behind it
                session.get().cut();
                end();
            }
        }
    }

    /** One message of the WebSocket, in as many frames as there are writes. What is written ends between characters. */
    private static final class Frames extends OutputStream {
        private final WebSocketSession session;
        private final Duration patience;
        private boolean hasBegun;

        /** A write waits here until the next write or flush, because it may be the last. */
        private String held = "";

        Frames(WebSocketSession session, Duration patience) {
            this.session = session;
            this.patience = patience;
        }

        @Override
        public void write(int unit) {
            throw new UnsupportedOperationException("messages are written in pieces");
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            hasBegun = true;
            flush();
            held = new String(bytes, offset, length, java.nio.charset.StandardCharsets.UTF_8);
        }

        @Override
        public void flush() throws IOException {
            if (!held.isEmpty()) {
                send(false);
            }
        }

        void finish() throws IOException {
            if (hasBegun) {
                send(true);
            }
        }

        private void send(boolean last) throws IOException {
            String text = held;
            held = "";
            if (!session.sendPart(text, last, patience.toMillis())) {
                throw new IOException("the client has stopped reading");
            }
        }
    }

    /** Closes the connection between two messages, with the code of a stopping node, after which clients resume elsewhere. */
    void dismiss() {
        sending.lock();
        try {
            if (!ended.get()) {
                end();
                connection
                        .session()
                        .ifPresent(session -> session.close(WebSocketClosing.STOPPING, PositionCheck.FAILURE));
            }
        } finally {
            sending.unlock();
        }
    }

    private void end() {
        ended.set(true);
        new ArrayList<>(open.values()).forEach(SocketWatch::end);
    }

    @Override
    public void closed() {
        end();
    }
}
