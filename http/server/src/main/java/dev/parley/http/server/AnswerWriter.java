package dev.parley.http.server;

import dev.parley.http.message.Answer;
import dev.parley.http.message.HeapShare;
import dev.parley.http.message.Problem;
import dev.parley.http.message.Request;
import dev.parley.http.message.RequestIds;
import dev.parley.store.turns.Turns;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.Executor;
import org.eclipse.jetty.http.HttpField;
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.HttpVersion;
import org.eclipse.jetty.http.PreEncodedHttpField;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.BufferUtil;
import org.eclipse.jetty.util.Callback;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sends answers to the clients of Jetty, each with the headers that every answer has. */
final class AnswerWriter {
    private static final Logger LOG = LoggerFactory.getLogger(AnswerWriter.class);

    private static final int STREAM_BUFFER_BYTES = 32 << 10;

    /** Without it a cache may give an answer again for as long as it likes, and a read would not show the last write. */
    private static final HttpField NO_CACHE = new PreEncodedHttpField(HttpHeader.CACHE_CONTROL, "no-cache");

    private final HttpField node;
    private final RequestDispatcher api;
    private final WebSockets sockets;

    /** @param node whose name every answer tells */
    AnswerWriter(String node, RequestDispatcher api, WebSockets sockets) {
        this.node = new PreEncodedHttpField("Parley-Node", node);
        this.api = api;
        this.sockets = sockets;
    }

    /**
     * Makes what sends the answer to one request.
     *
     * @param end told when the client's connection has taken all of the answer, or has failed
     */
    RequestDispatcher.Sender to(
            Request request, org.eclipse.jetty.server.Request sent, Response response, Callback end) {
        return new Sending(sent, request, response, end);
    }

    /** Sets the status and the headers; nothing is sent yet. */
    void begin(Response response, Answer answer, String requestId) {
        response.setStatus(answer.status());
        HttpFields.Mutable headers = response.getHeaders();
        headers.put(NO_CACHE);
        List<String> namesAndValues = answer.headers();
        for (int i = 0; i < namesAndValues.size(); i += 2) {
            headers.put(namesAndValues.get(i), namesAndValues.get(i + 1));
        }
        headers.put(node);
        headers.put(RequestIds.HEADER, requestId);
    }

    /**
     * Sends an answer that has begun, head and body in one write.
     *
     * @param end told when the client's connection has taken all of it, or has failed
     */
    static void finish(Response response, Answer answer, Callback end) {
        if (answer.status() == 304) {
            finishWithoutLength(response, end);
            return;
        }
        if (answer.status() != 204) {
            response.getHeaders().put(HttpHeader.CONTENT_LENGTH, answer.body().length);
        }
        response.write(true, ByteBuffer.wrap(answer.body()), end);
    }

    /**
     * Sends the head of an answer that has a body elsewhere: for {@code GET}, or in the client's cache. To what is written as the last part
     * Jetty would add the length 0, which would be wrong.
     */
    static void finishWithoutLength(Response response, Callback end) {
        response.write(false, BufferUtil.EMPTY_BUFFER, end);
    }

    /** Sends the answer to one request. */
    private final class Sending implements RequestDispatcher.Sender {
        private final org.eclipse.jetty.server.Request sent;
        private final Request request;
        private final Response response;
        private final Callback end;

        Sending(org.eclipse.jetty.server.Request sent, Request request, Response response, Callback end) {
            this.sent = sent;
            this.request = request;
            this.response = response;
            this.end = end;
        }

        @Override
        public void send(Answer made) {
            try {
                Answer answer = affordable(request, made);
                if (answer.socket().isEmpty()) {
                    AnswerWriter.this.send(request, response, answer, end);
                    return;
                }
                begin(response, answer, request.id());
                if (!sockets.upgrade(sent, response, end, answer.socket().get())) {
                    response.reset();
                    Problem malformed = Problem.header("Upgrade", "The WebSocket handshake is malformed.");
                    AnswerWriter.this.send(request, response, api.refused(request, malformed), end);
                }
            } catch (Request.ClientGone | IOException gone) {
                AnswerWriter.abort(request, gone, end);
            } catch (RuntimeException fault) {
                AnswerWriter.abort(request, reported(request, fault), end);
            }
        }

        @Override
        public void abort(Request.ClientGone gone) {
            AnswerWriter.abort(request, gone, end);
        }
    }

