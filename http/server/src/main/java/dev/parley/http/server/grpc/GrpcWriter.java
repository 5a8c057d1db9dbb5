package dev.parley.http.server.grpc;

import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.Message;
import dev.parley.http.etcd.EtcdFailure;
import dev.parley.http.etcd.StreamedReply;
import dev.parley.http.etcd.UnaryReply;
import dev.parley.http.message.Percent;
import dev.parley.http.message.Request.ClientGone;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.IntConsumer;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import org.eclipse.jetty.http.HttpField;
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.HttpStatus;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;
import org.eclipse.jetty.util.thread.Invocable.InvocationType;

/**
 * Sends the messages of one call, and in trailers how it ended. Any thread; messages are sent one at a time.
 *
 * <p>A message shares a write with the trailers only when {@link SendWindows} has reserved room for it. Flow control holds back only DATA
 * frames, so the trailers would overtake a message that has to wait for the client's window.
 */
public final class GrpcWriter {
    private static final String STATUS = "grpc-status";

    /** Before each message: a byte that says whether it is compressed, and its length in four. */
    static final int HEAD_BYTES = 5;

    /** What is written at once. A client that takes a large message slowly differs so from one that takes nothing. */
    static final int PIECE_BYTES = 64 << 10;

    /** How long a piece may take to leave. */
    private static final long PIECE_NANOS_MAX = 60_000_000_000L;

    private static final int LOOK_EVERY_SECONDS = 1;

    /** What {@code Retry-After} is to other clients, in milliseconds; see gRPC's proposal A6. */
    private static final HttpField RETRY_AFTER = new HttpField("grpc-retry-pushback-ms", "1000");

    /** Lets a client tell a refused compression from an unknown method. */
    private static final HttpField ACCEPTED_ENCODINGS = new HttpField("grpc-accept-encoding", "identity");

    private static final HttpField SUCCESS = new HttpField(STATUS, "0");

    private final Request request;
    private final Response response;
    private final EndPoint endPoint;
    private final SendWindows windows;
    private final BandwidthPings pings;
    private final IntSupplier connectionWindow;
    private final int stream;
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
    public GrpcWriter(Request request, Response response, LongSupplier nanos, IntConsumer answered, Runnable lost) {
        this.request = request;
        this.response = response;
        GrpcConnection connection = GrpcConnection.of(request);
        this.endPoint = connection.getEndPoint();
        GrpcServerSession session = connection.getSession();
        this.pings = session.pings();
        this.windows = (SendWindows) session.getFlowControlStrategy();
        this.connectionWindow = session::getSendWindow;
        this.stream = Integer.parseInt(request.getId());
        this.nanos = nanos;
        this.answered = answered;
        this.lost = lost;
        response.getHeaders().put(HttpHeader.CONTENT_TYPE, "application/grpc");
    }

    /** Sends messages, and waits until the client has taken them. */
    void write(List<? extends Message> messages) {
        writing.lock();
        try {
            begin();
            if (messages.stream().anyMatch(message -> message.getSerializedSize() > PIECE_BYTES)) {
                writeWithoutCopy(messages);
            } else {
                writeInPieces(framed(messages));
            }
        } finally {
            writing.unlock();
        }
    }

