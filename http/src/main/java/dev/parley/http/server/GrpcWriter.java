package dev.parley.http.server;

import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.Message;
import dev.parley.http.etcd.EtcdFailure;
import dev.parley.http.message.Request.ClientGone;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.IntConsumer;
import java.util.function.LongSupplier;
import org.eclipse.jetty.http.HttpField;
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.HttpStatus;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;

/**
 * Sends the messages of one call, and in trailers how it ended. Any thread; messages are sent one at a time.
 *
 * <p>A message and the trailers never share a write. Jetty would queue both at once, and because flow control holds back only DATA frames,
 * the trailers would overtake a message that has to wait for the client's window.
 */
final class GrpcWriter {
    private static final String STATUS = "grpc-status";

    /** Before each message: a byte that says whether it is compressed, and its length in four. */
    static final int HEAD_BYTES = 5;

    /** What is written at once. A client that takes a large message slowly differs so from one that takes nothing. */
    private static final int PIECE_BYTES = 64 << 10;

    /** How long a piece may take to leave. */
    private static final long PIECE_NANOS_MAX = 60_000_000_000L;

    private static final int LOOK_EVERY_SECONDS = 1;

    /** What {@code Retry-After} is to other clients, in milliseconds; see gRPC's proposal A6. */
    private static final HttpField RETRY_AFTER = new HttpField("grpc-retry-pushback-ms", "1000");

    private final Request request;
    private final Response response;
    private final LongSupplier nanos;
    private final IntConsumer answered;
    private final Runnable lost;
    private final HttpFields.Mutable trailers = HttpFields.build();
    private final ReentrantLock writing = new ReentrantLock();
    private boolean isAnswered;

    /**
     * @param answered told once, when the first message or the end is sent, of the status that the JSON form would have
     * @param lost called when the client has not taken what was sent
     */
    GrpcWriter(Request request, Response response, LongSupplier nanos, IntConsumer answered, Runnable lost) {
        this.request = request;
        this.response = response;
        this.nanos = nanos;
        this.answered = answered;
        this.lost = lost;
        response.getHeaders().put(HttpHeader.CONTENT_TYPE, "application/grpc");
    }

    /** Sends a message, and waits until the client has taken it. */
    void write(Message message) {
        ByteBuffer framed = framed(message);
        writing.lock();
        try {
            tellOnce(HttpStatus.OK_200);
            response.setTrailersSupplier(() -> trailers);
            while (framed.hasRemaining()) {
                ByteBuffer piece = framed.slice(framed.position(), Math.min(PIECE_BYTES, framed.remaining()));
                framed.position(framed.position() + piece.remaining());
                write(piece);
            }
        } finally {
            writing.unlock();
        }
    }

    /**
     * Waits until the client has taken it. A client that takes nothing loses the stream, or the connection if that takes nothing at all:
     * they hold memory that other calls need.
     */
    private void write(ByteBuffer piece) {
        Callback.Completable written = new Callback.Completable();
        response.write(false, piece, written);
        if (!isDoneInTime(written)) {
            var late = new TimeoutException("the client took nothing for 60s");
            lost.run();
            request.fail(late); // resets the stream, and fails the write when that has left
            if (!isDoneInTime(written)) {
                request.getConnectionMetaData().getConnection().getEndPoint().close(late);
            }
            throw new ClientGone(late);
        }
    }

    private boolean isDoneInTime(Callback.Completable written) {
        long began = nanos.getAsLong();
        while (!isDone(written)) {
            if (nanos.getAsLong() - began > PIECE_NANOS_MAX) {
                return false;
            }
        }
        return true;
    }

    /** Waits a moment. */
    private boolean isDone(Callback.Completable written) {
        try {
            written.get(LOOK_EVERY_SECONDS, TimeUnit.SECONDS);
            return true;
        } catch (TimeoutException goesOn) {
            return false;
        } catch (ExecutionException failure) {
            lost.run();
            throw new ClientGone(failure);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw EtcdFailure.stopped();
        }
    }

    private void tellOnce(int status) {
        if (!isAnswered) {
            isAnswered = true;
            answered.accept(status);
        }
    }

    private static ByteBuffer framed(Message message) {
        int size = message.getSerializedSize();
        byte[] bytes = new byte[HEAD_BYTES + size];
        ByteBuffer.wrap(bytes).put((byte) 0).putInt(size);
        try {
            CodedOutputStream out = CodedOutputStream.newInstance(bytes, HEAD_BYTES, size);
            message.writeTo(out);
            out.checkNoSpaceLeft();
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
        return ByteBuffer.wrap(bytes);
    }

    /**
     * Sends the only answer, and then the trailers. The answer is not refused for want of memory, because the call is done: a read has
     * taken its room before, and other answers are small.
     */
    void finish(Message answer, Callback callback) {
        write(answer);
        finish(callback);
    }

    /** Ends a stream that has sent everything. */
    void finish(Callback callback) {
        tellOnce(HttpStatus.OK_200);
        finish(callback, new HttpField(STATUS, "0"));
    }

    void finish(EtcdFailure failure, Callback callback) {
        tellOnce(failure.code().status());
        HttpField status = new HttpField(STATUS, Integer.toString(failure.code().number()));
        HttpField message = new HttpField("grpc-message", percentEncoded(failure.text()));
        if (failure.isPassing()) {
            finish(callback, status, message, RETRY_AFTER);
        } else {
            finish(callback, status, message);
        }
    }

    /** Without an answer the status stands in the headers. */
    private void finish(Callback callback, HttpField... end) {
        writing.lock();
        try {
            HttpFields.Mutable fields = response.isCommitted() ? trailers : response.getHeaders();
            for (HttpField field : end) {
                fields.put(field);
            }
            response.write(true, null, callback);
        } finally {
            writing.unlock();
        }
    }

    private static String percentEncoded(String text) {
        StringBuilder encoded = new StringBuilder(text.length());
        for (byte unit : text.getBytes(StandardCharsets.UTF_8)) {
            if (unit >= ' ' && unit <= '~' && unit != '%') {
                encoded.append((char) unit);
            } else {
                encoded.append(String.format("%%%02X", unit & 0xFF));
            }
        }
        return encoded.toString();
    }
}
