package dev.parley.http.server.grpc;

import com.google.protobuf.Message;
import dev.parley.http.etcd.EtcdExchange;
import dev.parley.http.etcd.EtcdFailure;
import dev.parley.http.etcd.EtcdFailure.Code;
import dev.parley.http.etcd.EtcdNode;
import dev.parley.http.message.HeapShare;
import dev.parley.http.message.Request.ClientGone;
import dev.parley.store.replica.Replica;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.util.thread.Invocable;
import org.eclipse.jetty.util.thread.Invocable.InvocationType;

/**
 * Reads the messages that the client sends in one call. One may come in several frames of HTTP/2, and several may come in one. One thread
 * reads; any thread may {@link #end} it.
 */
final class GrpcReader {
    private static final int MESSAGE_BYTES_MAX = 2 << 20;

    /** How long a message may take to arrive once it has begun. */
    private static final long MESSAGE_NANOS_MAX = 60_000_000_000L;

    private static final int LOOK_EVERY_SECONDS = 1;

    private final Request request;
    private final HeapShare.Part heap;
    private final EtcdNode node;
    private final boolean needsLeader;
    private final BooleanSupplier gone;

    private final Semaphore more = new Semaphore(0);
    private volatile Optional<EtcdFailure> end = Optional.empty();
    private Optional<Content.Chunk> chunk = Optional.empty();
    private boolean isLasting;
    private boolean isAtEnd;
    private boolean isWithinMessage;
    private long held;

    /**
     * @param needsLeader whether reading fails while there is no quorum
     * @param gone whether the client has canceled the call, or its connection is lost
     */
    GrpcReader(Request request, HeapShare.Part heap, EtcdNode node, boolean needsLeader, BooleanSupplier gone) {
        this.request = request;
        this.heap = heap;
        this.node = node;
        this.needsLeader = needsLeader;
        this.gone = gone;
    }

    /** From now on the call goes on when the client has sent its last message, until it cancels. Before the first {@link #next}. */
    void keepOpen() {
        isLasting = true;
    }

    /** Whether the first message has arrived in one piece, so that {@link #next} returns it without waiting. Call it before that. */
    boolean hasArrived() {
        Content.Chunk first = request.read();
        if (first == null || Content.Chunk.isFailure(first)) {
            return false; // the next read reports the failure again
        }
        isAtEnd = first.isLast();
        if (!first.hasRemaining()) {
            first.release();
            return false;
        }
        chunk = Optional.of(first);
        ByteBuffer bytes = first.getByteBuffer();
        return bytes.remaining() >= GrpcWriter.HEAD_BYTES
                && bytes.remaining() - GrpcWriter.HEAD_BYTES == bytes.getInt(bytes.position() + 1);
    }

    /** Releases what was read ahead, for a call that is refused before it reads its message. */
    void discard() {
        chunk.ifPresent(Content.Chunk::release);
        chunk = Optional.empty();
    }

    /** As {@link EtcdExchange#next}. */
    <M extends Message> Optional<M> next(M type) {
        heap.release(held);
        held = 0;
        isWithinMessage = false;
        requireLeader();
        byte[] head = new byte[GrpcWriter.HEAD_BYTES];
        if (!fill(head, 0)) {
            if (isWithinMessage) {
                throw truncated();
            }
            if (isLasting) {
                awaitEnd();
            }
            return Optional.empty();
        }
        if (head[0] != 0) {
            throw refusedFlag(head[0]);
        }
        int size = ByteBuffer.wrap(head, 1, 4).getInt();
        int sizeMax = Math.min(MESSAGE_BYTES_MAX, node.limits().requestBytes());
        if (size < 0 || size > sizeMax) {
            throw EtcdFailure.of(
                    Code.RESOURCE_EXHAUSTED,
                    "grpc: received message larger than max (" + Integer.toUnsignedLong(size) + " vs. " + sizeMax
                            + ")");
        }
        byte[] message = message(size);
        try {
            if (size > HeapShare.UNCOUNTED_BYTES) {
                long overhead = GrpcMessages.overheadBytes(message, type.getDescriptorForType());
                heap.require(overhead);
                held += overhead;
            }
            return Optional.of(GrpcMessages.parse(message, type));
        } catch (IOException malformed) {
            throw EtcdFailure.of(Code.INTERNAL, "grpc: failed to unmarshal the received message");
        }
    }

