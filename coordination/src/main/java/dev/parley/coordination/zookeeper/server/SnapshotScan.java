package dev.parley.coordination.zookeeper.server;

import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.zip.Adler32;
import org.apache.zookeeper.server.persistence.SnapStream;

/**
 * Finds the snapshot that ZooKeeper can start from. It ends with a seal: the Adler-32 of everything before, 8 bytes, and the text "/",
 * 5 bytes. ZooKeeper passes over a snapshot whose seal is broken, too, but does not ask whether the logs make up for it.
 */
final class SnapshotScan {
    private static final int SEAL_BYTES = 13;
    private static final int CHUNK_BYTES = 1 << 16;

    /** What can be started from. */
    sealed interface Start {
        /** Snapshots that are not whole, newest first. They are to be passed over. */
        List<Path> damaged();

        /** A whole snapshot, and the logs since then; or nothing at all, because nothing was ever kept. */
        record Usual(List<Path> damaged) implements Start {}

        /** No snapshot is whole, but the logs begin with the first transaction. */
        record FromTheFirstTransaction(List<Path> damaged) implements Start {}

        /** Some transactions are neither in a whole snapshot nor in the logs. */
        record Impossible(List<Path> damaged, LogScanResult.Damaged damage) implements Start {}
    }

    private SnapshotScan() {}

    /** Oldest first. */
    static List<Path> snapshotsIn(Path directory) {
        if (!Files.isDirectory(directory)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(file -> file.getFileName().toString().matches("snapshot\\.[0-9a-f]+(\\.gz|\\.snappy)?"))
                    .sorted(Comparator.comparingLong(SnapshotScan::zxidOf))
                    .toList();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /** The last transaction that the snapshot is sure to hold. */
    static long zxidOf(Path snapshot) {
        return Long.parseUnsignedLong(snapshot.getFileName().toString().split("\\.")[1], 16);
    }

    static Start startIn(Path directory) {
        List<Path> damaged = new ArrayList<>();
        Optional<Path> whole = Optional.empty();
        for (Path snapshot : snapshotsIn(directory).reversed()) {
            if (isWhole(snapshot)) {
                whole = Optional.of(snapshot);
                break;
            }
            damaged.add(snapshot);
        }
        List<Path> logs = TransactionLogScan.logsIn(directory);
        long from = whole.map(SnapshotScan::zxidOf).orElse(0L);
        long to = damaged.isEmpty() ? from : zxidOf(damaged.getFirst());
        if (whole.isPresent() && damaged.isEmpty() || whole.isEmpty() && logs.isEmpty() && to == 0) {
            return new Start.Usual(damaged);
        }
        if (whole.isEmpty() && (logs.isEmpty() || !isFirst(TransactionLogScan.firstZxid(logs.getFirst())))) {
            Path missed = damaged.isEmpty() ? logs.getFirst() : damaged.getFirst();
            return new Start.Impossible(damaged, damage(missed, "no intact snapshot precedes this file"));
        }
        if (!goOn(logs, from, to)) {
            return new Start.Impossible(
                    damaged,
                    damage(
                            damaged.getFirst(),
                            "the snapshot is damaged and cannot be rebuilt from the transaction logs"));
        }
        return whole.isPresent() ? new Start.Usual(damaged) : new Start.FromTheFirstTransaction(damaged);
    }

    private static LogScanResult.Damaged damage(Path file, String what) {
        return new LogScanResult.Damaged(file, 0, what);
    }

    /** Whether the logs hold every transaction after {@code from}, up to {@code to}. */
    private static boolean goOn(List<Path> logs, long from, long to) {
        long last = from;
        for (Path log : logs) {
            for (long next : TransactionLogScan.transactionsIn(log).toArray()) {
                if (last < to && next > last) {
                    if (!follows(last, next)) {
                        return false;
                    }
                    last = next;
                }
            }
        }
        return last == to;
    }

    /** A transaction's number is the epoch of its leader, 32 bits, and a count from 1. */
    static boolean follows(long last, long next) {
        return next == last + 1 || next >>> 32 > last >>> 32 && (int) next == 1;
    }

    /** A server alone has epoch 0, the first leader of an ensemble 1. */
    private static boolean isFirst(long zxid) {
        return zxid == 1 || zxid == (1L << 32) + 1;
    }

    static boolean isWhole(Path snapshot) {
        try (InputStream content = SnapStream.getInputStream(snapshot.toFile())) {
            Adler32 checksum = new Adler32();
            byte[] buffer = new byte[SEAL_BYTES + CHUNK_BYTES];
            int held = 0;
            for (int read = 0; read >= 0; read = content.read(buffer, held, CHUNK_BYTES)) {
                held += read;
                int checked = Math.max(0, held - SEAL_BYTES);
                checksum.update(buffer, 0, checked);
                held -= checked;
                System.arraycopy(buffer, checked, buffer, 0, held);
            }
            ByteBuffer seal = ByteBuffer.wrap(buffer);
            return held == SEAL_BYTES
                    && seal.getLong() == checksum.getValue()
                    && seal.getInt() == 1
                    && seal.get() == '/';
        } catch (FileNotFoundException refused) {
            throw new UncheckedIOException(refused);
        } catch (IOException unreadable) {
            return false;
        }
    }
}
