package dev.parley.http.server;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketOption;
import java.net.StandardSocketOptions;
import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import jdk.net.ExtendedSocketOptions;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.io.ManagedSelector;
import org.eclipse.jetty.io.SocketChannelEndPoint;
import org.eclipse.jetty.server.ConnectionFactory;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;

/**
 * Has the operating system probe silent clients (TCP keep-alive). A client whose machine is gone never closes its connection, and what
 * is sent to it would be kept for a quarter of an hour. The probes are over before the next bookmark of a watch is due, because the
 * system sends none while data is on its way.
 */
final class KeepAliveConnector extends ServerConnector {
    private static final int IDLE_SECONDS = 8;
    private static final int PROBE_EVERY_SECONDS = 2;
    private static final int PROBES_MAX = 3;
    private static final long SILENCE_WHEN_FULL_MILLIS = 2_000;
    private static final long CHECK_HEADERS_EVERY_MILLIS = 10_000;
    private static final Duration PAUSE_WHEN_FULL = Duration.ofMillis(10);

    private final Strangers strangers;
    private final HeaderTimeout headerTimeout;
    private DescriptorBudget descriptors = DescriptorBudget.unlimited();

    KeepAliveConnector(Server server, Strangers strangers, ConnectionFactory... factories) {
        this(server, strangers, CHECK_HEADERS_EVERY_MILLIS, factories);
    }

    /** @param checkHeadersEveryMillis see {@link HeaderTimeout} */
    KeepAliveConnector(
            Server server, Strangers strangers, long checkHeadersEveryMillis, ConnectionFactory... factories) {
        super(server, 1, selectors(), factories);
        this.strangers = strangers;
        headerTimeout = new HeaderTimeout(this, checkHeadersEveryMillis);
    }

    /** The threads that read from clients also take apart requests for keys, so one would be too slow for many processors. */
    private static int selectors() {
        return Math.max(1, Runtime.getRuntime().availableProcessors() / 2);
    }

    /** Must be called before the start. */
    void limitBy(DescriptorBudget budget) {
        descriptors = budget;
    }

    /** Without a descriptor to spare, new clients wait in the kernel's queue. Jetty calls this method in a loop. */
    @Override
    public void accept(int acceptor) throws IOException {
        if (descriptors.hasRoomForSocket()) {
            super.accept(acceptor);
        } else {
            LockSupport.parkNanos(PAUSE_WHEN_FULL.toNanos());
        }
    }

    @Override
    protected void doStart() throws Exception {
        super.doStart();
        headerTimeout.start();
        lookForStrangers();
    }

    private void lookForStrangers() {
        if (isRunning()) {
            strangers.look();
            descriptors.measure();
            if (!isAccepting() || !descriptors.hasRoomForSocket()) {
                dismissSilentSockets();
            }
            getScheduler().schedule(this::lookForStrangers, 1, TimeUnit.SECONDS);
        }
    }

    /** Sockets that were never admitted must not keep a full node from accepting requests. */
    private void dismissSilentSockets() {
        for (EndPoint socket : getConnectedEndPoints()) {
            if (socket instanceof ClientEndPoint client
                    && !client.isAdmitted()
                    && !client.isBusy()
                    && client.getIdleFor() > SILENCE_WHEN_FULL_MILLIS) {
                client.dismiss();
            }
        }
    }

    @Override
    protected SocketChannelEndPoint newEndPoint(SocketChannel channel, ManagedSelector selector, SelectionKey key) {
        var client = new ClientEndPoint(channel, selector, key, getScheduler(), strangers);
        client.setIdleTimeout(getIdleTimeout());
        return client;
    }

    @Override
    protected void configure(Socket socket) {
        super.configure(socket);
        set(socket, StandardSocketOptions.SO_KEEPALIVE, true);
        set(socket, ExtendedSocketOptions.TCP_KEEPIDLE, IDLE_SECONDS);
        set(socket, ExtendedSocketOptions.TCP_KEEPINTERVAL, PROBE_EVERY_SECONDS);
        set(socket, ExtendedSocketOptions.TCP_KEEPCOUNT, PROBES_MAX);
    }

    private static <T> void set(Socket socket, SocketOption<T> option, T value) {
        try {
            if (socket.supportedOptions().contains(option)) {
                socket.setOption(option, value);
            }
        } catch (SocketException closed) {
            // the client was faster
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
