package dev.parley.http.etcd.snapshot;

import dev.parley.http.ScratchFile;
import dev.parley.store.disk.DiskCalls;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Writes a database file of bbolt from its first page to its last. Only the metas, which name the last one, are written at the end. */
final class BoltWriter {
    static final int PAGE_BYTES = 4_096;

    private static final int METAS = 2;
    private static final int BUFFER_BYTES = 1 << 18;

    /** In place of the page of the free list: there is none, and bbolt makes it when it opens the file. */
    private static final long NO_FREE_LIST = -1;

    private final FileChannel file;
    private final OutputStream out;
    private final Map<String, Long> buckets = new TreeMap<>();
    private long pages = METAS;

    /** @param file an empty one; the caller closes it */
    BoltWriter(FileChannel file) throws IOException {
        this.file = file;
        file.position((long) METAS * PAGE_BYTES);
        this.out = new BufferedOutputStream(ScratchFile.outputOf(file), BUFFER_BYTES);
    }

    /** What stands in a page under a key: a value, or a page below. */
    record Element(int flags, byte[] key, byte[] value, long page) {
        static Element value(byte[] key, byte[] value) {
            return new Element(0, key, value, 0);
        }

        int bytes() {
            return BoltFormat.ELEMENT_BYTES + key.length + value.length;
        }
    }

    /** Begins a bucket. Its keys are added before the next one begins. */
    BoltTree bucket(String name) {
        return new BoltTree(this, root -> buckets.put(name, root));
    }

    /** @return the number of the page */
    long write(int kind, List<Element> elements) throws IOException {
        int index = BoltFormat.PAGE_HEAD_BYTES + BoltFormat.ELEMENT_BYTES * elements.size();
        int bytes = BoltFormat.PAGE_HEAD_BYTES
                + elements.stream().mapToInt(Element::bytes).sum();
        int count = (bytes + PAGE_BYTES - 1) / PAGE_BYTES;
        long number = pages;
        ByteBuffer page = page(number, kind, elements.size(), count);
        int content = index;
        for (Element element : elements) {
            int from = content - page.position();
            if (kind == BoltFormat.LEAF) {
                page.putInt(element.flags())
                        .putInt(from)
                        .putInt(element.key().length)
                        .putInt(element.value().length);
            } else {
                page.putInt(from).putInt(element.key().length).putLong(element.page());
            }
            page.put(content, element.key()).put(content + element.key().length, element.value());
            content += element.key().length + element.value().length;
        }
        out.write(page.array());
        pages += count;
        return number;
    }

    private static ByteBuffer page(long number, int kind, int elements, int count) {
        return BoltFormat.buffer(count * PAGE_BYTES)
                .putLong(number)
                .putShort((short) kind)
                .putShort((short) elements)
                .putInt(count - 1);
    }

    /** Makes it a database of the buckets that were written. */
    void finish() throws IOException {
        BoltTree root = new BoltTree(this, this::writeMetas);
        for (Map.Entry<String, Long> bucket : buckets.entrySet()) {
            byte[] value = BoltFormat.buffer(BoltFormat.BUCKET_BYTES)
                    .putLong(bucket.getValue())
                    .array();
            root.add(new Element(BoltFormat.BUCKET, bucket.getKey().getBytes(StandardCharsets.US_ASCII), value, 0));
        }
        root.finish();
    }

    private void writeMetas(long root) throws IOException {
        out.flush();
        for (int number = 0; number < METAS; number++) {
            ByteBuffer meta = page(number, BoltFormat.META, 0, 1)
                    .putInt(BoltFormat.MAGIC)
                    .putInt(BoltFormat.VERSION)
                    .putInt(PAGE_BYTES)
                    .putInt(0)
                    .putLong(root)
                    .putLong(0)
                    .putLong(NO_FREE_LIST)
                    .putLong(pages)
                    .putLong(number);
            meta.putLong(BoltFormat.checksum(meta)).clear();
            for (long at = (long) number * PAGE_BYTES; meta.hasRemaining(); ) {
                long position = at;
                at += DiskCalls.UNMONITORED.call(() -> file.write(meta, position));
            }
        }
    }
}
