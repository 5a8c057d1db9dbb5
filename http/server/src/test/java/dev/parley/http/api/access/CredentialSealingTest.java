package dev.parley.http.api.access;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.coordination.secret.SealingKeys;
import dev.parley.coordination.secret.StoredCredential;
import dev.parley.http.server.HttpReply;
import dev.parley.http.server.TestServer;
import dev.parley.store.replica.SingleNode;
import dev.parley.store.storage.StateView;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** The URL of a hook and the client secret of an issuer are passwords. */
@Tag("slow")
final class CredentialSealingTest {
    private static final String URL = "http://127.0.0.1:9/services/key-4711?token=4711";
    private static final String HOOK = "{\"event\":\"digest_differs\",\"url\":\"" + URL + "\"}";
    private static final String ISSUER = """
            {"url":"https://id.example","audience":"parley","client_secret":"secret-4711","keys":{"keys":[{"kty":"EC","crv":"P-256",
            "kid":"k1","x":"G46AFL8ACXA7SSSsM10iMKz2AYIjKw_U5AhARc9HkIg","y":"7qMToATjMkplD2tnIdxVucqqgSGvogoltwAZqBot3q4"}]}}""";

    private static SealingKeys keys(int... seeds) {
        return SealingKeys.parse(IntStream.of(seeds)
                .mapToObj(seed -> SealingKeys.newKey(new SplittableRandom(seed)))
                .toList());
    }

    private static void save(TestServer server) {
        assertEquals(URL, server.put("/v1/hooks/chat", HOOK).json().path("url").asString());
        HttpReply issuer = server.put("/v1/access/issuers/corp", ISSUER);
        assertEquals(2, issuer.status() / 100, issuer::toString);
    }

    private static List<Integer> reseal(TestServer server) {
        return List.of(
                server.post("/v1/hooks/chat:reseal", "").status(),
                server.post("/v1/access/issuers/corp:reseal", "").status());
    }

    private static List<StoredCredential> stored(SingleNode node) {
        try (StateView view = node.replica().view().orElseThrow()) {
            return StoredCredential.all(view);
        }
    }

    private static void assertSealedWith(SealingKeys keys, SingleNode node) {
        assertTrue(stored(node).stream().allMatch(credential -> credential.isCurrent(keys)));
        assertEquals(
                List.of(URL, "secret-4711"),
                stored(node).stream().map(credential -> credential.open(keys)).toList());
    }

    @Test
    void plainTextsAreSealedLaterAndFollowARotationOfTheKey() {
        try (SingleNode node = SingleNode.start();
                TestServer keyless = TestServer.start(node.replica(), SealingKeys.NONE);
                TestServer old = TestServer.start(node.replica(), keys(1));
                TestServer rotated = TestServer.start(node.replica(), keys(2, 1))) {
            node.useNewestFormat();
            save(keyless);
            assertEquals(
                    "[{'kind':'hook','name':'chat','mod_revision':1,'keys':[]},"
                            + "{'kind':'issuer','name':'corp','mod_revision':2,'keys':[]}]",
                    old.get("/v1/config-secrets")
                            .json()
                            .path("credentials")
                            .toString()
                            .replace('"', '\''));
            assertEquals(List.of(204, 204), reseal(old));
            assertSealedWith(keys(1), node);
            assertEquals(List.of(204, 204), reseal(rotated));
            assertSealedWith(keys(2), node);
            long revision = rotated.get("/v1/hooks").revision();
            assertEquals(List.of(204, 204), reseal(rotated));
            assertEquals(revision, rotated.get("/v1/hooks").revision());
            assertEquals(URL, rotated.get("/v1/hooks/chat").json().path("url").asString());
            assertEquals(
                    "k1",
                    rotated.get("/v1/access/issuers/corp")
                            .json()
                            .at("/key_ids/0")
                            .asString());

            assertEquals(List.of(503, 503), reseal(old));
            JsonNode unopenable = old.get("/v1/hooks/chat").json();
            assertTrue(
                    unopenable.path("silent").asString().contains(keys(2).ids().getFirst()), unopenable::toString);
            assertEquals(
                    2, old.get("/v1/health").json().at("/secrets/unopenable").asInt());
        }
    }

