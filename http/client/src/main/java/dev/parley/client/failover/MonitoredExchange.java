package dev.parley.client.failover;

import dev.parley.client.failover.SilenceDetector.Verdict;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * One attempt at one node. Socket timeouts do not cover name resolution, writing or closing, so all I/O runs on other threads, and the
 * caller waits only for as long as its time limit and the {@link SilenceDetector} allow.
 */
final class MonitoredExchange {
    /** A node sends something on every stream of events at least every 15 seconds. */
    private static final Duration STREAM_SILENCE = Duration.ofSeconds(25);

    private static final int BUFFER_BYTES = 32 << 10;

    private final Failover failover;
    private final int node;
    private final ClientRequest request;
    private final Duration limit;
    private final Duration readLimit;
    private final boolean streamed;
    private final NodeTransport.Exchange exchange;
    private Verdict verdict = Verdict.WAIT;
    private volatile @Nullable Future<?> pending;
    private volatile boolean closed;

    MonitoredExchange(Failover failover, int node, ClientRequest request, Duration limit, boolean streamed) {
        this.failover = failover;
        this.node = node;
        this.request = request;
        this.limit = limit;
        this.readLimit = streamed && limit.compareTo(STREAM_SILENCE) < 0 ? STREAM_SILENCE : limit;
        this.streamed = streamed;
        this.exchange = failover.transport().prepare(failover.nodes().get(node), request, readLimit);
    }

    /** @param hold how long the node may hold the request on purpose */
    Attempt run(Duration hold) {
        long sent = System.nanoTime();
        Duration quiet = hold.plus(hasAlternative() ? SilenceDetector.SUSPECT_AFTER : SilenceDetector.PROBE_INTERVAL);
        boolean staysOpen = false;
        try {
            NodeResponse response = await(() -> receive(sent), quiet, limit);
            staysOpen = response.stream() instanceof Body;
            return new Attempt.Answered(response);
        } catch (IOException failure) {
            boolean wasSent = !exchange.cancelIfUnsent();
            return new Attempt.Unanswered(describe(failure), wasSent, verdict);
        } finally {
            if (!staysOpen) {
                release();
            }
        }
    }

    private boolean hasAlternative() {
        return request.isRepeatable() && failover.nodes().size() > 1;
    }

    private NodeResponse receive(long sent) throws IOException, InterruptedException {
        NodeTransport.Head head = exchange.send();
        return streamed && head.status() < 400
                ? new NodeResponse(head.status(), head.headers(), new byte[0], new Body(head.body()), sent)
                : new NodeResponse(
                        head.status(), head.headers(), head.body().readAllBytes(), InputStream.nullInputStream(), sent);
    }

    private String describe(IOException failure) {
        if (verdict != Verdict.GIVE_UP || !hasAlternative()) {
            return exchange.describe(failure);
        }
        List<URI> others = new ArrayList<>(failover.nodes());
        others.remove(node);
        return exchange.describe(failure) + "; "
                + others.stream().map(URI::toString).collect(Collectors.joining(", ")) + " did not respond either";
    }

    private <T> T await(Callable<T> operation, Duration quiet, Duration timeout) throws IOException {
        long deadline = System.nanoTime() + timeout.toNanos();
        Future<T> result = failover.transport().threads().submit(operation);
        pending = result;
        try (var detector = new SilenceDetector(failover, node, request.isRepeatable(), quiet)) {
            while (verdict == Verdict.WAIT && !closed) {
                try {
                    return result.get(
                            Math.min(deadline - System.nanoTime(), detector.nanosUntilCheck()), TimeUnit.NANOSECONDS);
                } catch (TimeoutException overdue) {
                    if (System.nanoTime() - deadline >= 0) {
                        break;
                    }
                    verdict = detector.check();
                }
            }
            throw new SocketTimeoutException("the node did not respond in time");
        } catch (ExecutionException failure) {
            throw failure.getCause() instanceof IOException cause ? cause : new IOException(failure.getCause());
        } catch (CancellationException cancelled) {
            throw new IOException("the stream was closed", cancelled);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the thread was interrupted");
        } finally {
            result.cancel(true);
        }
    }

    private void release() {
        closed = true;
        Future<?> operation = pending;
        if (operation != null) {
            operation.cancel(true);
        }
        failover.transport().threads().execute(() -> {
            try {
                exchange.close();
            } catch (IOException ignored) {
                // The result of the exchange is settled already.
            }
        });
    }

    /** A streamed body. It has a buffer of its own, because an abandoned read may still complete later. Any thread may close it. */
    private final class Body extends InputStream {
        private final InputStream source;
        private final ByteBuffer buffer = ByteBuffer.allocate(BUFFER_BYTES).limit(0);

        Body(InputStream source) {
            this.source = source;
        }

        @Override
        public int read() throws IOException {
            return fill() ? buffer.get() & 0xff : -1;
        }

        @Override
        public int read(byte[] target, int offset, int length) throws IOException {
            if (length > 0 && !fill()) {
                return -1;
            }
            int count = Math.min(length, buffer.remaining());
            buffer.get(target, offset, count);
            return count;
        }

        private boolean fill() throws IOException {
            if (!buffer.hasRemaining()) {
                try {
                    int count = await(
                            () -> source.read(buffer.array()),
                            hasAlternative() ? SilenceDetector.PROBE_INTERVAL : readLimit,
                            readLimit);
                    buffer.position(0).limit(Math.max(count, 0));
                } catch (IOException failure) {
                    if (!closed) {
                        failover.leave(node);
                    }
                    throw new IOException(describe(failure), failure);
                }
            }
            return buffer.hasRemaining();
        }

        @Override
        public void close() {
            release();
        }
    }
}
