package dev.parley.client;

import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.ByteBuffer;
import java.util.concurrent.Flow;

/**
 * A request body that records whether the request may have left this process.
 *
 * <p>{@code HttpClient} does not say how far a request got before it timed out. It does need the length of the body to write the
 * headers, and asks for it once it has a connection. So no byte has been sent until {@link #contentLength} has returned.
 */
final class SendGate implements BodyPublisher {
    private final BodyPublisher body;
    private boolean passed;
    private boolean closed;

    SendGate(byte[] body) {
        this.body = BodyPublishers.ofByteArray(body);
    }

    /**
     * Prevents a request that has not been sent yet from being sent later.
     *
     * @return true if the request was never sent
     */
    synchronized boolean closeIfUnsent() {
        closed = !passed;
        return closed;
    }

    @Override
    public synchronized long contentLength() {
        if (closed) {
            throw new IllegalStateException("the request was abandoned before a connection was established");
        }
        passed = true;
        return body.contentLength();
    }

    @Override
    public void subscribe(Flow.Subscriber<? super ByteBuffer> subscriber) {
        body.subscribe(subscriber);
    }
}
