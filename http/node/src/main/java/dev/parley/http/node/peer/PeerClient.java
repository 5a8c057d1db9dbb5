package dev.parley.http.node.peer;

import dev.parley.coordination.failure.ConnectionFailures;
import dev.parley.coordination.failure.FailedConnection.Port;
import dev.parley.coordination.failure.FailureCause;
import dev.parley.coordination.tls.PeerHttp;
import dev.parley.http.WholeAnswer;
import dev.parley.http.api.cluster.peer.InternalAnswers;
import dev.parley.http.api.cluster.peer.PeerResponse;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Asks another node of the cluster. */
public final class PeerClient {
    private static final Duration PATIENCE = Duration.ofSeconds(3);

    private final String secret;
    private final PeerHttp peers;
    private final Duration patience;
    private final Optional<ConnectionFailures> failures;

    public PeerClient(String secret, PeerHttp peers) {
        this(secret, peers, PATIENCE);
    }

    /** A client for peers that ought to answer, whose failures are therefore reported to the operator. */
    public PeerClient(String secret, PeerHttp peers, ConnectionFailures failures) {
        this(secret, peers, PATIENCE, Optional.of(failures));
    }

    public PeerClient(String secret, PeerHttp peers, Duration patience) {
        this(secret, peers, patience, Optional.empty());
    }

    private PeerClient(String secret, PeerHttp peers, Duration patience, Optional<ConnectionFailures> failures) {
        this.failures = failures;
        this.secret = InternalAnswers.headerOf(secret);
        this.peers = peers;
        this.patience = patience;
    }

    /**
     * What a node is asked.
     *
     * @param isAnswer recognizes the answer of a node of any release
     */
    public record Question(String path, Predicate<JsonNode> isAnswer) {
        public static final Question FRESHNESS = new Question(InternalApi.FRESHNESS, "cluster", "follows_log");
        public static final Question JOIN = new Question(InternalApi.JOIN, "cluster", "zookeeper_connect");
        public static final Question STATUS = new Question("/v1/status", "node", "cluster", "version");

        public Question(String path, String... fields) {
            this(path, PeerResponse.withFields(fields));
        }
    }

    /** What came back. */
    public sealed interface Reply {
        record Answer(JsonNode content) implements Reply {}

        /** The other node does not accept the secret. */
        record Forbidden() implements Reply {}

        /**
         * Nobody there, or nobody that speaks as a node does.
         *
         * @param maySoon whether the same request may have an answer a little later
         * @param isForeign whether something other than a node has responded, which {@code why} then quotes
         */
        record Nothing(String why, boolean maySoon, boolean isForeign) implements Reply {
            Nothing(String why, boolean maySoon) {
                this(why, maySoon, false);
            }
        }
    }

    public Reply get(String url, Question question) {
        try (HttpClient client = peers.client(patience)) {
            return get(client, url, question, Map.of());
        }
    }

    /** For callers that ask often enough to keep their connections open. */
    public Reply get(HttpClient client, String url, Question question, Map<String, String> headers) {
        try {
            var request = HttpRequest.newBuilder(URI.create(peers.url(url) + question.path()))
                    .header(InternalAnswers.SECRET_HEADER, secret);
            headers.forEach(request::header);
            var answer = WholeAnswer.within(patience, client, request.build(), HttpResponse.BodyHandlers.ofByteArray());
            int status = answer.statusCode();
            PeerResponse response = PeerResponse.identify(status, answer.body(), question.isAnswer(), secret);
            failures.ifPresent(record -> report(record, peers.url(url), response));
            return switch (response) {
                case PeerResponse.Content(JsonNode content) -> new Reply.Answer(content);
                case PeerResponse.NodeProblem problem ->
                    status == 403 ? new Reply.Forbidden() : new Reply.Nothing("HTTP " + status, isPassing(status));
                case PeerResponse.Foreign(String quote) -> new Reply.Nothing(quote, isPassing(status), true);
            };
        } catch (IllegalArgumentException malformed) {
            return new Reply.Nothing("the URL is invalid", false);
        } catch (IOException unreachable) {
            failures.ifPresent(record -> record.failed(Port.HTTP, peers.url(url), unreachable));
            FailureCause cause = FailureCause.of(unreachable);
            String why = unreachable.getClass().getSimpleName()
                    + (cause.occursInRestarts() ? "" : ": " + cause.description());
            return new Reply.Nothing(why, !isAboutCertificates(unreachable));
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return new Reply.Nothing("interrupted", false);
        }
    }

    /** Reports the response to a request below {@code /internal}. */
    static void report(ConnectionFailures failures, String url, PeerResponse response) {
        switch (response) {
            case PeerResponse.Content content -> failures.succeeded(Port.HTTP, url);
            case PeerResponse.NodeProblem problem
            when problem.status() == 403 -> failures.failed(Port.HTTP, url, FailureCause.WRONG_SECRET, "");
            case PeerResponse.NodeProblem problem ->
                failures.failed(Port.HTTP, url, FailureCause.OTHER, "HTTP " + problem.status());
            case PeerResponse.Foreign(String quote) ->
                failures.failed(Port.HTTP, url, FailureCause.FOREIGN_RESPONSE, quote);
        }
    }

    /** Of a node, or a proxy in front of it, that is starting or has too much to do. */
    private static boolean isPassing(int status) {
        return status >= 500 || status == 429 || status == 408;
    }

    private static boolean isAboutCertificates(IOException failure) {
        return Stream.iterate((Throwable) failure, Objects::nonNull, Throwable::getCause)
                .anyMatch(GeneralSecurityException.class::isInstance);
    }
}
