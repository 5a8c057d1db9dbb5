package dev.parley.http.cli.run;

import dev.parley.client.failover.ClientRequest;
import dev.parley.client.failover.NodeResponse;
import dev.parley.client.failover.RequestFailure;
import dev.parley.client.failover.RequestTimeouts;
import dev.parley.http.cli.shared.client.DefaultTls;
import dev.parley.http.cli.shared.client.Endpoint;
import dev.parley.http.cli.shared.client.FailureMessages;
import dev.parley.http.cli.shared.client.NodeAnswer;
import dev.parley.http.cli.shared.client.NodeUrl;
import dev.parley.http.cli.shared.output.WaitNotice;
import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.http.cli.shared.terminal.Terminal;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import javax.net.ssl.HttpsURLConnection;

/** The nodes that {@code run} talks to, silently and with certificates that may be renewed meanwhile. Thread-safe. */
final class ConfigNodes {
    private final Map<String, String> environment;

    /** Without the variables for TLS, whose files {@link Endpoint} would otherwise parse again for each request. */
    private final Terminal terminal;

    private final Terminal user;
    private final List<NodeUrl> nodes;
    private final Endpoint endpoint;

    /** @param nodes of an endpoint whose certificates {@link Endpoint#installTls} has installed */
    ConfigNodes(Terminal terminal, List<NodeUrl> nodes) {
        this.user = terminal;
        this.environment = terminal.environment();
        this.terminal = new Terminal(
                terminal.in(),
                terminal.inKind(),
                terminal.bytesOut(),
                terminal.out(),
                terminal.err(),
                DefaultTls.withoutFiles(environment));
        this.nodes = nodes;
        this.endpoint = Endpoint.at(nodes.stream().map(NodeUrl::toString).collect(Collectors.joining(",")));
    }

    /** Only the first read keeps the user waiting. The requests themselves are silent, because the program shares the terminal. */
    WaitNotice firstReadNotice() {
        return WaitNotice.start(
                user,
                "the configuration from "
                        + nodes.stream().map(NodeUrl::toString).collect(Collectors.joining(", ")));
    }

    int count() {
        return nodes.size();
    }

    /** @param timeout for each node */
    NodeAnswer send(ClientRequest request, Duration timeout) {
        return send(request, RequestTimeouts.onePass(timeout), UnaryOperator.identity());
    }

    NodeAnswer send(ClientRequest request, RequestTimeouts timeouts, UnaryOperator<ClientRequest> forRetry) {
        try {
            NodeResponse response = endpoint.failover(terminal).send(request, timeouts, forRetry);
            return new NodeAnswer(response.headers(), response.body());
        } catch (RequestFailure failure) {
            if (nodes.stream().anyMatch(NodeUrl::isTls)
                    && !Thread.currentThread().isInterrupted()) {
                reloadCertificates();
            }
            throw FailureMessages.withLoginAdvice(terminal, nodes, FailureMessages.of(failure));
        }
    }

    /** {@code run} may outlive its certificate or the nodes' authority, so a failure is a reason to read their files again. */
    private void reloadCertificates() {
        try {
            HttpsURLConnection.setDefaultSSLSocketFactory(
                    DefaultTls.load(environment).getSocketFactory());
        } catch (CommandFailure unreadable) {
            // The files may be halfway through a renewal. The former ones stay in use until the next failure.
        }
    }
}
