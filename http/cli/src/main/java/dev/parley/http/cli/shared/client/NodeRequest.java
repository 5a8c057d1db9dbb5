package dev.parley.http.cli.shared.client;

import dev.parley.client.failover.ClientRequest;
import dev.parley.client.failover.Failover;
import dev.parley.client.failover.NodeResponse;
import dev.parley.client.failover.RequestFailure;
import dev.parley.client.failover.RequestTimeouts;
import dev.parley.http.cli.shared.output.WaitNotice;
import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.http.cli.shared.terminal.ExitCode;
import dev.parley.http.cli.shared.terminal.Terminal;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;

/**
 * One request of a command. {@link Failover} tries the nodes in turn until one serves.
 *
 * @param nodes at least one
 * @param path encoded already
 * @param answersWithin how long each node may take
 * @param tls empty: the default of this process
 */
public record NodeRequest(
        List<NodeUrl> nodes,
        String method,
        String path,
        byte[] body,
        Map<String, String> headers,
        Duration answersWithin,
        Optional<SSLContext> tls) {
    /** As a rule. */
    public static final Duration ANSWERS_WITHIN = Duration.ofSeconds(70);

    /** For each list of endpoints, the node that served this process last. */
    private static final Map<List<URI>, AtomicInteger> CURRENT_NODES = new ConcurrentHashMap<>();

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
        T read(NodeResponse answer) throws IOException;
    }

    /** An answer that says that the request was refused. */
    public record Refusal(int status, byte[] body) {}

    /** What to do with a refusal. */
    @FunctionalInterface
    public interface Refused {
        CommandFailure because(Refusal refusal);
    }

    /**
     * Streams the response to the reader. If the response to a read breaks off, the reader starts again with that of another node.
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
        Failover failover = failover(nodes, new UrlConnectionTransport(tls, Map::of, notices));
        ClientRequest request = RetryRules.request(method, path, headers, body);
        boolean isRead = request.effect() == ClientRequest.Effect.READ;
        for (int attempt = 1; ; attempt++) {
            try (NodeResponse response = failover.open(request, timeouts())) {
                return reader.read(response);
            } catch (RequestFailure failure) {
                throw FailureMessages.of(failure, refused);
            } catch (IOException broken) {
                if (!isRead || attempt == nodes.size()) {
                    throw new CommandFailure(
                            ExitCode.UNAVAILABLE,
                            broken.getMessage() + (isRead ? "" : FailureMessages.UNKNOWN_OUTCOME));
                }
            }
        }
    }

    /**
     * Returns the whole response.
     *
     * @param credentials read again for each node, because a JWT may expire while the first node holds a long poll
     */
    NodeAnswer fetch(Terminal terminal, Supplier<Map<String, String>> credentials) {
        Failover failover = failover(
                nodes, new UrlConnectionTransport(tls, credentials, subject -> WaitNotice.start(terminal, subject)));
        try {
            NodeResponse response = fetch(failover);
            return new NodeAnswer(response.headers(), response.body());
        } catch (RequestFailure failure) {
            throw FailureMessages.of(failure);
        }
    }

    private NodeResponse fetch(Failover failover) {
        try {
            return failover.send(RetryRules.request(method, path, headers, body), timeouts());
        } catch (RequestFailure failure) {
            if (!path.equals("/v1/txn") || !failure.is("answer-too-large")) {
                throw failure;
            }
            // The transaction was not applied. Without an idempotency key, its response may be larger.
            return failover.send(
                    new ClientRequest(method, path, headers, body, ClientRequest.Effect.UNREPEATABLE_WRITE),
                    timeouts());
        }
    }

    private RequestTimeouts timeouts() {
        String preference = headers.getOrDefault("Prefer", "");
        Duration hold = Duration.ofSeconds(
                preference.startsWith("wait=") ? Long.parseLong(preference.substring("wait=".length())) : 0);
        return RequestTimeouts.onePass(answersWithin.minus(hold)).holding(hold);
    }

    /** The node that served this process last, or the first node if none has been asked yet. */
    static NodeUrl currentNode(List<NodeUrl> nodes) {
        AtomicInteger index = CURRENT_NODES.get(nodes.stream().map(NodeUrl::uri).toList());
        return nodes.get(index == null ? 0 : index.get());
    }

    static Failover failover(List<NodeUrl> nodes, UrlConnectionTransport transport) {
        List<URI> uris = nodes.stream().map(NodeUrl::uri).toList();
        return new Failover(uris, transport, CURRENT_NODES.computeIfAbsent(uris, absent -> new AtomicInteger()));
    }
}