    /**
     * A large answer stays in memory until the client has read it. When there is no room for it, the request is refused, unless it has
     * changed something, which must be said, or came from another node.
     */
    Answer affordable(Request request, Answer answer) {
        int size = answer.body().length;
        if (size <= HeapShare.UNCOUNTED_BYTES || request.heap().take(size)) {
            return answer;
        }
        if (request.changes() || isOfANode(request)) {
            request.heap().takeUnchecked(size);
            return answer;
        }
        return api.refused(request, HeapShare.full());
    }

    private static boolean isOfANode(Request request) {
        return request.path().startsWith("/internal/");
    }

    /** As {@link #begin(Response, Answer, String)}, and disposes of whatever the handler did not read of the request's body. */
    void begin(Request request, Response response, Answer answer) {
        boolean reusable = answer.stream().isPresent() || request.discardBody();
        begin(response, answer, request.id());
        RequestIds.trace(request).ifPresent(trace -> response.getHeaders().put(RequestIds.TRACE_HEADER, trace));
        if (!reusable) {
            response.getHeaders().put(HttpFields.CONNECTION_CLOSE);
        }
    }

    private void send(Request request, Response response, Answer answer, Callback end) throws IOException {
        begin(request, response, answer);
        if (answer.stream().isEmpty()) {
            finish(response, answer, end);
            return;
        }
        Answer.Stream stream = answer.stream().get();
        OutputStream out = new ResponseBody(response, isOfANode(request) ? HeapShare.UNBOUNDED : request.heap());
        if (request.method().equals("HEAD")) {
            stream.close();
            finishWithoutLength(response, end);
        } else if (answer.isLasting()) {
            new Following(request, response, stream, out, end, Turns.continuation()).resume();
        } else if (answer.isOfMessages()) {
            Turns.beginResponse();
            write(request, stream, MessageChunks.begin(response, out));
            response.write(true, null, end);
        } else {
            if (!isOfANode(request)) {
                Turns.beginDownload();
            }
            write(request, stream, answer.isUnbuffered() ? out : new BufferedOutputStream(out, STREAM_BUFFER_BYTES));
            response.write(true, null, end);
        }
    }

    private static void write(Request request, Answer.Stream stream, OutputStream out) throws IOException {
        try (stream) {
            stream.writeTo(out);
            out.flush();
        } catch (Request.ClientGone gone) {
            throw gone;
        } catch (RuntimeException fault) {
            throw reported(request, fault);
        }
    }

    /**
     * Writes a stream that lasts for as long as client and node do. It has a thread only while there is something to write, and never
     * the one that read the request, whose stack would be kept for as long as the stream lasts.
     */
    private record Following(
            Request request, Response response, Answer.Stream stream, OutputStream out, Callback end, Executor inTurns)
            implements Runnable {
        void resume() {
            Thread.ofVirtual().name("parley-http-stream").start(() -> inTurns.execute(this));
        }

        @Override
        public void run() {
            try {
                if (stream.writeNext(out, this::resume)) {
                    return;
                }
            } catch (Answer.Dismissal dismissal) {
                stream.close();
                finishAndDisconnect();
                return;
            } catch (Request.ClientGone | IOException gone) {
                stream.close();
                abort(request, gone, end);
                return;
            } catch (RuntimeException fault) {
                stream.close();
                abort(request, reported(request, fault), end);
                return;
            }
            stream.close();
            response.write(true, null, end);
        }

        /** A connection of HTTP/2 stays open, because it carries other requests. */
        private void finishAndDisconnect() {
            var connection = response.getRequest().getConnectionMetaData();
            var endPoint = connection.getConnection().getEndPoint();
            boolean isShared = connection.getHttpVersion() == HttpVersion.HTTP_2;
            response.write(true, null, isShared ? end : Callback.from(end, () -> endPoint.close()));
        }
    }

    /** The status is sent already, so only an unfinished body can tell the client. */
    private static IOException reported(Request request, RuntimeException fault) {
        LOG.atError()
                .addKeyValue("request_id", request.id())
                .setCause(fault)
                .log("A response was aborted because its body could not be written.");
        return new IOException(fault);
    }

    /** Closes the connection without a further word. */
    private static void abort(Request request, Exception gone, Callback end) {
        LOG.atDebug().addKeyValue("request_id", request.id()).setCause(gone).log("The client disconnected.");
        end.failed(new Handler.AbortException(gone));
    }
}
