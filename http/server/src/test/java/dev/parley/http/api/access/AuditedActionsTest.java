package dev.parley.http.api.access;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.http.audit.AuditAction;
import dev.parley.http.audit.AuditClass;
import dev.parley.http.audit.AuditLevel;
import dev.parley.http.audit.AuditWriter;
import dev.parley.http.audit.AuditWriter.WhenFull;
import dev.parley.http.audit.Trail;
import dev.parley.http.server.HttpReply;
import dev.parley.http.server.TestServer;
import dev.parley.store.data.LayerPath;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** The sentences that real requests leave in the audit log. */
@Tag("slow")
final class AuditedActionsTest {
    private static final String CHANGES = """
            "changes":[{"path":"orders/prod/host","value":"planted"},{"path":"orders/prod/pool","value":2}]""";
    private static final String VALUES = "2 values of orders in prod (host, pool)";

    @TempDir
    Path directory;

    private AuditWriter audit;
    private EnforcedServer enforced;
    private String ann;

    @BeforeEach
    void start() {
        audit = AuditWriter.open(directory, "n1", Optional.of(AuditLevel.ALL), WhenFull.DROP, () -> "file", () -> 0);
        enforced = new EnforcedServer(EnforcedServer.leading(TestServer.start(audit)));
        ann = enforced.root();
    }

    @AfterEach
    void stop() throws IOException {
        enforced.close();
        audit.close();
        assertFalse(Files.readString(directory.resolve("audit.log")).contains("planted"));
    }

    private String lastSentence() {
        for (JsonNode entry : enforced.done("GET /v1/audit?limit=5").path("entries")) {
            if (!entry.has("event") && !entry.path("route").asString().equals("/v1/audit")) {
                return entry.path("sentence").asString();
            }
        }
        throw new AssertionError("the request was not recorded");
    }

    @Test
    void theOrderOfKeysIsNotCountedAsAValue() {
        String order = "{\"path\":\"orders/prod/" + LayerPath.KEY_ORDER + "\",\"value\":[\"pool\",\"host\"]}";
        enforced.done("POST /v1/config-releases {" + CHANGES.replace("]", "," + order + "]") + "}");
        assertTrue(lastSentence().startsWith("Changed " + VALUES + " and the order of keys"), this::lastSentence);
    }

    /** @param sentence in which $ stands for the id in the response */
    private HttpReply expect(String sentence, String request, String header) {
        HttpReply reply = enforced.send(request, header);
        String id = sentence.contains("$") ? reply.json().path("id").asString() : "";
        assertEquals(sentence.replace("$", id), lastSentence(), reply::body);
        return reply;
    }

    @Test
    void aChangeIsFollowedFromItsReviewToItsRollback() {
        String dev = enforced.user("dev", "read config orders/*", "write config orders/*");
        expect("Set orders/prod/pool", "PUT /v1/config/orders/prod/pool 1", dev);
        long before = enforced.server().revision();
        expect("Previewed a change of " + VALUES, "POST /v1/config-releases?dry_run=true {" + CHANGES + "}", dev);
        expect("Previewed a change of the configuration", "POST /v1/config-plans {" + CHANGES + "}", dev);
        expect("Protected the environment prod", "PUT /v1/config-protections?profiles=prod {}", ann);
        expect(
                "Was not allowed to change " + VALUES + ". The change needs a review",
                "POST /v1/config-releases {" + CHANGES + "}",
                dev);

        String staged = "{" + CHANGES + ",\"stages\":[{\"percent\":10,\"for\":\"1h\"}]}";
        String review = expect("Requested review $ for " + VALUES, "POST /v1/config-reviews " + staged, dev)
                .json()
                .path("id")
                .asString();
        String approve = "POST /v1/config-reviews/" + review + ":approve";
        expect(
                "Was not allowed to approve review " + review + " for " + VALUES
                        + ". The user may not approve or reject this review",
                approve,
                dev);
        String rollout = enforced.done(approve).path("rollout").asString();
        assertEquals("Approved review " + review + " for " + VALUES + ", starting roll-out " + rollout, lastSentence());
        expect("Paused roll-out " + rollout + " of " + VALUES, "POST /v1/config-rollouts/" + rollout + ":pause", dev);
        expect(
                "Rolled back orders/ to revision " + before + ", changing no value and aborting roll-out " + rollout,
                "POST /v1/config-rollbacks {\"prefix\":\"orders/\",\"abort_rollouts\":true,\"revision\":" + before
                        + "}",
                dev);

        expect("Froze orders/", "PUT /v1/config-freezes?prefix=orders/", ann);
        expect(
                "Changed " + VALUES + " as an emergency (“down”), overriding any protection or freeze",
                "POST /v1/config-releases?emergency=down {" + CHANGES + "}",
                ann);
        expect("Unfroze orders/", "DELETE /v1/config-freezes?prefix=orders/", ann);
        expect("Removed the protection of the environment prod", "DELETE /v1/config-protections?profiles=prod", ann);
        expect(
                "Previewed a roll-out of " + VALUES,
                "POST /v1/config-rollouts?dry_run=true "
                        + staged.replace("planted", "b").replace(":2", ":3"),
                dev);
        expect("Started roll-out $ of " + VALUES, "POST /v1/config-rollouts " + staged.replace(":2", ":3"), dev);
    }

