package dev.parley.http.cli.shared.client;

import dev.parley.client.failover.Failover;
import dev.parley.coordination.tls.CredentialFiles;
import dev.parley.http.cli.shared.output.WaitNotice;
import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.http.cli.shared.terminal.OutputLost;
import dev.parley.http.cli.shared.terminal.Terminal;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Option;

/** Options of every command that talks to a running node, and the one way it is asked. */
public final class Endpoint implements SharedJson {
    public static final String VARIABLE = "PARLEY_ENDPOINT";

    @Option(
            names = "--endpoint",
            paramLabel = "<url>",
            description = "The URL or host:port of a node, or a comma-separated list for failover. Default:"
                    + " PARLEY_ENDPOINT if set, otherwise " + NodeUrl.DEFAULT_ADDRESS
                    + ". The default scheme is https with a CA file or a certificate, and otherwise http.")
    private String url = "";

    final CommentOption comment = new CommentOption();

    private final CommandFences fences = new CommandFences(this);
    private final TokenLookup tokens = new TokenLookup();

    private String usualUrls = NodeUrl.DEFAULT_ADDRESS;
    private List<Path> usualAuthorities = List.of();
    private Optional<CredentialFiles> usualCertificate = Optional.empty();

    /** The line that makes a shell's commands use these nodes. */
    public static String exportLine(List<String> urls) {
        return "export " + VARIABLE + "=" + String.join(",", urls);
    }

    public static Endpoint at(String url) {
        var endpoint = new Endpoint();
        endpoint.url = url;
        return endpoint;
    }

    /**
     * What counts where neither a flag nor the environment says otherwise.
     *
     * @param authorities of the nodes' certificates; empty: those that Java knows
     * @param certificate to show to the nodes, with its key
     */
    public void otherwise(List<String> urls, List<Path> authorities, Optional<CredentialFiles> certificate) {
        usualUrls = String.join(",", urls);
        usualAuthorities = authorities;
        usualCertificate = certificate;
    }

    /** Makes this endpoint's certificates the JVM's default. {@link #ask} and {@link #failover} do so themselves. */
    public void installTls(Terminal terminal) {
        DefaultTls.install(terminal.environment(), usualAuthorities, usualCertificate);
    }

    public List<NodeUrl> nodes(Terminal terminal) {
        String variable = terminal.environment().getOrDefault(VARIABLE, "");
        String chosen = url.isEmpty() ? variable : url;
        boolean hasTlsFiles = DefaultTls.hasFiles(terminal.environment())
                || !usualAuthorities.isEmpty()
                || usualCertificate.isPresent();
        return NodeUrl.parseList(
                url.isEmpty() ? VARIABLE : "--endpoint", chosen.isEmpty() ? usualUrls : chosen, hasTlsFiles);
    }

    /** Turns failover off, for a command whose further requests are about the node that has just answered. */
    public void stayOnCurrentNode(Terminal terminal) {
        url = NodeRequest.currentNode(nodes(terminal)).toString();
    }

    public NodeAnswer get(Terminal terminal, String path) {
        return ask(terminal, "GET", path, new byte[0], Map.of());
    }

    /**
     * One request. A write carries the command's {@linkplain CommandFences fences}.
     *
     * @param path encoded already
     * @throws CommandFailure when nobody answers, or with the problem's own words when the answer is an error
     * @throws OutputLost when what was printed before did not arrive, so that nobody wants more of it
     */
    public NodeAnswer ask(Terminal terminal, String method, String path, byte[] body, Map<String, String> headers) {
        return ask(terminal, method, path, body, headers, NodeRequest.ANSWERS_WITHIN);
    }

    /** As the other, but each node may take {@code answersWithin}. */
    public NodeAnswer ask(
            Terminal terminal,
            String method,
            String path,
            byte[] body,
            Map<String, String> headers,
            Duration answersWithin) {
        terminal.requireWritten();
        installTls(terminal);
        List<NodeUrl> nodes = nodes(terminal);
        try {
            return fences.send(terminal, method, path, comment.addTo(method, headers), all -> new NodeRequest(
                            nodes, method, path, body, all, answersWithin)
                    .fetch(terminal, () -> credentials(terminal)));
        } catch (CommandFailure failure) {
            throw headers.containsKey("Authorization")
                    ? failure
                    : FailureMessages.withLoginAdvice(terminal, nodes, failure);
        }
    }

    public CommandFences fences() {
        return fences;
    }

    /** Access to the nodes for leases, locks and streams. It adds no fences. Use {@link FailureMessages} to report its failures. */
    public Failover failover(Terminal terminal) {
        installTls(terminal);
        return NodeRequest.failover(
                nodes(terminal),
                new UrlConnectionTransport(
                        Optional.empty(), () -> credentials(terminal), subject -> WaitNotice.none()));
    }

    /** The header that authenticates the user to the nodes, if the user has a token. */
    public Map<String, String> credentials(Terminal terminal) {
        return tokens.headers(terminal.environment(), nodes(terminal));
    }
}
