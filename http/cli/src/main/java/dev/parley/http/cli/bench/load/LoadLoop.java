package dev.parley.http.cli.bench.load;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Drives some of the connections, on the thread that calls {@link #run}. */
final class LoadLoop {
    private static final int READ_BYTES = 64 << 10;
    private static final long RECONNECT_NANOS = 50_000_000;
    private static final Pattern APPLIED = Pattern.compile("\"applied\"\\s*:\\s*(\\d+)");

    private final BenchPlan plan;
    private final Requests requests;
    private final LongSupplier nanos;
    private final ByteBuffer incoming = ByteBuffer.allocateDirect(READ_BYTES);
    private final Tally tally;
    private final ArrayDeque<Retry> retries = new ArrayDeque<>();
    private final Selector selector;
    private final long endNanos;

    private record Retry(Connection connection, long atNanos) {}

    private static final class Connection {
        private final InetSocketAddress target;
        private final AnswerParser parser = new AnswerParser();
        private SocketChannel channel;
        private Wire wire;
        private Outgoing request;
        private long sentAtNanos;
        private boolean sent;

        Connection(InetSocketAddress target, SocketChannel channel, Wire wire, Outgoing request) {
            this.target = target;
            this.channel = channel;
            this.wire = wire;
            this.request = request;
        }
    }

    LoadLoop(BenchPlan plan, Requests requests, LongSupplier nanos, long startNanos) {
        this.plan = plan;
        this.requests = requests;
        this.nanos = nanos;
        long measureFrom = startNanos + plan.warmup().toNanos();
        this.tally = new Tally(measureFrom);
        this.endNanos = measureFrom + plan.duration().toNanos();
        try {
            selector = Selector.open();
        } catch (IOException none) {
            throw new UncheckedIOException(none);
        }
    }

    /** Keeps {@code connections} busy until the end, which is a time, or the end of a fill. */
    Tally run(int connections, int firstTarget) {
        List<Connection> open = new ArrayList<>();
        try (selector) {
            for (int i = 0; i < connections && requests.hasNext(); i++) {
                var target =
                        plan.targets().get((firstTarget + i) % plan.targets().size());
                SocketChannel channel = SocketChannel.open();
                var connection = new Connection(target, channel, plan.access().over(channel, target), requests.next());
                open.add(connection);
                connect(connection);
            }
            while (tally.isMeasuring(nanos.getAsLong(), endNanos)
                    && (requests.hasNext() || !selector.keys().isEmpty() || !retries.isEmpty())) {
                selector.select(this::serve, 20);
                reconnect();
            }
            for (Connection connection : open) {
                connection.channel.close();
            }
        } catch (IOException broken) {
            throw new UncheckedIOException(broken);
        }
        return tally;
    }

    private void connect(Connection connection) throws IOException {
        if (!connection.channel.isOpen()) {
            connection.channel = SocketChannel.open();
            connection.wire = plan.access().over(connection.channel, connection.target);
        }
        connection.channel.configureBlocking(false);
        connection.channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
        var key = connection.channel.register(selector, SelectionKey.OP_CONNECT, connection);
        if (connection.channel.connect(connection.target)) {
            begin(key, connection);
        }
    }

    private void serve(SelectionKey key) {
        Connection connection = (Connection) key.attachment();
        try {
            if (key.isValid() && key.isConnectable() && connection.channel.finishConnect()) {
                begin(key, connection);
            }
            if (key.isValid() && key.isWritable()) {
                write(key, connection);
            }
            if (key.isValid() && key.isReadable()) {
                read(key, connection);
            }
        } catch (IOException | IllegalStateException | NumberFormatException broken) {
            fail(connection, "connection");
        }
    }

    private void begin(SelectionKey key, Connection connection) throws IOException {
        connection.sentAtNanos = nanos.getAsLong();
        connection.sent = false;
        write(key, connection);
    }

    private void write(SelectionKey key, Connection connection) throws IOException {
        ByteBuffer piece = connection.request.piece();
        while (piece.hasRemaining()) {
            connection.wire.write(piece);
            if (piece.hasRemaining()) {
                key.interestOps(SelectionKey.OP_READ | SelectionKey.OP_WRITE);
                return;
            }
            piece = connection.request.piece();
        }
        if (!connection.wire.flush()) {
            key.interestOps(SelectionKey.OP_READ | SelectionKey.OP_WRITE);
            return;
        }
        connection.sent = true;
        key.interestOps(SelectionKey.OP_READ);
    }

    private void read(SelectionKey key, Connection connection) throws IOException {
        incoming.clear();
        if (connection.wire.read(incoming) < 0) {
            fail(connection, "connection");
            return;
        }
        incoming.flip();
        if (incoming.hasRemaining() && connection.parser.feed(incoming)) {
            answered(key, connection);
        }
    }

    private void answered(SelectionKey key, Connection connection) throws IOException {
        AnswerParser answer = connection.parser;
        boolean again = false;
        Optional<Outgoing> following = Optional.empty();
        long now = nanos.getAsLong();
        if (answer.status() >= 200 && answer.status() < 300) {
            int done = connection.request instanceof BulkRequest ? applied(answer) : connection.request.operations();
            tally.succeeded(connection.sentAtNanos, now, done);
            following = connection.request.next(answer.tail());
        } else {
            tally.failed(Integer.toString(answer.status()), 1);
            if (plan.workload() == BenchPlan.Workload.FILL) {
                again = true;
            }
        }
        // An answer may come before a long request is out; what is left of it would be taken for the next one.
        boolean reusable = answer.isKeptAlive() && connection.sent;
        answer.reset();
        if (!again && following.isEmpty() && !requests.hasNext()) {
            connection.channel.close();
            return;
        }
        connection.request = again ? rewound(connection) : following.orElseGet(requests::next);
        if (reusable) {
            begin(key, connection);
        } else {
            connection.channel.close();
            connect(connection);
        }
    }

    /** A fill leaves no key out. */
    private static Outgoing rewound(Connection connection) {
        connection.request.piece().rewind();
        return connection.request;
    }

    private int applied(AnswerParser answer) {
        Matcher summary = APPLIED.matcher(answer.tail());
        if (!summary.find()) {
            tally.failed("bulk without a summary", 1);
            return 0;
        }
        int applied = Integer.parseInt(summary.group(1));
        if (applied < plan.linesPerBulk()) {
            tally.failed("bulk lines not applied", plan.linesPerBulk() - applied);
        }
        return applied;
    }

    private void fail(Connection connection, String what) {
        tally.failed(what, 1);
        try {
            connection.channel.close();
        } catch (IOException alreadyGone) {
            tally.failed("close", 1);
        }
        connection.parser.reset();
        retries.add(new Retry(connection, nanos.getAsLong() + RECONNECT_NANOS));
    }

    private void reconnect() throws IOException {
        boolean fill = plan.workload() == BenchPlan.Workload.FILL;
        while (!retries.isEmpty() && retries.peek().atNanos() <= nanos.getAsLong()) {
            Connection connection = retries.poll().connection();
            connection.request = fill ? rewound(connection) : requests.next();
            connect(connection);
        }
    }
}
