package dev.parley.http.server;

import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeoutException;
import org.eclipse.jetty.http.HttpCompliance;
import org.eclipse.jetty.http.HttpField;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.HttpParser;
import org.eclipse.jetty.http.HttpVersion;
import org.eclipse.jetty.io.Connection;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.server.AbstractConnector;
import org.eclipse.jetty.server.Connector;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.server.internal.HttpConnection;
import org.eclipse.jetty.util.thread.SerializedInvoker;

/** Makes the connections of clients: Jetty's, with two differences that proxies and old clients need, and without a race. */
final class Http1Connections extends HttpConnectionFactory {
    /**
     * How long a connection may be idle between requests, after the idle time of the connector is over. It must be longer than load balancers
     * keep theirs, or a request meets a connection that is being closed. Of the common ones Google's keep them longest, for 10 minutes.
     */
    static final Duration IDLE_MORE = Duration.ofMinutes(10);

    Http1Connections(HttpConfiguration config) {
        super(config);
    }

    @Override
    public Connection newConnection(Connector connector, EndPoint client) {
        var connection = new Http1Connection(getHttpConfiguration(), connector, client);
        connection.setTransferEncodingChunkMaxLength(getTransferEncodingChunkMaxLength());
        return configure(connection, connector, client);
    }

    private static final class Http1Connection extends HttpConnection {
        /**
         * Jetty answers a malformed request on another thread, which then looks for the next request although the first thread may not have
         * released the input buffer yet. The second thread would read into a buffer that the pool has given to another connection, or
         * release it again. Reads therefore run one after the other.
         */
        private final SerializedInvoker reads = new SerializedInvoker("reads");

        private volatile boolean isIdle;

        Http1Connection(HttpConfiguration config, Connector connector, EndPoint client) {
            super(config, connector, client);
        }

        @Override
        protected HttpParser newHttpParser(HttpCompliance compliance) {
            var handler =
                    (HttpParser.RequestHandler) super.newHttpParser(compliance).getHandler();
            return new RequestParser(handler, getHttpConfiguration());
        }

        /** When an answer is sent, the thread that sent it looks for the next request, which never waits. */
        @Override
        public Executor getExecutor() {
            return Runnable::run;
        }

        /** Called when an answer was sent. */
        @Override
        public void run() {
            reads.run(() -> {
                if (isRequestBufferEmpty()) {
                    ClientEndPoint.of(getEndPoint()).ifPresent(ClientEndPoint::expectNoInput);
                }
                super.onFillable();
            });
        }

        @Override
        public void onFillable() {
            reads.run(super::onFillable);
        }

        /** Called when the idle time of the connection is over. @return whether it is to be closed */
        @Override
        public boolean onIdleExpired(TimeoutException timeout) {
            boolean isBetweenRequests =
                    getHttpChannel().getRequest() == null && getParser().isStart();
            boolean mayStay = getConnector() instanceof AbstractConnector connector
                    && connector.isAccepting()
                    && !connector.isShutdown(); // a node that stops waits until all connections have ended
            if (isIdle || !isBetweenRequests || !mayStay) {
                return super.onIdleExpired(timeout);
            }
            isIdle = true;
            getEndPoint().setIdleTimeout(IDLE_MORE.toMillis());
            return false;
        }

        @Override
        protected HttpStreamOverHTTP1 newHttpStream(String method, String target, HttpVersion version) {
            if (isIdle) {
                isIdle = false;
                getEndPoint().setIdleTimeout(getConnector().getIdleTimeout());
            }
            return new HttpStreamOverHTTP1(method, target, version) {
                /**
                 * An expectation in a request of HTTP/1.0 is ignored, RFC 9110 section 10.1.1: such a client would take the interim answer
                 * for the answer itself.
                 */
                @Override
                public void parsedHeader(HttpField field) {
                    ((RequestParser) getParser()).note(field);
                    if (version != HttpVersion.HTTP_1_0 || field.getHeader() != HttpHeader.EXPECT) {
                        super.parsedHeader(field);
                    }
                }
            };
        }
    }
}
