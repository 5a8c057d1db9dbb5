package dev.parley.coordination.outgoing;

import dev.parley.store.turns.Mutex;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.eclipse.jetty.client.Response;

/**
 * Collects an answer until it ends or its body reaches a limit. With a limit of 0, the head alone completes a good answer, and a refusal gets a
 * moment to state its reason. Thread-safe.
 */
final class BoundedAnswerReader implements Response.Listener {
    private static final int REASON_BYTES_MAX = 1 << 10;
    private static final Executor AFTER_WAIT_FOR_REASON = CompletableFuture.delayedExecutor(250, TimeUnit.MILLISECONDS);

    private final Mutex lock = new Mutex();
    private final Optional<OutgoingProxy> relay;
    private int bodyBytesMax;
    private boolean isBodyOptional;
    private final ByteArrayOutputStream body = new ByteArrayOutputStream();
    private final CompletableFuture<OutgoingAnswer> answer = new CompletableFuture<>();

    BoundedAnswerReader(int bodyBytesMax, Optional<OutgoingProxy> relay) {
        this.relay = relay;
        this.bodyBytesMax = bodyBytesMax;
    }

    CompletableFuture<OutgoingAnswer> answer() {
        return answer;
    }

    @Override
    public void onHeaders(Response response) {
        lock.run(() -> {
            if (bodyBytesMax == 0 && response.getStatus() < 400) {
                complete(response);
            } else if (bodyBytesMax == 0) {
                bodyBytesMax = REASON_BYTES_MAX;
                isBodyOptional = true;
                AFTER_WAIT_FOR_REASON.execute(() -> complete(response));
            }
        });
    }

    @Override
    public void onContent(Response response, ByteBuffer content) {
        lock.run(() -> {
            byte[] part = new byte[Math.min(content.remaining(), bodyBytesMax - body.size())];
            content.get(part);
            body.writeBytes(part);
            if (body.size() == bodyBytesMax) {
                complete(response);
            }
        });
    }

    @Override
    public void onSuccess(Response response) {
        complete(response);
    }

    /** Jetty's own messages dump the state of the connection, which is of no use to the owner of a hook or process. */
    @Override
    public void onFailure(Response response, Throwable failure) {
        lock.run(() -> {
            if (isBodyOptional) {
                complete(response);
            }
            answer.completeExceptionally(
                    switch (failure) {
                        case EOFException ended ->
                            new EOFException("the connection was closed before the end of the response");
                        case IOException other -> other;
                        default -> new IOException("the response is not valid HTTP/1.1", failure);
                    });
        });
    }

    private void complete(Response response) {
        lock.run(() -> {
            if (!answer.isDone()) {
                Map<String, String> headers = new HashMap<>();
                response.getHeaders()
                        .forEach(field -> headers.putIfAbsent(
                                field.getLowerCaseName(), Objects.requireNonNullElse(field.getValue(), "")));
                answer.complete(new OutgoingAnswer(response.getStatus(), headers, body.toByteArray(), relay));
            }
        });
    }
}
