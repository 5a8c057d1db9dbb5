package dev.parley.http.cli.shared.client;

import dev.parley.client.failover.ClientRequest;
import dev.parley.client.failover.NodeTransport;
import dev.parley.coordination.failure.FailureCause;
import dev.parley.http.cli.shared.output.WaitNotice;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.net.http.HttpHeaders;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import javax.net.ssl.SSLException;

/** One request on an {@link HttpURLConnection}, and the words in which the command line reports its failure. */
public final class UrlExchange implements NodeTransport.Exchange {
    static final String START_HINT =
            "; if Parley runs at another address, set PARLEY_ENDPOINT or use --endpoint, and otherwise start it with parley dev";

    private final NodeUrl node;
    private final ClientRequest request;
    private final HttpURLConnection connection;
    private final Function<String, WaitNotice> notices;
    private volatile WaitNotice notice = WaitNotice.none();
    private volatile int status;
    private boolean sent;
    private boolean cancelled;

    UrlExchange(
            NodeUrl node, ClientRequest request, HttpURLConnection connection, Function<String, WaitNotice> notices) {
        this.node = node;
        this.request = request;
        this.connection = connection;
        this.notices = notices;
    }

    @Override
    public NodeTransport.Head send() throws IOException {
        try {
            notice = notices.apply((node.isTls() ? "a TLS connection to " : "a connection to ") + node);
            connection.connect();
            notice.close();
            if (!beginSending()) {
                connection.disconnect();
                throw new IOException("the request was cancelled before a connection was established");
            }
            notice = notices.apply(node + " to respond to " + request.method() + " "
                    + request.target().split("\\?", 2)[0]);
            if (connection.getDoOutput()) {
                connection.getOutputStream().write(request.body());
            }
            status = connection.getResponseCode();
        } finally {
            notice.close();
        }
        if (status < 0) {
            throw new IOException("the response is not HTTP");
        }
        InputStream body = status >= 400 ? connection.getErrorStream() : connection.getInputStream();
        return new NodeTransport.Head(
                status, headers(), disconnectingAtEnd(body == null ? InputStream.nullInputStream() : body));
    }

    /**
     * If a server closes the connection without saying so, the JDK pools that connection, and the next request fails on it. {@link #close}
     * runs in the background, which is too late to prevent that. The last announced byte counts as the end, because a parser may not read on.
     */
    private InputStream disconnectingAtEnd(InputStream body) {
        return new FilterInputStream(body) {
            private final long announced = connection.getContentLengthLong();
            private long received;
            private boolean ended;

            @Override
            public int read(byte[] buffer, int offset, int length) throws IOException {
                if (ended) {
                    return -1;
                }
                int count = super.read(buffer, offset, length);
                received += count;
                if (count < 0 || received == announced) {
                    ended = true;
                    connection.disconnect();
                }
                return count;
            }
        };
    }

    private HttpHeaders headers() {
        Map<String, List<String>> fields = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        connection.getHeaderFields().forEach((name, values) -> {
            // The status line has no name.
            if (name != null) {
                fields.put(name, values);
            }
        });
        return HttpHeaders.of(fields, (name, value) -> true);
    }

    private synchronized boolean beginSending() {
        sent = !cancelled;
        return sent;
    }

    @Override
    public synchronized boolean cancelIfUnsent() {
        cancelled = true;
        return !sent;
    }

    @Override
    public void close() {
        notice.close();
        connection.disconnect();
    }

    @Override
    public String describe(IOException failure) {
        if (cancelIfUnsent()) {
            return describeUnreachable(node, failure);
        }
        if (status < 0) {
            return "the server at " + node + " does not speak HTTP" + tlsHint(node);
        }
        return failure instanceof SocketTimeoutException
                ? node + " did not respond in time"
                : "the connection to " + node + " was closed before the response was complete"
                        + (status == 0 ? tlsHint(node) : "");
    }

    /** A node that requires TLS closes a plain connection without a response. */
    private static String tlsHint(NodeUrl node) {
        return node.isTls()
                ? ""
                : " (if the node requires TLS, use https://" + node.uri().getRawAuthority() + ")";
    }

    public static String describeUnreachable(NodeUrl node, IOException unreachable) {
        return switch (unreachable) {
            case UnknownHostException unknown ->
                "cannot resolve the host name in " + node + "; check --endpoint or PARLEY_ENDPOINT";
            case SSLException expired
            when FailureCause.of(expired) == FailureCause.CERTIFICATE_EXPIRED ->
                "cannot establish a TLS connection to " + node + " (" + FailureCause.CERTIFICATE_EXPIRED.description()
                        + "); " + FailureCause.CERTIFICATE_EXPIRED.remedy();
            case SSLException noTls ->
                "cannot establish a TLS connection to " + node + " (" + noTls.getMessage()
                        + "); set PARLEY_CA_FILE to the cluster's CA certificate, or use http:// if the node does"
                        + " not use TLS";
            case SocketTimeoutException timeout
            when node.isTls() && !isThrownIn(timeout, "doConnect") ->
                "cannot establish a TLS connection to " + node
                        + " (the handshake timed out); the node may be overloaded, paused or unreachable";
            case SocketException broken
            when node.isTls() && isThrownIn(broken, "startHandshake") ->
                "cannot establish a TLS connection to " + node
                        + " (the connection was closed during the handshake); check the node's log";
            default -> "no node answers at " + node + START_HINT;
        };
    }

    /** {@link HttpsURLConnection} connects and shakes hands in one call, so only the stack tells which of the two failed. */
    private static boolean isThrownIn(IOException failure, String method) {
        return Arrays.stream(failure.getStackTrace())
                .anyMatch(frame -> frame.getMethodName().equals(method));
    }
}
