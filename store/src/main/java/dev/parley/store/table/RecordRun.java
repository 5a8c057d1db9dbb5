package dev.parley.store.table;

import dev.parley.store.data.Bytes;
import dev.parley.store.data.RevisionRecord;
import dev.parley.store.table.file.EncodedKeys;
import dev.parley.store.table.file.Layer;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.Optional;

/** The records of revisions in a row, encoded. One thread appends, any thread reads. */
final class RecordRun {
    private static final VarHandle INT = MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.BIG_ENDIAN);

    /** Each has its length before it. */
    private final Arena arena = new Arena();

    /** Where each lies. A larger one takes its place; volatile, or a reader could find it before what is in it. */
    private volatile int[] positions = new int[64];

    private long first;

    /** Written last by the one that appends, read first by those that read: what lies below it is there for them. */
    private volatile int count;

    /**
     * Appends the record of the next revision.
     *
     * @throws IllegalArgumentException when another revision would be next
     */
    void append(RevisionRecord record) {
        int index = count;
        if (index == 0) {
            first = record.revision();
        } else if (record.revision() != first + index) {
            throw new IllegalArgumentException(
                    "revision " + record.revision() + " cannot follow " + (first + index - 1));
        }
        byte[] encoded = record.encode().unsafeArray();
        int position = arena.reserve(Integer.BYTES + encoded.length);
        byte[] chunk = arena.chunk(position);
        int at = Arena.offset(position);
        INT.set(chunk, at, encoded.length);
        System.arraycopy(encoded, 0, chunk, at + Integer.BYTES, encoded.length);
        if (index == positions.length) {
            positions = Arrays.copyOf(positions, 2 * index);
        }
        positions[index] = position;
        count = index + 1;
    }

    /** The thread that appends. */
    long heapBytes() {
        return arena.taken() + (long) count * Integer.BYTES;
    }

    Optional<RevisionRecord> at(long revision) {
        int there = count;
        if (there == 0 || revision < first || revision >= first + there) {
            return Optional.empty();
        }
        return Optional.of(RevisionRecord.decode(revision, Bytes.wrap(encoded((int) (revision - first)))));
    }

    /** In their order. */
    void forEach(MemTable.Visitor visitor) {
        int there = count;
        for (int index = 0; index < there; index++) {
            byte[] chunk = arena.chunk(positions[index]);
            int at = Arena.offset(positions[index]);
            visitor.visit(EncodedKeys.revision(first + index), chunk, at + Integer.BYTES, (int) INT.get(chunk, at));
        }
    }

    private byte[] encoded(int index) {
        int position = positions[index];
        byte[] chunk = arena.chunk(position);
        int from = Arena.offset(position) + Integer.BYTES;
        int length = (int) INT.get(chunk, from - Integer.BYTES);
        Layer.beforeDecodingRecord(length);
        return Arrays.copyOfRange(chunk, from, from + length);
    }
}
