package dev.parley.client.failover;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpHeaders;
import java.time.Duration;
import java.util.concurrent.ExecutorService;
import tools.jackson.databind.JsonNode;

/** Carries single requests to single nodes. A transport never retries, and may block: {@link Failover} limits all waiting. */
public interface NodeTransport {
    /**
     * Prepares an exchange without using the network.
     *
     * @param timeout after which nobody waits for a blocked operation of the exchange any more
     */
    Exchange prepare(URI node, ClientRequest request, Duration timeout);

    /** Returns a missing node if the text is not JSON. */
    JsonNode parse(byte[] text);

    String newIdempotencyKey();

    /** Runs the blocking operations of the exchanges. A transport that can be closed has threads of its own. */
    default ExecutorService threads() {
        return RequestThreads.SHARED;
    }

    /** Releases the transport's connections and threads. */
    default void close() {}

    /** One request and its response. The methods are called from different threads. */
    interface Exchange {
        /** Connects, sends the request, and waits for the response's headers. */
        Head send() throws IOException, InterruptedException;

        /** Returns true if the request has not been sent, in which case it never will be. Does not block. */
        boolean cancelIfUnsent();

        /** Describes a failure of this exchange to the user, and names the node. */
        String describe(IOException failure);

        /** Releases the connection. May block if the node is silent. */
        void close() throws IOException;
    }

    /** A response whose body has not been read yet. */
    record Head(int status, HttpHeaders headers, InputStream body) {}
}
