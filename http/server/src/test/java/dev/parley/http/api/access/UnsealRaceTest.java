package dev.parley.http.api.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.http.server.HttpReply;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/** Plain text never wins over a secret that is written at the same time. Requests are written with single quotes in place of double quotes. */
@Tag("slow")
final class UnsealRaceTest {
    private static final String LAYER = "/v1/config/orders/prod/";
    private static final String PLAIN = "'changes':[{'path':'orders/prod/db/password','value':'plain'}]";
    private static final String STAGES = "'stages':[{'percent':10,'for':'1h'}]";

    private final OvertakenServer nodes = new OvertakenServer();
    private final EnforcedServer server = nodes.server();
    private final String root = server.root();
    private final String dora = server.user("dora", "read config *", "write config *", "read secret *");
    private final String sealed = ok(root, "POST /v1/config-seals {'layer':'orders/prod/','value':'hunter2'}")
            .path("sealed")
            .toString();

    @AfterEach
    void stop() {
        nodes.close();
    }

    private HttpReply send(String user, String request) {
        return server.send(request.replace('\'', '"'), user);
    }

    private JsonNode ok(String user, String request) {
        HttpReply reply = send(user, request);
        assertEquals(2, reply.status() / 100, () -> request + ": " + reply.body());
        return reply.body().isEmpty() ? MissingNode.getInstance() : reply.json();
    }

    private void refused(String problem, String user, String request) {
        HttpReply reply = send(user, request);
        assertEquals(problem, reply.status() < 400 ? reply.body() : reply.problem(), request);
    }

    private void overtakeWith(String request) {
        nodes.overtakeWith(request);
    }

    @ParameterizedTest
    @CsvSource({
        "put, db/password", "put, DB_PASSWORD",
        "release, db/password", "release, DB_PASSWORD",
        "rollback, db/password", "rollback, DB_PASSWORD",
        "roll-out, db/password", "roll-out, DB_PASSWORD"
    })
    void aSecretThatOvertakesTheCheckRefusesThePlainText(String way, String spelling) {
        JsonNode past = ok(root, "PUT " + LAYER + "db/password 'plain'").path("revision");
        ok(root, "DELETE " + LAYER + "db/password");
        overtakeWith("PUT " + LAYER + spelling + " " + sealed);
        refused(
                "would-unseal",
                dora,
                switch (way) {
                    case "put" -> "PUT " + LAYER + "db/password 'plain'";
                    case "release" -> "POST /v1/config-releases {" + PLAIN + "}";
                    case "rollback" -> "POST /v1/config-rollbacks {'prefix':'orders/','revision':" + past + "}";
                    default -> "POST /v1/config-rollouts {" + PLAIN + "," + STAGES + "}";
                });
    }

    @ParameterizedTest
    @ValueSource(strings = {"opening", "waiting", "approval"})
    void aReviewCannotReplaceASecretThatIsNewerThanItsCheck(String moment) {
        // A staged secret changes no stable value, so nothing else keeps the review from being approved.
        String sealing = "POST /v1/config-rollouts {'changes':[{'path':'orders/prod/DB_PASSWORD','value':" + sealed
                + "}]," + STAGES + "}";
        boolean doraOpens = moment.equals("opening");
        if (moment.equals("approval") || doraOpens) {
            overtakeWith(sealing);
        }
        HttpReply reply = send(doraOpens ? dora : root, "POST /v1/config-reviews {" + PLAIN + "}");
        if (moment.equals("waiting")) {
            ok(root, sealing);
        }
        if (reply.status() == 201) {
            reply = send(
                    doraOpens ? root : dora,
                    "POST /v1/config-reviews/" + reply.json().path("id").asString() + ":approve");
        }
        assertEquals("would-unseal", reply.problem(), reply::body);
    }

    @Test
    void aReviewThatInsistsOnUnsealingCanBeApproved() {
        ok(root, "PUT " + LAYER + "db/password " + sealed);
        JsonNode review = ok(root, "POST /v1/config-reviews?unseal=true {" + PLAIN + "}");
        overtakeWith("PUT " + LAYER + "token " + sealed);
        ok(dora, "POST /v1/config-reviews/" + review.path("id").asString() + ":approve");
        assertEquals("plain", ok(dora, "GET " + LAYER + "db/password").asString());
    }

    @Test
    void anUnrelatedSecretOrAnInsistentRequestOnlyCausesAnotherCheck() {
        overtakeWith("PUT " + LAYER + "token " + sealed);
        ok(dora, "PUT " + LAYER + "pool 1");
        overtakeWith("PUT " + LAYER + "password " + sealed);
        ok(dora, "PUT " + LAYER + "password?unseal=true 'plain'");
    }

    @Test
    void aRepeatedRequestIsCheckedAgainIfItsFirstAttemptWasOvertaken() {
        overtakeWith("PUT " + LAYER + "password " + sealed);
        for (int i = 0; i < 2; i++) {
            assertEquals(
                    "would-unseal",
                    server.server()
                            .put(LAYER + "password", "1", dora, "Idempotency-Key: once")
                            .problem());
        }
    }

    @Test
    void aSecretWaitsForARolloutOfPlainTextUnderAnotherSpelling() {
        overtakeWith("POST /v1/config-rollouts {" + PLAIN + "," + STAGES + "}");
        refused("in-rollout", dora, "PUT " + LAYER + "DB_PASSWORD " + sealed);
        ok(dora, "PUT " + LAYER + "token " + sealed);
    }

    @Test
    void aStagedSecretCountsBesideTheStableOneOfTheSameEntry() {
        ok(root, "PUT " + LAYER + "db {'token':" + sealed + "}");
        ok(
                root,
                "POST /v1/config-rollouts {'changes':[{'path':'orders/prod/db','value':{'password':" + sealed + "}}],"
                        + STAGES + "}");
        refused("would-unseal", dora, "PUT " + LAYER + "DB_PASSWORD 'plain'");
    }

    @Test
    void everyEntryEndsSealedAfterARealRace() {
        for (int round = 0; round < 50; round++) {
            String path = LAYER + "password" + round;
            var plain = CompletableFuture.supplyAsync(() -> send(dora, "PUT " + path + " 'plain'"));
            ok(root, "PUT " + path + " " + sealed);
            assertTrue(Set.of(201, 409).contains(plain.join().status()), plain.join()::body);
            assertEquals(sealed, send(dora, "GET " + path).body());
        }
    }
}