    private List<String> found(String query) {
        List<String> sentences = new ArrayList<>();
        enforced.done("GET /v1/audit?" + query)
                .path("entries")
                .forEach(entry -> sentences.add(entry.path("sentence").asString()));
        return sentences;
    }

    @Test
    void theEndOfARolloutIsRecordedOnce() {
        String start = "POST /v1/config-rollouts {" + CHANGES
                + ",\"comment\":\"PAY-1\",\"stages\":[{\"percent\":10,\"for\":\"1h\"}]}";
        String aborted = enforced.done(start).path("id").asString();
        expect(
                "Aborted roll-out " + aborted + " of " + VALUES + " (“slow”)",
                "POST /v1/config-rollouts/" + aborted + ":abort?comment=slow",
                ann);
        await().until(() -> found("text=reverted").size() == 1);
        String finished = enforced.done(start).path("id").asString();
        enforced.done("POST /v1/config-rollouts/" + finished + ":finish");

        String paths = " of orders/prod/host, orders/prod/pool by ann ";
        await().until(() -> found("text=roll-out%20" + finished)
                .contains("Roll-out " + finished + paths + "finished. The roll-out's comment was “PAY-1”"));
        assertEquals(
                List.of(
                        "Roll-out " + aborted + paths
                                + "was aborted at stage 1 of 1, and its change was reverted: slow. The roll-out's comment was “PAY-1”"),
                found("text=reverted"));
        assertEquals(List.of(), found("text=reverted&refused=true"));
    }

    @Test
    void commentsRefusalsAndOverridesAreFound() {
        String lead = enforced.user("lead", "read config *", "write config *", "write incident *");
        expect("Set orders/prod/db/host (“a\\u000ab”)", "PUT /v1/config/orders/prod/db/host?comment=a%0Ab 1", lead);
        assertEquals(1, found("text=orders/prod/db.host").size());
        long before = enforced.server().revision();
        String rollBack =
                "POST /v1/config-rollbacks {\"prefix\":\"orders/\",\"comment\":\"undo\",\"revision\":" + before + "}";
        String rolledBack = "Rolled back orders/ to revision " + before + ", changing orders/prod/db/host (“undo”)";
        enforced.done("PUT /v1/config/orders/prod/db/host 2");
        expect(rolledBack, rollBack, lead);
        enforced.done("PUT /v1/config/orders/prod/db/host 2");

        enforced.done("PUT /v1/config-protections?profiles=prod {}");
        String review = expect(
                        "Requested review $ for " + VALUES + " (“PAY-2”)",
                        "POST /v1/config-reviews {" + CHANGES + ",\"comment\":\"PAY-2\"}",
                        lead)
                .json()
                .path("id")
                .asString();
        expect(
                "Rejected review " + review + " for " + VALUES + " (“late”)",
                "POST /v1/config-reviews/" + review + ":reject?comment=late",
                ann);
        expect(
                "Froze orders/ (“" + "x".repeat(200) + "…”)",
                "PUT /v1/config-freezes?prefix=orders/&comment=" + "x".repeat(900),
                ann);
        enforced.send("PUT /v1/config/orders/prod/db/host 3", lead);
        assertEquals(
                List.of("Was not allowed to set orders/prod/db/host. The configuration is frozen"),
                found("refused=true&user=lead"));
        expect(rolledBack + ", overriding a protection or freeze with the incident permission", rollBack, lead);
    }

    @Test
    void everyWayToReadASecretSaysSo() {
        JsonNode seal = expect(
                        "Sealed a secret for orders/prod/*",
                        "POST /v1/config-seals {\"layer\":\"orders/prod/\",\"value\":\"planted\"}",
                        ann)
                .json();
        enforced.done("PUT /v1/config/orders/prod/db.password " + seal.path("sealed"));
        String dev = enforced.user("dev", "read config *");
        String one = "GET /v1/config-secrets/orders/prod/db.password";
        expect("Showed the secret orders/prod/db.password", one, ann);
        expect("Was not allowed to show the secret orders/prod/db.password", one, dev);
        expect("Read the configuration of orders in prod", "GET /v1/config-apps/orders?profiles=prod", dev);
        expect("Read the secrets of orders in prod", "GET /v1/config-apps/orders?profiles=prod&secrets=open", ann);
        expect("Read the secrets of orders in prod", "GET /spring/orders-prod.yml", ann);
        expect("Was not allowed to read the secrets of orders in prod", "GET /spring/orders/prod", dev);
    }

