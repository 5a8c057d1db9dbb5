package dev.parley.http.etcd.snapshot;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/**
 * What is where in a database file of bbolt. All numbers are little endian.
 *
 * <pre>
 *   page         8 its number, 2 kind, 2 count of elements, 4 pages that belong to it behind this one; then the elements
 *   of a leaf    4 flags, 4 where its key begins, counted from the element, 4 size of the key, 4 size of the value behind it
 *   of a branch  4 where its key begins, counted from the element, 4 size of the key, 8 the page with this key and those behind it
 *   bucket       a value: 8 its first page, 8 a sequence; when the page is 0, it follows at once
 *   meta         4 magic, 4 version, 4 bytes of a page, 4 flags, 8 first page of the bucket of buckets, 8 sequence,
 *                8 page of the free list, 8 count of pages, 8 transaction, 8 FNV-1a of all that
 * </pre>
 *
 * Pages 0 and 1 are metas, of which the one with the newer transaction counts.
 */
final class BoltFormat {
    static final int PAGE_HEAD_BYTES = 16;
    static final int ELEMENT_BYTES = 16;

    static final int BRANCH = 1;
    static final int LEAF = 2;
    static final int META = 4;

    /** Flag of an element whose value is a bucket. */
    static final int BUCKET = 1;

    static final int BUCKET_BYTES = 16;

    static final int MAGIC = 0xED0CDAED;
    static final int VERSION = 2;
    static final int META_BYTES = 64;
    static final int META_CHECKED_BYTES = META_BYTES - 8;

    private BoltFormat() {}

    static ByteBuffer buffer(int bytes) {
        return ByteBuffer.allocate(bytes).order(ByteOrder.LITTLE_ENDIAN);
    }

    /** FNV-1a of the part of a meta that its checksum is of. */
    static long checksum(ByteBuffer page) {
        long hash = 0xCBF29CE484222325L;
        for (int i = 0; i < META_CHECKED_BYTES; i++) {
            hash = (hash ^ (page.get(PAGE_HEAD_BYTES + i) & 0xFF)) * 0x100000001B3L;
        }
        return hash;
    }
}
