package dev.parley.http.etcd.snapshot;

import dev.parley.http.FilePart;
import dev.parley.http.ScratchFile;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;

/**
 * Sorts more entries than the heap holds, by the unsigned order of their keys; entries with the same key stay in the order in which they
 * came. Each time that many bytes have come they are sorted and written to a file, and these parts are merged in the end. One thread.
 */
final class DiskSort implements Closeable {
    private static final int BYTES_IN_MEMORY = 16 << 20;
    private static final int BUFFER_BYTES = 1 << 15;

    /** What an entry takes on the heap beside its content. */
    private static final int ENTRY_BYTES = 64;

    private final Path directory;
    private final int bytesInMemory;
    private final List<Entry> newest = new ArrayList<>();
    private final List<Part> parts = new ArrayList<>();
    private Optional<FileChannel> file = Optional.empty();
    private long bytes;

    record Entry(byte[] key, byte[] value) {}

    /** What was written at once: from here to there in the file. */
    private record Part(long from, long to) {}

    /** @param directory where a file may be written meanwhile */
    DiskSort(Path directory) {
        this(directory, BYTES_IN_MEMORY);
    }

    DiskSort(Path directory, int bytesInMemory) {
        this.directory = directory;
        this.bytesInMemory = bytesInMemory;
    }

    void add(byte[] key, byte[] value) throws IOException {
        newest.add(new Entry(key, value));
        bytes += ENTRY_BYTES + key.length + value.length;
        if (bytes > bytesInMemory) {
            write();
        }
    }

    private void sort() {
        newest.sort((one, other) -> Arrays.compareUnsigned(one.key(), other.key()));
    }

    private void write() throws IOException {
        sort();
        if (file.isEmpty()) {
            file = Optional.of(ScratchFile.in(directory));
        }
        FileChannel to = file.get();
        long from = to.position();
        var out = new DataOutputStream(new BufferedOutputStream(ScratchFile.outputOf(to), BUFFER_BYTES));
        for (Entry entry : newest) {
            out.writeInt(entry.key().length);
            out.writeInt(entry.value().length);
            out.write(entry.key());
            out.write(entry.value());
        }
        out.flush();
        parts.add(new Part(from, to.position()));
        newest.clear();
        bytes = 0;
    }

    /** Everything in its order, each time from the first on. Nothing may be added any more. */
    Sorted sorted() throws IOException {
        sort();
        return new Sorted();
    }

    final class Sorted {
        private final PriorityQueue<Cursor> cursors =
                new PriorityQueue<>(Comparator.comparing((Cursor cursor) -> cursor.entry.key(), Arrays::compareUnsigned)
                        .thenComparingInt(cursor -> cursor.number));

        private Sorted() throws IOException {
            for (int number = 0; number < parts.size(); number++) {
                Part part = parts.get(number);
                var in = new DataInputStream(new BufferedInputStream(
                        new FilePart(file.orElseThrow(), part.from(), part.to()), BUFFER_BYTES));
                add(new Cursor(number, () -> in.available() == 0 ? Optional.empty() : Optional.of(read(in))));
            }
            var rest = newest.iterator();
            add(new Cursor(parts.size(), () -> rest.hasNext() ? Optional.of(rest.next()) : Optional.empty()));
        }

        private void add(Cursor cursor) throws IOException {
            if (cursor.advance()) {
                cursors.add(cursor);
            }
        }

        /** Empty at the end. */
        Optional<Entry> next() throws IOException {
            Cursor first = cursors.poll();
            if (first == null) {
                return Optional.empty();
            }
            Entry entry = first.entry;
            add(first);
            return Optional.of(entry);
        }
    }

    private static Entry read(DataInputStream in) throws IOException {
        byte[] key = new byte[in.readInt()];
        byte[] value = new byte[in.readInt()];
        in.readFully(key);
        in.readFully(value);
        return new Entry(key, value);
    }

    private interface Source {
        Optional<Entry> next() throws IOException;
    }

    private static final class Cursor {
        private final int number;
        private final Source source;
        private Entry entry = new Entry(new byte[0], new byte[0]);

        Cursor(int number, Source source) {
            this.number = number;
            this.source = source;
        }

        /** @return false at the end */
        boolean advance() throws IOException {
            Optional<Entry> next = source.next();
            next.ifPresent(found -> entry = found);
            return next.isPresent();
        }
    }

    @Override
    public void close() throws IOException {
        if (file.isPresent()) {
            file.get().close();
        }
    }
}
