package dev.parley.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpTimeoutException;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class WholeAnswerTest {
    private HttpServer server;

    @BeforeEach
    void start() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody().write("all".getBytes());
            exchange.getResponseBody().flush();
            if (exchange.getRequestURI().getPath().equals("/whole")) {
                exchange.close();
            }
        });
        server.start();
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    private String get(String path, Duration time) throws IOException, InterruptedException {
        var request = HttpRequest.newBuilder(
                        URI.create("http://127.0.0.1:" + server.getAddress().getPort() + path))
                .build();
        try (HttpClient client = HttpClient.newHttpClient()) {
            return WholeAnswer.within(time, client, request, HttpResponse.BodyHandlers.ofString())
                    .body();
        }
    }

    @Test
    void anAnswerThatBeginsAndNeverEndsIsGivenUp() {
        assertThrows(HttpTimeoutException.class, () -> get("/endless", Duration.ofMillis(200)));
    }

    @Test
    void whatComesInTimeIsTheAnswerAndWhatFailsSaysWhy() throws Exception {
        assertEquals("all", get("/whole", Duration.ofSeconds(30)));
        server.stop(0);
        assertThrows(ConnectException.class, () -> get("/whole", Duration.ofSeconds(30)));
    }
}
