package dev.parley.http.audit;

import static dev.parley.http.audit.AuditDirectory.COUNT_MAX;
import static dev.parley.http.audit.AuditDirectory.CURRENT;

import dev.parley.store.disk.DiskCalls;
import dev.parley.store.disk.DiskMonitor;
import dev.parley.store.merkle.Frontier;
import dev.parley.store.merkle.GrowingFrontier;
import dev.parley.store.merkle.Hash;
import dev.parley.store.merkle.Hasher;
import dev.parley.store.storage.DurableDirectories;
import dev.parley.store.storage.PrivateFiles;
import dev.parley.store.turns.Mutex;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The files of a node's audit log: {@code audit.log}, which grows, and before it {@code audit-000001.log} and so on, which are full. Each
 * begins with what the one before it held, so that the ledger needs to know the newest only. Any thread.
 */
final class AuditFiles implements AutoCloseable {
    static final long BYTES_MAX = 64 << 20;

    private static final Logger LOG = LoggerFactory.getLogger(AuditFiles.class);

    /** A file that cannot be renamed grows to twice its size, during which the renaming is tried this many times. */
    private static final int RENAME_ATTEMPTS = 16;

    private final Mutex lock = new Mutex();
    private final Path directory;
    private final DiskCalls calls;
    private final String node;
    private final long bytesMax;
    private final Supplier<String> ids;
    private final LongSupplier epochMillis;
    private final Hasher hasher = new Hasher();
    private @Nullable Open current; // like the hasher guarded by lock

    /** The file that grows. */
    private static final class Open {
        private final String id;
        private final FileChannel channel;
        private final GrowingFrontier tree;
        private long bytes;
        private long nextRenameAtBytes;

        Open(String id, FileChannel channel, Frontier tree, long bytes) {
            this.id = id;
            this.channel = channel;
            this.tree = new GrowingFrontier(tree);
            this.bytes = bytes;
        }
    }

    /** What was found in a file. @param id empty when it does not begin as a file of the log does */
    private record Found(String id, Frontier tree, long bytes) {
        static Found in(Path file) throws IOException {
            Hasher hasher = new Hasher();
            GrowingFrontier tree = new GrowingFrontier(Frontier.EMPTY);
            String[] id = {""};
            long[] bytes = {0};
            AuditLine.visit(file, (line, end) -> {
                if (tree.count() == 0) {
                    id[0] = AuditLine.idIn(line).orElse("");
                }
                tree.append(hasher, hasher.leaf(line));
                bytes[0] = end;
            });
            return new Found(id[0], tree.frontier(), bytes[0]);
        }

        AuditRoot root() {
            return new AuditRoot(id, tree.count(), tree.root(new Hasher()));
        }
    }

    /** @param bytesMax a new file begins at this size */
    AuditFiles(Path directory, String node, long bytesMax, Supplier<String> ids, LongSupplier epochMillis) {
        this.directory = directory;
        this.calls = DiskMonitor.callsAt(directory);
        this.node = node;
        this.bytesMax = bytesMax;
        this.ids = ids;
        this.epochMillis = epochMillis;
    }

    String node() {
        return node;
    }

    /** Whether a write or an fsync has been unfinished for this long. It does not wait for the lock. */
    boolean hasStalledFor(long millis) {
        return calls.oldestUnfinished().toMillis() >= millis;
    }

    /** Whether a node wrote here before. */
    boolean areThere() {
        return Files.exists(directory.resolve(CURRENT));
    }

    /** Goes on where the file ends, or begins one. */
    void open() throws IOException {
        lock.run(this::opened);
    }

    private Open opened() throws IOException {
        Open open = current;
        if (open != null) {
            return open;
        }
        DurableDirectories.create(directory);
        PrivateFiles.restrict(directory);
        Path file = directory.resolve(CURRENT);
        if (Files.exists(file)) {
            Found found = Found.in(file);
            if (!found.id().isEmpty()) {
                FileChannel channel = append(file);
                channel.truncate(found.bytes()); // of a line that a crash cut off
                return use(new Open(found.id(), channel, found.tree(), found.bytes()));
            }
            if (found.bytes() > 0) {
                putAside(file); // somebody changed it; what is left belongs to the evidence
            }
        }
        List<Path> full = AuditDirectory.fullFiles(directory);
        return begin(
                full.isEmpty()
                        ? Optional.empty()
                        : Optional.of(Found.in(full.getLast()).root()));
    }

    private Open use(Open open) {
        current = open;
        return open;
    }

    private static FileChannel append(Path file) throws IOException {
        return FileChannel.open(file, StandardOpenOption.WRITE, StandardOpenOption.APPEND);
    }

    private Open begin(Optional<AuditRoot> former) throws IOException {
        Path file = directory.resolve(CURRENT);
        PrivateFiles.create(file);
        Open open = new Open(ids.get(), append(file), Frontier.EMPTY, 0);
        try {
            write(open, List.of(new AuditEntry.Begun(epochMillis.getAsLong(), open.id, former)));
        } catch (IOException failure) {
            open.channel.close();
            throw failure;
        }
        DurableDirectories.forceNameOf(file);
        return use(open);
    }

