package dev.parley.http.server.grpc;

import com.google.protobuf.Message;
import dev.parley.http.api.caller.Caller;
import dev.parley.http.etcd.CallScope;
import dev.parley.http.etcd.EtcdExchange;
import dev.parley.http.etcd.EtcdFailure;
import dev.parley.http.etcd.EtcdNode;
import dev.parley.http.etcd.UnaryReply;
import dev.parley.http.message.HeapShare;
import dev.parley.http.message.WaitTime;
import dev.parley.store.turns.Turns;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;
import org.jspecify.annotations.Nullable;

/** One call of gRPC. */
public final class GrpcExchange implements EtcdExchange {
    private static final int SHARED_WRITE_BYTES_MAX = 128 << 10;

    private final GrpcReader reader;
    private final GrpcWriter writer;
    private final Function<Caller, CallScope> scopeOf;
    private @Nullable CallScope scope;
    private volatile boolean gone;
    private volatile Runnable goneListener = () -> {};

    /** Is told of the answer. */
    public interface AnswerListener {
        /** @param waitedNanos how long the call waited on purpose */
        void answered(int status, long waitedNanos);
    }

    /** @param answered told once, when the first message or the end is sent, of the status that the JSON form would have */
    public GrpcExchange(
            Request request, Response response, HeapShare.Part heap, EtcdNode node, AnswerListener answered) {
        GrpcMetadata metadata = GrpcMetadata.of(request.getHeaders());
        WaitTime waits = new WaitTime(node.environment().nanos());
        this.scopeOf = caller -> new CallScope(
                caller,
                metadata.deadline(),
                heap,
                () -> gone || node.watches().isStopping(),
                waits,
                listener -> goneListener = listener);
        this.reader = new GrpcReader(request, heap, node, metadata.needsLeader(), () -> gone);
        this.writer = new GrpcWriter(
                request,
                response,
                node.environment().nanos(),
                status -> answered.answered(status, waits.nanos()),
                () -> gone = true);
        request.addFailureListener(failure -> {
            gone = true;
            goneListener.run();
        });
    }

    /** Must be called before the call is served. Until then the exchange can only be finished with a failure. */
    public void authenticated(Caller caller) {
        scope = scopeOf.apply(caller);
    }

    @Override
    public CallScope scope() {
        if (scope == null) {
            throw new IllegalStateException("the call has not been authenticated");
        }
        return scope;
    }

    /** The caller's name; empty for an anonymous caller, and before the authentication. */
    public String user() {
        return scope == null ? "" : scope.caller().user();
    }

    public Duration turnTimeout() {
        return scope == null ? Turns.NO_TIMEOUT : scope.deadline().orElse(Turns.NO_TIMEOUT);
    }

    public boolean isClientGone() {
        return gone;
    }

    /** As {@link GrpcReader#hasArrived}. */
    public boolean hasArrived() {
        return reader.hasArrived();
    }

    /** As {@link GrpcReader#discard}. */
    public void discardInput() {
        reader.discard();
    }

    /** As {@link GrpcReader#keepOpen}. */
    public void keepOpen() {
        reader.keepOpen();
    }

    @Override
    public <M extends Message> Optional<M> next(M type) {
        return scope().waits().during(() -> reader.next(type)); // a stream may be opened long before it is used
    }

    @Override
    public void end(EtcdFailure why) {
        reader.end(why);
    }

    @Override
    public void send(Message message) {
        int large = Math.max(0, message.getSerializedSize() - HeapShare.UNCOUNTED_BYTES);
        scope().heap().require(large);
        try {
            writer.write(List.of(message));
        } finally {
            scope().heap().release(large);
        }
    }

    /** Sends the messages one by one if they are large, or if there is no memory for a copy of them all. */
    @Override
    public void sendAll(List<? extends Message> messages) {
        long bytes = messages.stream().mapToLong(Message::getSerializedSize).sum();
        long counted = Math.max(0, bytes - HeapShare.UNCOUNTED_BYTES);
        if (bytes > SHARED_WRITE_BYTES_MAX || !scope().heap().take(counted)) {
            messages.forEach(this::send);
            return;
        }
        try {
            writer.write(messages);
        } finally {
            scope().heap().release(counted);
        }
    }

    @Override
    public void sendReserved(List<? extends Message> messages) {
        writer.write(messages);
    }

    @Override
    public long bytesToSend(long messageBytes) {
        return Math.min(messageBytes, GrpcWriter.PIECE_BYTES);
    }

    /** As {@link GrpcWriter#finish(UnaryReply, Callback)}. */
    public void finish(UnaryReply answer, Callback callback) {
        writer.finish(answer, callback);
    }

    /** As {@link GrpcWriter#reserve}. */
    public Optional<GrpcWriter.LastWrite> reserve(UnaryReply answer, Callback callback) {
        return writer.reserve(answer, callback);
    }

    /** Ends a stream that has sent everything. */
    public void finish(Callback callback) {
        writer.finish(callback);
    }

    public void finish(EtcdFailure failure, Callback callback) {
        writer.finish(failure, callback);
    }
}
