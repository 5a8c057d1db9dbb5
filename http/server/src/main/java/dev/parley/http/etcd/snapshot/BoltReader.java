package dev.parley.http.etcd.snapshot;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;

/** Reads a database file of bbolt. What does not fit together is a {@link DamagedSnapshot}, never another failure or a hang. */
final class BoltReader {
    private static final int PAGE_BYTES_MAX = 1 << 16;

    /** Every branch has at least two children, so no real tree is nearly this deep. */
    private static final int DEPTH_MAX = 64;

    /** For the pages that are in memory at once. A page has a few values, and etcd recommends requests of at most 10 MiB. */
    private static final int HELD_BYTES_MAX = 128 << 20;

    private final FileChannel file;
    private final long size;
    private final int pageBytes;
    private final long root;
    private long pagesLeft;
    private long heldBytes;

    @FunctionalInterface
    interface Visitor {
        void visit(byte[] key, byte[] value) throws IOException;
    }

    /** @param size of the database, behind which something else may follow */
    BoltReader(FileChannel file, long size) throws IOException {
        this.file = file;
        this.size = size;
        Meta first =
                meta(0).orElseThrow(() -> new DamagedSnapshot("the file does not have the header of an etcd database"));
        Meta newest = meta(first.pageBytes())
                .filter(second -> Long.compareUnsigned(second.transaction(), first.transaction()) > 0)
                .orElse(first);
        this.pageBytes = first.pageBytes();
        this.root = newest.root();
    }

    private record Meta(int pageBytes, long root, long transaction) {}

    /** Empty when there is none. */
    private Optional<Meta> meta(long at) throws IOException {
        int bytes = BoltFormat.PAGE_HEAD_BYTES + BoltFormat.META_BYTES;
        if (at + bytes > size) {
            return Optional.empty();
        }
        ByteBuffer page = read(at, bytes);
        page.position(BoltFormat.PAGE_HEAD_BYTES);
        boolean known = page.getInt() == BoltFormat.MAGIC && page.getInt() == BoltFormat.VERSION;
        int pageSize = page.getInt();
        page.getInt();
        long rootPage = page.getLong();
        long transaction = page.getLong(BoltFormat.PAGE_HEAD_BYTES + BoltFormat.META_CHECKED_BYTES - Long.BYTES);
        long checksum = page.getLong(BoltFormat.PAGE_HEAD_BYTES + BoltFormat.META_CHECKED_BYTES);
        boolean whole =
                known && checksum == BoltFormat.checksum(page) && pageSize >= bytes && pageSize <= PAGE_BYTES_MAX;
        return whole ? Optional.of(new Meta(pageSize, rootPage, transaction)) : Optional.empty();
    }

    private ByteBuffer read(long at, int bytes) throws IOException {
        ByteBuffer into = BoltFormat.buffer(bytes);
        while (into.hasRemaining()) {
            if (file.read(into, at + into.position()) < 0) {
                throw new DamagedSnapshot("the file ends in the middle of a database page");
            }
        }
        return into.flip();
    }

    /** Visits the keys of a bucket in their order; none when there is no such bucket. */
    void visit(String bucket, Visitor visitor) throws IOException {
        byte[] name = bucket.getBytes(StandardCharsets.US_ASCII);
        pagesLeft = size / pageBytes;
        heldBytes = 0;
        visitPage(root, 0, (key, value) -> {
            if (Arrays.equals(key, name)) {
                require(value.length >= BoltFormat.BUCKET_BYTES, "a database bucket is truncated");
                ByteBuffer content = ByteBuffer.wrap(value).order(ByteOrder.LITTLE_ENDIAN);
                long first = content.getLong(0);
                ByteBuffer inside = content.slice(BoltFormat.BUCKET_BYTES, value.length - BoltFormat.BUCKET_BYTES)
                        .order(ByteOrder.LITTLE_ENDIAN);
                if (first == 0) {
                    visit(inside, 0, visitor);
                } else {
                    visitPage(first, 0, visitor);
                }
            }
        });
    }

    private void visitPage(long number, int depth, Visitor visitor) throws IOException {
        require(depth < DEPTH_MAX, "a database page is referenced twice");
        ByteBuffer page = page(number);
        heldBytes += page.capacity();
        visit(page, depth, visitor);
        heldBytes -= page.capacity();
    }

    private ByteBuffer page(long number) throws IOException {
        require(number > 1 && number < size / pageBytes, "a database page starts beyond the end of the file");
        long at = number * pageBytes;
        ByteBuffer head = read(at, BoltFormat.PAGE_HEAD_BYTES);
        require(head.getLong(0) == number, "a database page has the wrong page number");
        long pages = 1 + Integer.toUnsignedLong(head.getInt(12));
        require(
                pages * pageBytes <= Math.min(size - at, Integer.MAX_VALUE),
                "a database page extends beyond the end of the file");
        // Each page is in one place of one tree, or the tree would have no end.
        pagesLeft -= pages;
        require(pagesLeft >= 0, "a database page is referenced twice");
        require(heldBytes + pages * pageBytes <= HELD_BYTES_MAX, "a database page is too large");
        return read(at, (int) pages * pageBytes);
    }

    private void visit(ByteBuffer page, int depth, Visitor visitor) throws IOException {
        require(page.capacity() >= BoltFormat.PAGE_HEAD_BYTES, "a database bucket is truncated");
        int kind = page.getShort(8);
        int count = Short.toUnsignedInt(page.getShort(10));
        require(kind == BoltFormat.LEAF || kind == BoltFormat.BRANCH, "a database page has an unknown type");
        require(
                BoltFormat.PAGE_HEAD_BYTES + count * BoltFormat.ELEMENT_BYTES <= page.capacity(),
                "a database page is too small for its elements");
        long used = 0;
        for (int i = 0; i < count; i++) {
            int element = BoltFormat.PAGE_HEAD_BYTES + i * BoltFormat.ELEMENT_BYTES;
            if (kind == BoltFormat.BRANCH) {
                visitPage(page.getLong(element + 8), depth + 1, visitor);
            } else {
                long key = element + Integer.toUnsignedLong(page.getInt(element + 4));
                long value = key + Integer.toUnsignedLong(page.getInt(element + 8));
                long end = value + Integer.toUnsignedLong(page.getInt(element + 12));
                require(end <= page.capacity(), "a value extends beyond its database page");
                used += end - key;
                require(used <= page.capacity(), "the values in a database page overlap");
                byte[] bytes = page.array();
                int from = page.arrayOffset();
                visitor.visit(
                        Arrays.copyOfRange(bytes, from + (int) key, from + (int) value),
                        Arrays.copyOfRange(bytes, from + (int) value, from + (int) end));
            }
        }
    }

    private static void require(boolean good, String otherwise) throws DamagedSnapshot {
        if (!good) {
            throw new DamagedSnapshot(otherwise);
        }
    }
}
