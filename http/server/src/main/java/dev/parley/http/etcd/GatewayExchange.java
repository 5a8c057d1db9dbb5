package dev.parley.http.etcd;

import com.google.protobuf.Message;
import dev.parley.http.api.watch.WatcherRegistry;
import dev.parley.http.message.Answer;
import dev.parley.http.message.HeapShare;
import dev.parley.http.message.JsonWriter;
import dev.parley.http.message.Problem;
import dev.parley.http.message.Request;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.ReentrantLock;
import tools.jackson.core.JsonParser;

/**
 * A call with several messages as JSON. The client's are the objects of its body. Each answer is an object with {@code result} and a
 * line end, and both are written at once, because clients take a chunk of the body for a message.
 */
final class GatewayExchange implements EtcdExchange, Answer.Stream {
    private static final int CHECK_CLIENT_SECONDS = 5;

    private final EtcdCall.Serving.Stream serving;
    private final JsonParser body;
    private final CallScope scope;
    private final WatcherRegistry watches;
    private final CompletableFuture<EtcdFailure> end = new CompletableFuture<>();
    private final ReentrantLock writing = new ReentrantLock();
    private Optional<Message> first;
    private Runnable admitted = () -> {};
    private OutputStream out = OutputStream.nullOutputStream();

    /**
     * A stream whose caller was admitted. That is done before the answer begins, so that a refusal has its status and its line in the audit
     * log.
     *
     * @param first message of the client, which has been read already; empty when there is none
     * @throws EtcdFailure or a {@link Problem} when the caller is refused
     */
    static GatewayExchange admit(
            EtcdCall.Serving.Stream serving,
            Optional<Message> first,
            JsonParser body,
            CallScope scope,
            WatcherRegistry watches) {
        GatewayExchange exchange = new GatewayExchange(serving, first, body, scope, watches);
        exchange.admitted = serving.admit().apply(exchange);
        return exchange;
    }

    private GatewayExchange(
            EtcdCall.Serving.Stream serving,
            Optional<Message> first,
            JsonParser body,
            CallScope scope,
            WatcherRegistry watches) {
        this.serving = serving;
        this.first = first;
        this.body = body;
        this.scope = scope;
        this.watches = watches;
    }

    @Override
    public void writeTo(OutputStream to) {
        out = to;
        Runnable atEnd = watches.whenStopping(() -> end(EtcdFailure.stopped()));
        try {
            admitted.run();
        } catch (EtcdFailure failure) {
            write(failed(failure));
        } catch (Problem problem) {
            write(failed(EtcdFailure.of(problem)));
        } finally {
            atEnd.run();
        }
    }

    @Override
    public void close() {}

    @Override
    @SuppressWarnings("unchecked") // the parser made it of this very type
    public <M extends Message> Optional<M> next(M type) {
        if (end.isDone()) {
            throw end.join();
        }
        Optional<Message> next = first.isPresent() ? first : JsonMessages.next(body, type);
        first = Optional.empty();
        if (next.isEmpty() && serving.lasting()) {
            awaitEnd();
        }
        return (Optional<M>) next;
    }

    /** Until the client is gone. @throws EtcdFailure when {@link #end} was called */
    private void awaitEnd() {
        while (!scope.over().getAsBoolean()) {
            try {
                throw end.get(CHECK_CLIENT_SECONDS, TimeUnit.SECONDS);
            } catch (TimeoutException goesOn) {
                // only the client can end it
            } catch (InterruptedException interrupted) {
                Thread.currentThread().interrupt();
                throw EtcdFailure.stopped();
            } catch (ExecutionException impossible) {
                throw new IllegalStateException(impossible);
            }
        }
    }

    @Override
    public void end(EtcdFailure why) {
        end.complete(why);
    }

    @Override
    public CallScope scope() {
        return scope;
    }

    @Override
    public void send(Message message) {
        write(result(message, scope.heap()));
    }

    @Override
    public void sendReserved(List<? extends Message> messages) {
        messages.forEach(message -> write(result(message, HeapShare.UNBOUNDED)));
    }

    static JsonWriter result(Message message, HeapShare.Part heap) {
        JsonWriter json = new JsonWriter(1 << 10, heap);
        json.object().name("result");
        JsonMessages.write(json, message);
        return json.end();
    }

    /** An error behind the first message. */
    static JsonWriter failed(EtcdFailure failure) {
        JsonWriter json = new JsonWriter(256);
        json.object().name("error").object();
        json.name("grpc_code").number(failure.code().number());
        json.name("http_code").number(failure.code().status());
        json.name("message").text(failure.text());
        json.name("http_status").text(failure.code().reason());
        return json.end().end();
    }

    private void write(JsonWriter json) {
        writing.lock();
        try {
            json.newline().writeTo(out);
            out.flush();
        } catch (IOException gone) {
            throw new Request.ClientGone(gone);
        } finally {
            writing.unlock();
        }
    }
}
