package dev.parley.coordination.zookeeper.connection;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.IntPredicate;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;

/** A client of ZooKeeper with nothing of Parley around it, to compare with. Its answers come one after the other, on a thread of its own. */
public final class PlainClient implements AutoCloseable {
    private static final int SESSION_TIMEOUT_MILLIS = 30_000;

    /** Is told whether a request succeeded. */
    @FunctionalInterface
    public interface Answer {
        void come(boolean succeeded);
    }

    private final ZooKeeper client;

    private PlainClient(ZooKeeper client) {
        this.client = client;
    }

    /**
     * Returns when a session is there.
     *
     * @param server host and port
     * @param secret of the cluster whose nodes run the server, which nobody else may use
     * @throws IllegalStateException when there is none in time
     */
    public static PlainClient connect(String server, String secret, Duration within) throws InterruptedException {
        var connected = new CountDownLatch(1);
        try {
            var client = new PlainClient(new ZooKeeper(server, SESSION_TIMEOUT_MILLIS, event -> {
                if (event.getState() == KeeperState.SyncConnected) {
                    connected.countDown();
                }
            }));
            client.client.addAuthInfo(
                    "digest", EnsembleConnection.credentials(secret).getBytes(StandardCharsets.UTF_8));
            if (!connected.await(within.toMillis(), TimeUnit.MILLISECONDS)) {
                client.close();
                throw new IllegalStateException("ZooKeeper at " + server + " did not respond");
            }
            return client;
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /** Succeeds, too, when the node is there already. */
    public void create(String path, byte[] value, Answer answer) {
        IntPredicate isThere = code -> code == Code.OK.intValue() || code == Code.NODEEXISTS.intValue();
        client.create(
                path,
                value,
                ZooDefs.Ids.OPEN_ACL_UNSAFE,
                CreateMode.PERSISTENT,
                (code, asked, context, name) -> answer.come(isThere.test(code)),
                null);
    }

    public void set(String path, byte[] value, Answer answer) {
        client.setData(path, value, -1, (code, asked, context, stat) -> answer.come(code == Code.OK.intValue()), null);
    }

    /** Reads what is not older than the request, as far as ZooKeeper can. */
    public void syncAndGet(String path, Answer answer) {
        client.sync(path, (code, asked, context) -> {}, null);
        client.getData(
                path, false, (code, asked, context, value, stat) -> answer.come(code == Code.OK.intValue()), null);
    }

    @Override
    public void close() {
        try {
            client.close();
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
    }
}
