package dev.parley.http.api.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.http.api.config.RandomChange;
import dev.parley.http.api.config.RandomChange.Verdict;
import dev.parley.http.message.JsonReader;
import dev.parley.http.message.Percent;
import dev.parley.http.server.HttpReply;
import dev.parley.store.data.Bytes;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Either every service gets its old values with exactly the intended change, or the caller has a warning, but never both. Set the system
 * properties {@code warnings.seed} and {@code warnings.steps} to try other or more changes.
 */
@Tag("slow")
@Tag("shift-6")
final class WarningsPropertyTest {
    private static final Set<String> DOUBTS = Set.of("drops-values", "changes-type", "misses-service");

    private enum Way {
        ENTRY,
        RELEASE,
        ROLLOUT,
        REVIEW,
        PLAN,
        DRY_RUN,
        DRY_RUN_OF_ROLLOUT
    }

    private final EnforcedServer server = new EnforcedServer();
    private final String author = server.user("dora", "read config *", "write config *");

    @AfterEach
    void stop() {
        server.close();
    }

    @Test
    void aChangeDoesWhatItsAuthorMeantOrSaysSo() {
        long seed = Long.getLong("warnings.seed", 1);
        var random = new Random(seed);
        Set<String> stored = new HashSet<>();
        Set<Verdict> seen = EnumSet.of(Verdict.GAINS_VALUES, Verdict.UNDECIDED);
        for (int step = 0; step < Integer.getInteger("warnings.steps", 350); step++) {
            RandomChange change = RandomChange.of(random);
            Way way = Way.values()[step % Way.values().length];
            post("config-releases", change.setUp(stored));
            stored = new HashSet<>(change.entries().keySet());
            stored.add(change.path());

            var before = RandomChange.read(target -> server.done("GET " + target));
            JsonNode warnings = write(way, change);
            Verdict verdict = change.judge(before, RandomChange.read(target -> server.done("GET " + target)));

            boolean isWarned = warnings.findValuesAsString("type").stream().anyMatch(DOUBTS::contains);
            assertTrue(
                    verdict.accepts(isWarned),
                    "seed %d, step %d, %s: %s, but %s\n%s".formatted(seed, step, way, verdict, warnings, change));
            seen.add(verdict);
        }
        assertEquals(EnumSet.allOf(Verdict.class), seen);
    }

    /** Returns the warnings that the author gets. */
    private JsonNode write(Way way, RandomChange change) {
        ObjectNode release = JsonNodeFactory.instance.objectNode();
        ObjectNode item = release.putArray("changes").addObject().put("path", change.path());
        change.value().ifPresentOrElse(value -> item.set("value", value), () -> item.put("delete", true));
        ObjectNode rollout = release.deepCopy();
        rollout.putArray("stages").addObject().put("percent", 50).put("for", "1h");
        JsonNode response =
                switch (way) {
                    case ENTRY -> writeEntry(change);
                    case RELEASE -> post("config-releases", release);
                    case ROLLOUT -> post("config-rollouts", rollout);
                    case REVIEW -> post("config-reviews", release);
                    case PLAN -> post("config-plans", release);
                    case DRY_RUN -> post("config-releases?dry_run=true", release);
                    case DRY_RUN_OF_ROLLOUT -> post("config-rollouts?dry_run=true", rollout);
                };
        switch (way) {
            case ENTRY, RELEASE -> {}
            case ROLLOUT ->
                server.done("POST /v1/config-rollouts/" + response.path("id").asString() + ":finish");
            case REVIEW ->
                server.done("POST /v1/config-reviews/" + response.path("id").asString() + ":approve");
            case PLAN, DRY_RUN, DRY_RUN_OF_ROLLOUT -> post("config-releases", release);
        }
        return response.path("warnings");
    }

    private JsonNode writeEntry(RandomChange change) {
        String target = "/v1/config/" + Percent.encode(change.path());
        if (change.value().isPresent()) {
            return send("PUT " + target + " " + change.value().get()).json();
        }
        HttpReply reply = send("DELETE " + target);
        assertEquals(204, reply.status());
        return JsonReader.stored(
                Bytes.utf8("{\"warnings\":" + reply.header("Parley-Warnings").orElse("[]") + "}"));
    }

    private JsonNode post(String route, JsonNode body) {
        return send("POST /v1/" + route + " " + body).json();
    }

    private HttpReply send(String request) {
        HttpReply reply = server.send(request, author);
        assertEquals(2, reply.status() / 100, () -> request + ": " + reply.body());
        return reply;
    }
}
