package dev.parley.store.table.file;

/** The volume through which MapDB reads the verified blocks of a table. Thread-safe once it is {@linkplain #opened open}. */
final class CheckedVolume extends PageVolume {
    private final ByteSource verified;
    private final long length;
    private ByteSource laterPages;

    CheckedVolume(ByteSource verified, ByteSource unverified, long length) {
        this.verified = verified;
        this.laterPages = unverified;
        this.length = length;
    }

    /**
     * MapDB opens a table by reading its header and the first key of each page. Verifying those pages would read the whole file, so until
     * this call only the first page is verified. The caller must check the first keys against their own checksum.
     */
    void opened() {
        laterPages = verified;
    }

    @Override
    public byte[] copy(long offset, int bytes) {
        return (offset < PAGE_BYTES ? verified : laterPages).copy(offset, bytes);
    }

    @Override
    public long length() {
        return length;
    }

    @Override
    public boolean isReadOnly() {
        return true;
    }
}
