package dev.parley.store.table.file;

import java.io.File;
import java.nio.ByteBuffer;
import org.mapdb.DataInput2;
import org.mapdb.volume.Volume;

/** MapDB's access to a table. Pages are 64 KiB; a table is written from front to back and never changed. */
public abstract class PageVolume extends Volume implements ByteSource {
    public static final int PAGE_SHIFT = 16;
    public static final int PAGE_BYTES = 1 << PAGE_SHIFT;

    /** The first page begins with the table's header. */
    static final int HEADER_BYTES = 64;

    @Override
    public void ensureAvailable(long offset) {}

    @Override
    public void sync() {}

    @Override
    public int sliceSize() {
        return -1;
    }

    @Override
    public boolean isSliced() {
        return false;
    }

    @Override
    public boolean getFileLocked() {
        return false;
    }

    @Override
    public void close() {
        closed.set(true);
    }

    @Override
    public void truncate(long size) {
        throw unused();
    }

    @Override
    public void putLong(long offset, long value) {
        throw unused();
    }

    @Override
    public void putInt(long offset, int value) {
        throw unused();
    }

    @Override
    public void putByte(long offset, byte value) {
        throw unused();
    }

    @Override
    public void putData(long offset, byte[] source, int from, int length) {
        throw unused();
    }

    @Override
    public void putData(long offset, ByteBuffer source) {
        throw unused();
    }

    @Override
    public void getData(long offset, byte[] into, int from, int length) {
        throw unused();
    }

    @Override
    public void clear(long from, long to) {
        throw unused();
    }

    @Override
    public File getFile() {
        throw unused();
    }

    @Override
    public long getLong(long offset) {
        return buffer(offset, Long.BYTES).getLong(0);
    }

    @Override
    public int getInt(long offset) {
        return buffer(offset, Integer.BYTES).getInt(0);
    }

    @Override
    public byte getByte(long offset) {
        return copy(offset, 1)[0];
    }

    @Override
    public DataInput2 getDataInput(long offset, int size) {
        int restOfPage = PAGE_BYTES - (int) (offset % PAGE_BYTES);
        return new DataInput2.ByteBuffer(buffer(offset, Math.min(size, restOfPage)), 0);
    }

    private static UnsupportedOperationException unused() {
        return new UnsupportedOperationException("a table is written once, page by page, and then only read");
    }
}
