package dev.parley.http.etcd;

import com.google.protobuf.Message;
import dev.parley.http.api.caller.Caller;
import dev.parley.http.api.watch.WatcherRegistry;
import dev.parley.http.message.HeapShare;
import dev.parley.http.message.JsonWriter;
import dev.parley.http.message.Problem;
import dev.parley.http.message.Request.ClientGone;
import dev.parley.http.message.WebSocketClosing;
import dev.parley.http.message.WebSocketHandler;
import dev.parley.http.message.WebSocketSession;
import dev.parley.store.turns.Turns;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedTransferQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TransferQueue;

/**
 * A call with several messages on a WebSocket. Each message of either side is a text, the same as in {@link GatewayExchange}. The client's
 * are taken by one thread and served by another.
 */
final class GatewaySocket implements WebSocketHandler, EtcdExchange {
    private static final int MESSAGE_BYTES_MAX = 64 << 10;

    private static final long PATIENCE_MILLIS = 60_000;

    private final EtcdCall.Serving.Stream serving;
    private final Executor inTurns = Turns.continuation();
    private final Message type;
    private final CallScope scope;
    private final WatcherRegistry watches;
    private final HeapShare.Part heap;
    private final TransferQueue<Received> received = new LinkedTransferQueue<>();
    private volatile Optional<WebSocketSession> session = Optional.empty();

    private sealed interface Received {
        record One(Message message) implements Received {}

        record End(RuntimeException why) implements Received {}
    }

    /** @param type the default of the client's messages */
    GatewaySocket(
            Caller caller,
            EtcdCall.Serving.Stream serving,
            Message type,
            HeapShare.Part heap,
            WatcherRegistry watches) {
        this.serving = serving;
        this.type = type;
        this.heap = heap;
        this.watches = watches;
        this.scope = new CallScope(
                caller,
                Optional.empty(),
                heap,
                () -> watches.isStopping()
                        || session.filter(WebSocketSession::isClosing).isPresent());
    }

    /** A watch may be silent for as long as it likes. TCP finds out when the client's machine is gone. */
    @Override
    public Limits limits() {
        return new Limits(MESSAGE_BYTES_MAX, Duration.ZERO);
    }

    @Override
    public void opened(WebSocketSession opened) {
        session = Optional.of(opened);

        Thread.ofVirtual().name("parley-etcd-socket").start(() -> inTurns.execute(() -> serve(opened)));
    }

    private void serve(WebSocketSession opened) {
        Runnable atEnd = watches.whenStopping(() -> end(EtcdFailure.stopped()));
        try {
            serving.serve().accept(this);
        } catch (ClientGone gone) {
            opened.cut();
        } catch (EtcdFailure failure) {
            send(GatewayExchange.failed(failure));
        } catch (Problem problem) {
            send(GatewayExchange.failed(EtcdFailure.of(problem)));
        } finally {
            atEnd.run();
            opened.close(WebSocketClosing.NORMAL, "");
        }
    }

    @Override
    public void text(String message) {
        try {
            Optional<Message> request =
                    JsonMessages.next(JsonMessages.parser(message.getBytes(StandardCharsets.UTF_8)), type);
            if (request.isPresent()
                    && !received.tryTransfer(new Received.One(request.get()), PATIENCE_MILLIS, TimeUnit.MILLISECONDS)) {
                throw new WebSocketClosing(
                        WebSocketClosing.OVERLOADED, "too many earlier messages are still being processed");
            }
        } catch (EtcdFailure malformed) {
            end(malformed);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void binary(byte[] message) {
        throw new WebSocketClosing(WebSocketClosing.UNSUPPORTED, "only text messages are supported");
    }

    @Override
    public void closed() {
        received.add(new Received.End(new ClientGone(new IOException("the WebSocket was closed"))));
    }

    // -- what the call sees ---------------------------------------------------------------------------------------

    @Override
    @SuppressWarnings("unchecked") // the parser made it of this very type
    public <M extends Message> Optional<M> next(M ofType) {
        try {
            return switch (received.take()) {
                case Received.One(Message message) -> Optional.of((M) message);
                case Received.End(RuntimeException why) -> throw why;
            };
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw EtcdFailure.stopped();
        }
    }

    @Override
    public void send(Message message) {
        sendOrCut(GatewayExchange.result(message, heap));
    }

    @Override
    public void sendReserved(List<? extends Message> messages) {
        messages.forEach(message -> sendOrCut(GatewayExchange.result(message, HeapShare.UNBOUNDED)));
    }

    private void sendOrCut(JsonWriter json) {
        if (!send(json)) {
            session.ifPresent(WebSocketSession::cut); // or who waits for the client's next message would not notice
            throw new ClientGone(new IOException("the client has stopped reading"));
        }
    }

    /** @return false when the client is gone, or takes nothing */
    private boolean send(JsonWriter json) {
        String text = new String(json.toBytes(), StandardCharsets.UTF_8);
        return session.filter(opened -> opened.send(text, PATIENCE_MILLIS)).isPresent();
    }

    @Override
    public void end(EtcdFailure why) {
        received.add(new Received.End(why));
    }

    @Override
    public CallScope scope() {
        return scope;
    }
}
