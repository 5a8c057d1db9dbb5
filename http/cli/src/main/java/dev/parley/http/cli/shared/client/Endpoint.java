package dev.parley.http.cli.shared.client;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.parley.client.failover.Failover;
import dev.parley.coordination.tls.ClientTls;
import dev.parley.coordination.tls.CredentialFiles;
import dev.parley.http.cli.shared.output.WaitNotice;
import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.http.cli.shared.terminal.ExitCode;
import dev.parley.http.cli.shared.terminal.FileFailure;
import dev.parley.http.cli.shared.terminal.OutputLost;
import dev.parley.http.cli.shared.terminal.Terminal;
import dev.parley.http.message.ProblemType;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.http.HttpHeaders;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import picocli.CommandLine.Option;

/** Options of every command that talks to a running node, and the one way it is asked. */
public final class Endpoint implements SharedJson {
    public static final String VARIABLE = "PARLEY_ENDPOINT";

    private static final String CA_FILE = "PARLEY_CA_FILE";
    private static final String CERTIFICATE_FILE = "PARLEY_CERTIFICATE_FILE";
    private static final String KEY_FILE = "PARLEY_CERTIFICATE_KEY_FILE";
    private static final String PASSWORD_FILE = "PARLEY_CERTIFICATE_PASSWORD_FILE";
    private static final String TOKEN_ADVICE = "Set " + AccessFile.VARIABLE + " to a file with a valid token.";

    @Option(
            names = "--endpoint",
            paramLabel = "<url>",
            description = "The URL or host:port of a node, or a comma-separated list for failover. Default:"
                    + " PARLEY_ENDPOINT if set, otherwise " + NodeUrl.DEFAULT + ".")
    private String url = "";

    final CommentOption comment = new CommentOption();

    private final TokenLookup credentials = new TokenLookup();

    private String usualUrls = NodeUrl.DEFAULT;
    private List<Path> usualAuthorities = List.of();
    private Optional<CredentialFiles> usualCertificate = Optional.empty();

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

    public List<NodeUrl> nodes(Terminal terminal) {
        trust(terminal.environment(), usualAuthorities, usualCertificate);
        return chosenNodes(terminal);
    }

    private List<NodeUrl> chosenNodes(Terminal terminal) {
        String variable = terminal.environment().getOrDefault(VARIABLE, "");
        String chosen = url.isEmpty() ? variable : url;
        return nodes(url.isEmpty() ? VARIABLE : "--endpoint", chosen.isEmpty() ? usualUrls : chosen);
    }

    /**
     * What the environment says of certificates holds for the whole process, which asks nobody else.
     *
     * @param usualAuthorities when it names none
     * @param usualCertificate when it names none
     */
    private static void trust(
            Map<String, String> environment, List<Path> usualAuthorities, Optional<CredentialFiles> usualCertificate) {
        List<Path> authorities = file(environment, CA_FILE).map(List::of).orElse(usualAuthorities);
        Optional<CredentialFiles> certificate = file(environment, CERTIFICATE_FILE)
                .map(file -> new CredentialFiles(
                        file, file(environment, KEY_FILE).orElse(file), file(environment, PASSWORD_FILE)))
                .or(() -> usualCertificate);
        if (authorities.isEmpty() && certificate.isEmpty()) {
            return;
        }
        try {
            SSLContext.setDefault(ClientTls.context(authorities, certificate, Instant.now()));
        } catch (IOException unreadable) {
            throw withVariable(unreadable, environment);
        } catch (GeneralSecurityException damaged) {
            throw new CommandFailure(ExitCode.USAGE, String.valueOf(damaged.getMessage()));
        }
    }

    /** The command line does not show these files, so the message names the variable that does. */
    private static CommandFailure withVariable(IOException unreadable, Map<String, String> environment) {
        CommandFailure failure = FileFailure.of(unreadable);
        Optional<Path> failed = unreadable instanceof FileSystemException named
                ? Optional.ofNullable(named.getFile()).map(Path::of)
                : Optional.empty();
        return Stream.of(CA_FILE, CERTIFICATE_FILE, KEY_FILE, PASSWORD_FILE)
                .filter(variable -> failed.isPresent() && failed.equals(file(environment, variable)))
                .findFirst()
                .map(failure::fromVariable)
                .orElse(failure);
    }

    /** Whom this process trusts, see {@link #trust}. */
    public static SSLContext trusted(Map<String, String> environment) {
        trust(environment, List.of(), Optional.empty());
        try {
            return SSLContext.getDefault();
        } catch (GeneralSecurityException none) {
            throw new IllegalStateException("the Java runtime has no default TLS context", none);
        }
    }

    private static Optional<Path> file(Map<String, String> environment, String variable) {
        return Optional.of(environment.getOrDefault(variable, ""))
                .filter(name -> !name.isEmpty())
                .map(Path::of);
    }

    /** Several with commas. @param flag where they were given */
    public static List<NodeUrl> nodes(String flag, String urls) {
        return Arrays.stream(urls.split(",", -1))
                .map(String::strip)
                .map(one -> NodeUrl.parse(one)
                        .orElseThrow(() -> new CommandFailure(
                                ExitCode.USAGE,
                                flag + " must be a URL such as " + NodeUrl.DEFAULT + ", but was " + urls)))
                .toList();
    }

    /** Turns failover off, for a command whose further requests are about the node that has just answered. */
    public void stayOnCurrentNode(Terminal terminal) {
        url = NodeRequest.currentNode(nodes(terminal)).toString();
    }

    public NodeAnswer get(Terminal terminal, String path) {
        return ask(terminal, "GET", path, new byte[0], Map.of());
    }