    @Test
    void aSealedTextOpensOnlyWhereItWasStored() {
        String sealed = StoredCredential.ofHook("chat", URL).seal(keys(1), new SplittableRandom(1));
        assertTrue(StoredCredential.ofHook("other", sealed).problem(keys(1)).isPresent());
        assertTrue(StoredCredential.ofIssuer("chat", sealed).problem(keys(1)).isPresent());
        try (TestServer server = TestServer.start()) {
            HttpReply refused = server.put("/v1/access/issuers/corp", ISSUER.replace("secret-4711", sealed));
            assertEquals("/client_secret", refused.json().path("field").asString());
        }
    }

    @Test
    void aReaderSeesAMaskedUrlAndCannotSendItBack() {
        try (var enforced = new EnforcedServer()) {
            enforced.server().node().useNewestFormat();
            String owner = enforced.user("owner", "manage hook chat", "read cluster");
            String auditor = enforced.user("auditor", "read hook *", "read cluster", "read config *");
            assertEquals(201, enforced.send("PUT /v1/hooks/chat " + HOOK, owner).status());
            assertEquals(
                    URL,
                    enforced.send("GET /v1/hooks/chat", owner)
                            .json()
                            .path("url")
                            .asString());
            for (String path : List.of("hooks", "hooks/chat", "config-secrets")) {
                HttpReply reply = enforced.send("GET /v1/" + path, auditor);
                assertEquals(200, reply.status());
                assertFalse(reply.body().contains("4711"), reply::body);
            }
            assertEquals(403, enforced.send("POST /v1/hooks/chat:test", auditor).status());

            String masked = enforced.send("GET /v1/hooks/chat", auditor)
                    .json()
                    .path("url")
                    .asString();
            HttpReply refused = enforced.send("PUT /v1/hooks/chat " + HOOK.replace(URL, masked), owner);
            assertEquals(400, refused.status());
            assertTrue(refused.body().contains("masked"), refused::body);
        }
    }

    @Test
    void aReviewThatNeedsAnOldKeyIsListedForTheReadersOfItsSecretAndNamedForThoseOfAllItsPaths() {
        try (var enforced = new EnforcedServer()) {
            String orders = enforced.user("orders", "read config orders/*");
            String stranger = enforced.user("stranger", "read config mail/*");
            JsonNode sealed = enforced.done("POST /v1/config-seals {\"layer\":\"orders/prod/\",\"value\":\"x\"}")
                    .path("sealed");
            String id = enforced.done("POST /v1/config-reviews {\"changes\":[{\"path\":\"orders/prod/pin\",\"value\":"
                            + sealed + "},{\"path\":\"billing/prod/pool\",\"value\":1}]}")
                    .path("id")
                    .asString();
            try (TestServer rotated = TestServer.start(enforced.server().node().replica(), keys(2, 1))) {
                await().until(() -> rotated.get("/v1/status").status() == 401);
                Function<String, JsonNode> pending = user -> rotated.get("/v1/config-secrets?readable=true", user)
                        .json()
                        .path("pending");
                assertEquals(List.of(id), pending.apply(enforced.root()).findValuesAsString("review"));
                assertEquals(List.of("orders/prod/pin"), pending.apply(orders).findValuesAsString("path"));
                assertEquals(List.of(), pending.apply(orders).findValuesAsString("review"));
                assertTrue(pending.apply(stranger).isMissingNode());

                enforced.done("POST /v1/config-reviews/" + id + ":reject");
                assertTrue(pending.apply(enforced.root()).isMissingNode());
            }
        }
    }

    @Test
    void resealingKeepsTheOwnerAndAnOutdatedHookIsCountedForThoseWhoCannotSeeIt() {
        try (var enforced = new EnforcedServer()) {
            SingleNode node = enforced.server().node();
            node.useNewestFormat();
            String owner = enforced.user("owner", "manage hook chat", "read cluster");
            String developer = enforced.user("developer", "read config *");
            enforced.send("PUT /v1/hooks/chat " + HOOK, owner);
            String before = stored(node).getFirst().stored();
            try (TestServer rotated = TestServer.start(node.replica(), keys(2, 1))) {
                await().until(() -> rotated.get("/v1/status").status() == 401);
                JsonNode list = rotated.get("/v1/config-secrets", developer).json();
                assertEquals(1, list.path("hidden_outdated").asInt(), list::toString);
                assertTrue(list.path("credentials").isEmpty());
                assertEquals(
                        204,
                        rotated.post("/v1/hooks/chat:reseal", "", enforced.root())
                                .status());
            }
            assertNotEquals(before, stored(node).getFirst().stored());
            assertEquals(
                    "owner", enforced.done("GET /v1/hooks/chat").path("user").asString());
        }
    }
}
