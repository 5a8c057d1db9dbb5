package dev.parley.http.etcd;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import dev.parley.http.ScratchFile;
import dev.parley.http.etcd.EtcdFailure.Code;
import dev.parley.http.etcd.message.Empty;
import dev.parley.http.etcd.message.SnapshotResponse;
import dev.parley.http.etcd.snapshot.SnapshotWriter;
import dev.parley.http.message.DownloadSlots;
import dev.parley.http.message.Request;
import dev.parley.store.storage.FullDiskWait;
import dev.parley.store.storage.StateView;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/**
 * {@code Maintenance.Snapshot}: the state of one revision as the database file of an etcd, and its SHA-256. It is written to disk first,
 * because it begins with what is known last.
 */
final class SnapshotCalls {
    private static final int PIECE_BYTES = 1 << 18;

    /** How often an empty piece shows, while the file is written, that there will be an answer. */
    private static final long SIGN_NANOS = 10_000_000_000L;

    private final EtcdNode node;
    private final StateAccess store;
    private final DownloadSlots slots = new DownloadSlots(1);

    SnapshotCalls(EtcdNode node, StateAccess store) {
        this.node = node;
        this.store = store;
    }

    void snapshot(Empty request, EtcdExchange exchange) {
        DownloadSlots.Slot slot = slots.tryAcquire(exchange.scope().heap().client())
                .orElseThrow(() -> EtcdFailure.of(Code.RESOURCE_EXHAUSTED, "this node is already creating a snapshot"));
        Path scratch = node.scratch();
        try (FileChannel file = ScratchFile.in(scratch)) {
            write(file, scratch, exchange);
            send(file, exchange);
        } catch (IOException failure) {
            throw FullDiskWait.isDiskFull(failure) ? noSpace() : failed(failure);
        } finally {
            slot.close();
        }
    }

    private static RuntimeException failed(IOException failure) {
        return new UncheckedIOException("the snapshot cannot be written or read", failure);
    }

    private static EtcdFailure noSpace() {
        return EtcdFailure.of(Code.RESOURCE_EXHAUSTED, "this node does not have enough disk space for the snapshot");
    }

    private void write(FileChannel file, Path scratch, EtcdExchange exchange) throws IOException {
        LongSupplier nanos = node.environment().nanos();
        AtomicLong lastSign = new AtomicLong(nanos.getAsLong());
        Runnable goOn = () -> {
            requireGoingOn(exchange.scope());
            long now = nanos.getAsLong();
            if (now - lastSign.get() > SIGN_NANOS) {
                lastSign.set(now);
                exchange.send(SnapshotResponse.getDefaultInstance());
            }
        };
        try (StateView view = store.open(false, exchange.scope())) {
            new SnapshotContent(view, new SnapshotWriter(file), goOn).write(scratch);
        }
    }

    /** A snapshot must not take the space that writes need. */
    private void requireGoingOn(CallScope scope) {
        if (node.facts().diskShortage().isPresent()) {
            throw noSpace();
        }
        if (scope.over().getAsBoolean()) {
            throw node.watches().isStopping() ? EtcdFailure.stopped() : new Request.ClientGone(new IOException("gone"));
        }
    }

    private void send(FileChannel file, EtcdExchange exchange) throws IOException {
        MessageDigest hash = sha256();
        long size = file.size();
        long sent = 0;
        while (sent < size) {
            ByteBuffer piece = ByteBuffer.allocate((int) Math.min(PIECE_BYTES, size - sent));
            while (piece.hasRemaining()) {
                if (file.read(piece, sent + piece.position()) < 0) {
                    throw new IOException("the snapshot file was truncated while it was being sent");
                }
            }
            sent += piece.capacity();
            hash.update(piece.array());
            exchange.send(piece(size - sent, bytes(piece.array())));
        }
        exchange.send(piece(0, bytes(hash.digest())));
    }

    /** @param remaining bytes of the file behind this piece */
    private static SnapshotResponse piece(long remaining, ByteString content) {
        return SnapshotResponse.newBuilder()
                .setRemainingBytes(remaining)
                .setBlob(content)
                .build();
    }

    private static ByteString bytes(byte[] bytes) {
        return UnsafeByteOperations.unsafeWrap(bytes);
    }

    private static MessageDigest sha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException(impossible);
        }
    }
}
