package dev.parley.http.node;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.parley.coordination.failure.ConnectionFailures;
import dev.parley.coordination.failure.FailedConnection.Port;
import dev.parley.coordination.failure.FailureCause;
import dev.parley.coordination.tls.PeerHttp;
import dev.parley.http.WholeAnswer;
import dev.parley.http.api.cluster.InternalAnswers;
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
import java.util.stream.Stream;

/** Asks another node of the cluster. */
final class PeerClient {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Duration PATIENCE = Duration.ofSeconds(3);

    private final String secret;
    private final PeerHttp peers;
    private final Duration patience;
    private final Optional<ConnectionFailures> failures;

    PeerClient(String secret, PeerHttp peers) {
        this(secret, peers, PATIENCE);
    }

    /** A client for peers that ought to answer, whose failures are therefore reported to the operator. */
    PeerClient(String secret, PeerHttp peers, ConnectionFailures failures) {
        this(secret, peers, PATIENCE, Optional.of(failures));
    }

    PeerClient(String secret, PeerHttp peers, Duration patience) {
        this(secret, peers, patience, Optional.empty());
    }

    private PeerClient(String secret, PeerHttp peers, Duration patience, Optional<ConnectionFailures> failures) {
        this.failures = failures;
        this.secret = InternalAnswers.headerOf(secret);
        this.peers = peers;
        this.patience = patience;
    }

    /** What came back. */
    sealed interface Reply {
        record Answer(JsonNode content) implements Reply {}

        /** The other node does not accept the secret. */
        record Forbidden() implements Reply {}

        /**
         * Nobody there, or nobody that speaks as a node does.
         *
         * @param maySoon whether the same request may have an answer a little later
         */
        record Nothing(String why, boolean maySoon) implements Reply {}
    }

    Reply get(String url, String path) {
        try (HttpClient client = peers.client(patience)) {
            return get(client, url, path, Map.of());
        }
    }

    /** For callers that ask often enough to keep their connections open. */
    Reply get(HttpClient client, String url, String path, Map<String, String> headers) {
        try {
            var request = HttpRequest.newBuilder(URI.create(peers.url(url) + path))
                    .header(InternalAnswers.SECRET_HEADER, secret);
            headers.forEach(request::header);
            var answer = WholeAnswer.within(patience, client, request.build(), HttpResponse.BodyHandlers.ofString());
            failures.ifPresent(record -> report(record, peers.url(url), answer.statusCode()));
            return switch (answer.statusCode()) {
                case 200 -> new Reply.Answer(JSON.readTree(answer.body()));
                case 403 -> new Reply.Forbidden();
                default -> new Reply.Nothing("HTTP " + answer.statusCode(), isPassing(answer.statusCode()));
            };
        } catch (IllegalArgumentException malformed) {
            return new Reply.Nothing("the URL is invalid", false);
        } catch (JsonProcessingException noNode) {
            return new Reply.Nothing("the response is not JSON", false);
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

    /** Reports the status with which a peer has answered a request below {@code /internal}. */
    static void report(ConnectionFailures failures, String url, int status) {
        switch (status) {
            case 200 -> failures.succeeded(Port.HTTP, url);
            case 403 -> failures.failed(Port.HTTP, url, FailureCause.WRONG_SECRET, "");
            default -> failures.failed(Port.HTTP, url, FailureCause.OTHER, "HTTP " + status);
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
