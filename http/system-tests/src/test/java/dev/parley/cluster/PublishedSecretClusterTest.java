package dev.parley.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.parley.fixture.TestCluster;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
final class PublishedSecretClusterTest {
    @Test
    void aNodeWithTheSecretOfTheComposeFilesObservesButDoesNotEnforce(@TempDir Path directory) throws Exception {
        try (var cluster = TestCluster.withRoomFor(1, directory);
                var http = HttpClient.newHttpClient()) {
            Files.writeString(cluster.secretFile(), "a-secret-for-trying-out-only\n");
            cluster.startFounders(1);
            for (String step : List.of(
                    "201 PUT /v1/access/users/root {'roles':['root']}",
                    "204 PUT /v1/access {'mode':'observe'}",
                    "409 PUT /v1/access {'mode':'enforce','force':true}",
                    "400 POST /v3/auth/enable {}")) {
                String[] parts = step.replace('\'', '"').split(" ", 4);
                var request = HttpRequest.newBuilder(URI.create(cluster.url(1) + parts[2]))
                        .method(parts[1], HttpRequest.BodyPublishers.ofString(parts[3]));
                HttpResponse<String> response = http.send(request.build(), HttpResponse.BodyHandlers.ofString());

                assertEquals(Integer.parseInt(parts[0]), response.statusCode(), response::body);
                assertEquals(response.statusCode() >= 400, response.body().contains("PARLEY_CLUSTER_SECRET"), step);
            }
        }
    }
}
