package dev.parley.store.chat;

import dev.parley.store.data.BinaryReader;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Malformed;
import dev.parley.store.disk.DiskCalls;
import dev.parley.store.disk.DiskMonitor;
import dev.parley.store.storage.DurableDirectories;
import dev.parley.store.storage.FullDiskWait;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

/**
 * What happened in all rooms since their tables were written, appended in groups, durable on return. A few files, each named
 * for the number of its first entry; a start begins a new one. One thread at a time. A failed write or fsync is thrown and
 * ends the journal's use: whether the last group is there is unknown. A file that cannot be created or deleted only delays the trimming.
 *
 * <pre>
 *   bytes  of an entry in a file
 *       4  a mark
 *       4  length of the content
 *       4  CRC-32C of the content
 *       n  content: 8 number of the entry, then the {@link ChatEntry}
 * </pre>
 *
 * <p>What does not verify at the end of a file is a torn write and never was acknowledged. What does not verify with a good entry behind
 * it is damage: the entries behind it count.
 */
public final class ChatJournal implements AutoCloseable {
    /** A file of about this size is followed by another one. */
    static final int FILE_BYTES = 4 << 20;

    private static final String PREFIX = "journal-";
    private static final int HEAD_BYTES = 12;
    private static final int MARK = 0x50C4_A701;
    private static final int CONTENT_BYTES_MAX = 64 << 10;

    /** Gets what a journal holds. */
    @FunctionalInterface
    public interface Visitor {
        void visit(long index, ChatEntry entry);
    }

    private final Path directory;
    private final FullDiskWait fullDisk;
    private final DiskCalls calls;
    private final NavigableMap<Long, Path> files;
    private final int damages;
    private FileChannel channel;
    private long next;
    private Optional<IOException> trimFailure = Optional.empty();

    private ChatJournal(Path directory, NavigableMap<Long, Path> files, int damages, long next) throws IOException {
        this.directory = directory;
        this.fullDisk = new FullDiskWait(directory);
        this.calls = DiskMonitor.callsAt(directory);
        this.files = files;
        this.damages = damages;
        this.next = next;
        this.channel = begin(create());
    }