    /**
     * One request.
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
        List<NodeUrl> nodes = nodes(terminal);
        try {
            return new NodeRequest(nodes, method, path, body, comment.addTo(method, headers), answersWithin)
                    .fetch(terminal, () -> withProof(terminal, Map.of()));
        } catch (CommandFailure failure) {
            throw headers.containsKey("Authorization") ? failure : withLoginAdvice(terminal, nodes, failure);
        }
    }

    /** Explains a 401 to a user whose token comes from {@code parley login}. */
    public static CommandFailure withLoginAdvice(Terminal terminal, List<NodeUrl> nodes, CommandFailure failure) {
        boolean loginEnded = failure.status() == 401
                && TokenLookup.savedLogins(terminal.environment())
                        .filter(logins -> !logins.headers(nodes).isEmpty())
                        .isPresent();
        return loginEnded
                ? failure.withMessage("Your sign-in has expired or was revoked; run parley login. (HTTP 401)")
                : failure;
    }

    /** Access to the nodes for leases, locks and streams. Use {@link FailureMessages} to report its failures. */
    public Failover failover(Terminal terminal) {
        return NodeRequest.failover(
                nodes(terminal),
                new UrlConnectionTransport(
                        Optional.empty(), () -> withProof(terminal, Map.of()), subject -> WaitNotice.none()));
    }

    /** Adds the user's token, unless the request has its own. */
    public Map<String, String> withProof(Terminal terminal, Map<String, String> headers) {
        Map<String, String> all = new HashMap<>(credentials.headers(terminal.environment(), chosenNodes(terminal)));
        all.putAll(headers);
        return all;
    }

    /** The header that authenticates the user to these nodes, if the user has a token. */
    public static Map<String, String> credentials(Map<String, String> environment, List<NodeUrl> nodes) {
        return new TokenLookup().headers(environment, nodes);
    }

    /** The environment without the files for TLS, which every request would otherwise parse again. */
    public static Map<String, String> withoutTls(Map<String, String> environment) {
        Map<String, String> rest = new HashMap<>(environment);
        List.of(CA_FILE, CERTIFICATE_FILE, KEY_FILE, PASSWORD_FILE).forEach(rest::remove);
        return rest;
    }

    /**
     * Writes the body of an answer into a file, however long that takes.
     *
     * @param file is written anew
     * @return the headers
     * @throws CommandFailure as {@link #ask}, also when the answer breaks off or the file cannot be written; the file may be there
     *     then, and incomplete
     */
    public HttpHeaders download(Terminal terminal, String path, Path file, Copy copy) {
        return new NodeRequest(nodes(terminal), "GET", path, new byte[0], withProof(terminal, Map.of()))
                .send(
                        terminal,
                        answer -> {
                            try (OutputStream out = new OnDisk(file)) {
                                copy.run(answer.stream(), out);
                            }
                            return answer.headers();
                        },
                        Endpoint::refused);
    }

    /** Writes the body of an answer. */
    public interface Copy {
        void run(InputStream body, OutputStream file) throws IOException;
    }

    /** Tells a disk that fails from a connection that does. */
    private static final class OnDisk extends OutputStream {
        private final Path path;
        private final OutputStream file;

        OnDisk(Path path) {
            this.path = path;
            try {
                this.file = Files.newOutputStream(path); // anew, as another node may have begun it
            } catch (IOException disk) {
                throw FileFailure.ofWrite(path, disk);
            }
        }

        @Override
        public void write(int one) {
            write(new byte[] {(byte) one}, 0, 1);
        }

        @Override
        public void write(byte[] content, int offset, int length) {
            try {
                file.write(content, offset, length);
            } catch (IOException disk) {
                throw FileFailure.ofWrite(path, disk);
            }
        }

        @Override
        public void close() {
            try {
                file.close();
            } catch (IOException disk) {
                throw FileFailure.ofWrite(path, disk);
            }
        }
    }

    /** The failure for an error response, in the words of its problem document. */
    public static CommandFailure refused(NodeRequest.Refusal refusal) {
        int status = refusal.status();
        int exitCode = status == 503 || status == 504 ? ExitCode.UNAVAILABLE : ExitCode.FAILED;
        JsonNode body = status == 401 && refusal.body().length == 0 ? unauthenticated() : readJson(refusal.body());
        if (!(body instanceof ObjectNode problem)) {
            return new CommandFailure(
                            exitCode,
                            "HTTP " + status + "; the response has no error details, so it may have come from a proxy")
                    .asInconclusive();
        }
        var failure = new CommandFailure(exitCode, FailureMessages.describe(status, problem), problem);
        // A node's own explanation names an HTTP header, which the user of a command does not set.
        return status == 401 && refusal.body().length > 0 ? failure.withAdvice(TOKEN_ADVICE) : failure;
    }

    /** Stands in for the body of a 401, which {@link java.net.HttpURLConnection} discards if the request had a body. */
    private static ObjectNode unauthenticated() {
        ProblemType type = ProblemType.UNAUTHENTICATED;
        return JSON.createObjectNode()
                .put("type", ProblemType.URN + type.typeName())
                .put("title", type.title())
                .put("status", type.status())
                .put(
                        "detail",
                        "The token is missing, has expired, was revoked, or belongs to another cluster. "
                                + TOKEN_ADVICE)
                .put("outcome", "not-applied");
    }

    public static boolean isJson(byte[] text) {
        return !readJson(text).isMissingNode();
    }

    /** Missing when it is none. */
    public static JsonNode readJson(byte[] text) {
        try {
            return JSON.readTree(text);
        } catch (IOException noJson) {
            return MissingNode.getInstance();
        }
    }
}
