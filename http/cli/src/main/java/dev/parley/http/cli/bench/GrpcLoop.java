package dev.parley.http.cli.bench;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;

/** Makes calls of gRPC, each a stream, several at a time on each connection, as its clients do. */
final class GrpcLoop {
    static final int STREAMS_PER_CONNECTION = 16;

    private final BenchPlan plan;
    private final Requests requests;
    private final LongSupplier nanos;
    private final Tally tally;
    private final long endNanos;

    GrpcLoop(BenchPlan plan, Requests requests, LongSupplier nanos, long startNanos) {
        this.plan = plan;
        this.requests = requests;
        this.nanos = nanos;
        long measureFrom = startNanos + plan.warmup().toNanos();
        this.tally = new Tally(measureFrom);
        this.endNanos = measureFrom + plan.duration().toNanos();
    }

    /** @param streams calls under way at any time */
    Tally run(int streams, int firstTarget) {
        List<SocketChannel> open = new ArrayList<>();
        try (Selector selector = Selector.open()) {
            for (int first = 0; first < streams; first += STREAMS_PER_CONNECTION) {
                InetSocketAddress target = plan.targets()
                        .get((firstTarget + open.size()) % plan.targets().size());
                SocketChannel channel = SocketChannel.open(target);
                open.add(channel);
                channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
                channel.configureBlocking(false);
                var calls = new GrpcCalls(
                        target, plan.workload(), Math.min(STREAMS_PER_CONNECTION, streams - first), requests, tally);
                SelectionKey key = channel.register(selector, SelectionKey.OP_READ, calls);
                write(key, channel, calls);
            }
            while (nanos.getAsLong() < endNanos && !selector.keys().isEmpty()) {
                selector.select(this::serve, 20);
            }
            for (SocketChannel channel : open) {
                channel.close();
            }
        } catch (IOException broken) {
            throw new UncheckedIOException(broken);
        }
        return tally;
    }

    /** A connection that breaks is not opened again, because the other calls of the run would take its share of the load. */
    private void serve(SelectionKey key) {
        SocketChannel channel = (SocketChannel) key.channel();
        GrpcCalls calls = (GrpcCalls) key.attachment();
        try {
            if (key.isReadable()) {
                if (channel.read(calls.incoming()) < 0) {
                    throw new IOException("closed");
                }
                calls.read(nanos.getAsLong());
            }
            write(key, channel, calls);
        } catch (IOException broken) {
            tally.failed("connection", 1);
            key.cancel();
        }
    }

    private void write(SelectionKey key, SocketChannel channel, GrpcCalls calls) throws IOException {
        ByteBuffer out = calls.outgoing(nanos.getAsLong());
        channel.write(out);
        key.interestOps(out.hasRemaining() ? SelectionKey.OP_READ | SelectionKey.OP_WRITE : SelectionKey.OP_READ);
    }
}