    /** Sends large values from the arrays that the messages refer to, which many streams may share. */
    private void writeWithoutCopy(List<? extends Message> messages) {
        CodedOutputStream out = CodedOutputStream.newInstance(new PieceStream(), PIECE_BYTES);
        try {
            for (Message message : messages) {
                out.writeRawBytes(ByteBuffer.allocate(HEAD_BYTES)
                        .putInt(1, message.getSerializedSize())
                        .array());
                message.writeTo(out);
            }
            out.flush();
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
    }

    private final class PieceStream extends OutputStream {
        @Override
        public void write(int single) {
            write(new byte[] {(byte) single}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) {
            writeInPieces(ByteBuffer.wrap(bytes, offset, length));
        }
    }

    private void begin() {
        tellOnce(HttpStatus.OK_200);
        response.setTrailersSupplier(() -> trailers);
    }

    private void writeInPieces(ByteBuffer bytes) {
        while (bytes.hasRemaining()) {
            int size = Math.min(PIECE_BYTES, bytes.remaining());
            ByteBuffer piece = bytes.slice(bytes.position(), size);
            bytes.position(bytes.position() + size);
            Callback.Completable written = new Callback.Completable();
            windows.write(size, connectionWindow, () -> start(piece, false, written));
            await(written);
        }
    }

    private void start(ByteBuffer bytes, boolean isLast, Callback written) {
        int size = bytes.remaining();
        pings.onSend(size);
        response.write(isLast, bytes, Callback.from(() -> windows.written(stream, size), written));
    }

    /**
     * Waits until the client has taken a write. A client that takes nothing loses the stream, or the connection if that takes nothing at
     * all: they hold memory that other calls need.
     */
    private void await(Callback.Completable written) {
        if (!isDoneInTime(written)) {
            throw new ClientGone(dropClient(written));
        }
    }

    private TimeoutException dropClient(Callback.Completable written) {
        var late = new TimeoutException("the client read nothing for 60s");
        lost.run();
        request.fail(late); // resets the stream, and fails the write when that has left
        if (!isDoneInTime(written)) {
            endPoint.close(late);
        }
        return late;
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

    private static ByteBuffer framed(List<? extends Message> messages) {
        int total = 0;
        for (Message message : messages) {
            total += HEAD_BYTES + message.getSerializedSize();
        }
        ByteBuffer bytes = ByteBuffer.allocate(total);
        for (Message message : messages) {
            int size = message.getSerializedSize();
            bytes.put((byte) 0).putInt(size);
            try {
                CodedOutputStream out = CodedOutputStream.newInstance(bytes.array(), bytes.position(), size);
                message.writeTo(out);
                out.checkNoSpaceLeft();
            } catch (IOException impossible) {
                throw new UncheckedIOException(impossible);
            }
            bytes.position(bytes.position() + size);
        }
        return bytes.flip();
    }

    /**
     * Sends the only answer, and then the trailers. The answer is not refused for want of memory, because the call is done: a read has
     * taken its room before, and other answers are small.
     */
    void finish(UnaryReply reply, Callback callback) {
        Optional<LastWrite> small = reserve(reply, callback);
        if (small.isPresent()) {
            small.get().start(() -> {});
            small.get().await();
            return;
        }
        try (reply) {
            switch (reply) {
                case UnaryReply.Whole(Message message) -> writeInPieces(framed(List.of(message)));
                case StreamedReply streamed -> writeStreamed(streamed);
            }
        }
        finish(callback);
    }

    /**
     * Prepares to send the only answer and the trailers in one write. Never waits for the client.
     *
     * @return empty if the answer is too large for that at the moment; {@link #finish(UnaryReply, Callback)} can send it then
     */
    Optional<LastWrite> reserve(UnaryReply reply, Callback callback) {
        if (!(reply instanceof UnaryReply.Whole(Message message))) {
            return Optional.empty();
        }
        begin();
        if (!windows.reserve(stream, HEAD_BYTES + message.getSerializedSize(), connectionWindow)) {
            return Optional.empty();
        }
        trailers.put(SUCCESS);
        return Optional.of(new LastWrite(framed(List.of(message)), callback));
    }

    /** A write that ends its call. It holds a part of the connection's window, so it must be started. */
    public final class LastWrite {
        private final ByteBuffer framed;
        private final Callback end;
        private final Callback.Completable written = new Callback.Completable();

        private LastWrite(ByteBuffer framed, Callback end) {
            this.framed = framed;
            this.end = end;
        }

        /** @param then runs when the write has succeeded or failed, on any thread */
        void start(Runnable then) {
            Runnable over = () -> {
                written.succeeded();
                then.run();
            };
            Callback ending = Callback.from(InvocationType.NON_BLOCKING, end::succeeded, end::failed);
            GrpcWriter.this.start(framed, true, Callback.from(ending, over));
        }

        boolean isDone() {
            return written.isDone();
        }

        /** Waits until the write is over, and drops a client that does not take it. */
        void await() {
            if (!isDoneInTime(written)) {
                dropClient(written);
            }
        }
    }

    private void writeStreamed(StreamedReply reply) {
        if (reply.size() > Integer.MAX_VALUE) { // no client can parse it
            throw EtcdFailure.of(
                    EtcdFailure.Code.RESOURCE_EXHAUSTED,
                    "grpc: trying to send message larger than max (" + reply.size() + " vs. " + Integer.MAX_VALUE
                            + ")");
        }
        begin();
        writeInPieces(ByteBuffer.allocate(HEAD_BYTES).putInt(1, (int) reply.size()));
        try {
            reply.writeProtobuf(new PieceStream());
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
    }

    /** Ends a stream that has sent everything. */
    void finish(Callback callback) {
        tellOnce(HttpStatus.OK_200);
        finish(callback, SUCCESS);
    }

    public void finish(EtcdFailure failure, Callback callback) {
        tellOnce(failure.code().status());
        HttpField status = new HttpField(STATUS, Integer.toString(failure.code().number()));
        HttpField message = new HttpField("grpc-message", percentEncoded(failure.text()));
        if (failure.isPassing()) {
            finish(callback, status, message, RETRY_AFTER);
        } else if (failure.code() == EtcdFailure.Code.UNIMPLEMENTED) {
            finish(callback, status, message, ACCEPTED_ENCODINGS);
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

    /** The protocol keeps all printable ASCII in a message, except the percent sign. */
    private static String percentEncoded(String text) {
        return Percent.encode(text.getBytes(StandardCharsets.UTF_8), " !\"#$&'()*+,-./:;<=>?@[\\]^_`{|}~");
    }
}
