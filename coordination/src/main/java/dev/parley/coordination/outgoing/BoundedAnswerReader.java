package dev.parley.coordination.outgoing;

import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import org.eclipse.jetty.client.Response;

/** Collects an answer until it ends or its body reaches a limit. With a limit of 0, the head alone completes the answer. */
final class BoundedAnswerReader implements Response.Listener {
    private final int bodyBytesMax;
    private final ByteArrayOutputStream body = new ByteArrayOutputStream();
    private final CompletableFuture<OutgoingAnswer> answer = new CompletableFuture<>();

    BoundedAnswerReader(int bodyBytesMax) {
        this.bodyBytesMax = bodyBytesMax;
    }

    CompletableFuture<OutgoingAnswer> answer() {
        return answer;
    }

    @Override
    public void onHeaders(Response response) {
        if (bodyBytesMax == 0) {
            complete(response);
        }
    }

    @Override
    public void onContent(Response response, ByteBuffer content) {
        byte[] part = new byte[Math.min(content.remaining(), bodyBytesMax - body.size())];
        content.get(part);
        body.writeBytes(part);
        if (body.size() == bodyBytesMax) {
            complete(response);
        }
    }

    @Override
    public void onSuccess(Response response) {
        complete(response);
    }

    /** Jetty's own messages dump the state of the connection, which is of no use to the owner of a hook or process. */
    @Override
    public void onFailure(Response response, Throwable failure) {
        answer.completeExceptionally(
                switch (failure) {
                    case EOFException ended ->
                        new EOFException("the connection was closed before the end of the response");
                    case IOException other -> other;
                    default -> new IOException("the response is not valid HTTP/1.1", failure);
                });
    }

    private void complete(Response response) {
        if (!answer.isDone()) {
            answer.complete(new OutgoingAnswer(response.getStatus(), body.toByteArray()));
        }
    }
}
