package dev.parley.coordination.zookeeper.server;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.parley.store.storage.DurableDirectories;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.zookeeper.server.DataTree;
import org.apache.zookeeper.server.quorum.QuorumPeer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Where ZooKeeper's data lies, and what Parley does there before ZooKeeper opens it. Nothing that was ever whole is deleted. */
final class ZooKeeperDirectory {
    private static final Logger LOG = LoggerFactory.getLogger(ZooKeeperDirectory.class);

    private final LocalDisk disk;
    private final Path root;
    private final Path data;

    ZooKeeperDirectory(Path root) {
        this(root, LocalDisk.REAL);
    }

    ZooKeeperDirectory(Path root, LocalDisk disk) {
        this.disk = disk;
        this.root = root;
        this.data = root.resolve("version-2");
    }

    /** Whether ZooKeeper never kept anything here. */
    boolean isFresh() {
        if (!Files.isDirectory(data)) {
            return true;
        }
        try (Stream<Path> files = Files.list(data)) {
            return files.map(file -> file.getFileName().toString())
                    .noneMatch(name -> name.startsWith("log.") || name.startsWith("snapshot."));
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /** Whether no transaction was ever kept here; the snapshot of an empty database may have been. */
    boolean holdsNoTransaction() {
        if (!Files.isDirectory(data)) {
            return true;
        }
        try (Stream<Path> files = Files.list(data)) {
            return files.map(file -> file.getFileName().toString())
                    .noneMatch(name ->
                            name.startsWith("log.") || name.startsWith("snapshot.") && !name.equals("snapshot.0"));
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /**
     * Whether the data was written by a member of an ensemble that had a leader. Only members get a {@code myid}, but they get it before
     * the first election. Files are named after a zxid, whose upper 32 bits are the leader's epoch and stay 0 on a standalone server.
     */
    boolean wasInQuorum() {
        if (!Files.exists(root.resolve("myid")) || !Files.isDirectory(data)) {
            return false;
        }
        try (Stream<Path> files = Files.list(data)) {
            return files.anyMatch(file -> file.getFileName().toString().matches("(log|snapshot)\\.[0-9a-f]{9,16}"));
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /**
     * Tells ZooKeeper that an empty database here is how things begin and not a loss. Without it, an empty member
     * neither votes nor counts in elections until it has copied the others' data.
     */
    void allowEmptyOnce() {
        write(root.resolve("initialize"), "");
    }

    /** A note left by an interrupted first formation must not vouch for an empty directory later. */
    void forbidEmpty() {
        try {
            if (Files.deleteIfExists(root.resolve("initialize"))) {
                disk.forceDirectory(root);
            }
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    void writeMyId(int id) {
        write(root.resolve("myid"), Integer.toString(id));
    }

    /** The highest epoch that this server has promised to a leader; 0 if it never had one, or if the file is damaged. */
    long acceptedEpoch() {
        Path file = data.resolve(QuorumPeer.ACCEPTED_EPOCH_FILENAME);
        try {
            String text = Files.exists(file) ? new String(Files.readAllBytes(file), US_ASCII).strip() : "";
            return text.matches("[0-9]{1,9}") ? Long.parseLong(text) : 0;
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /** Prepares an empty directory so that the first ZooKeeper leader elected from it gets an epoch above the given one. */
    void startAfterEpoch(long epoch) {
        try {
            DurableDirectories.create(data);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
        write(data.resolve(QuorumPeer.ACCEPTED_EPOCH_FILENAME), Long.toString(epoch));
        write(data.resolve(QuorumPeer.CURRENT_EPOCH_FILENAME), Long.toString(epoch));
    }

    void create() {
        try {
            DurableDirectories.create(root);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /**
     * Looks for damage. What a crash explains is repaired: torn ends of logs are cut off, because ZooKeeper refuses some of them, and
     * snapshots that are not whole are passed over when the logs hold the same. What is taken away is kept beside the rest.
     *
     * @return the first damage; then nothing that was acknowledged was changed
     */
    Optional<LogScanResult.Damaged> inspect() {
        if (!Files.isDirectory(data)) {
            return Optional.empty();
        }
        try {
            Optional<UnforcedEnd> end = UnforcedEnd.find(data, ForcedMark.read(data));
            if (end.isPresent()) {
                cutOff(end.get());
            }
            List<LogScanResult> verdicts = TransactionLogScan.scanDirectory(data);
            SnapshotScan.Start start = SnapshotScan.startIn(data);
            Optional<LogScanResult.Damaged> damage = damage(verdicts, start);
            if (damage.isEmpty()) {
                repair(verdicts, start);
            }
            return damage;
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /** The later logs go first, the newest of them before the others: a loss of power in between leaves an end of the same kind. */
    private void cutOff(UnforcedEnd end) throws IOException {
        for (Path log : end.later().reversed()) {
            hide(log, "torn");
            disk.forceDirectory(data);
        }
        cutOff(new LogScanResult.TornTail(end.log(), end.offset()));
    }

    private void repair(List<LogScanResult> verdicts, SnapshotScan.Start start) throws IOException {
        DurableSnapLog.deleteUnfinished(data);
        hideFormerCopies();
        for (LogScanResult verdict : verdicts) {
            if (verdict instanceof LogScanResult.TornTail torn) {
                cutOff(torn);
            }
        }
        for (Path snapshot : start.damaged()) {
            Path aside = hide(snapshot, "damaged");
            LOG.atWarn()
                    .addKeyValue("set_aside", aside)
                    .log("a ZooKeeper snapshot is damaged; replaying the transaction logs instead");
        }
        if (start instanceof SnapshotScan.Start.FromTheFirstTransaction) {
            // ZooKeeper reads no log without a snapshot, and the one that the logs begin with is that of an empty tree.
            try (var storage = new DurableSnapLog(root, disk, failure -> {})) {
                storage.save(new DataTree(), new ConcurrentHashMap<>(), true);
            }
        }
        disk.forceDirectory(data);
    }

    /** As {@link #inspect}, but changes nothing. */
    Optional<LogScanResult.Damaged> damage() {
        if (!Files.isDirectory(data)) {
            return Optional.empty();
        }
        try {
            Optional<UnforcedEnd> end = UnforcedEnd.find(data, ForcedMark.read(data));
            List<LogScanResult> verdicts = TransactionLogScan.scanDirectory(data).stream()
                    .filter(verdict -> end.isEmpty() || !end.get().isBehind(verdict))
                    .toList();
            return damage(verdicts, SnapshotScan.startIn(data));
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private static Optional<LogScanResult.Damaged> damage(List<LogScanResult> verdicts, SnapshotScan.Start start) {
        return verdicts.stream()
                .filter(LogScanResult.Damaged.class::isInstance)
                .map(LogScanResult.Damaged.class::cast)
                .findFirst()
                .or(() -> start instanceof SnapshotScan.Start.Impossible impossible
                        ? Optional.of(impossible.damage())
                        : Optional.empty());
    }

    List<Path> damagedSnapshots() {
        return SnapshotScan.snapshotsIn(data).stream()
                .filter(snapshot -> !SnapshotScan.isWhole(snapshot))
                .toList();
    }

    /** Renames the data to a name with {@code .<why>-<n>}, and returns it. */
    Path setAside(String why) {
        try {
            Path aside = firstFree(number -> data.resolveSibling(data.getFileName() + "." + why + "-" + number));
            DurableDirectories.renameWithoutSync(data, aside);
            disk.forceDirectory(root);
            return aside;
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private void cutOff(LogScanResult.TornTail torn) throws IOException {
        Path log = torn.file();
        if (torn.offset() == 0) {
            hide(log, "torn");
            return;
        }
        Files.copy(log, hidden(log, "torn"), StandardCopyOption.COPY_ATTRIBUTES);
        try (FileChannel channel = FileChannel.open(log, StandardOpenOption.WRITE)) {
            channel.truncate(torn.offset());
        }
        disk.force(log);
    }

    /** Earlier versions gave copies of torn logs names with which ZooKeeper reads them as logs. */
    private void hideFormerCopies() throws IOException {
        try (DirectoryStream<Path> copies = Files.newDirectoryStream(data, "log.*.torn-*")) {
            for (Path copy : copies) {
                hide(copy, "torn");
            }
        }
    }

    /** Gives a file a name that ZooKeeper does not read, and returns it. */
    private static Path hide(Path file, String why) throws IOException {
        return DurableDirectories.renameWithoutSync(file, hidden(file, why));
    }

    /** ZooKeeper reads every file whose name begins with that of a log or snapshot, whatever follows. */
    private static Path hidden(Path file, String why) {
        return firstFree(number -> file.resolveSibling(why + "-" + number + "." + file.getFileName()));
    }

    private static Path firstFree(IntFunction<Path> numbered) {
        return IntStream.iterate(1, number -> number + 1)
                .mapToObj(numbered)
                .filter(path -> !Files.exists(path))
                .findFirst()
                .orElseThrow();
    }

    private static void write(Path file, String content) {
        try (FileChannel channel = FileChannel.open(
                file, StandardOpenOption.CREATE, StandardOpenOption.WRITE, StandardOpenOption.TRUNCATE_EXISTING)) {
            channel.write(java.nio.ByteBuffer.wrap(content.getBytes(US_ASCII)));
            channel.force(true);
            DurableDirectories.forceNameOf(file);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /** The entry of {@code backups} changed last, if there is any. */
    static Optional<Path> newestIn(Path backups) {
        if (!Files.isDirectory(backups)) {
            return Optional.empty();
        }
        try (Stream<Path> entries = Files.list(backups)) {
            return entries.max(
                    Comparator.comparing(ZooKeeperDirectory::changedAt).thenComparing(Path::toString));
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private static java.nio.file.attribute.FileTime changedAt(Path entry) {
        try {
            return Files.getLastModifiedTime(entry);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
