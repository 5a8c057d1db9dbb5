package dev.parley.consistency.cluster;

import dev.parley.consistency.json.JsonParser;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.Function;

/** Turns on access control in a new cluster. */
final class SuiteAccess {
    private static final Duration AVAILABLE_WITHIN = Duration.ofMinutes(3);
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(20);
    private static final Duration RETRY_INTERVAL = Duration.ofMillis(500);

    private SuiteAccess() {}

    /**
     * Creates the user of the suite and enforces access control, as soon as the cluster accepts writes.
     *
     * @param directory gets the user's access file
     * @return the user's credentials
     */
    static ClusterCredentials enforce(
            Machine node, ClusterCredentials anonymous, String clusterSecret, Path directory) {
        Function<String, HttpRequest.Builder> request =
                path -> HttpRequest.newBuilder(node.url().resolve(path))
                        .timeout(REQUEST_TIMEOUT)
                        .header("Content-Type", "application/json");
        Function<String, HttpRequest.Builder> withSecret =
                request.andThen(builder -> builder.header("Parley-Cluster-Secret", clusterSecret));
        try (HttpClient http =
                anonymous.httpClient().version(HttpClient.Version.HTTP_1_1).build()) {
            send(http, request.apply("/readyz"));
            send(
                    http,
                    withSecret.apply("/v1/access/users/suite").PUT(BodyPublishers.ofString("{\"roles\":[\"root\"]}")));
            String created = send(
                    http, withSecret.apply("/v1/access/tokens").POST(BodyPublishers.ofString("{\"user\":\"suite\"}")));
            ClusterCredentials credentials = anonymous.withToken(
                    JsonParser.parse(created).get("token").asText(), directory.resolve("suite.access"));
            send(http, withSecret.apply("/v1/access").PUT(BodyPublishers.ofString("{\"mode\":\"enforce\"}")));
            return credentials;
        } catch (IOException failed) {
            throw new ClusterException("could not enforce access control: " + failed + "\n" + node.log(), failed);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new ClusterException("interrupted while enforcing access control", interrupted);
        }
    }

    /** Repeats a request while the node is unavailable, and returns the body of the successful response. */
    private static String send(HttpClient http, HttpRequest.Builder request) throws IOException, InterruptedException {
        long deadline = System.nanoTime() + AVAILABLE_WITHIN.toNanos();
        String failure;
        do {
            try {
                HttpResponse<String> response = http.send(request.build(), BodyHandlers.ofString());
                if (response.statusCode() < 300) {
                    return response.body();
                }
                failure = response.body();
                if (response.statusCode() < 500) {
                    break;
                }
            } catch (IOException unreachable) {
                failure = unreachable.toString();
            }
            Thread.sleep(RETRY_INTERVAL);
        } while (System.nanoTime() - deadline < 0);
        throw new IOException(failure);
    }
}