    /** The buffer grows with what arrives, not with what is announced. */
    private byte[] message(int size) {
        byte[] message = new byte[Math.min(size, HeapShare.UNCOUNTED_BYTES)];
        int filled = 0;
        while (fill(message, filled)) {
            filled = message.length;
            if (filled == size) {
                return message;
            }
            int next = (int) Math.min(4L * filled, size);
            int more = 2 * (next - filled); // for the command, too, that is made of it
            heap.require(more);
            held += more;
            message = Arrays.copyOf(message, next);
        }
        throw truncated();
    }

    private static EtcdFailure truncated() {
        return EtcdFailure.of(Code.INTERNAL, "grpc: the stream ended in the middle of a message");
    }

    private EtcdFailure refusedFlag(byte flag) {
        String encoding = request.getHeaders().get("grpc-encoding");
        return flag == 1 && encoding != null && !encoding.equals("identity")
                ? EtcdFailure.of(Code.UNIMPLEMENTED, "grpc: compressed messages are not supported")
                : EtcdFailure.of(Code.INTERNAL, "grpc: the compressed flag is set, but no encoding is named");
    }

    /** Fills the array from here on. @return false when the client has sent everything before */
    private boolean fill(byte[] bytes, int from) {
        int filled = from;
        while (filled < bytes.length) {
            Optional<Content.Chunk> next = chunk.isPresent() ? chunk : nextChunk();
            if (next.isEmpty()) {
                return false;
            }
            isWithinMessage = true;
            Content.Chunk source = next.get();
            int part = Math.min(bytes.length - filled, source.remaining());
            source.getByteBuffer().get(bytes, filled, part);
            filled += part;
            chunk = next;
            if (!source.hasRemaining()) {
                source.release();
                chunk = Optional.empty();
            }
        }
        return true;
    }

    /** Waits for bytes; empty at the end. */
    private Optional<Content.Chunk> nextChunk() {
        while (!isAtEnd) {
            end.ifPresent(why -> {
                throw why;
            });
            Content.Chunk next = request.read();
            if (next == null) {
                request.demand(Invocable.from(InvocationType.NON_BLOCKING, more::release));
                awaitMore();
            } else if (Content.Chunk.isFailure(next)) {
                throw new ClientGone(next.getFailure());
            } else {
                isAtEnd = next.isLast();
                if (next.hasRemaining()) {
                    return Optional.of(next);
                }
                next.release();
            }
        }
        return Optional.empty();
    }

    /** Waits until the client is gone, or the call is to end. */
    private void awaitEnd() {
        while (!gone.getAsBoolean()) {
            end.ifPresent(why -> {
                throw why;
            });
            requireLeader();
            hasMore();
        }
        throw new ClientGone(new IOException("the client canceled the call"));
    }

    /** Waits until bytes have come, or the call is to end. */
    private void awaitMore() {
        if (!isWithinMessage && !needsLeader) {
            more.acquireUninterruptibly();
            return;
        }
        long began = node.environment().nanos().getAsLong();
        while (!hasMore()) {
            if (isWithinMessage && node.environment().nanos().getAsLong() - began > MESSAGE_NANOS_MAX) {
                throw EtcdFailure.of(Code.DEADLINE_EXCEEDED, "the rest of the message did not arrive within 60s");
            }
            requireLeader();
        }
    }

    private boolean hasMore() {
        try {
            return more.tryAcquire(LOOK_EVERY_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw EtcdFailure.stopped();
        }
    }

    /** Like etcd, this waits out a short election: all nodes are affected by it, so the client would gain nothing by moving. */
    private void requireLeader() {
        if (needsLeader) {
            Replica.Status status = node.replica().status();
            if (!status.ready() && !status.accepting()) {
                throw EtcdFailure.noLeader();
            }
        }
    }

    /** As {@link EtcdExchange#end}. */
    void end(EtcdFailure why) {
        if (end.isEmpty()) {
            end = Optional.of(why);
            more.release();
        }
    }
}
