package dev.parley.coordination.zookeeper.connection;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import dev.parley.coordination.TestConnections;
import dev.parley.coordination.TestServers;
import dev.parley.coordination.zookeeper.server.EmbeddedZooKeeper;
import dev.parley.coordination.zookeeper.server.JvmSettings;
import dev.parley.store.FreshJvm;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException.ConnectionLossException;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class FastRetryHostsTest {
    private static final int TIMES = 8;
    private static final Set<String> ADDRESSES = Set.of("127.0.0.1", "127.0.0.2", "127.0.0.3");

    @TempDir
    private Path directory;

    @Test
    void aClientOfTheServerInThisProcessIsBackAtOnceEachTimeItsConnectionBreaks() throws Exception {
        try (EmbeddedZooKeeper server = TestServers.startSingle(directory);
                EnsembleConnection connection = TestConnections.open(new Ensemble.Embedded(server))) {
            ZooKeeper client = connection.curator().getZookeeperClient().getZooKeeper();
            String port = new Ensemble.Embedded(server).connectString().replaceAll(".*:(\\d+).*", "$1");
            byte[] tooLarge = new byte[JvmSettings.PACKET_BYTES_MAX + 1];
            for (int i = 0; i < TIMES; i++) {
                assertThrows(
                        ConnectionLossException.class,
                        () -> client.create("/a", tooLarge, connection.acl(), CreateMode.PERSISTENT));
                CompletableFuture<?> answered =
                        CompletableFuture.runAsync(() -> assertDoesNotThrow(() -> awaitAnswer(client)));
                await().pollInterval(Duration.ofMillis(5)).until(() -> {
                    assertFalse(isClientSleepingBeforeItConnects(port));
                    return answered.isDone();
                });
                answered.join();
            }
        }
    }

    @Test
    void theRestBetweenRoundsIsNotTheOneThatTheClientAsksFor() {
        var hosts = new FastRetryHosts(new Ensemble.External("127.0.0.1:1"));
        assertTimeoutPreemptively(Duration.ofMinutes(1), () -> {
            for (int round = 0; round < 3; round++) {
                hosts.next(Duration.ofHours(1).toMillis());
            }
        });
    }

    /** Runs in a new JVM, where a file replaces the name service. */
    @Test
    void attemptsReachEveryAddressOfAName() throws Exception {
        Path hosts = Files.write(
                directory.resolve("hosts"),
                ADDRESSES.stream().map(address -> address + " zookeeper.test").toList());
        FreshJvm.run(directory, List.of("-Djdk.net.hosts.file=" + hosts), FastRetryHostsTest.class);
    }

    public static void main(String[] arguments) {
        var hosts = new FastRetryHosts(new Ensemble.External("zookeeper.test:2181"));
        Set<String> chosen = Stream.generate(() -> hosts.next(0).getAddress().getHostAddress())
                .limit(300)
                .collect(Collectors.toSet());
        assertEquals(ADDRESSES, chosen);
    }

    /** Left to itself, ZooKeeper's client sleeps for up to a second in this method of its sending thread. */
    private static boolean isClientSleepingBeforeItConnects(String port) {
        return Stream.of(ManagementFactory.getThreadMXBean().dumpAllThreads(false, false))
                .filter(thread -> thread.getThreadState() == Thread.State.TIMED_WAITING)
                .filter(thread -> thread.getThreadName().contains("SendThread(")
                        && thread.getThreadName().endsWith(":" + port + ")"))
                .flatMap(thread -> Stream.of(thread.getStackTrace()))
                .anyMatch(frame -> frame.getMethodName().equals("startConnect"));
    }

    /** A request waits for the next connection, unless it came while the last one was given up. */
    private static void awaitAnswer(ZooKeeper client) throws Exception {
        while (true) {
            try {
                client.exists("/", false);
                return;
            } catch (ConnectionLossException again) {
                // The client has to notice first.
            }
        }
    }
}
