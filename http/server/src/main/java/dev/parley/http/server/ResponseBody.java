package dev.parley.http.server;

import dev.parley.http.message.HeapShare;
import dev.parley.store.turns.Turns;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Blocker;

/**
 * The body of an answer whose length is not known before. Each piece is sent at once, and the writer waits until the client's
 * connection has taken it. A large piece takes its part of the heap for that time; a client that takes nothing while the heap is
 * needed for others is cut off. One thread at a time.
 */
final class ResponseBody extends OutputStream {
    /** Pieces up to this size are sent even when the share is used up, so that watches keep flowing. */
    private static final int NEVER_REFUSED_BYTES = 64 << 10;

    private final Response response;
    private final HeapShare.Part heap;

    ResponseBody(Response response, HeapShare.Part heap) {
        this.response = response;
        this.heap = heap;
    }

    @Override
    public void write(int unit) throws IOException {
        write(new byte[] {(byte) unit});
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        if (heap != HeapShare.UNBOUNDED) { // other nodes never wait for clients
            Turns.step(length);
        }
        // The whole array stays in memory during the write, and its writer usually has another buffer of that size.
        long counted =
                length > HeapShare.UNCOUNTED_BYTES ? (long) bytes.length + Math.min(length, NEVER_REFUSED_BYTES) : 0;
        if (length <= NEVER_REFUSED_BYTES) {
            heap.takeUnchecked(counted);
        } else if (!heap.take(counted)) {
            throw new IOException("too many large responses are in progress");
        }
        try (Blocker.Callback written = Blocker.callback()) {
            response.write(false, ByteBuffer.wrap(bytes, offset, length), written);
            written.block();
        } catch (NullPointerException aborted) {
            // Jetty has given up the request meanwhile, and forgotten its stream.
            throw new IOException("the response was aborted", aborted);
        } finally {
            heap.release(counted);
        }
    }
}
