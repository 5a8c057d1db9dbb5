package dev.parley.store.backup;

import dev.parley.store.data.BinaryReader;
import dev.parley.store.data.BinaryWriter;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.LedgerEntry;
import dev.parley.store.data.Limits;
import dev.parley.store.data.Malformed;
import dev.parley.store.merkle.Frontier;
import dev.parley.store.merkle.Hash;
import dev.parley.store.merkle.Hasher;
import dev.parley.store.merkle.Sha256;
import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.function.Consumer;

/**
 * A whole ledger as one archive. Every byte is covered by the hash at the end, and the entries by the root as well.
 *
 * <pre>
 *     16  "parley-ledger 1" and a line feed
 *      8  count of entries
 *     32  root of the ledger's tree
 *         of each entry: 4 length, content as in {@link LedgerEntry}
 *     32  SHA-256 of everything before
 * </pre>
 */
public final class LedgerSnapshot {
    private static final byte[] MAGIC = "parley-ledger 1\n".getBytes(StandardCharsets.US_ASCII);

    private LedgerSnapshot() {}

    /** Makes an archive, part by part, in this order: head, each entry, end. Confined to one thread. */
    public static final class Encoder {
        private final MessageDigest digest = Sha256.begin();

        public Bytes head(long count, Hash root) {
            return covered(new BinaryWriter(64).raw(MAGIC).i64(count).raw(root.unsafeArray()));
        }

        public Bytes entry(LedgerEntry entry) {
            Bytes content = entry.content();
            return covered(new BinaryWriter(4 + content.size()).longBytes(content));
        }

        public Bytes end() {
            return Bytes.wrap(digest.digest());
        }

        private Bytes covered(BinaryWriter part) {
            Bytes bytes = part.toBytes();
            digest.update(bytes.unsafeArray());
            return bytes;
        }
    }

    /** An archive that can be read several times. */
    public interface Source {
        InputStream open() throws IOException;

        long size() throws IOException;
    }

    /** A pipe can be read only once, so its content is kept in memory. */
    public static Source of(Path file) throws IOException {
        if (!Files.isRegularFile(file)) {
            return of(Bytes.wrap(Files.readAllBytes(file)));
        }
        long size = Files.size(file);
        return new Source() {
            @Override
            public InputStream open() throws IOException {
                return Files.newInputStream(file);
            }

            @Override
            public long size() {
                return size;
            }
        };
    }

    public static Source of(Bytes archive) {
        return new Source() {
            @Override
            public InputStream open() {
                return new ByteArrayInputStream(archive.unsafeArray());
            }

            @Override
            public long size() {
                return archive.size();
            }
        };
    }

    /**
     * Verifies an archive of any size, with one entry in memory at a time.
     *
     * @param visitor gets each entry; the entries can be trusted only once this method has returned
     * @return the number of entries
     * @throws Malformed when any byte is not as it was written, saying what is wrong
     */
    public static long verify(Source archive, Consumer<LedgerEntry> visitor) throws IOException {
        verifyHash(archive);
        try (var reader = new Reader(archive)) {
            Hasher hasher = new Hasher();
            Frontier frontier = Frontier.EMPTY;
            long stamp = 0;
            for (long sequence = 1; sequence <= reader.count; sequence++) {
                LedgerEntry entry = reader.next();
                if (entry.sequence() != sequence || entry.stamp() <= stamp) {
                    throw new Malformed("entry " + entry.sequence() + " is out of order");
                }
                stamp = entry.stamp();
                frontier = frontier.append(hasher, entry.hash(hasher)).frontier();
                visitor.accept(entry);
            }
            if (reader.left > 0) {
                throw new Malformed(reader.left + " unexpected trailing bytes");
            }
            if (!frontier.root(hasher).equals(reader.root)) {
                throw new Malformed("the root hash does not match the entries");
            }
            return Math.max(reader.count, 0);
        }
    }

    private static void verifyHash(Source archive) throws IOException {
        try (InputStream in = archive.open()) {
            long left = archive.size() - Hash.BYTES - MAGIC.length;
            if (left < 0 || !Arrays.equals(in.readNBytes(MAGIC.length), MAGIC)) {
                throw new Malformed("the data is not a ledger snapshot");
            }
            MessageDigest digest = Sha256.begin();
            digest.update(MAGIC);
            byte[] buffer = new byte[16 << 10];
            for (; left > 0; left -= buffer.length) {
                digest.update(buffer, 0, in.readNBytes(buffer, 0, (int) Math.min(left, buffer.length)));
            }
            if (!Arrays.equals(digest.digest(), in.readNBytes(Hash.BYTES))) {
                throw new Malformed("the checksum does not match");
            }
        }
    }

    /** Reads the entries in order, without verifying them. Confined to one thread. */
    public static final class Reader implements Closeable {
        private final InputStream in;
        private final long count;
        private final Hash root;

        /** Bytes before the final hash that have not been read. */
        private long left;

        public Reader(Source archive) throws IOException {
            this.left = archive.size() - Hash.BYTES;
            this.in = new BufferedInputStream(archive.open());
            try {
                read(MAGIC.length);
                this.count = new BinaryReader(read(Long.BYTES)).i64();
                this.root = new BinaryReader(read(Hash.BYTES)).hash();
            } catch (IOException | Malformed failure) {
                in.close();
                throw failure;
            }
        }

        public LedgerEntry next() throws IOException {
            int length = ByteBuffer.wrap(read(Integer.BYTES).unsafeArray()).getInt();
            if (length < 0 || length > Limits.LEDGER_ENTRY_BYTES_MAX) {
                throw new Malformed("an entry has an invalid length of " + length + " bytes");
            }
            return LedgerEntry.of(read(length));
        }

        private Bytes read(int length) throws IOException {
            if (length > left) {
                throw new Malformed("the data is truncated");
            }
            left -= length;
            return Bytes.wrap(in.readNBytes(length));
        }

        @Override
        public void close() throws IOException {
            in.close();
        }
    }
}
