package dev.parley.http.cli.bench.load;

import dev.parley.http.cli.bench.load.BenchPlan.Workload;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;

/** Streams of everything that some clients put as fast as they can: how many events arrive, and how long the puts take. */
final class EventLoad {
    private static final int READ_BYTES = 256 << 10;

    /** Stands once in each event, of both protocols, and never in a value. */
    private static final byte[] MARK = "\"mod_revision\"".getBytes(StandardCharsets.US_ASCII);

    private final ByteBuffer incoming = ByteBuffer.allocate(READ_BYTES);
    private long events;

    private EventLoad() {}

    /** How much of {@link #MARK} the last bytes of a stream were. */
    private static final class Progress {
        private int matched;
    }

    static BenchReport run(BenchPlan plan, long seed, LongSupplier nanos) {
        var load = new EventLoad();
        BenchPlan puts = plan.with(Workload.PUT, Workload.WRITERS, plan.warmup().plus(plan.duration()));
        try (Selector selector = Selector.open()) {
            load.open(plan, seed, selector);
            CompletableFuture<BenchReport> written =
                    CompletableFuture.supplyAsync(() -> Bench.run(puts, seed, nanos), Thread.ofPlatform()::start);
            long measureFrom = nanos.getAsLong() + plan.warmup().toNanos();
            while (!written.isDone()) {
                load.read(selector);
                if (nanos.getAsLong() - measureFrom < 0) {
                    load.events = 0;
                }
            }
            load.read(selector); // what came in time
            for (SelectionKey key : selector.keys()) {
                key.channel().close();
            }
            BenchReport report = written.join();
            double seconds = plan.duration().toNanos() / 1e9;
            return new BenchReport(plan, load.events, seconds, report.latencyMicros(), report.failures());
        } catch (IOException broken) {
            throw new UncheckedIOException(broken);
        }
    }

    private void open(BenchPlan plan, long seed, Selector selector) throws IOException {
        Requests requests = new Requests(plan, new SplittableRandom(seed), new AtomicInteger(), 0);
        List<InetSocketAddress> targets = plan.targets();
        for (int i = 0; i < plan.connections(); i++) {
            SocketChannel channel = SocketChannel.open(targets.get(i % targets.size()));
            channel.write(requests.watch().piece());
            channel.configureBlocking(false);
            channel.register(selector, SelectionKey.OP_READ, new Progress());
        }
    }

    private void read(Selector selector) throws IOException {
        selector.select(20);
        for (SelectionKey key : selector.selectedKeys()) {
            if (((SocketChannel) key.channel()).read(incoming.clear()) < 0) {
                throw new IOException("an event stream ended unexpectedly");
            }
            count(incoming.flip(), (Progress) key.attachment());
        }
        selector.selectedKeys().clear();
    }

    private void count(ByteBuffer bytes, Progress progress) {
        int matched = progress.matched;
        while (bytes.hasRemaining()) {
            byte unit = bytes.get();
            if (unit == MARK[matched]) {
                matched++;
            } else {
                matched = unit == MARK[0] ? 1 : 0;
            }
            if (matched == MARK.length) {
                events++;
                matched = 0;
            }
        }
        progress.matched = matched;
    }
}
