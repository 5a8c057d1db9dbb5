package dev.parley.http.etcd.snapshot;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Optional;

/** Puts keys that come by their names into the order of their revisions, on disk when they are many. */
public final class RevisionSort implements Closeable {
    private final DiskSort sort;

    /** @param directory where a file may be written meanwhile */
    public RevisionSort(Path directory) {
        this.sort = new DiskSort(directory);
    }

    /** @param keyValue the message {@code KeyValue} */
    public void add(long revision, byte[] keyValue) throws IOException {
        sort.add(ByteBuffer.allocate(Long.BYTES).putLong(revision).array(), keyValue);
    }

    /** Writes them all. @param each run after each of them */
    public void writeTo(SnapshotWriter snapshot, Runnable each) throws IOException {
        DiskSort.Sorted sorted = sort.sorted();
        long revision = 0;
        long place = 0;
        for (Optional<DiskSort.Entry> next = sorted.next(); next.isPresent(); next = sorted.next()) {
            long own = ByteBuffer.wrap(next.get().key()).getLong();
            place = own == revision ? place + 1 : 0;
            revision = own;
            snapshot.put(revision, place, next.get().value());
            each.run();
        }
    }

    @Override
    public void close() throws IOException {
        sort.close();
    }
}