    /**
     * Opens the journal and hands over what is in it, in the order in which it was written.
     *
     * @param directory made when it is not there
     * @param known entries up to this number are in tables, and not handed over
     */
    public static ChatJournal open(Path directory, long known, Visitor entries) {
        try {
            DurableDirectories.create(directory);
            NavigableMap<Long, Path> files = files(directory);
            long[] last = {known};
            int damages = 0;
            for (Path file : files.values()) {
                damages += scan(Files.readAllBytes(file), (index, entry) -> {
                    if (index > last[0]) {
                        last[0] = index;
                        entries.visit(index, entry);
                    }
                });
            }
            // After a loss of the tables, only a file's name may tell how far the numbers went. The open file must
            // sort last, or it would be trimmed.
            long next = Math.max(last[0] + 1, files.isEmpty() ? 0 : files.lastKey());
            return new ChatJournal(directory, files, damages, next);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /** The files with damage that a torn write does not explain. Changes nothing. */
    static List<Path> damagedFiles(Path directory) {
        try {
            List<Path> damaged = new ArrayList<>();
            for (Path file : files(directory).values()) {
                if (scan(Files.readAllBytes(file), (index, entry) -> {}) > 0) {
                    damaged.add(file);
                }
            }
            return damaged;
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private static NavigableMap<Long, Path> files(Path directory) throws IOException {
        NavigableMap<Long, Path> files = new TreeMap<>();
        try (Stream<Path> all = Files.list(directory)) {
            all.filter(file -> file.getFileName().toString().matches(PREFIX + "[0-9]{1,18}"))
                    .forEach(file -> files.put(
                            Long.parseLong(file.getFileName().toString().substring(PREFIX.length())), file));
        }
        return files;
    }

    private Path nextFile() {
        return directory.resolve(PREFIX + next);
    }

    private FileChannel create() throws IOException {
        return fullDisk.repeat(() -> FileChannel.open(
                nextFile(), StandardOpenOption.CREATE, StandardOpenOption.WRITE, StandardOpenOption.TRUNCATE_EXISTING));
    }

    private FileChannel begin(FileChannel fresh) throws IOException {
        calls.sync(() -> fresh.force(true));
        DurableDirectories.force(directory);
        files.put(next, nextFile());
        return fresh;
    }

    /** Stretches that did not verify at {@link #open}, with entries behind them; what they held can be had from others. */
    public int damages() {
        return damages;
    }

    /** Number of the newest entry. */
    public long last() {
        return next - 1;
    }

    /** Durable when it returns. */
    public void append(List<ChatEntry> group) {
        try {
            if (channel.position() >= FILE_BYTES) {
                rotate();
            }
            write(group);
            calls.sync(() -> channel.force(false));
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /**
     * Continues in a new file, so that all entries so far can be trimmed.
     *
     * @return why that file could not be created, in which case the present one stays in use
     */
    Optional<IOException> rotate() throws IOException {
        if (channel.position() == 0) {
            return Optional.empty();
        }
        FileChannel fresh;
        try {
            fresh = create();
        } catch (IOException failure) {
            return Optional.of(failure);
        }
        channel.close();
        channel = begin(fresh);
        return Optional.empty();
    }

    private void write(List<ChatEntry> group) throws IOException {
        List<byte[]> frames = group.stream().map(entry -> frame(next++, entry)).toList();
        ByteBuffer all = ByteBuffer.allocate(
                frames.stream().mapToInt(frame -> frame.length).sum());
        frames.forEach(all::put);
        all.flip();
        while (all.hasRemaining()) {
            fullDisk.repeat(() -> calls.call(() -> channel.write(all)));
        }
    }

    /** Entries up to this one are in tables, durably: files that hold no other go. */
    public void trim(long index) {
        try {
            while (files.size() > 1 && files.higherKey(files.firstKey()) <= index + 1) {
                Files.deleteIfExists(files.firstEntry().getValue());
                files.pollFirstEntry();
            }
            trimFailure = Optional.empty();
        } catch (IOException failure) {
            trimFailure = Optional.of(failure);
        }
    }

    /** Why the last {@link #trim} has left a file behind. */
    Optional<IOException> trimFailure() {
        return trimFailure;
    }

    /** A full disk is a failure like any other from now on. Any thread. */
    void stopWaiting() {
        fullDisk.end();
    }

    @Override
    public void close() {
        try {
            channel.close();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    // -- files ----------------------------------------------------------------------------------------------------

    static byte[] frame(long index, ChatEntry entry) {
        byte[] content = entry.encode(index).toArray();
        return ByteBuffer.allocate(HEAD_BYTES + content.length)
                .putInt(MARK)
                .putInt(content.length)
                .putInt(sum(content, 0, content.length))
                .put(content)
                .array();
    }

    private static int sum(byte[] bytes, int from, int length) {
        CRC32C sum = new CRC32C();
        sum.update(bytes, from, length);
        return (int) sum.getValue();
    }

    /** Reads a whole file. @return stretches that do not verify, with good frames behind them */
    private static int scan(byte[] file, Visitor entries) {
        int at = 0;
        int damages = 0;
        boolean damaged = false;
        while (at + HEAD_BYTES <= file.length) {
            int size = goodFrameAt(file, at, entries);
            if (size > 0) {
                damages += damaged ? 1 : 0;
                damaged = false;
                at += size;
            } else {
                damaged = true;
                at++;
            }
        }
        return damages;
    }

    /** @return its size, 0 when there is none */
    private static int goodFrameAt(byte[] file, int at, Visitor entries) {
        ByteBuffer head = ByteBuffer.wrap(file, at, HEAD_BYTES);
        if (head.getInt() != MARK) {
            return 0;
        }
        int length = head.getInt();
        int from = at + HEAD_BYTES;
        if (length < 0
                || length > CONTENT_BYTES_MAX
                || length > file.length - from
                || head.getInt() != sum(file, from, length)) {
            return 0;
        }
        try {
            BinaryReader in = new BinaryReader(Bytes.copyOf(file, from, length));
            entries.visit(in.i64(), ChatEntry.read(in));
            return HEAD_BYTES + length;
        } catch (Malformed foreign) {
            return 0;
        }
    }
}
