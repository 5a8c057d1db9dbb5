package dev.parley.coordination;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntConsumer;

/** Stands between client and server, and can cut what passes through it. */
public final class TcpProxy implements AutoCloseable {
    private final ServerSocket listener;
    private final InetSocketAddress target;
    private final Set<Socket> open = ConcurrentHashMap.newKeySet();
    private final Set<Socket> silenced = ConcurrentHashMap.newKeySet();
    private final Set<Socket> keptOpen = ConcurrentHashMap.newKeySet();
    private final AtomicLong leftUntilCut = new AtomicLong();
    private final CompletableFuture<Boolean> ended = new CompletableFuture<>();
    private volatile boolean isolated;
    private volatile boolean blocksClients;
    private volatile boolean blocksServer;
    private volatile long bytesUntilAction;
    private volatile Runnable action = () -> {};

    private TcpProxy(ServerSocket listener, InetSocketAddress target) {
        this.listener = listener;
        this.target = target;
    }

    public static TcpProxy to(int targetPort) {
        try {
            InetAddress loopback = InetAddress.getLoopbackAddress();
            TcpProxy proxy =
                    new TcpProxy(new ServerSocket(0, 50, loopback), new InetSocketAddress(loopback, targetPort));
            Thread.ofVirtual().start(proxy::accept);
            return proxy;
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    public int port() {
        return listener.getLocalPort();
    }

    public String connectString() {
        return "127.0.0.1:" + port();
    }

    /** Breaks every connection; what is under way in either direction may be lost. New ones are let through. */
    public void cut() {
        for (Socket socket : open) {
            closeQuietly(socket);
        }
    }

    /** {@link #cut} when so many bytes more have come from clients; once. */
    public void cutAfter(long bytes) {
        leftUntilCut.set(bytes);
    }

    /** When the client of a new connection has sent this many bytes, the proxy runs the action before it forwards more. */
    public void onEachConnectionAfter(long bytes, Runnable action) {
        this.action = action;
        bytesUntilAction = bytes;
    }

    /** What is sent on the present connections arrives nowhere from now on, and neither side is told. New ones are let through. */
    public void silence() {
        silenced.addAll(open);
    }

    /** {@link #silence} for good: neither side learns that the other one closes its connection, and new ones are refused. */
    public void isolate() {
        isolated = true;
        keptOpen.addAll(open);
        silence();
    }

    /** Stops reading from clients, whose writes block once the buffers are full. They do not learn that the server closes a connection. */
    public void blockClients() {
        keptOpen.addAll(open);
        blocksClients = true;
    }

    /** Ends {@link #blockClients} for good, and delivers what clients have sent in the meantime. */
    public void unblockClients() {
        ended.complete(true);
    }

    /** Stops reading from the server, whose writes block once the buffers are full. */
    public void blockServer() {
        blocksServer = true;
    }

    private void accept() {
        while (!listener.isClosed()) {
            try {
                Socket client = listener.accept();
                if (isolated) {
                    closeQuietly(client);
                } else {
                    Thread.ofVirtual().start(() -> serve(client));
                }
            } catch (IOException closed) {
                return;
            }
        }
    }

    private void serve(Socket client) {
        try (client;
                Socket server = new Socket()) {
            open.add(client);
            server.connect(target);
            open.add(server);
            client.setTcpNoDelay(true);
            server.setTcpNoDelay(true);
            Thread back = Thread.ofVirtual()
                    .start(() -> pump(server, client, count -> {
                        if (blocksServer) {
                            ended.join();
                        }
                    }));
            var leftUntilAction = new AtomicLong(bytesUntilAction);
            pump(client, server, count -> {
                if (blocksClients) {
                    ended.join();
                }
                runWhenDue(leftUntilCut, count, this::cut);
                runWhenDue(leftUntilAction, count, action);
            });
            back.join();
            open.remove(server);
        } catch (IOException refused) {
            closeQuietly(client);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        } finally {
            open.remove(client);
        }
    }

    private static void runWhenDue(AtomicLong bytesLeft, int count, Runnable due) {
        long before = bytesLeft.getAndAdd(-count);
        if (before > 0 && before <= count) {
            due.run();
        }
    }

    private void pump(Socket from, Socket to, IntConsumer passing) {
        byte[] buffer = new byte[1 << 16];
        try {
            InputStream in = from.getInputStream();
            OutputStream out = to.getOutputStream();
            for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
                passing.accept(count);
                if (!silenced.contains(from)) {
                    out.write(buffer, 0, count);
                }
            }
        } catch (IOException cut) {
            closeQuietly(from);
        } finally {
            closeQuietly(from);
            if (!keptOpen.contains(from)) {
                closeQuietly(to);
            }
        }
    }

    private static void closeQuietly(Socket socket) {
        try {
            socket.close();
        } catch (IOException already) {
            throw new UncheckedIOException(already);
        }
    }

    @Override
    public void close() {
        ended.complete(true);
        try {
            listener.close();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
        cut();
    }
}
