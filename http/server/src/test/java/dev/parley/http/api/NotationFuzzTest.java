package dev.parley.http.api;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.http.server.HttpReply;
import dev.parley.http.server.TestServer;
import dev.parley.store.command.Command;
import dev.parley.store.command.EntryCodec;
import dev.parley.store.command.LeaderCommand;
import dev.parley.store.command.MemberCommand;
import dev.parley.store.command.Outcome;
import dev.parley.store.command.Submission;
import dev.parley.store.replica.Replica.Result;
import dev.parley.store.storage.StateView;
import dev.parley.store.view.Leadership;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Sends mutated permissions and roll-out stages to a node. {@link FuzzTest} rarely gets past the JSON around them. Each request must either
 * be stored in a form that can be read again, or be refused without changing anything.
 */
@Timeout(120)
@Tag("slow")
class NotationFuzzTest {
    private static final int CASES = 400;
    private static final JsonNodeFactory JSON = JsonNodeFactory.instance;

    private static final List<String> FRAGMENTS = List.of(
            "*",
            "[",
            ")",
            ",",
            "\\",
            "\"",
            "%",
            "=",
            ":",
            "/",
            "-",
            " ",
            "\t",
            "\r\n",
            "\0",
            "\uFEFF",
            "\u00A0",
            "\uFFFF",
            "é",
            "😀",
            "٥",
            "0",
            "d",
            "9".repeat(19),
            "x".repeat(1_025),
            "é".repeat(5_000),
            "x".repeat(70_000),
            "a=b,".repeat(70));

    private static final List<String> PERMISSIONS = List.of(
            "read key orders/7",
            "write key orders/*",
            "read key *",
            "read key [a,b)",
            "write config [a,)",
            "read cluster",
            "manage cluster x",
            "read secret db/*",
            "write lock nightly");

    private static TestServer server;

    @BeforeAll
    static void start() {
        server = TestServer.start();
        await().until(() -> isDone(new MemberCommand.ClaimLeadership("n1", new UUID(4, 4))));
        try (StateView view = server.node().replica().view().orElseThrow()) {
            long epoch = Leadership.in(view).orElseThrow().epoch();
            assertTrue(isDone(new LeaderCommand.RaiseFormatLevel(epoch, EntryCodec.FORMAT_LEVEL)));
        }
    }

    private static boolean isDone(Command command) {
        Result result = server.node().replica().submit(Submission.of(command), Duration.ofSeconds(20));
        return result instanceof Result.Decided decided && decided.outcome() instanceof Outcome.Done;
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    @Test
    void aPermissionIsRefusedOrReadsBackTheSame() {
        SplittableRandom random = new SplittableRandom(1);
        String path = "/v1/access/roles/fuzzed";
        int accepted = 0;
        for (int i = 0; i < CASES; i++) {
            ObjectNode role = JSON.objectNode();
            role.putArray("permissions").add(mutated(random, FuzzRequests.pick(random, PERMISSIONS), 1));
            if (isAccepted("PUT", path, role)) {
                accepted++;
                JsonNode shown = server.get(path).json().get("permissions");
                assertTrue(isAccepted("PUT", path, JSON.objectNode().set("permissions", shown)), () -> brief(role));
                assertEquals(shown, server.get(path).json().get("permissions"), () -> brief(role));
            }
        }
        assertBothOutcomesAreCommon(accepted);
    }

    @Test
    void stagesAreRefusedOrStartARollout() {
        SplittableRandom random = new SplittableRandom(2);
        int accepted = 0;
        for (int i = 0; i < CASES; i++) {
            ObjectNode rollout = JSON.objectNode();
            rollout.putArray("changes").addObject().put("path", "fuzzed/p" + i).put("value", 1);
            ArrayNode stages = rollout.putArray("stages");
            for (int count = random.nextInt(20) == 0 ? random.nextInt(25) : 1; count > 0; count--) {
                ObjectNode stage = stages.addObject();
                stage.set("for", mutated(random, FuzzRequests.pick(random, List.of("10m", "1s", "30d")), 4));
                stage.set("labels", mutated(random, "zone=a,version=3", 2));
                stage.set("percent", random.nextInt(8) == 0 ? anyValue(random) : JSON.numberNode(random.nextInt(102)));
            }
            rollout.putObject("stop_when").set(random.nextBoolean() ? "rejected" : "silent", mutated(random, "20%", 4));
            HttpReply started = send("POST", "/v1/config-rollouts", rollout);
            if (started.status() < 400) {
                accepted++;
                String location = started.header("Location").orElseThrow();
                assertEquals(200, server.get(location).status(), () -> brief(rollout));
                assertEquals(200, server.post(location + ":finish", "").status(), () -> brief(rollout));
            }
        }
        assertBothOutcomesAreCommon(accepted);
    }

    private static boolean isAccepted(String method, String path, JsonNode body) {
        return send(method, path, body).status() < 400;
    }

    private static HttpReply send(String method, String path, JsonNode body) {
        long before = server.revision();
        HttpReply reply = server.send(method, path, body.toString());
        assertTrue(reply.status() < 500, () -> brief(body) + " -> " + reply);
        assertEquals(0, server.http().faults(), () -> brief(body));
        if (reply.status() >= 400) {
            assertEquals(before, server.revision(), () -> brief(body));
        }
        return reply;
    }

    private static void assertBothOutcomesAreCommon(int accepted) {
        assertTrue(accepted > CASES / 10 && accepted < CASES * 9 / 10, accepted + " were accepted");
    }

    /** Changes the text in one of {@code oneIn} cases, by inserting and deleting, or by replacing it with another JSON value. */
    private static JsonNode mutated(SplittableRandom random, String valid, int oneIn) {
        if (random.nextInt(oneIn) > 0) {
            return JSON.stringNode(valid);
        }
        if (random.nextInt(10) == 0) {
            return anyValue(random);
        }
        StringBuilder text = new StringBuilder(valid);
        for (int edits = random.nextInt(1, 4); edits > 0; edits--) {
            int at = random.nextBoolean()
                    ? random.nextInt(text.length() + 1)
                    : Math.max(0, text.length() - random.nextInt(4));
            if (random.nextInt(4) == 0) {
                text.delete(at, Math.min(text.length(), at + random.nextInt(1, 4)));
            } else {
                text.insert(at, FuzzRequests.pick(random, FRAGMENTS));
            }
        }
        return JSON.stringNode(text.toString());
    }

    private static JsonNode anyValue(SplittableRandom random) {
        return FuzzRequests.pick(
                random,
                List.<JsonNode>of(
                        JSON.nullNode(),
                        JSON.booleanNode(true),
                        JSON.numberNode(-1),
                        JSON.numberNode(0.5),
                        JSON.numberNode(1e300),
                        JSON.numberNode(Long.MAX_VALUE),
                        JSON.stringNode(""),
                        JSON.arrayNode(),
                        JSON.objectNode()));
    }

    private static String brief(JsonNode body) {
        return body.toString().replaceAll("(.)\\1{20,}+", "$1…");
    }
}
