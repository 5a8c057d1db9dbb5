package dev.parley.store.table.file;

import static dev.parley.store.table.file.BlockCache.BLOCK_BYTES;
import static dev.parley.store.table.file.PageVolume.PAGE_BYTES;

import dev.parley.store.storage.DamagedTables;
import java.nio.ByteBuffer;
import java.nio.IntBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Reads a table file, and verifies the bytes every time that they come from the disk. Thread-safe.
 *
 * <p>The file stores one checksum for each page of 64 KiB, and one for its whole index, which contains the Bloom filter. Reading that much
 * for each lookup would be slow. When a page or the index is first verified, this class therefore computes a checksum for each of its
 * blocks from the same bytes, and keeps these in memory. From then on, a block can be read and verified alone.
 */
public final class VerifiedFile {
    private final Disk.Input file;
    private final TableFooter footer;
    private final int[] pageCrcs;

    /** The checksums of the blocks in each 64 KiB of the file; null for a page of which no block has been read yet. */
    private final AtomicReferenceArray<int @Nullable []> blockCrcs;

    /**
     * @param file the caller closes it
     * @throws DamagedTables if the footer or the index does not verify
     */
    public VerifiedFile(Disk.Input file) {
        this.file = file;
        this.footer = TableFooter.of(file);
        this.pageCrcs = new int[footer.pages()];
        this.blockCrcs = new AtomicReferenceArray<>(Math.toIntExact(Math.ceilDiv(footer.offset(), PAGE_BYTES)));
        readIndex();
    }

    private void readIndex() {
        var crc = new CRC32C();
        IntBuffer checksums = IntBuffer.wrap(pageCrcs);
        for (long at = footer.filterOffset(); at < footer.offset(); at += PAGE_BYTES) {
            ByteBuffer part = file.buffer(at, (int) Math.min(PAGE_BYTES, footer.offset() - at));
            crc.update(part.array());
            blockCrcs.set((int) (at / PAGE_BYTES), crcsOfBlocks(part));
            int filterBytes = Math.clamp(footer.checksumsOffset() - at, 0, part.limit());
            checksums.put(part.position(filterBytes).asIntBuffer());
        }
        if ((int) crc.getValue() != footer.indexCrc()) {
            throw new DamagedTables(file.name() + ": the Bloom filter or the page checksums are damaged");
        }
    }

    TableFooter footer() {
        return footer;
    }

    /** Reads a page into a buffer of that size, and returns the buffer. */
    ByteBuffer readPage(int page, ByteBuffer into) {
        file.readFully((long) page * PAGE_BYTES, into.clear());
        verify(page, into.flip(), pageCrcs[page]);
        return into;
    }

    /** The {@link BlockCache.Loader} for everything before the footer. */
    void readBlock(long offset, ByteBuffer into) {
        int page = (int) (offset / PAGE_BYTES);
        int position = (int) (offset % PAGE_BYTES);
        int[] crcs = blockCrcs.get(page);
        if (crcs == null) {
            ByteBuffer whole = readPage(page, ByteBuffer.allocate(PAGE_BYTES));
            blockCrcs.set(page, crcsOfBlocks(whole));
            into.put(whole.slice(position, BLOCK_BYTES));
        } else {
            file.readFully(offset, into);
            verify(page, into.flip(), crcs[position / BLOCK_BYTES]);
        }
    }

    /** Reads all pages, and returns the numbers of those that are unreadable or do not verify. */
    public List<Integer> damagedPages() {
        List<Integer> damaged = new ArrayList<>();
        ByteBuffer buffer = ByteBuffer.allocate(PAGE_BYTES);
        for (int page = 0; page < pageCrcs.length; page++) {
            try {
                readPage(page, buffer);
            } catch (DamagedTables damage) {
                damaged.add(page);
            }
        }
        return damaged;
    }

    private void verify(int page, ByteBuffer bytes, int expected) {
        int found = crcOf(bytes.duplicate());
        if (found != expected) {
            String part = page < pageCrcs.length ? "page " + page : "the Bloom filter";
            throw new DamagedTables(file.name() + ": " + part + " is damaged: its checksum is "
                    + Integer.toHexString(found) + ", expected " + Integer.toHexString(expected));
        }
    }

    private static int[] crcsOfBlocks(ByteBuffer bytes) {
        int[] crcs = new int[Math.ceilDiv(bytes.limit(), BLOCK_BYTES)];
        for (int block = 0; block < crcs.length; block++) {
            int from = block * BLOCK_BYTES;
            crcs[block] = crcOf(bytes.slice(from, Math.min(BLOCK_BYTES, bytes.limit() - from)));
        }
        return crcs;
    }

    private static int crcOf(ByteBuffer bytes) {
        var crc = new CRC32C();
        crc.update(bytes);
        return (int) crc.getValue();
    }
}
