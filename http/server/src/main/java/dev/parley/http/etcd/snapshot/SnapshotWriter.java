package dev.parley.http.etcd.snapshot;

import com.google.protobuf.CodedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Writes the database of an etcd: first all changes in their order, then the leases, then the end. */
public final class SnapshotWriter {
    /** An etcd has them all, if only empty. */
    private static final List<String> EMPTY =
            List.of("alarm", "auth", "authRoles", "authUsers", "cluster", "members", "members_removed");

    /** Where the log of the etcd that starts from it is; there is nothing before. */
    private static final long CONSISTENT_INDEX = 1;

    private final BoltWriter file;
    private final BoltTree changes;

    /** @param file an empty one; the caller closes it */
    public SnapshotWriter(FileChannel file) throws IOException {
        this.file = new BoltWriter(file);
        this.changes = this.file.bucket("key");
    }

    /**
     * @param revision not below that of the change before
     * @param place in the revision, from 0
     * @param keyValue the message {@code KeyValue}
     */
    public void put(long revision, long place, byte[] keyValue) throws IOException {
        changes.add(new RevisionKey(revision, place, false).encode(), keyValue);
    }

    /** @param keyValue the message {@code KeyValue}, with a key only */
    public void delete(long revision, long place, byte[] keyValue) throws IOException {
        changes.add(new RevisionKey(revision, place, true).encode(), keyValue);
    }

    /** Ends the changes. @param leases by their ids, in unsigned order */
    public void leases(List<SnapshotLease> leases) throws IOException {
        changes.finish();
        BoltTree bucket = file.bucket("lease");
        for (SnapshotLease lease : leases) {
            bucket.add(ByteBuffer.allocate(Long.BYTES).putLong(lease.id()).array(), encode(lease));
        }
        bucket.finish();
    }

    private static byte[] encode(SnapshotLease lease) throws IOException {
        var bytes = new ByteArrayOutputStream();
        CodedOutputStream out = CodedOutputStream.newInstance(bytes);
        out.writeInt64(SnapshotLease.ID, lease.id());
        out.writeInt64(SnapshotLease.TTL, lease.ttlSeconds());
        out.writeInt64(SnapshotLease.LEFT, lease.leftSeconds());
        out.flush();
        return bytes.toByteArray();
    }

    /** Makes it a whole database. @param compacted revision below which the history is gone; 0 when all of it is there */
    public void finish(long compacted) throws IOException {
        BoltTree meta = file.bucket("meta");
        meta.add(
                ascii("consistent_index"),
                ByteBuffer.allocate(Long.BYTES).putLong(CONSISTENT_INDEX).array());
        if (compacted > 0) {
            meta.add(ascii("finishedCompactRev"), new RevisionKey(compacted, 0, false).encode());
        }
        meta.finish();
        for (String name : EMPTY) {
            file.bucket(name).finish();
        }
        file.finish();
    }

    private static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }
}