    @Test
    void aRequestWithoutAnEffectDoesNotReadAsDone() {
        expect("Created the role app", "PUT /v1/access/roles/app {\"permissions\":[]}", ann);
        expect("Failed to save the role app. Unknown JSON field", "PUT /v1/access/roles/app {\"planted\":1}", ann);
        expect("Tried to delete the role app without valid credentials", "DELETE /v1/access/roles/app", "Accept: */*");
        expect("Asked to delete the key a, which changed nothing", "DELETE /v1/kv/a", ann);
        expect("Failed to send GET to an unknown path. The API has no such path", "GET /planted", ann);
        expect("Set a key named b", "POST /v3/kv/put {\"key\":\"Yg==\",\"value\":\"MQ==\"}", ann);
        expect("Was not allowed to set a key", "POST /v3/kv/put {\"key\":\"Yg==\"}", "Accept: */*");
        expect("Created the user bob", "POST /v3/auth/user/add {\"name\":\"bob\",\"password\":\"planted\"}", ann);
        enforced.server().put("/v1/kv/c", "1", ann, "Idempotency-Key: once");
        enforced.server().put("/v1/kv/c", "1", ann, "Idempotency-Key: once");
        assertEquals("Repeated a request to set the key c, which had already taken effect", lastSentence());

        assertEquals("Tried to set a, with an unknown outcome", sentence(504, trail -> {}));
        assertEquals("Tried to set a, with an unknown outcome", sentence(503, Trail::undecided));
        assertEquals("Tried to set a, which took effect only in part", sentence(503, Trail::progressed));
        assertEquals("Set a", sentence(503, Trail::completed));
    }

    private String sentence(int status, Consumer<Trail> course) {
        var trail = new Trail(audit, () -> 0, "/", AuditClass.DATA, new Trail.From("", "PUT", ""));
        trail.declare(AuditAction.of("set a"), List.of());
        course.accept(trail);
        trail.answered(status);
        return lastSentence();
    }

    @Test
    void aTokenThatIsSentInPlaceOfItsIdStaysOutOfTheLog() throws IOException {
        String token = expect("Created the token $ for ann", "POST /v1/access/tokens {}", ann)
                .json()
                .path("token")
                .asString();
        enforced.send("DELETE /v1/access/tokens/" + token, ann);
        lastSentence();
        assertFalse(Files.readString(directory.resolve("audit.log")).contains(token.substring(token.lastIndexOf('_'))));
    }

    private static String releaseOf(int values, String lastPath) {
        return IntStream.range(1, values)
                .mapToObj(n -> "{\"path\":\"orders/prod/limit" + n + "\",\"value\":1},")
                .collect(Collectors.joining(
                        "",
                        "POST /v1/config-releases {\"changes\":[",
                        "{\"path\":\"" + lastPath + "\",\"value\":1}]}"));
    }

    private List<String> matches(String text) {
        return enforced.done("GET /v1/audit?text=" + text)
                .path("entries")
                .valueStream()
                .map(entry -> entry.has("possible_match") ? "possible" : "certain")
                .toList();
    }

    @Test
    void aSearchFindsALargeChangeByItsLastPath() {
        enforced.done(releaseOf(200, "orders/prod/db/pool"));
        assertEquals(List.of("certain"), matches("db.pool"));
        assertEquals(List.of(), matches("billing"));

        enforced.done(releaseOf(900, "shop/prod/last"));
        assertEquals(List.of("certain"), matches("shop/prod"));
        assertEquals(List.of("possible"), matches("shop/prod/last"));
        assertEquals(List.of(), matches("review%2012"));

        enforced.send(releaseOf(15, "orders/prod/refused"), enforced.user("eve", "write config mail/*"));
        assertEquals(List.of("possible"), matches("orders/prod/refused&user=eve"));
        assertEquals(List.of("certain"), matches("orders/prod/limit2&user=eve"));
    }

    @Test
    void onlyAVerifiedClaimMakesAReleaseARollback() {
        enforced.done("PUT /v1/config/orders/prod/pool 1");
        long before = enforced.server().revision();
        enforced.done("PUT /v1/config/orders/prod/host 1");
        String deletion =
                "POST /v1/config-releases {\"changes\":[{\"path\":\"orders/prod/%s\",\"delete\":true}],\"restores\":%d}";
        expect("Rolled back orders/prod/host to revision " + before, deletion.formatted("host", before), ann);
        expect("Deleted orders/prod/pool", deletion.formatted("pool", before), enforced.user("job", "write config *"));
    }

    @Test
    void aWithdrawnReviewAndTheEndOfARolloutArePossibleMatches() {
        String release = releaseOf(15, "orders/prod/last");
        String review =
                enforced.done(release.replace("releases", "reviews")).path("id").asString();
        enforced.done("POST /v1/config-reviews/" + review + ":reject");
        assertEquals(List.of("possible", "certain"), matches("orders/prod/last"));

        String staged = release.replace("releases {", "rollouts {\"stages\":[{\"percent\":10,\"for\":\"1h\"}],");
        enforced.done(
                "POST /v1/config-rollouts/" + enforced.done(staged).path("id").asString() + ":abort");
        await().until(() -> found("text=orders/prod/limit9").toString().contains("was aborted"));
        assertFalse(found("text=shop/prod/limit9").toString().contains("was aborted"));
    }
}
