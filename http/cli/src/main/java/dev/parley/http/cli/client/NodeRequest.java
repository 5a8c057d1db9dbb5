package dev.parley.http.cli.client;

import dev.parley.http.cli.console.CommandFailure;
import dev.parley.http.cli.console.ExitCode;
import dev.parley.http.cli.console.Terminal;
import dev.parley.http.cli.output.WaitNotice;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;

/**
 * One request. The nodes are asked in turn until one serves, each on a connection of its own.
 *
 * <p>{@link HttpURLConnection} writes headers in UTF-8, which an author's name needs. The newer client of Java writes a question mark for
 * every letter that is not ASCII.
 *
 * @param nodes at least one
 * @param path encoded already
 * @param answersWithin how long each node may take
 * @param tls empty: the default of this process
 */
@SuppressWarnings("try") // a notice only has to be closed
public record NodeRequest(
        List<NodeUrl> nodes,
        String method,
        String path,
        byte[] body,
        Map<String, String> headers,
        Duration answersWithin,
        Optional<SSLContext> tls) {
    private static final Duration CONNECTS_WITHIN = Duration.ofSeconds(5);

    /** As a rule. */
    public static final Duration ANSWERS_WITHIN = Duration.ofSeconds(70);

    /** Calls of the etcd API that change nothing. All of them are sent by POST. */
    private static final Set<String> ETCD_READS =
            Set.of("/v3/kv/range", "/v3/watch", "/v3/lease/leases", "/v3/lease/timetolive", "/v3/maintenance/snapshot");

    public NodeRequest(List<NodeUrl> nodes, String method, String path, byte[] body, Map<String, String> headers) {
        this(nodes, method, path, body, headers, ANSWERS_WITHIN);
    }

    public NodeRequest(
            List<NodeUrl> nodes,
            String method,
            String path,
            byte[] body,
            Map<String, String> headers,
            Duration answersWithin) {
        this(nodes, method, path, body, headers, answersWithin, Optional.empty());
    }

    /** What becomes of an answer that is no error. */
    @FunctionalInterface
    public interface Reader<T> {
        T read(HttpURLConnection answer) throws IOException;
    }

    /** An answer that says that the request was refused. */
    public record Refusal(int status, byte[] body) {}

    /** What to do with a refusal. */
    @FunctionalInterface
    public interface Refused {
        CommandFailure because(Refusal refusal);
    }

    /**
     * A request that writes goes to the next node only while none was reached: what was sent may have taken effect.
     *
     * @throws CommandFailure when nobody answers, or the answer is an error
     */
    public <T> T send(Reader<T> reader, Refused refused) {
        return send(subject -> WaitNotice.none(), reader, refused);
    }

    /** Like {@link #send(Reader, Refused)}, and tells the user which node is slow to connect or to respond. */
    public <T> T send(Terminal terminal, Reader<T> reader, Refused refused) {
        return send(subject -> WaitNotice.start(terminal, subject), reader, refused);
    }

    private <T> T send(Function<String, WaitNotice> notices, Reader<T> reader, Refused refused) {
        for (int i = 0; ; i++) {
            NodeUrl node = nodes.get(i);
            boolean last = i == nodes.size() - 1;
            Optional<HttpURLConnection> connection = Optional.empty();
            try {
                try (var notice = notices.apply((node.isTls() ? "a TLS connection to " : "a connection to ") + node)) {
                    connection = Optional.of(connect(node));
                }
                return exchange(node, connection.get(), notices, reader, refused);
            } catch (CommandFailure failure) {
                boolean mayAskAnother =
                        failure.exitCode() == ExitCode.UNAVAILABLE && (isRead() || connection.isEmpty());
                if (last || !mayAskAnother) {
                    throw i == 0 ? failure : failure.withMessage(failure.getMessage() + "; before it, " + shown(i));
                }
            }
        }
    }

    /** The nodes that were asked in vain. */
    private String shown(int count) {
        return nodes.subList(0, count).stream().map(NodeUrl::toString).collect(Collectors.joining(", "))
                + " did not serve either";
    }

    private <T> T exchange(
            NodeUrl node,
            HttpURLConnection connection,
            Function<String, WaitNotice> notices,
            Reader<T> reader,
            Refused refused) {
        int status = -1;
        try {
            String response = node + " to respond to " + method + " " + path.split("\\?", 2)[0];
            try (var notice = isLongPoll() ? WaitNotice.none() : notices.apply(response)) {
                if (hasBody()) {
                    connection.getOutputStream().write(body);
                }
                status = connection.getResponseCode();
            }
            if (status < 0) {
                throw new CommandFailure(
                        ExitCode.UNAVAILABLE, "what answers at " + node + " does not speak HTTP" + tlsHint(node));
            }
            if (status >= 400) {
                throw refused.because(new Refusal(status, bytes(connection.getErrorStream())));
            }
            return reader.read(connection);
        } catch (IOException broken) {
            String what = broken instanceof SocketTimeoutException
                    ? node + " did not answer within " + answersWithin.toSeconds() + " s"
                    : "the connection to " + node + " ended before the answer did" + (status < 0 ? tlsHint(node) : "");
            String outcome = isRead() ? "" : "; whether the command took effect is unknown";
            throw new CommandFailure(ExitCode.UNAVAILABLE, what + outcome);
        } finally {
            connection.disconnect();
        }
    }

    /** A node that requires TLS closes a plain connection without a response. */
    private static String tlsHint(NodeUrl node) {
        return node.isTls()
                ? ""
                : " (if the node requires TLS, use https://" + node.uri().getRawAuthority() + ")";
    }

    /** The node holds such a request on purpose, and only the command knows what it is waiting for. */
    private boolean isLongPoll() {
        return path.contains("?wait=") || path.contains("&wait=") || answersWithin.compareTo(ANSWERS_WITHIN) > 0;
    }

    private boolean hasBody() {
        return !method.equals("GET");
    }

    private boolean isRead() {
        return !hasBody() || ETCD_READS.contains(path);
    }

    private HttpURLConnection connect(NodeUrl node) {
        try {
            var connection = (HttpURLConnection) node.at(path).toURL().openConnection();
            if (tls.isPresent() && connection instanceof HttpsURLConnection secure) {
                secure.setSSLSocketFactory(tls.get().getSocketFactory());
            }
            connection.setInstanceFollowRedirects(false);
            connection.setConnectTimeout((int) Math.min(CONNECTS_WITHIN.toMillis(), answersWithin.toMillis()));
            connection.setReadTimeout((int) answersWithin.toMillis());
            connection.setRequestMethod(method);
            connection.setRequestProperty("Accept", "*/*");
            connection.setRequestProperty("Connection", "close");
            headers.forEach(connection::setRequestProperty);
            if (hasBody()) {
                connection.setDoOutput(true);
                // Without an announced length Java may send the request a second time when the connection breaks.
                connection.setFixedLengthStreamingMode(body.length);
            }
            connection.connect();
            return connection;
        } catch (IllegalArgumentException lineEnd) {
            throw new CommandFailure(ExitCode.USAGE, "an author and a content type must be a single line");
        } catch (IOException unreachable) {
            throw new CommandFailure(ExitCode.UNAVAILABLE, sentence(node, unreachable));
        }
    }

    public static String sentence(NodeUrl node, IOException unreachable) {
        return switch (unreachable) {
            case UnknownHostException unknown ->
                "no host is known by the name in " + node + "; name a node with --endpoint";
            case SSLException noTls ->
                "no TLS connection to " + node + " (" + noTls.getMessage()
                        + "); PARLEY_CA_FILE names the authority of its"
                        + " certificate, and a node without one speaks plain http://";
            case SocketTimeoutException timeout
            when node.isTls() && isAfterConnect(timeout) ->
                "no TLS connection to " + node + " (the handshake timed out); the port accepts connections, so the node"
                        + " may be overloaded or paused";
            case SocketException broken
            when node.isTls() && isAfterConnect(broken) ->
                "no TLS connection to " + node
                        + " (the connection was closed during the handshake); check the node's log";
            default -> "no node answers at " + node + "; start one with parley dev, or name one with --endpoint";
        };
    }

    /** {@link HttpsURLConnection} connects and shakes hands in one call, so only the stack tells which of the two failed. */
    private static boolean isAfterConnect(IOException failure) {
        return Arrays.stream(failure.getStackTrace())
                .anyMatch(frame -> frame.getMethodName().equals("startHandshake"));
    }

    /** @param stream null when the answer has no body */
    private static byte[] bytes(@org.jspecify.annotations.Nullable InputStream stream) throws IOException {
        return stream == null ? new byte[0] : stream.readAllBytes();
    }
}
