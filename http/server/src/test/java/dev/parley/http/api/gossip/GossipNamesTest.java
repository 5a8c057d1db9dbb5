package dev.parley.http.api.gossip;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.parley.http.api.access.RightsMatrix;
import dev.parley.http.server.HttpReply;
import dev.parley.http.server.TestServer;
import java.util.List;
import java.util.function.BiFunction;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class GossipNamesTest {
    private final TestServer server = TestServer.start();

    @AfterEach
    void stop() {
        server.close();
    }

    @ParameterizedTest
    @CsvSource({"/v1/channels, data, channels, 256", "/v1/chat/rooms, text, rooms, 1000"})
    @Tag("slow")
    void aFullClusterServesOtherUsersAndADeletionFreesTheName(String path, String field, String limit, int max) {
        server.node().useNewestFormat();
        var users = new RightsMatrix(server);
        users.prepareFor("root");
        BiFunction<String, String, HttpReply> send = (user, name) -> server.post(
                path + "/" + name + "/messages",
                "{\"" + field + "\":\"x\"}",
                "Authorization: Bearer " + users.token(user));
        for (int i = 0; i < max; i++) {
            assertEquals(2, send.apply("app_inside", "app" + i).status() / 100);
        }
        await().until(() -> send.apply("app_outside", "other").status() / 100 == 2);
        var refusal = send.apply("app_inside", "app-more").json();
        assertEquals(limit, refusal.path("limit").asString());
        assertEquals("share", refusal.path("exhausted").asString());
        assertEquals(
                max + 1, users.done("root", "GET " + path).json().path(limit).size());

        for (String name : List.of("other", "app0", "app0")) {
            assertEquals(204, users.done("root", "DELETE " + path + "/" + name).status());
        }
        assertEquals(2, send.apply("app_inside", "app-more").status() / 100);
    }
}
