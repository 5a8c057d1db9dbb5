package dev.parley.http.cli.bench.load;

import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

/**
 * A fleet on Parley's API. Each client sends the long poll of {@code parley run} under a name of its own, receives all layers of the
 * application whenever one entry changes, and polls again at once. Its verdict is always {@code trying}, because a real client becomes
 * {@code healthy} only after its program has restarted.
 */
final class PollingFleet implements Fleet {
    private static final int READ_BYTES = 64 << 10;
    private static final int POLL_HEADERS_BYTES = 512;
    private static final long POLL_MILLIS = 20;

    private final BenchPlan plan;
    private final FleetProgress progress;
    private final FleetConfig config;
    private final Selector selector = Selector.open();
    private final ByteBuffer incoming = ByteBuffer.allocateDirect(READ_BYTES);
    private int clients;

    /** The responses of the first client, which is the one that rejects a roll-out. */
    private final AnswerParser firstClient = new AnswerParser();

    /** With the session of an earlier run, the node would take this fleet for the same processes. */
    private final String session = UUID.randomUUID().toString();

    /** @param unsent the request, while it waits for the end of the TLS handshake */
    private record Client(int number, Wire wire, String requestHead, AnswerParser parser, ByteBuffer unsent) {}

    PollingFleet(BenchPlan plan, FleetProgress progress) throws IOException {
        this.plan = plan;
        this.progress = progress;
        config = new FleetConfig(plan.targets().getFirst(), plan.access());
    }

    private static String name(int client) {
        return "bench-" + client;
    }

    @Override
    public void prepare(String version) throws IOException {
        config.create(version);
    }

    @Override
    public void addClient() throws IOException {
        int number = clients++;
        InetSocketAddress target = plan.targets().get(number % plan.targets().size());
        String head = "GET " + FleetConfig.pollPath(name(number)) + " HTTP/1.1\r\nHost: " + target.getHostString() + ":"
                + target.getPort() + "\r\nParley-Session: " + session + "\r\nParley-Verdict: trying\r\n"
                + plan.access().header();
        SocketChannel channel = SocketChannel.open(target);
        var client = new Client(
                number,
                plan.access().over(channel, target),
                head,
                number == 0 ? firstClient : new AnswerParser(),
                ByteBuffer.allocate(head.length() + POLL_HEADERS_BYTES));
        channel.configureBlocking(false).register(selector, SelectionKey.OP_READ, client);
        // Closing with a reset frees the port at once. Two fleets in a row would otherwise use up the ephemeral ports.
        channel.setOption(StandardSocketOptions.SO_LINGER, 0);
        send(client, "");
    }

    /** A request is far smaller than a socket's buffer, which the previous response has proved to be empty. */
    private static void send(Client client, String headers) throws IOException {
        byte[] request = (client.requestHead() + headers + "\r\n").getBytes(StandardCharsets.UTF_8);
        client.unsent().clear().put(request).flip();
        flush(client);
    }

    private static void flush(Client client) throws IOException {
        client.wire().write(client.unsent());
        if (!client.wire().flush()) {
            throw new IOException("a request did not fit into the socket's buffer");
        }
    }

    @Override
    public void change(String version) {
        config.change(version);
    }

    void startRollout(String version) {
        config.startRollout(version);
    }

    /** Completes when the node has accepted the rejection, which stops the roll-out in the same log entry. */
    CompletableFuture<?> reject() {
        return config.reject(name(0), session, firstClient.etag());
    }

    @Override
    public void poll() throws IOException {
        config.requireNoFailure();
        selector.select(POLL_MILLIS);
        for (SelectionKey key : selector.selectedKeys()) {
            read((Client) key.attachment());
        }
        selector.selectedKeys().clear();
    }

    private void read(Client client) throws IOException {
        if (client.wire().read(incoming.clear()) < 0) {
            throw new EOFException("the node closed the connection of a client");
        }
        if (client.unsent().hasRemaining()) {
            flush(client);
        }
        AnswerParser response = client.parser();
        if (!response.feed(incoming.flip())) {
            return;
        }
        if (response.status() == 200) {
            progress.received(client.number(), response.tail());
        } else if (response.status() != 304) {
            throw new IOException("a client got the status " + response.status() + ": " + response.tail());
        }
        send(client, "If-None-Match: " + response.etag() + "\r\nPrefer: wait=30\r\n");
        response.reset();
    }

    /** Deleting the configuration also ends the polls that the node still holds for the closed connections. */
    @Override
    public void close() throws IOException {
        try (config) {
            try (selector) {
                for (SelectionKey key : selector.keys()) {
                    key.channel().close();
                }
            }
            config.delete();
        }
    }
}
