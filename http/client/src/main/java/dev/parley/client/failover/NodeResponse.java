package dev.parley.client.failover;

import java.io.IOException;
import java.io.InputStream;
import java.net.http.HttpHeaders;

/**
 * The response to one attempt.
 *
 * @param body empty if the response is streamed
 * @param stream the body of a response to {@link Failover#open}, which the caller must close; otherwise empty
 * @param sentNanos the {@link System#nanoTime} at which the attempt began
 */
public record NodeResponse(int status, HttpHeaders headers, byte[] body, InputStream stream, long sentNanos)
        implements AutoCloseable {
    @Override
    public void close() throws IOException {
        stream.close();
    }

    /** Returns the text within an ETag's quotes. A proxy that compresses responses turns {@code "7"} into {@code W/"7"}. */
    public static String unquote(String etag) {
        return etag.substring(etag.startsWith("W/") ? 2 : 0).replace("\"", "");
    }
}