    /** Appends a line for each entry. @throws IOException when that was not possible; then none of them is there */
    void append(List<AuditEntry> entries) throws IOException {
        lock.run(() -> {
            Open open = opened();
            write(open.bytes < Math.max(bytesMax, open.nextRenameAtBytes) ? open : next(open), entries);
        });
    }

    private void write(Open open, List<AuditEntry> entries) throws IOException {
        ByteArrayOutputStream lines = new ByteArrayOutputStream(entries.size() << 9);
        List<Hash> leaves = new ArrayList<>(entries.size());
        for (AuditEntry entry : entries) {
            byte[] line = AuditLine.of(open.tree.count() + leaves.size() + 1, node, entry);
            leaves.add(hasher.leaf(line));
            lines.writeBytes(line);
            lines.write('\n');
        }
        ByteBuffer rest = ByteBuffer.wrap(lines.toByteArray());
        try {
            while (rest.hasRemaining()) {
                calls.write(() -> open.channel.write(rest));
            }
        } catch (IOException failure) {
            takeBack(open, failure);
            throw failure;
        }
        leaves.forEach(leaf -> open.tree.append(hasher, leaf));
        open.bytes += lines.size();
    }

    /** A full disk may have taken a part. */
    private void takeBack(Open open, IOException failure) {
        try {
            open.channel.truncate(open.bytes);
        } catch (IOException alsoFailed) {
            failure.addSuppressed(alsoFailed);
            current = null; // opening it again finds out what is there
        }
    }

    private Open next(Open full) throws IOException {
        AuditRoot former = rootOf(full);
        calls.sync(() -> full.channel.force(true));
        try {
            putAside(directory.resolve(CURRENT));
        } catch (IOException failure) {
            // A file that is gone would take the further lines with it.
            if (full.bytes >= 2 * bytesMax || !Files.exists(directory.resolve(CURRENT))) {
                throw failure;
            }
            full.nextRenameAtBytes = full.bytes + bytesMax / RENAME_ATTEMPTS;
            LOG.atWarn()
                    .addKeyValue("reason", failure)
                    .log("could not rotate the audit log; continuing in the same file");
            return full;
        }
        full.channel.close();
        current = null;
        Open open = begin(Optional.of(former));
        deleteOldest();
        return open;
    }

    private void deleteOldest() {
        try {
            List<Path> all = AuditDirectory.files(directory);
            for (Path old : all.subList(0, Math.max(0, all.size() - COUNT_MAX))) {
                Files.delete(old);
            }
        } catch (IOException failure) {
            LOG.atWarn()
                    .addKeyValue("reason", failure)
                    .log("could not delete an old audit file; retrying at the next rotation");
        }
    }

    private void putAside(Path file) throws IOException {
        Files.move(file, directory.resolve(String.format(Locale.ROOT, "audit-%06d.log", numberOf(file))));
    }

    /** The number in the name of a full file, or the number that the current file will get. */
    private int numberOf(Path file) throws IOException {
        if (!file.endsWith(CURRENT)) {
            return Integer.parseInt(file.getFileName().toString().replaceAll("\\D", ""));
        }
        List<Path> full = AuditDirectory.fullFiles(directory);
        return full.isEmpty() ? 1 : numberOf(full.getLast()) + 1;
    }

    /** Consecutive bytes of one file. */
    record Block(AuditPage.Cursor start, byte[] bytes) {}

    /**
     * Reads the bytes that precede a cursor. Holding the lock keeps the files from being rotated, and a line from being half written.
     *
     * @return at least one byte, or empty if the log has nothing before the cursor
     */
    Optional<Block> readBefore(AuditPage.Cursor cursor, int lengthMax) throws IOException {
        return lock.get(() -> {
            if (Files.notExists(directory)) {
                return Optional.empty();
            }
            for (Path file : AuditDirectory.files(directory).reversed()) {
                int number = numberOf(file);
                long end = number == cursor.file() ? Math.min(cursor.offset(), Files.size(file)) : Files.size(file);
                if (number <= cursor.file() && end > 0) {
                    byte[] bytes = new byte[(int) Math.min(end, lengthMax)];
                    long start = end - bytes.length;
                    try (RandomAccessFile in = new RandomAccessFile(file.toFile(), "r")) {
                        in.seek(start);
                        in.readFully(bytes);
                    }
                    return Optional.of(new Block(new AuditPage.Cursor(number, start), bytes));
                }
            }
            return Optional.empty();
        });
    }

    private AuditRoot rootOf(Open open) {
        return new AuditRoot(open.id, open.tree.count(), open.tree.frontier().root(hasher));
    }

    /** What the newest file holds, once that would survive a loss of power; empty while none is open. */
    Optional<AuditRoot> sync() throws IOException {
        record Written(FileChannel channel, AuditRoot root) {}
        Optional<Written> written =
                lock.get(() -> Optional.ofNullable(current).map(open -> new Written(open.channel, rootOf(open))));
        if (written.isPresent()) {
            // Without the lock, because lines can be written meanwhile.
            calls.sync(() -> written.get().channel().force(false));
        }
        return written.map(Written::root);
    }

    @Override
    public void close() throws IOException {
        lock.run(() -> {
            Open open = current;
            current = null;
            if (open != null) {
                open.channel.force(false);
                open.channel.close();
            }
        });
    }
}
