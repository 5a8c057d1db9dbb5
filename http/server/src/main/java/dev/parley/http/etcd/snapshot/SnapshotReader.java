package dev.parley.http.etcd.snapshot;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.parley.http.FilePart;
import dev.parley.http.etcd.message.KeyValue;
import java.io.BufferedInputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** Reads a file of {@code etcdctl snapshot save}: the keys that live at its newest revision, and the leases. One thread. */
public final class SnapshotReader implements Closeable {
    private static final int HASH_BYTES = 32;
    private static final int BUFFER_BYTES = 1 << 18;

    /** In place of the value of a key that was deleted. */
    private static final byte[] DELETED = new byte[0];

    private final FileChannel file;
    private final BoltReader database;
    private final DiskSort changes;
    private long revision;

    private SnapshotReader(FileChannel file, BoltReader database, DiskSort changes) {
        this.file = file;
        this.database = database;
        this.changes = changes;
    }

    /**
     * @param scratch directory where a file may be written meanwhile
     * @throws DamagedSnapshot when it is not, or not all of, such a file
     */
    public static SnapshotReader open(Path path, Path scratch) throws IOException {
        FileChannel file = FileChannel.open(path, StandardOpenOption.READ);
        DiskSort changes = new DiskSort(scratch);
        try {
            var reader = new SnapshotReader(file, new BoltReader(file, verifiedSize(file)), changes);
            reader.sort();
            return reader;
        } catch (IOException failure) {
            changes.close();
            file.close();
            throw failure;
        }
    }

    /** @throws DamagedSnapshot when its checksum is not that of what stands before it */
    public static void verify(Path path) throws IOException {
        try (FileChannel file = FileChannel.open(path, StandardOpenOption.READ)) {
            verifiedSize(file);
        }
    }

    /** @return the size of the database */
    private static long verifiedSize(FileChannel file) throws IOException {
        long size = file.size() - HASH_BYTES;
        if (size < 0 || !Arrays.equals(hash(file, size), new FilePart(file, size, file.size()).readAllBytes())) {
            throw new DamagedSnapshot(
                    "its checksum does not match: the file is truncated or damaged, or was not written by"
                            + " etcdctl snapshot save");
        }
        return size;
    }

    private static byte[] hash(FileChannel file, long size) throws IOException {
        try (InputStream in = new BufferedInputStream(new FilePart(file, 0, size), BUFFER_BYTES)) {
            MessageDigest hash = MessageDigest.getInstance("SHA-256");
            byte[] piece = new byte[BUFFER_BYTES];
            for (int count = in.read(piece); count >= 0; count = in.read(piece)) {
                hash.update(piece, 0, count);
            }
            return hash.digest();
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    /** The file has the changes by revision; of each key the last one is wanted. */
    private void sort() throws IOException {
        database.visit("key", (name, value) -> {
            RevisionKey change = RevisionKey.decode(name);
            revision = change.revision();
            changes.add(keyValue(value).getKey().toByteArray(), change.isDeletion() ? DELETED : value);
        });
    }

    private static KeyValue keyValue(byte[] message) throws DamagedSnapshot {
        try {
            return KeyValue.parseFrom(message);
        } catch (InvalidProtocolBufferException malformed) {
            throw new DamagedSnapshot("the snapshot contains a value that is not a valid etcd record");
        }
    }

    /** The newest one that changed a key. */
    public long revision() {
        return revision;
    }

    /** The keys that live, in their order, each time from the first on. */
    public LiveKeys keys() throws IOException {
        return new LiveKeys(changes.sorted());
    }

    public static final class LiveKeys {
        private final DiskSort.Sorted changes;
        private Optional<DiskSort.Entry> next;

        private LiveKeys(DiskSort.Sorted changes) throws IOException {
            this.changes = changes;
            this.next = changes.next();
        }

        /** Empty at the end. */
        public Optional<KeyValue> next() throws IOException {
            while (next.isPresent()) {
                DiskSort.Entry change = next.get();
                next = changes.next();
                boolean isLast = next.filter(other -> Arrays.equals(other.key(), change.key()))
                        .isEmpty();
                if (isLast && change.value().length > 0) {
                    return Optional.of(keyValue(change.value()));
                }
            }
            return Optional.empty();
        }
    }

    public List<SnapshotLease> leases() throws IOException {
        List<SnapshotLease> leases = new ArrayList<>();
        database.visit("lease", (id, value) -> leases.add(lease(value)));
        return leases;
    }

    public List<String> users() throws IOException {
        return names("authUsers");
    }

    public List<String> roles() throws IOException {
        return names("authRoles");
    }

    private List<String> names(String bucket) throws IOException {
        List<String> names = new ArrayList<>();
        database.visit(bucket, (name, value) -> names.add(new String(name, StandardCharsets.UTF_8)));
        return names;
    }

    private static SnapshotLease lease(byte[] message) throws IOException {
        CodedInputStream in = CodedInputStream.newInstance(message);
        long[] fields = new long[SnapshotLease.LEFT + 1];
        try {
            for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
                int field = tag >>> 3;
                if (field < fields.length && (tag & 7) == 0) {
                    fields[field] = in.readInt64();
                } else {
                    in.skipField(tag);
                }
            }
        } catch (InvalidProtocolBufferException malformed) {
            throw new DamagedSnapshot("the snapshot contains a lease that is not a valid etcd record");
        }
        return new SnapshotLease(fields[SnapshotLease.ID], fields[SnapshotLease.TTL], fields[SnapshotLease.LEFT]);
    }

    @Override
    public void close() throws IOException {
        changes.close();
        file.close();
    }
}
