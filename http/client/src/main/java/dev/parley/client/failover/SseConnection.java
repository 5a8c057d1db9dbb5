package dev.parley.client.failover;

import java.io.BufferedReader;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.http.HttpHeaders;
import java.nio.charset.StandardCharsets;

/** One connection that delivers server-sent events. One thread reads from it, and any thread may close it. */
public final class SseConnection implements AutoCloseable {
    /** The name and the id are empty if the event has none. */
    public record Event(String name, String id, String data) {}

    private final HttpHeaders headers;
    private final InputStream body;
    private final BufferedReader lines;

    /** @param target path and query, encoded */
    public SseConnection(Failover failover, String target, RequestTimeouts timeouts) {
        // A client that accepts nothing but events would receive a 503 as an event rather than as an error.
        ClientRequest request = ClientRequest.get(target).with("Accept", "text/event-stream, application/json;q=0.5");
        NodeResponse response = failover.open(request, timeouts);
        headers = response.headers();
        body = response.stream();
        lines = new BufferedReader(new InputStreamReader(body, StandardCharsets.UTF_8));
    }

    HttpHeaders headers() {
        return headers;
    }

    /**
     * Waits for the next complete event.
     *
     * @throws IOException if the stream has ended, with the cause as its message
     */
    public Event next() throws IOException {
        String name = "";
        String id = "";
        StringBuilder data = new StringBuilder();
        for (String line = lines.readLine(); line != null; line = lines.readLine()) {
            if (line.startsWith("data: ")) {
                data.append(line, "data: ".length(), line.length());
            } else if (line.startsWith("event: ")) {
                name = line.substring("event: ".length());
            } else if (line.startsWith("id: ")) {
                id = line.substring("id: ".length());
            } else if (line.isEmpty() && !data.isEmpty()) {
                if (name.equals("closing")) {
                    throw new EOFException("the node is stopping");
                }
                return new Event(name, id, data.toString());
            }
        }
        throw new EOFException("the node closed the connection");
    }

    @Override
    public void close() {
        try {
            body.close();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
