package dev.parley.coordination.zookeeper.server;

import static dev.parley.coordination.zookeeper.server.ZooKeeperInternals.field;
import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import java.io.ByteArrayInputStream;
import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.jute.BinaryInputArchive;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.server.DataTree;
import org.apache.zookeeper.server.NIOServerCnxnFactory;
import org.apache.zookeeper.server.Request;
import org.apache.zookeeper.server.SyncRequestProcessor;
import org.apache.zookeeper.server.ZKDatabase;
import org.apache.zookeeper.server.ZooKeeperServer;
import org.apache.zookeeper.server.admin.AdminServerFactory;
import org.apache.zookeeper.server.admin.DummyAdminServer;
import org.apache.zookeeper.server.command.FourLetterCommands;
import org.apache.zookeeper.server.persistence.FileTxnLog;
import org.apache.zookeeper.server.persistence.FileTxnSnapLog;
import org.apache.zookeeper.server.quorum.FastLeaderElection;
import org.apache.zookeeper.server.quorum.Learner;
import org.apache.zookeeper.server.quorum.LearnerHandler;
import org.apache.zookeeper.txn.CreateTxn;
import org.apache.zookeeper.txn.TxnHeader;

/** A program that asks ZooKeeper's own classes how they behave, either with or without {@link JvmSettings}. */
final class SettingsProbe {
    static final String WITH_SETTINGS = "with-settings";

    private record Question(String text, Object parleysAnswer, Callable<Object> ask) {}

    private SettingsProbe() {}

    public static void main(String[] arguments) {
        boolean withSettings = List.of(arguments).contains(WITH_SETTINGS);
        if (withSettings) {
            JvmSettings.apply();
        }
        assertAll(questions().stream().map(question -> () -> {
            if (withSettings) {
                assertEquals(question.parleysAnswer(), question.ask().call(), question.text());
            } else {
                assertNotEquals(question.parleysAnswer(), question.ask().call(), question.text());
            }
        }));
    }

    private static List<Question> questions() {
        return List.of(
                new Question("reads a packet of 8 MiB", true, () -> readsPacket(8 << 20)),
                new Question("votes without any data", false, () -> votesWithoutData(directory())),
                new Question("trusts a log whose snapshot is lost", false, SettingsProbe::trustsLogWithoutSnapshot),
                new Question("forces its log to the disk", true, SettingsProbe::forcesLog),
                new Question("pads its log", false, () -> logsOf(1).getFirst().length() > 10_000),
                new Question("log files for three commits", 1, () -> logsOf(3).size()),
                new Question("sends followers its log files", false, () -> sendsLogFiles(directory())),
                new Question("wants an admin server", false, SettingsProbe::wantsAdminServer),
                new Question("answers the command dump", false, () -> FourLetterCommands.isEnabled("dump")),
                new Question("transactions for each snapshot", 50_000, SyncRequestProcessor::getSnapCount),
                new Question(
                        "bytes of log for each snapshot",
                        32L << 20,
                        () -> field(SyncRequestProcessor.class, "snapSizeInBytes")),
                new Question("caches values", false, () -> server().getReadResponseCache()
                        .isEnabled()),
                new Question("caches lists of children", false, () -> server().getGetChildrenResponseCache()
                        .isEnabled()),
                new Question("selector threads", 1, () -> ofClientPort("numSelectorThreads")),
                new Question("worker threads", 0, () -> ofClientPort("numWorkerThreads")),
                new Question(
                        "first wait for votes", 50, () -> field(FastLeaderElection.class, "minNotificationInterval")),
                new Question(
                        "longest wait for votes",
                        1_000,
                        () -> field(FastLeaderElection.class, "maxNotificationInterval")),
                new Question("a follower sends on another thread", true, () -> field(Learner.class, "asyncSending")),
                new Question("a follower closes on another thread", true, () -> Learner.closeSocketAsync),
                new Question("a leader closes on another thread", true, () -> LearnerHandler.closeSocketAsync));
    }

    /** A server whose last transaction is -1 takes no part in elections. */
    static boolean votesWithoutData(File empty) throws IOException {
        return restore(empty) != -1;
    }

    static boolean sendsLogFiles(File empty) throws IOException {
        var storage = new FileTxnSnapLog(empty, empty);
        try {
            return new ZKDatabase(storage).isTxnLogSyncEnabled();
        } finally {
            storage.close();
        }
    }

    private static File directory() throws IOException {
        return Files.createTempDirectory(Path.of("").toAbsolutePath(), "zookeeper")
                .toFile();
    }

    private static long restore(File directory) throws IOException {
        var storage = new FileTxnSnapLog(directory, directory);
        try {
            return storage.restore(new DataTree(), new ConcurrentHashMap<>(), (header, change, digest) -> {});
        } finally {
            storage.close();
        }
    }

    private static boolean readsPacket(int bytes) {
        byte[] packet = ByteBuffer.allocate(Integer.BYTES + bytes).putInt(bytes).array();
        try {
            return BinaryInputArchive.getArchive(new ByteArrayInputStream(packet))
                            .readBuffer("data")
                            .length
                    == bytes;
        } catch (IOException tooLarge) {
            return false;
        }
    }

    private static boolean trustsLogWithoutSnapshot() throws IOException {
        File directory = logsOf(1).getFirst().getParentFile().getParentFile();
        try {
            return restore(directory) == 1;
        } catch (IOException refused) {
            return false;
        }
    }

    private static boolean forcesLog() throws IOException {
        try (var log = new FileTxnLog(directory())) {
            return log.isForceSync();
        }
    }

    /** Commits transactions of 2 KB one by one, and returns the files that hold them. */
    private static List<File> logsOf(int transactions) throws IOException {
        File directory = directory();
        var storage = new FileTxnSnapLog(directory, directory);
        for (long zxid = 1; zxid <= transactions; zxid++) {
            var create = new CreateTxn("/" + zxid, new byte[2_000], List.of(), false, 0);
            storage.append(new Request(1, 1, OpCode.create, new TxnHeader(1, 1, zxid, 0, OpCode.create), create, zxid));
            storage.commit();
        }
        storage.close();
        return List.of(storage.getDataLogDir().listFiles());
    }

    /** The admin server needs an older Jetty than Parley's, so an attempt to create it may leave only a warning. */
    private static boolean wantsAdminServer() {
        try (var log = new CapturedLog(AdminServerFactory.class)) {
            return !(AdminServerFactory.createAdminServer() instanceof DummyAdminServer)
                    || !log.lines().isEmpty();
        }
    }

    private static ZooKeeperServer server() throws IOException {
        return new ZooKeeperServer(directory(), directory(), 100);
    }

    private static Object ofClientPort(String name) throws IOException {
        var port = new NIOServerCnxnFactory();
        port.configure(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 1);
        try {
            return field(port, name);
        } finally {
            port.shutdown();
        }
    }
}
